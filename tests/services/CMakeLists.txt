# Without circula_cli, so that a dependency on the commands or the terminal fails to link.
circula_test(services_test LABEL quick ROOMS LINK circula_services circula_ledger_fixtures circula_newest_rules)
circula_link_whole(services_test circula_services)
