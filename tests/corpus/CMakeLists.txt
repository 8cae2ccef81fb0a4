circula_proto(corpus_proto proto/corpus.proto)
add_library(circula_corpus STATIC corpus.cpp coverage.cpp)
target_link_libraries(circula_corpus PUBLIC circula_flags circula_ledger circula_corpus_proto)
circula_precompile(circula_corpus RARELY_HOT)

add_executable(circula-corpus circula_corpus.cpp)
target_link_libraries(circula-corpus PRIVATE circula_corpus)

set(further_audits "*.two_audits_*:*FailedDeadlines.*:*AuditKeys.*")  # they replay each corpus again
string(APPEND further_audits ":*.an_audit_*/1:*.an_audit_*/2:*.an_audit_*/3:*.an_audit_*/4")
circula_test(corpus_test LABEL quick TIMEOUT 900 FILES corpus_test.cpp audit_keys_test.cpp failed_deadlines_test.cpp
             text_fields_test.cpp FILTER "-${further_audits}" LINK circula_corpus circula_ledger_fixtures)
gtest_discover_tests(corpus_test TEST_PREFIX "corpus_test." TEST_FILTER "${further_audits}" TEST_LIST corpus_resumed
                     DISCOVERY_TIMEOUT 60 PROPERTIES TIMEOUT 900 COST 900 LABELS older-rules)
circula_part(older-rules corpus_test)

# The tests whose results must not depend on the processor. scripts/packaging/check runs them under qemu.
if(CMAKE_CROSSCOMPILING)
  file(GLOB golden CONFIGURE_DEPENDS ../ledger/format/golden*_test.cpp)
  circula_test(portable_test LABEL quick FILES corpus_test.cpp ${golden} LINK circula_corpus circula_ledger_fixtures)
endif()
