circula_proto(ledger_sample_proto proto/sample.proto)

set(fixtures asset_records audit_sample chain_terms deal_records decided_chain edited_text golden golden_message
             identity_records proposals test_chain trade_chain trade_records)
list(TRANSFORM fixtures APPEND .cpp)
circula_fixtures(circula_ledger_fixtures FILES ${fixtures} LINK circula_ledger)

# Test chains have rules 1 by default. All tests run again under each later version, as ledger_test.rules_N.*.
circula_test(ledger_test LABEL older-rules ROOMS EXCEPT ${fixtures}
             LINK circula_ledger_fixtures circula_listed_tests circula_ledger_sample_proto)
set(genesis_header ${CMAKE_SOURCE_DIR}/ledger/format/genesis.h)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${genesis_header})
file(STRINGS ${genesis_header} newest_rules REGEX "kNewestRules = [0-9]+")
string(REGEX REPLACE ".*kNewestRules = ([0-9]+).*" "\\1" newest_rules "${newest_rules}")
set(newest_label quick)
if(CIRCULA_SANITIZE)
  set(newest_label sanitized)
endif()
circula_part(${newest_label} ledger_test)
foreach(rules RANGE 2 ${newest_rules})
  set(label older-rules)
  if(rules EQUAL newest_rules)
    set(label ${newest_label})
  endif()
  gtest_discover_tests(ledger_test TEST_PREFIX "ledger_test.rules_${rules}." TEST_LIST ledger_rules_${rules}
                       DISCOVERY_TIMEOUT 60
                       PROPERTIES TIMEOUT 300 COST 300 LABELS ${label} ENVIRONMENT CIRCULA_RULES=${rules})
endforeach()

# Many ledger tests take less time than starting their process. `ctest -C Sharded` also offers them in groups that
# share a process, which scripts/test runs instead. The part `searches` or scripts/soak runs what the filters omit.
set(shards 32)
math(EXPR last_shard "${shards} - 1")
set(searches "*.all_sequences_*:*.each_broken_rule_*")
foreach(rules RANGE 1 ${newest_rules})
  set(label ${newest_label})
  set(filter "-${searches}")
  if(rules LESS newest_rules)
    # The corpora pin earlier rules, and the Safeguards tests choose their own.
    set(filter "-${searches}:Safeguards/*")
    set(label older-rules)
  elseif(CIRCULA_SANITIZE)
    # The long searches repeat code that the short random sequences reach too.
    set(filter "-${searches}:Guessing.*")
  endif()
  foreach(shard RANGE ${last_shard})
    set(name ledger_shard.rules_${rules}.${shard})
    add_test(NAME ${name} CONFIGURATIONS Sharded COMMAND ledger_test --gtest_filter=${filter} --gtest_color=no)
    set_tests_properties(${name} PROPERTIES TIMEOUT 900 COST 600 LABELS ${label}
      ENVIRONMENT "CIRCULA_RULES=${rules};GTEST_TOTAL_SHARDS=${shards};GTEST_SHARD_INDEX=${shard}")
  endforeach()
endforeach()
circula_part(searches ledger_test)
add_test(NAME ledger_shard.searches CONFIGURATIONS Sharded COMMAND ledger_test --gtest_filter=${searches} --gtest_color=no)
set_tests_properties(ledger_shard.searches PROPERTIES TIMEOUT 1800 LABELS searches ENVIRONMENT CIRCULA_RULES=${newest_rules})
