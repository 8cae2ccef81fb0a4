// The fault boundary: docs/reference/records/common.md, "Rule faults".
#include <gtest/gtest-spi.h>
#include <gtest/gtest.h>

#include <system_error>

#include "crypto/hash.h"
#include "ledger/approvals/approval.h"
#include "ledger/audit/audit_about.h"
#include "ledger/audit/audit_directory.h"
#include "ledger/members/faults.h"
#include "ledger/proof/chain_file.h"
#include "ledger/proof/receipt.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/restrictions.h"
#include "ledger/snapshot.h"
#include "ledger/state/state_rows.h"
#include "ledger/tasks.h"
#include "tests/expected_faults.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/counted_reads.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/provoked_error.h"
#include "tests/ledger/rules_with_bugs.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

class RuleFaults : public ::testing::Test {
 protected:
  RuleFaults() {
    plant_in_record([](Execution&) { assume(false, "planted"); });
  }
  ~RuleFaults() override { planted_bugs = {}; }

  // In the records that rename an organisation to "faulty".
  static void plant_in_record(const std::function<void(Execution&)>& bug) {
    planted_bugs.org_record = [bug](Execution& execution, ByteView body) {
      if (crypto::as_text(body).find("faulty") != std::string_view::npos) bug(execution);
    };
  }
  static void plant_in_deadline(const SubjectKey& faulty) {
    planted_bugs.deadline = [faulty](Execution&, const SubjectKey& key) { assume(key != faulty, "planted"); };
  }

