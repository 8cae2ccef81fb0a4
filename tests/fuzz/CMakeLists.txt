add_subdirectory(execution)

# One libFuzzer target for each file, in the preset `asan`. scripts/fuzz runs them for as long as you like.
if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang" OR NOT CIRCULA_SANITIZE MATCHES "address")
  return()
endif()
# Edge counters guide the fuzzer, and cost the other tests little enough to share one build with them.
foreach(layer crypto ledger node client readers services)
  target_compile_options(circula_${layer} PRIVATE -fsanitize-coverage=inline-8bit-counters,pc-table)
endforeach()

file(GLOB fuzz_sources CONFIGURE_DEPENDS *_fuzz.cpp)
foreach(source ${fuzz_sources})
  get_filename_component(target ${source} NAME_WE)
  add_executable(${target} ${source})
  target_compile_options(${target} PRIVATE -fsanitize=fuzzer)
  target_link_options(${target} PRIVATE -fsanitize=fuzzer)
  target_link_libraries(${target} PRIVATE circula_ledger circula_ledger_sample_proto circula_flags)
  # A fixed seed and number of inputs, so that the result does not depend on the machine's speed.
  add_test(NAME ${target}.brief COMMAND ${target} -seed=1 -runs=20000)
  set_tests_properties(${target}.brief PROPERTIES TIMEOUT 300)
  if(target MATCHES "^(table|xml|log|token|range|folder)_fuzz$")  # the part `sanitizers` does not build the readers and services
    target_link_libraries(${target} PRIVATE circula_services)
    circula_part(service_fuzz ${target})
    set_tests_properties(${target}.brief PROPERTIES LABELS service_fuzz)
  else()
    circula_part(sanitized ${target})
    set_tests_properties(${target}.brief PROPERTIES LABELS sanitized)
  endif()
endforeach()
target_sources(frame_fuzz PRIVATE ${CMAKE_SOURCE_DIR}/node/peers/frame.cpp)
