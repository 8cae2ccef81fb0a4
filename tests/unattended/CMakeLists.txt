# A production deployment on a clock that the test moves; see README.md.
function(circula_calendar name label timeout)
  add_test(NAME unattended.${name}
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${name} $<TARGET_FILE:circula> $<TARGET_FILE:shifted_clock>)
  set_tests_properties(unattended.${name} PROPERTIES LABELS ${label},unsanitized TIMEOUT ${timeout} COST 200 PROCESSORS 2)
  circula_part(${label} circula shifted_clock)
endfunction()

circula_calendar(short ci 900)
circula_calendar(quarter unattended 1800)
