set(fixtures api_server.cpp fake_backend.cpp)
circula_fixtures(circula_node_fixtures FILES ${fixtures} LINK circula_node circula_ledger_fixtures)
circula_test(node_test LABEL quick ROOMS SANITIZED EXCEPT ${fixtures}
             LINK circula_node_fixtures circula_newest_rules circula_listed_tests)
circula_repeat_under_rules_1(node_test "-Http*:PeerTransport*")