  RecordSpec renaming(const std::string& organisation, const std::string& to) {
    proto::Org body;
    body.mutable_update()->set_oid(chain.oid(organisation));
    body.mutable_update()->mutable_profile()->set_name(to);
    return spec(organisation, kOrg, body);
  }
  std::string name_of(const std::string& organisation) {
    return chain.read<proto::OrgState>(org_key(chain.oid(organisation))).value().profile().name();
  }
  OnSale on_sale(const std::string& title = "roads") {
    return chain.put_on_sale("provider", title, 1'000, all_to(chain.oid("provider")));
  }
  // A contract with a hold of 1,000, which expires in 120 days.
  ShortId funded_contract() {
    chain.fund("buyer", 1'000);
    const ShortId contract = chain.signed_contract(on_sale(), "provider", "buyer", {1'000});
    chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
    return contract;
  }
  ExecutedBlock after_days(std::uint64_t days) {
    chain.advance_ms(days * kDayMs);
    return chain.execute({});
  }

  proto::RuleFaults recorded(const SubjectKey& key = faults_key()) {
    return chain.read<proto::RuleFaults>(key).value_or(proto::RuleFaults());
  }
  proto::IndexedEntry row_of_entry(std::uint64_t index) {
    return chain.ledger().index().entry(index).value().value();
  }
  // The kinds of the subjects that an entry changed, in order.
  std::string changed_by(std::uint64_t index) {
    std::string kinds;
    const proto::IndexedEntry row = row_of_entry(index);
    for (const proto::IndexedEffect& effect : row.effects())
      kinds += effect.subject().substr(0, effect.subject().find('/') + 1);
    return kinds;
  }

  // The audit executes every block again, and compares all roots and rows.
  std::vector<std::string> audited_faults() {
    const AuditReport report = audit_of(chain).value();
    EXPECT_TRUE(report.good()) << audit_json(report);
    EXPECT_EQ(report.state_root, chain.ledger().state_root());
    EXPECT_EQ(report.log_root, chain.ledger().position().log.root());
    std::vector<std::string> observed;
    for (const AuditFinding& one : report.findings.observed().kept) {
      if (one.rule == "rule_fault") observed.push_back(fmt::format("{}: {}", one.entry.value(), one.text));
    }
    return observed;
  }

  // A second node at the chain's height, which reads each subject from its store.
  struct SecondNode {
    explicit SecondNode(TestChain& chain) {
      chain.replay(state, index)->flush().value();
      ledger = Ledger::open(chain.genesis(), reads, index, chain.book(), {}, 0).value();
      while (ledger->read_ahead().value()) continue;
    }
    MemoryStorage state, index;
    CountedReads reads{state};
    std::unique_ptr<Ledger> ledger;
  };
  // A block that the chain has executed without a fault, and whose second record runs the bug on other nodes.
  const Block& block_with(const std::function<void(Execution&)>& bug) {
    planted_bugs = {};
    chain.execute({chain.envelope({renaming("provider", "first"), renaming("buyer", "faulty")})});
    plant_in_record(bug);
    return chain.blocks().back();
  }
  static void expect_stops(Ledger& ledger, const Block& block, Code code) {
    const Position before = ledger.position();
    const auto executed = ledger.execute(block);
    ASSERT_FALSE(executed);
    EXPECT_EQ(name(executed.error().code), name(code)) << executed.error().detail;
    EXPECT_EQ(ledger.position().height, before.height);
    EXPECT_EQ(ledger.current_entry().log_index, before.log.size() + 1);
    EXPECT_EQ(ledger.current_entry().record_id, block.bodies[0]->records()[1].id);
  }

  ExpectedFaults expected;
  TradeChain chain{{.book = &RulesWithBugs::book(rule_book())}};
};

TEST_F(RuleFaults, fail_only_their_own_record) {
  const std::string before = name_of("buyer");
  const EnvelopePtr body = chain.envelope(
      {renaming("provider", "first"), renaming("buyer", "faulty"), renaming("vendor-b", "third")});
  const ExecutedBlock block = chain.execute({body});
  const RecordOutcome& failed = block.outcomes.at(1);
  EXPECT_EQ(name(failed.error.code), "E_RULE_FAULT");
  test::expect_provoked_error(failed.error);
  EXPECT_EQ(name_of("provider") + ", " + name_of("buyer") + ", " + name_of("vendor-b"),
            "first, " + before + ", third");
  EXPECT_EQ(changed_by(failed.log_index), "config/replay/");
  EXPECT_EQ(row_of_entry(failed.log_index).error_detail(),
            "a rule violated one of its own assumptions; its changes were rolled back");

  ASSERT_EQ(block.faults.size(), 1U);
  EXPECT_EQ(block.faults[0].entry.record_id, failed.record_id);
  EXPECT_TRUE(block.faults[0].cause.starts_with("rule_faults_test.cpp:")) << block.faults[0].cause;
  EXPECT_EQ(recorded().entry(), failed.log_index);
  EXPECT_EQ(recorded().time_ms(), block.time_ms);

  EXPECT_EQ(name(chain.execute({body}).outcomes.at(1).error.code), "E_REPLAY");
  EXPECT_EQ(recorded().count(), 1U);
  EXPECT_EQ(audited_faults(),
            std::vector{fmt::format("{}: a bug in a rule failed record {}", failed.log_index,
                                    crypto::to_hex(failed.record_id.view()))});

  const crypto::Policy policy = make_policy(chain.genesis());
  const auto receipt = make_receipt(chain.ledger().index(), failed.log_index, chain.genesis().chain_id(),
                                    *body, chain.final_note(), policy);
  EXPECT_EQ(verify_receipt(receipt.value(), policy).receipt.value().outcome_name, "E_RULE_FAULT");
}

TEST_F(RuleFaults, include_every_deterministic_exception) {
  const std::map<std::string, std::function<void(Execution&)>> bugs = {
      {"must", [](Execution&) { (void)must(std::optional<int>()); }},
      {"missing subject", [](Execution& in) { (void)in.must_read<proto::OrgState>(org_key(test_oid(999))); }},
      {"second effect",
       [](Execution& in) {
         in.change(org_key(in.author_oid()), 102, proto::OrgUpdated(), proto::OrgState());
       }},
      {"optional", [](Execution&) { (void)std::optional<int>().value(); }},
      {"result", [](Execution&) { (void)Result<int>(error(Code::E_STATE, "")).value(); }},
      {"variant", [](Execution&) { (void)std::get<1>(std::variant<int, char>()); }},
      {"function", [](Execution&) { std::function<void()>()(); }},
      {"map", [](Execution&) { (void)std::map<int, int>().at(0); }},
      {"length", [](Execution&) { std::string().reserve(SIZE_MAX); }},
      {"repeated field", [](Execution&) { (void)proto::ContractState().milestones(0); }},
      {"format", [](Execution&) { (void)fmt::format(fmt::runtime("{}")); }},
      {"overflow", [](Execution&) { throw std::overflow_error("planted"); }},
      {"underflow", [](Execution&) { throw std::underflow_error("planted"); }},
      {"range", [](Execution&) { throw std::range_error("planted"); }}};
  for (const auto& [kind, bug] : bugs) {
    plant_in_record(bug);
    EXPECT_EQ(chain.submit_name(renaming("buyer", "faulty")), "E_RULE_FAULT") << kind;
  }
  EXPECT_EQ(recorded().count(), bugs.size());
  EXPECT_EQ(audited_faults().size(), bugs.size());
}

TEST_F(RuleFaults, close_the_approval_of_their_record) {
  chain.upgrade_to(3);
  RecordSpec faulty = renaming("buyer", "faulty");
  faulty.signers = {"provider"};
  const EnvelopePtr body = chain.envelope({faulty});
  const SignedRecord& draft = body->records()[0];
  proto::Approval asking;
  asking.mutable_ask()->set_draft(std::string(crypto::as_text(draft.bytes)));
  proto::EnvelopeSignature& signature = *asking.mutable_ask()->add_signatures();
  signature.set_public_key(public_key(chain, "buyer"));
  signature.set_signature(std::string(
      chain.key("buyer").sign(envelope_signing_bytes(chain.genesis().chain_id(), {draft.id})).text()));
  chain.must(spec("buyer", kRecordApproval, asking));

  EXPECT_EQ(changed_by(chain.execute({body}).outcomes.at(0).log_index), "approval/config/replay/");
  EXPECT_EQ(chain.read<proto::ApprovalState>(approval_key(approval_id(draft.id))).value().status(),
            proto::APPROVAL_STATUS_FAILED);
  EXPECT_EQ(audited_faults().size(), 1U);
}

TEST_F(RuleFaults, fail_a_deadline_once_on_every_node) {
  const OnSale sale = on_sale();
  const auto order = [&] {
    return order_key(chain.made_by(chain.order_spec("buyer", sale.listing, 1'000, 1, 1, kDay_s)));
  };
  const SubjectKey faulty = order(), other = order();
  const auto status = [&](const SubjectKey& key) {
    return chain.read<proto::OrderState>(key).value().status();
  };
  plant_in_deadline(faulty);
  const ExecutedBlock block = after_days(2);
  ASSERT_EQ(block.faults.size(), 1U);
  const EntryName& entry = block.faults[0].entry;
  EXPECT_EQ(entry.deadline.value().subject, faulty);
  EXPECT_EQ(status(faulty), proto::ORDER_STATUS_OPEN);
  EXPECT_EQ(status(other), proto::ORDER_STATUS_EXPIRED);
  EXPECT_EQ(changed_by(entry.log_index), "config/config/");
  EXPECT_EQ(
      std::get<DueEntry>(decode_entry(crypto::as_bytes(row_of_entry(entry.log_index).entry())).value()).rule,
      1);
  EXPECT_EQ(recorded().due_rule(), 1601U);
  EXPECT_EQ(recorded(failed_deadline_key(entry.deadline.value())).entry(), entry.log_index);

  MemoryStorage state, index;
  const StateSnapshot snapshot = take_snapshot(chain.ledger()).value();
  SnapshotImport import = SnapshotImport::begin(state, snapshot.head, snapshot.secret).value();
  while (import.wanted()) import.take(snapshot.read(*import.wanted()).value()).value();
  import.finish(index, chain.genesis().chain_id()).value();
  const auto joined = Ledger::open(chain.genesis(), state, index, chain.book()).value();

  chain.reopen();
  const ExecutedBlock next = after_days(1);
  EXPECT_EQ(next.log_size, next.first + 1) << "only the block entry";
  EXPECT_EQ(joined->execute(chain.blocks().back()).value().log_root, next.log_root);
  EXPECT_EQ(
      audited_faults(),
      std::vector{fmt::format("{}: a bug in deadline rule 1601 failed the deadline of {}; it is not retried",
                              entry.log_index, with_readable_ids(faulty))});
}

TEST_F(RuleFaults, name_a_failed_deadline_as_specified) {
  using std::string_view_literals::operator""sv;
  const std::string hash = crypto::to_hex(crypto::sha256("d\0\0\0\0\0\0\1\2hold/1\0\x07\x6d"sv).view());
  EXPECT_EQ(failed_deadline_key({258, "hold/1", 1901}), "config/faults/" + hash.substr(0, 32));
}

TEST_F(RuleFaults, pin_a_hold_so_that_it_can_be_released) {
  const ShortId contract = funded_contract();
  plant_in_deadline(hold_key(contract, 1));
  const ExecutedBlock block = after_days(121);
  ASSERT_EQ(block.faults.size(), 1U);
  EXPECT_EQ(changed_by(block.faults[0].entry.log_index), "hold/config/config/");
  EXPECT_TRUE(chain.read<proto::HoldState>(hold_key(contract, 1)).value().pinned());
  EXPECT_EQ(chain.available("buyer"), 0);
  chain.must(chain.release_spec("buyer", contract, 1));
  EXPECT_EQ(chain.available("buyer"), 1'000);
  EXPECT_EQ(chain.check_books(), "");
  EXPECT_EQ(audited_faults().size(), 1U);
}

TEST_F(RuleFaults, include_a_fault_in_pinning_the_hold) {
  plant_in_deadline(hold_key(funded_contract(), 1));
  planted_bugs.after_fault = planted_bugs.deadline;
  const ExecutedBlock block = after_days(121);
  ASSERT_EQ(block.faults.size(), 2U);
  EXPECT_EQ(changed_by(block.faults[0].entry.log_index), "config/config/");
  EXPECT_EQ(recorded().count(), 1U);
  EXPECT_EQ(audited_faults().size(), 1U);
}

TEST_F(RuleFaults, do_not_invalidate_a_saved_audit) {
  plant_in_deadline(hold_key(funded_contract(), 1));
  after_days(121);
  const test::ScratchDirectory scratch;
  AuditOptions options;
  options.rules = &chain.book();
  options.keeps_end = true;
  for (const std::uint64_t new_faults : {2U, 1U}) {
    chain.submit(renaming("buyer", "faulty"));
    const auto file = ChainFileWriter::create(scratch / "chain.export", chain.genesis_file(), "").value();
    for (const Block& block : chain.blocks()) file->block(encode_block(block)).value();
    file->finish().value();
    AuditReport report = audit_file(scratch / "chain.export", options).value();
    EXPECT_TRUE(report.good()) << audit_json(report);
    EXPECT_EQ(report.findings.observed().count, new_faults);
    EXPECT_EQ(report.log_root, chain.ledger().position().log.root());
    options.begin = std::move(report.end);
  }
}

TEST_F(RuleFaults, exclude_exhausted_memory) {
  SecondNode node(chain);
  const Block& block = block_with([](Execution&) { throw std::bad_alloc(); });
  EXPECT_THROW((void)node.ledger->execute(block), std::bad_alloc);
}

TEST_F(RuleFaults, exclude_exceptions_that_depend_on_the_machine) {
  SecondNode node(chain);
  const Block& block = block_with(
      [](Execution&) { throw std::system_error(std::make_error_code(std::errc::too_many_files_open)); });
  EXPECT_THROW((void)node.ledger->execute(block), std::system_error);
}

TEST_F(RuleFaults, exclude_storage_errors) {
  const SubjectKey hold = hold_key(funded_contract(), 1);
  SecondNode node(chain);
  const Block& block = block_with([&](Execution& execution) {
    node.state.fail(error(Code::E_STORAGE_FAILED, "planted"));
    (void)execution.exists(hold);
  });
  expect_stops(*node.ledger, block, Code::E_STORAGE_FAILED);
}

TEST_F(RuleFaults, exclude_exceptions_from_a_store) {
  const SubjectKey hold = hold_key(funded_contract(), 1);
  SecondNode node(chain);
  const Block& block = block_with([&](Execution& execution) {
    node.reads.before_get = [] { throw std::out_of_range("planted"); };
    (void)execution.exists(hold);
  });
  expect_stops(*node.ledger, block, Code::E_STORAGE_CORRUPT);
}

TEST_F(RuleFaults, exclude_those_that_a_damaged_subject_causes) {
  const SubjectKey hold = hold_key(funded_contract(), 1);
  SecondNode node(chain);
  Subject damaged = chain.ledger().subject(hold).value().value();
  damaged.fields = "\xff";
  WriteBatch rows;
  rows.put(subject_row_key(crypto::sha256(hold)), encode_subject_row(hold, damaged));
  node.state.write(rows).value();
  const Block& block =
      block_with([&](Execution& execution) { (void)execution.read<proto::HoldState>(hold); });
  expect_stops(*node.ledger, block, Code::E_STORAGE_CORRUPT);
}

TEST_F(RuleFaults, fail_only_their_own_record_of_a_dry_run) {
  const EnvelopePtr body = chain.envelope({renaming("buyer", "faulty"), renaming("provider", "second")});
  const std::vector<DryRun> results = chain.ledger().dry_run(*body, chain.time_ms()).value();
  EXPECT_EQ(name(results.at(0).error.code), "E_RULE_FAULT");
  EXPECT_TRUE(results.at(0).effects.empty());
  EXPECT_EQ(name(results.at(1).error.code), "E_OK");
  EXPECT_EQ(recorded().count(), 0U);
}

TEST_F(RuleFaults, hide_only_the_tasks_of_their_subject) {
  const OnSale sale = on_sale();
  const auto contract = [&] {
    return contract_key(chain.signed_contract(sale, "provider", "buyer", {1'000}));
  };
  const std::vector keys{contract(), contract()};
  planted_bugs.tasks = [&](TaskList& list) { assume(list.key != keys[0], "planted"); };
  const auto found =
      find_tasks(chain.genesis(), chain.ledger().reader(), chain.time_ms(), keys, {}, chain.book()).value();
  EXPECT_TRUE(found.at(0).has_faulted);
  EXPECT_FALSE(found.at(1).has_faulted);
  EXPECT_EQ(found.at(1).tasks.at(0).action, "hold");

  const Openness openness = openness_of(keys[0], found.at(0).subject.fields, chain.book());
  EXPECT_TRUE(openness.is_open && openness.can_have_tasks && openness.obligor);
}

TEST_F(RuleFaults, restrict_only_their_own_subject) {
  const ShortId faulty = on_sale().product, other = on_sale("rivers").product;
  planted_bugs.sale_guard = [&](const Target& target) { assume(target.id != faulty, "planted"); };
  const std::vector keys{product_key(faulty), product_key(other)};
  const auto found =
      find_restrictions(chain.genesis(), chain.ledger().reader(), chain.time_ms(), keys, chain.book())
          .value();
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].subject, keys[0]);
  EXPECT_EQ(name(found[0].refusal.code), "E_RULE_FAULT");
}

TEST(UnexpectedRuleFaults, fail_the_test) {
  EXPECT_NONFATAL_FAILURE((void)contain("record", [] { assume(false, "planted"); }), "contained rule fault");
}

}  // namespace
}  // namespace circula::ledger::testing
