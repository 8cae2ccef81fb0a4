# Without circula_cli, so that a dependency on the commands or the terminal fails to link.
circula_test(readers_test LABEL quick ROOMS LINK circula_readers circula_ledger_fixtures circula_newest_rules)
circula_link_whole(readers_test circula_readers)
