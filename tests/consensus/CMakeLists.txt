circula_test(consensus_test LABEL quick SANITIZED HOT LINK circula_consensus)
add_subdirectory(exploration)
