circula_proto(corpus_proto proto/corpus.proto)
add_library(circula_corpus STATIC corpus.cpp coverage.cpp)
target_link_libraries(circula_corpus PUBLIC circula_flags circula_ledger circula_corpus_proto)
circula_precompile(circula_corpus RARELY_HOT)

add_executable(circula-corpus circula_corpus.cpp)
target_link_libraries(circula-corpus PRIVATE circula_corpus)

circula_test(corpus_test LABEL quick TIMEOUT 900 FILES corpus_test.cpp audit_keys_test.cpp
             LINK circula_corpus circula_ledger_fixtures)
