circula_test(consensus_test LABEL quick SANITIZED LINK circula_consensus)
add_subdirectory(exploration)
