circula_test(adversary_test LABEL quick TIMEOUT 3600 LINK circula_ledger_fixtures circula_search)
