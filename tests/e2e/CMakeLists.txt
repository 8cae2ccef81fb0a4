# Real processes of the real executable.
set(apart "Kills.*:Handover.*:Demo.*:ChangingMembers.*")
set(brief "Kills.*_in_some_kills")
circula_test(e2e_test LINK circula_cli Boost::json LABEL e2e TIMEOUT 300
             FILTER "-${apart}:*StoppedDemo.*:*.DISABLED_*")
target_sources(e2e_test PRIVATE ${CMAKE_SOURCE_DIR}/tests/listed_tests.cpp)
add_library(failing_sync MODULE preload/failing_sync.cpp)
target_compile_definitions(e2e_test PRIVATE FAILING_SYNC_LIBRARY="tests/e2e/$<TARGET_FILE_NAME:failing_sync>")
add_dependencies(e2e_test circula failing_sync)

# One label each (tests/CMakeLists.txt): a list of them does not reach ctest. Their nodes are busy all the time, so
# fewer run at once.
function(circula_e2e list filter label)
  gtest_discover_tests(e2e_test TEST_PREFIX "e2e_test." TEST_FILTER "${filter}" TEST_LIST e2e_${list}
                       DISCOVERY_TIMEOUT 60 PROPERTIES TIMEOUT 600 COST 100 PROCESSORS 2 LABELS ${label})
endfunction()
circula_e2e(brief "${brief}" e2e)
circula_e2e(apart "Handover.*:ChangingMembers.*:Demo.*:*StoppedDemo.*" unsanitized)
circula_e2e(soak "Kills.*-${brief}" soak)

# Stories that a script tells best, with the arguments at the end. 77 is a visible skip.
function(circula_story name interpreter file timeout)
  add_test(NAME e2e.${name} COMMAND ${interpreter} ${CMAKE_CURRENT_SOURCE_DIR}/${file} ${ARGN})
  set_tests_properties(e2e.${name} PROPERTIES
    ENVIRONMENT "CIRCULA_BINARY=$<TARGET_FILE:circula>;PYTHONDONTWRITEBYTECODE=1" SKIP_RETURN_CODE 77 TIMEOUT ${timeout} LABELS "e2e;unsanitized"
    PROCESSORS 2)
endfunction()
circula_story(disk_full bash disk_full.sh 300)
circula_story(setup bash setup.sh 300)
if(TARGET circula_verifier)
  circula_story(find_package bash find_package.sh 600)
endif()
circula_story(upgrade python3 upgrade.py 900)
add_dependencies(e2e_test shifted_clock)
circula_story(production_upgrade python3 production_upgrade.py 900 $<TARGET_FILE:shifted_clock>)
set_tests_properties(e2e.production_upgrade PROPERTIES LABELS soak)
circula_story(genesis_switches python3 genesis_switches.py 120)
circula_story(reverse_proxy python3 reverse_proxy.py 600)
circula_story(gateway_usage python3 gateway_usage.py 600)
circula_story(quick_start python3 quick_start.py 600)
circula_story(examples python3 examples.py 600)
circula_story(first_steps python3 first_steps.py 300)
circula_story(hardware_keys python3 hardware_keys.py 600)
circula_story(imports python3 imports.py 600)
circula_story(alert_rules python3 alert_rules.py 120)
circula_story(prometheus python3 prometheus.py 600)
circula_story(backup python3 backup.py 600)
circula_story(feed python3 feed.py 600)
circula_story(feed_guards python3 feed_guards.py 600)
circula_story(feed_manual python3 feed_manual.py 600)
circula_story(reload python3 reload.py 300)
circula_story(node_resources python3 node_resources.py 300)
set_property(TEST e2e.node_resources APPEND PROPERTY ENVIRONMENT CIRCULA_JEMALLOC=$<BOOL:${CIRCULA_JEMALLOC}>)
circula_story(without_views python3 without_views.py 300)
circula_story(metrics python3 metrics.py 300)
circula_story(witnesses /usr/bin/python3 witnesses.py 600)
circula_story(witnesses_soak /usr/bin/python3 witnesses.py 600 soak)
set_tests_properties(e2e.witnesses_soak PROPERTIES LABELS soak)
circula_story(storage_damage python3 storage_damage.py 300)
circula_story(api_answers /usr/bin/python3 api_answers.py 300)  # Debian's own has Debian's packages
circula_story(dcat /usr/bin/python3 dcat.py 300)

add_test(NAME e2e.demo COMMAND circula demo --once)
set_tests_properties(e2e.demo PROPERTIES LABELS "quick;unsanitized" TIMEOUT 600 COST 600 PROCESSORS 2)

add_test(NAME e2e.test_report COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/test_report.py)
