# Real processes of the real executable.
set(fixtures circula_process.cpp client_load.cpp log_copy.cpp node_processes.cpp)
circula_fixtures(circula_process_fixtures FILES ${fixtures} LINK circula_cli Boost::json)

set(apart "Handover.*:ChangingMembers.*:Demo.*:*StoppedDemo.*")
set(brief "Kills.*_in_some_kills")
circula_test(e2e_test LABEL processes EXCEPT ${fixtures} LINK circula_process_fixtures circula_listed_tests
             FILTER "-Kills.*:${apart}:*.DISABLED_*")
add_library(failing_sync MODULE preload/failing_sync.cpp)
target_compile_definitions(e2e_test PRIVATE FAILING_SYNC_LIBRARY="tests/e2e/$<TARGET_FILE_NAME:failing_sync>")
add_dependencies(e2e_test circula failing_sync shifted_clock)

# Their nodes are busy all the time, so fewer run at once.
function(circula_e2e list filter label)
  gtest_discover_tests(e2e_test TEST_PREFIX "e2e_test." TEST_FILTER "${filter}" TEST_LIST e2e_${list}
                       DISCOVERY_TIMEOUT 60 PROPERTIES TIMEOUT 600 COST 100 PROCESSORS 2 LABELS ${label})
endfunction()
circula_e2e(brief "${brief}" ci)
circula_e2e(apart "${apart}" processes,unsanitized)
circula_e2e(soak "Kills.*-${brief}" soak)
circula_part(ci e2e_test)

# circula_story(NAME LABEL INTERPRETER FILE TIMEOUT arguments...): a test that is a script. 77 is a visible skip.
function(circula_story name label interpreter file timeout)
  add_test(NAME e2e.${name} COMMAND ${interpreter} ${CMAKE_CURRENT_SOURCE_DIR}/${file} ${ARGN})
  set_tests_properties(e2e.${name} PROPERTIES LABELS ${label},unsanitized SKIP_RETURN_CODE 77 TIMEOUT ${timeout}
    PROCESSORS 2
    ENVIRONMENT "CIRCULA_BINARY=$<TARGET_FILE:circula>;CIRCULA_ABORT_ON_RULE_FAULT=1;PYTHONDONTWRITEBYTECODE=1")
  circula_part(${label} circula)
endfunction()
set(debian_python /usr/bin/python3)  # it has Debian's packages

circula_story(upgrade ci python3 upgrade.py 900 newest)
circula_story(backup ci python3 backup.py 600)
circula_story(budgets ci python3 budgets.py 300)
circula_story(api_answers ci ${debian_python} api_answers.py 300)
circula_story(quick_start ci python3 quick_start.py 600)
circula_story(sell_and_buy ci python3 sell_and_buy.py 600)
circula_story(connector_story ci python3 connector_story.py 300)
circula_story(setup ci bash setup.sh 300)
circula_story(test_report ci python3 test_report.py 120)
circula_story(parts ci python3 parts.py 120)
circula_story(abort_sites ci python3 abort_sites.py 120)

# The binary's libraries, with bugs in its rules.
add_executable(circula_with_bugs ${CMAKE_SOURCE_DIR}/cli/main.cpp with_bugs/rule_book.cpp)
target_link_libraries(circula_with_bugs PRIVATE circula_cli)
target_link_options(circula_with_bugs PRIVATE -Wl,--wrap=_ZN7circula6ledger9rule_bookEv)
circula_compile_fast(circula_with_bugs)
circula_part(ci circula_with_bugs)
circula_story(rule_faults ci python3 rule_faults.py 600)
set_property(TEST e2e.rule_faults PROPERTY ENVIRONMENT
             CIRCULA_BINARY=$<TARGET_FILE:circula_with_bugs> PYTHONDONTWRITEBYTECODE=1)

circula_story(upgrade_older processes python3 upgrade.py 900 older)
circula_story(genesis_switches processes python3 genesis_switches.py 120)
circula_story(approvers processes python3 approvers.py 300)
circula_story(first_steps processes python3 first_steps.py 300)
circula_story(imports processes python3 imports.py 600)
circula_story(excluded_nodes processes python3 excluded_nodes.py 600)
circula_story(envelope_work processes ${debian_python} envelope_work.py 300)
circula_story(reload processes python3 reload.py 300)
circula_story(node_resources processes python3 node_resources.py 300)
set_property(TEST e2e.node_resources APPEND PROPERTY ENVIRONMENT CIRCULA_JEMALLOC=$<BOOL:${CIRCULA_JEMALLOC}>)
circula_story(without_views processes python3 without_views.py 300)
circula_story(metrics processes python3 metrics.py 300)
circula_story(container_entrypoint processes python3 container_entrypoint.py 300)

circula_story(disk_full faults bash disk_full.sh 300)
circula_story(storage_damage faults python3 storage_damage.py 300)

if(TARGET circula_verifier)
  circula_story(find_package integrations bash find_package.sh 600)
  circula_part(integrations circula_verifier)
endif()
circula_story(reverse_proxy integrations python3 reverse_proxy.py 600)
circula_story(gateway_usage integrations python3 gateway_usage.py 600)
foreach(subject deals downloads gateway nodes service tables)
  circula_story(connector_${subject} integrations python3 connector_${subject}.py 900)
endforeach()
circula_story(examples integrations python3 examples.py 600)
circula_story(hardware_keys integrations ${debian_python} hardware_keys.py 600)
circula_story(alert_rules integrations python3 alert_rules.py 120)
circula_story(prometheus integrations python3 prometheus.py 600)
circula_story(feed integrations python3 feed.py 600)
circula_story(feed_database integrations python3 feed_database.py 600)
circula_story(feed_guards integrations python3 feed_guards.py 600)
circula_story(feed_manual integrations python3 feed_manual.py 600)
circula_story(feed_proofs integrations python3 feed_proofs.py 600)
circula_story(witnesses integrations ${debian_python} witnesses.py 600)
circula_story(litewitness integrations python3 litewitness.py 600)
circula_story(dcat integrations ${debian_python} dcat.py 300)
circula_story(dcat_shapes integrations ${debian_python} dcat_shapes.py 300)

circula_story(production_upgrade soak python3 production_upgrade.py 900 $<TARGET_FILE:shifted_clock>)
circula_story(connector_large soak python3 connector_large.py 900)
circula_story(witnesses_soak soak ${debian_python} witnesses.py 600 soak)

add_test(NAME e2e.demo COMMAND circula demo --once)
set_tests_properties(e2e.demo PROPERTIES LABELS quick,unsanitized TIMEOUT 600 COST 600 PROCESSORS 2)
circula_part(quick circula)
