set(sources exploration.cpp explored_node.cpp explorer.cpp history.cpp state_encoder.cpp)
add_library(circula_exploration OBJECT ${sources})
target_link_libraries(circula_exploration PUBLIC circula_flags circula_consensus)
circula_together(circula_exploration ${sources})

add_executable(circula-explore circula_explore.cpp)
target_link_libraries(circula-explore PRIVATE circula_exploration)

circula_test(exploration_test LABEL faults FILES exploration_test.cpp LINK circula_exploration)
