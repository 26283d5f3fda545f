# A user's project that checks traces with ctest. TUTORIAL is the installed folder of the tutorial's files.
cmake_minimum_required(VERSION 3.25)
project(conformance LANGUAGES NONE)
enable_testing()
find_package(kelpie 0.1 REQUIRED COMPONENTS command)

set(tickets SPEC "${TUTORIAL}/Tickets.tla")
add_executable(copy IMPORTED)
set_target_properties(copy PROPERTIES IMPORTED_LOCATION "${CMAKE_COMMAND}")

kelpie_add_conformance_test(NAME good_relative TRACES ../count*.jsonl SPEC ../Counter.tla CONFIG ../Counter.cfg)
kelpie_add_conformance_test(NAME good_project PROJECT "${TUTORIAL}/kelpie.toml" OPTIONS --only two-nodes)
kelpie_add_conformance_test(NAME good_mapped TRACES "${TUTORIAL}/../mapping/box-office.jsonl" ${tickets}
  MAP "${TUTORIAL}/../mapping/BoxOffice.tla")
kelpie_add_conformance_test(NAME good_recorded TRACES tickets.jsonl office.jsonl ${tickets} HIDDEN GiveBack:2
  COMMAND copy -E copy "${TUTORIAL}/tickets.jsonl" "${TUTORIAL}/two-nodes/office.jsonl" .)

kelpie_add_conformance_test(NAME violation TRACES "${TUTORIAL}/*.jsonl" ${tickets})
kelpie_add_conformance_test(NAME strict TRACES "${TUTORIAL}/two-nodes" ${tickets} STRICT)
kelpie_add_conformance_test(NAME crash TRACES "${TUTORIAL}/tickets.jsonl" ${tickets} COMMAND false)
kelpie_add_conformance_test(NAME nothing TRACES *.jsonl ${tickets} COMMAND true)
if(MISTAKE)
  kelpie_add_conformance_test(NAME mistake ${MISTAKE})
endif()
