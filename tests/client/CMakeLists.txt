# Without circula_cli, so that a dependency on the commands or the terminal fails to link.
circula_test(client_test LABEL quick ROOMS LINK circula_client circula_ledger_fixtures circula_newest_rules)
circula_link_whole(client_test circula_client)
