# A running consortium under attack.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_executable(attack_test ${sources})
target_link_libraries(attack_test PRIVATE circula_process_fixtures GTest::gtest_main)
circula_precompile(attack_test TEST)
circula_part(faults attack_test)
list(FILTER sources EXCLUDE REGEX "/attack_test\\.cpp$")  # the commit in it changes often
circula_together(attack_test ${sources})
add_dependencies(attack_test circula)

# The commit that the figures name.
execute_process(COMMAND git describe --always --dirty --abbrev=12 --exclude=*
                WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} OUTPUT_VARIABLE circula_commit
                OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
set_source_files_properties(attack_test.cpp PROPERTIES COMPILE_DEFINITIONS CIRCULA_COMMIT="${circula_commit}")

function(circula_attack name filter timeout)
  add_test(NAME attack_test.${name} COMMAND attack_test --gtest_filter=${filter})
  set_tests_properties(attack_test.${name} PROPERTIES TIMEOUT ${timeout} COST 100 LABELS ${ARGN})
endfunction()
circula_attack(brief Attack.brief 600 faults)
circula_attack(full Attack.full 600 soak)
