add_compile_options(-O0)

# What tests of several folders share, and tests of it: a check that cannot fail is none.
add_library(kelpie_places STATIC places.cpp)
target_include_directories(kelpie_places PUBLIC ${PROJECT_SOURCE_DIR})
target_compile_definitions(kelpie_places PRIVATE KELPIE_SOURCE_DIR="${PROJECT_SOURCE_DIR}" KELPIE_BINARY_DIR="${CMAKE_BINARY_DIR}")
add_library(kelpie_test_main STATIC test_main.cpp)
target_link_libraries(kelpie_test_main PUBLIC GTest::gtest GTest::gmock PRIVATE kelpie_warnings)
add_library(kelpie_test_golden STATIC golden.cpp)
target_include_directories(kelpie_test_golden PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(kelpie_test_golden PUBLIC GTest::gtest PRIVATE kelpie_warnings)
kelpie_test(golden_machinery_test SOURCES golden_test.cpp LINKS kelpie_test_golden LABELS tidy)
if(KELPIE_FUZZ)
  kelpie_test(sanitizer_test SOURCES sanitizer_test.cpp)
endif()

# expat reads the XML that we write: a parser of our own would share our mistakes.
find_package(EXPAT REQUIRED)
add_library(kelpie_test_xml STATIC xml_tree.cpp)
target_include_directories(kelpie_test_xml PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(kelpie_test_xml PRIVATE EXPAT::EXPAT kelpie_warnings)
