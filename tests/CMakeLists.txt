# A test's label starts with the part of scripts/test that runs it: quick, ci, older-rules, searches, processes,
# integrations, folders, unattended or faults. A test without a label belongs to `processes`. Three other labels exist:
#   sanitized     replaces the label, in a sanitizer build, of the tests in the part `sanitizers`
#   service_fuzz  marks the fuzz targets in the part `service-sanitizers`
#   soak          takes minutes, or judges speed: runs in scripts/soak
# The suffix ",unsanitized" marks a test that is too slow under a sanitizer, or incompatible with one. It is not a
# second label, because gtest_discover_tests() can give a test only one.

# Where things are on this machine: in one file, so that the others compile to the same everywhere.
add_library(circula_test_paths OBJECT paths.cpp)
target_link_libraries(circula_test_paths PRIVATE circula_flags)
set_source_files_properties(paths.cpp PROPERTIES COMPILE_DEFINITIONS
  "CIRCULA_VECTORS=\"${CMAKE_SOURCE_DIR}/../shared/vectors\";CIRCULA_SOURCE=\"${CMAKE_SOURCE_DIR}\";CIRCULA_BIN=\"${CMAKE_BINARY_DIR}/bin\"")

# A test, so it is linked as an object into each program that outcome_tests.inc names.
add_library(circula_listed_tests OBJECT listed_tests.cpp)
target_link_libraries(circula_listed_tests PRIVATE circula_ledger GTest::gtest)
circula_compile_fast(circula_listed_tests)

add_library(circula_newest_rules OBJECT newest_rules.cpp)
target_link_libraries(circula_newest_rules PRIVATE circula_ledger GTest::gtest)
circula_compile_fast(circula_newest_rules)

# Runs a program that links circula_newest_rules again under rules 1, in the part `older-rules`.
function(circula_repeat_under_rules_1 program filter)
  circula_part(older-rules ${program})
  string(REPLACE _test _shard prefix ${program})
  foreach(shard RANGE 3)
    set(name ${prefix}.rules_1.${shard})
    add_test(NAME ${name} CONFIGURATIONS Sharded COMMAND ${program} --gtest_filter=${filter} --gtest_color=no)
    set_tests_properties(${name} PROPERTIES TIMEOUT 900 COST 600 LABELS older-rules
      ENVIRONMENT "CIRCULA_RULES=1;GTEST_TOTAL_SHARDS=4;GTEST_SHARD_INDEX=${shard}")
  endforeach()
endfunction()

add_library(circula_fault_listener OBJECT fault_listener.cpp)
target_link_libraries(circula_fault_listener PRIVATE circula_ledger GTest::gtest)
circula_compile_fast(circula_fault_listener)

# Also links the parts of the library that the program does not call.
function(circula_link_whole program library)
  target_link_options(${program} PRIVATE "LINKER:--whole-archive,$<TARGET_FILE:${library}>,--no-whole-archive")
endfunction()

add_subdirectory(crypto)
add_subdirectory(ledger)
add_subdirectory(corpus)
add_subdirectory(search)
add_subdirectory(adversary)
add_subdirectory(consensus)
add_subdirectory(node)
add_subdirectory(client)
add_subdirectory(readers)
add_subdirectory(services)
add_subdirectory(cli)
add_subdirectory(tables)
add_subdirectory(fuzz)
add_subdirectory(sim)
add_subdirectory(vectors)
add_subdirectory(e2e)
add_subdirectory(attack)
add_subdirectory(chaos)
add_subdirectory(unattended)
add_subdirectory(generator)
add_subdirectory(bench)
