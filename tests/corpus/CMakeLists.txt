circula_proto(corpus_proto proto/corpus.proto)
add_library(circula_corpus STATIC corpus.cpp coverage.cpp)
target_link_libraries(circula_corpus PUBLIC circula_flags circula_ledger circula_corpus_proto)
circula_precompile(circula_corpus)

add_executable(circula-corpus circula_corpus.cpp)
target_link_libraries(circula-corpus PRIVATE circula_corpus)

circula_test(corpus_test QUICK TIMEOUT 900 FILES corpus_test.cpp audit_keys_test.cpp ALSO ${CMAKE_SOURCE_DIR}/tests/ledger/test_chain.cpp
             LINK circula_corpus)
