# Shared by the adversarial search and the execution fuzzer.
circula_fixtures(circula_search FILES extremes.cpp fault_watch.cpp inventory.cpp record_operations.cpp unsigned_envelope.cpp
                 LINK circula_ledger)
