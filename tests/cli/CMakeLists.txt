# These give exported files to third-party programs.
set(third_party "StatementFiles.csv_is_opened_by*:StatementFiles.journals_of*:StatementFiles.camt_is_well_formed*")
set(replay Language.covers_every_rejection_in_the_corpora)  # it runs once, in `older-rules`
circula_test(cli_test LABEL quick ROOMS FILTER "-${third_party}:${replay}"
             LINK circula_cli circula_node_fixtures circula_newest_rules circula_listed_tests circula_corpus Boost::json)
gtest_discover_tests(cli_test TEST_PREFIX "cli_test." TEST_FILTER "${third_party}" TEST_LIST cli_third_party
                     DISCOVERY_TIMEOUT 60 PROPERTIES TIMEOUT 300 LABELS integrations)
circula_part(integrations cli_test)
circula_repeat_under_rules_1(cli_test "-${third_party}:*Transcripts.*")
