# The libraries of checker/, bottom up; docs/architecture.md has the table. Each folder lists its own sources.
find_path(TL_EXPECTED_INCLUDE_DIR tl/expected.hpp REQUIRED)

add_subdirectory(program)
add_subdirectory(value)
add_subdirectory(eval)
add_subdirectory(symbolic)
add_subdirectory(liveness)
add_subdirectory(explore)
add_subdirectory(observe)
add_subdirectory(refine)
add_subdirectory(recheck)
add_subdirectory(report)
add_subdirectory(ci)
add_subdirectory(os)
add_subdirectory(monitor)
add_subdirectory(load)
add_subdirectory(driver)
add_subdirectory(diff)
add_subdirectory(minimize)
add_subdirectory(init)

# The public interface, checker/kelpie.h.
add_library(kelpie_checker STATIC kelpie.cpp)
target_link_libraries(kelpie_checker PUBLIC kelpie_checker_init kelpie_checker_minimize kelpie_checker_monitor PRIVATE kelpie_warnings)
kelpie_optimise(kelpie_checker checker)

add_subdirectory(tlc)
add_subdirectory(cli)
