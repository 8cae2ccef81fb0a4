circula_test(adversary_test QUICK TIMEOUT 3600 LINK circula_ledger
             ALSO ../ledger/asset_records.cpp ../ledger/identity_records.cpp ../ledger/test_chain.cpp
                  ../ledger/deal_records.cpp ../ledger/trade_chain.cpp)
