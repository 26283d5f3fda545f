# CPack runs this to find the package's Depends. CPACK_DEBIAN_PACKAGE_SHLIBDEPS gives the same list, but it first starts
# two processes for each installed file.
file(WRITE "${CPACK_KELPIE_FOLDER}/debian/control" "")  # dpkg-shlibdeps requires one
execute_process(COMMAND dpkg-shlibdeps -O --warnings=0 ${CPACK_KELPIE_BINARIES} WORKING_DIRECTORY "${CPACK_KELPIE_FOLDER}"
  OUTPUT_VARIABLE depends ERROR_VARIABLE errors RESULT_VARIABLE result)
if(NOT result EQUAL 0 OR NOT depends MATCHES "shlibs:Depends=([^\n]+)")
  message(FATAL_ERROR "dpkg-shlibdeps failed: ${result}\n${errors}")
endif()
set(CPACK_DEBIAN_PACKAGE_DEPENDS "${CMAKE_MATCH_1}")
