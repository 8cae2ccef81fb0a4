# A cluster of real processes under mixed faults, and tests of what strikes it and of what judges it.
circula_test(chaos_test LABEL faults LINK circula_process_fixtures FILTER "-Chaos.*")
add_library(shifted_clock MODULE preload/shifted_clock.cpp)
target_compile_definitions(chaos_test PRIVATE SHIFTED_CLOCK_LIBRARY="tests/chaos/$<TARGET_FILE_NAME:shifted_clock>")
add_dependencies(chaos_test circula shifted_clock)

# There is time for a day of faults (CIRCULA_CHAOS_SECONDS), and for what is checked after each round.
add_test(NAME chaos_test.soak COMMAND chaos_test --gtest_filter=Chaos.*)
set_tests_properties(chaos_test.soak PROPERTIES TIMEOUT 100000 LABELS soak)
# A few episodes, to see that the test still works.
add_test(NAME chaos_test.brief COMMAND chaos_test --gtest_filter=Chaos.*)
set_tests_properties(chaos_test.brief PROPERTIES TIMEOUT 600 COST 60 LABELS faults,unsanitized
                     ENVIRONMENT CIRCULA_CHAOS_SECONDS=10 SKIP_REGULAR_EXPRESSION "\\[  SKIPPED \\]")
