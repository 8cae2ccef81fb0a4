circula_test(consensus_test QUICK SANITIZED LINK circula_consensus)
add_subdirectory(exploration)
