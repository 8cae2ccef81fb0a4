# Objects, not an archive: so its signatures stand before those of circula_crypto.
set(sources liar.cpp link_faults.cpp lying_world.cpp market_rules.cpp memory_bounds.cpp node_disk.cpp
    scripted_clients.cpp governance_scripts.cpp
    node_times.cpp officers.cpp random.cpp shrink.cpp sim_audit.cpp sim_clients.cpp sim_disk.cpp
    sim_faults.cpp sim_invariants.cpp sim_node.cpp sim_node_files.cpp sim_options.cpp sim_rules.cpp
    sim_snapshots.cpp sim_storage.cpp sim_world.cpp sometimes.cpp stand_in_signatures.cpp trade_clients.cpp)
add_library(circula_sim_world OBJECT ${sources})
target_link_libraries(circula_sim_world PUBLIC circula_flags circula_node circula_ledger_fixtures)
circula_precompile(circula_sim_world RARELY_HOT)
circula_together(circula_sim_world ${sources})

add_executable(circula-sim circula_sim.cpp)
target_link_libraries(circula-sim PRIVATE circula_sim_world)

circula_test(sim_test LABEL faults LINK circula_sim_world TIMEOUT 900
             FILES circula_sim_test.cpp liar_test.cpp power_cuts_test.cpp seeds_test.cpp sim_disk_test.cpp
                   sim_options_test.cpp stand_in_signatures_test.cpp)
add_dependencies(sim_test circula-sim)

# A few seeds for scripts/test, which does not build sim_test.
circula_part(quick circula-sim)
foreach(nodes 3 4 5)
  add_test(NAME sim.${nodes}_voters COMMAND circula-sim --seed ${nodes} --nodes ${nodes} --learners 1)
  set_tests_properties(sim.${nodes}_voters PROPERTIES LABELS quick TIMEOUT 900 COST 900)
endforeach()
