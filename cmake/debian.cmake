# The Debian package that `./kelpie package` builds with CPack.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT Kelpie)
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "check recorded executions against TLA+ specifications")
set(CPACK_PACKAGE_DESCRIPTION "Kelpie decides whether a trace of a running system is a behavior of its TLA+
specification, and explains a violation. It also model-checks specifications.

The package contains the command kelpie, the shipped specifications, and the
recorder and the checker as static C++ libraries with a CMake package.")
set(CPACK_STRIP_FILES ON)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
# Depends comes from the programs. Recommends is what a program that links the libraries needs.
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_CURRENT_LIST_DIR}/debian_depends.cmake)
set(CPACK_KELPIE_FOLDER ${PROJECT_BINARY_DIR}/package/depends)
set(CPACK_KELPIE_BINARIES ${kelpie_programs} kelpie-z3.so)
list(TRANSFORM CPACK_KELPIE_BINARIES PREPEND ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "libprotobuf-dev, libisal-dev, libzstd-dev, libantlr4-runtime-dev, libgmp-dev, libre2-dev, libexpected-dev")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "bash-completion, cmake, g++, git, python3, valgrind")
include(CPack)
