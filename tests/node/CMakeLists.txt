set(shared asset_records chain_terms deal_records decided_chain edited_text golden golden_message identity_records
           proposals test_chain trade_chain trade_records)
list(TRANSFORM shared REPLACE "(.+)" "${CMAKE_SOURCE_DIR}/tests/ledger/\\1.cpp")
circula_test(node_test ROOMS QUICK SANITIZED ALSO ${shared} ${CMAKE_SOURCE_DIR}/tests/listed_tests.cpp LINK circula_node)
circula_link_first(node_test circula_ledger circula_crypto)
