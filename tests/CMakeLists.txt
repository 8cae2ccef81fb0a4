# Labels, by which scripts/test and scripts/soak choose. gtest_discover_tests() can give a test only one.
#   quick        runs in scripts/test
#   sanitized    runs in the sanitizer step of scripts/test all
#   soak         takes minutes, or judges speed: runs in scripts/soak
#   unsanitized  too slow under a sanitizer, or incompatible with one
#   e2e          starts nodes as processes
add_custom_target(quick_tests)      # builds the tests with the label quick
add_custom_target(sanitized_tests)  # builds the tests with the label sanitized

# Where things are on this machine: in one file, so that the others compile to the same everywhere.
add_library(circula_test_paths OBJECT paths.cpp)
target_link_libraries(circula_test_paths PRIVATE circula_flags)
set_source_files_properties(paths.cpp PROPERTIES COMPILE_DEFINITIONS
  "CIRCULA_VECTORS=\"${CMAKE_SOURCE_DIR}/../shared/vectors\";CIRCULA_SOURCE=\"${CMAKE_SOURCE_DIR}\";CIRCULA_BIN=\"${CMAKE_BINARY_DIR}/bin\"")

add_subdirectory(crypto)
add_subdirectory(ledger)
add_subdirectory(corpus)
add_subdirectory(adversary)
add_subdirectory(consensus)
add_subdirectory(node)
add_subdirectory(cli)
add_subdirectory(fuzz)
add_subdirectory(sim)
add_subdirectory(vectors)
add_subdirectory(e2e)
add_subdirectory(attack)
add_subdirectory(chaos)
add_subdirectory(generator)
add_subdirectory(bench)
