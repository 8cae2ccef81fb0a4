circula_test(crypto_test LABEL quick SANITIZED LINK circula_crypto Boost::json)

# Once more with a libsodium that verifies by another rule than the ledger's.
add_library(forgiving_sodium MODULE preload/forgiving_sodium.cpp)
target_link_libraries(forgiving_sodium PRIVATE PkgConfig::sodium)
add_dependencies(crypto_test forgiving_sodium)
add_test(NAME crypto_test.forgiving_sodium COMMAND crypto_test --gtest_filter=Ed25519*)
set_tests_properties(crypto_test.forgiving_sodium PROPERTIES LABELS quick,unsanitized
  ENVIRONMENT "LD_PRELOAD=$<TARGET_FILE:forgiving_sodium>;CIRCULA_FORGIVING_SODIUM=1")

add_executable(sm2_failures sm2_failures/sm2_failures.cpp)
target_link_libraries(sm2_failures PRIVATE circula_crypto)
add_dependencies(crypto_test sm2_failures)
add_test(NAME crypto_test.sm2_failures COMMAND sm2_failures)
set_tests_properties(crypto_test.sm2_failures PROPERTIES LABELS quick,unsanitized)
