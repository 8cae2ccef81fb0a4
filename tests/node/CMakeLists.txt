set(fixtures api_server.cpp fake_backend.cpp)
circula_fixtures(circula_node_fixtures FILES ${fixtures} LINK circula_node circula_ledger_fixtures)
circula_test(node_test LABEL quick ROOMS SANITIZED EXCEPT ${fixtures} LINK circula_node_fixtures circula_listed_tests)
