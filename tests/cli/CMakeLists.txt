set(shared ledger/audit_sample ledger/test_chain ledger/decided_chain ledger/trade_chain ledger/asset_records
           ledger/deal_records ledger/trade_records ledger/identity_records node/api_server node/fake_backend listed_tests)
list(TRANSFORM shared REPLACE "(.+)" "${CMAKE_SOURCE_DIR}/tests/\\1.cpp")
# These give exported files to third-party programs, which only scripts/test all installs.
set(third_party "StatementFiles.csv_is_opened_by*:StatementFiles.journals_of*:StatementFiles.camt_is_well_formed*")
circula_test(cli_test ROOMS QUICK ALSO ${shared} LINK circula_cli circula_corpus Boost::json ${ZLIB_LIBRARY}
             FILTER "-${third_party}")
gtest_discover_tests(cli_test TEST_PREFIX "cli_test." TEST_FILTER "${third_party}" TEST_LIST cli_third_party
                     DISCOVERY_TIMEOUT 60 PROPERTIES TIMEOUT 300)
