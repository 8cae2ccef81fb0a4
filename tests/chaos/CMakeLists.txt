# A cluster of real processes under mixed faults, and tests of what strikes it and of what judges it.
circula_test(chaos_test LINK circula_cli Boost::json FILTER "-Chaos.*")
foreach(shared circula_process client_load log_copy node_processes)
  target_sources(chaos_test PRIVATE ../e2e/${shared}.cpp)
endforeach()
add_library(shifted_clock MODULE preload/shifted_clock.cpp)
target_compile_definitions(chaos_test PRIVATE SHIFTED_CLOCK_LIBRARY="tests/chaos/$<TARGET_FILE_NAME:shifted_clock>")
add_dependencies(chaos_test circula shifted_clock)

# There is time for a day of faults (CIRCULA_CHAOS_SECONDS), and for what is checked after each round.
add_test(NAME chaos_test.soak COMMAND chaos_test --gtest_filter=Chaos.*)
set_tests_properties(chaos_test.soak PROPERTIES TIMEOUT 100000 LABELS soak)
# A few episodes in each change, to see that the test still works.
add_test(NAME chaos_test.brief COMMAND chaos_test --gtest_filter=Chaos.*)
set_tests_properties(chaos_test.brief PROPERTIES TIMEOUT 600 COST 60 LABELS unsanitized
                     ENVIRONMENT CIRCULA_CHAOS_SECONDS=10 SKIP_REGULAR_EXPRESSION "\\[  SKIPPED \\]")
