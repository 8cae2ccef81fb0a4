circula_test(execution_fuzz_test LABEL quick TIMEOUT 900 LINK circula_search circula_corpus)
