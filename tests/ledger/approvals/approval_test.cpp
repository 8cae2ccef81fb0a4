#include "ledger/approvals/approval.h"

#include <gtest/gtest.h>

#include "ledger/audit/audit_approvals.h"
#include "ledger/tasks.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/identity_records.h"

namespace circula::ledger::testing {
namespace {

class Inbox : public ::testing::Test {
 protected:
  struct Draft {
    Bytes bytes;
    std::vector<std::string> keys;
    [[nodiscard]] ShortId id() const { return approval_id(crypto::leaf_hash(bytes)); }
  };

  explicit Inbox(std::uint32_t rules = TestChain::rules_from(3)) : chain({.rules = rules}) {}
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  // Adds a key to the provider, which can succeed only once.
  RecordSpec record(std::vector<std::string> signers = {"buyer.finance", "vendor-b"}) {
    return spec("provider", kKey, addition(chain, "new", chain.oid("provider"), proto::KEY_USAGE_AUDIT),
                std::move(signers));
  }
  Draft draft_of(const RecordSpec& inner) {
    Draft made{chain.record_bytes(inner), inner.signers};
    made.keys.push_back(inner.author);
    return made;
  }
  proto::EnvelopeSignature signature(const Draft& of, const std::string& key) {
    const Bytes bytes = envelope_signing_bytes(chain.genesis().chain_id(), {crypto::leaf_hash(of.bytes)});
    proto::EnvelopeSignature made;
    made.set_public_key(public_key(chain, key));
    made.set_signature(std::string(chain.key(key).sign(bytes).text()));
    return made;
  }
  std::string_view send(const std::string& by, const proto::Approval& body) {
    return name(chain.submit(spec(by, kRecordApproval, body)).code);
  }
  std::string_view ask(const Draft& of, const std::vector<std::string>& keys = {"provider"}) {
    proto::Approval body;
    body.mutable_ask()->set_draft(std::string(crypto::as_text(of.bytes)));
    for (const std::string& key : keys) *body.mutable_ask()->add_signatures() = signature(of, key);
    return send(keys.front(), body);
  }
  proto::Approval giving(const proto::EnvelopeSignature& given) {
    proto::Approval body;
    body.mutable_give()->set_approval(std::string(draft.id().text()));
    *body.mutable_give()->add_signatures() = given;
    return body;
  }
  std::string_view give(const std::string& key) { return send(key, giving(signature(draft, key))); }
  std::string_view decline(const std::string& key, const std::string& reason = "wrong price") {
    proto::Approval body;
    body.mutable_decline()->set_approval(std::string(draft.id().text()));
    body.mutable_decline()->set_reason(reason);
    return send(key, body);
  }
  std::string_view submit(const Draft& of) {
    std::vector<const crypto::SigningKey*> keys;
    for (const std::string& key : of.keys) keys.push_back(&chain.key(key));
    const Digest& id = chain.genesis().chain_id();
    return name(chain.execute({Envelope::decode(seal_envelope(id, {of.bytes}, keys), id).value()})
                    .outcomes.at(0)
                    .error.code);
  }
  proto::ApprovalState state() { return chain.read<proto::ApprovalState>(approval_key(draft.id())).value(); }
  std::string pending() {
    const SubjectKey key = approval_key(draft.id());
    const auto read = [this](const SubjectKey& subject) { return chain.ledger().subject(subject); };
    const auto found = find_tasks(chain.genesis(), read, chain.time_ms(), std::span(&key, 1), "").value();
    std::string text;
    for (const Task& task : found.front().tasks) {
      std::set<std::string> actors;
      for (const std::string& oid : task.actors) actors.insert(chain.name_of(oid));
      text += task.action;
      for (const std::string& actor : actors) text += " " + actor;
      if (!task.permitted) text += fmt::format(" {}", name(task.permitted.error().code));
    }
    return text;
  }

  TestChain chain;
  Draft draft = draft_of(record());
};

TEST_F(Inbox, collects_signatures_until_the_draft_is_submitted) {
  ASSERT_EQ(ask(draft), "E_OK");
  EXPECT_EQ(ask(draft, {"vendor-b"}), "E_DUPLICATE");
  EXPECT_EQ(pending(), "sign_draft buyer vendor-b");
  EXPECT_EQ(give("buyer.finance"), "E_OK");
  EXPECT_EQ(give("buyer.finance"), "E_DUPLICATE");
  EXPECT_EQ(pending(), "sign_draft vendor-b");
  EXPECT_EQ(give("vendor-b"), "E_OK");
  EXPECT_EQ(pending(), "submit_draft buyer provider vendor-b");
  EXPECT_EQ(submit(draft), "E_OK");
  EXPECT_EQ(submit(draft), "E_REPLAY");
  EXPECT_EQ(state().status(), proto::APPROVAL_STATUS_EXECUTED);
  EXPECT_EQ(pending(), "");
}

TEST_F(Inbox, closes_when_a_draft_fails_outside_it) {
  ASSERT_EQ(ask(draft), "E_OK");
  const Draft rival = draft_of(record());
  ASSERT_EQ(submit(rival), "E_OK");
  EXPECT_EQ(ask(rival), "E_STATE");
  EXPECT_EQ(submit(draft), "E_KEY_REUSED");
  EXPECT_EQ(state().status(), proto::APPROVAL_STATUS_FAILED);
  EXPECT_EQ(give("vendor-b"), "E_STATE");
}

TEST_F(Inbox, stores_only_valid_signatures_of_required_keys) {
  EXPECT_EQ(ask(draft, {"merchant", "provider"}), "E_COSIGN");
  ASSERT_EQ(ask(draft), "E_OK");
  EXPECT_EQ(give("buyer"), "E_COSIGN");
  EXPECT_EQ(send("buyer", giving(signature(draft, "vendor-b"))), "E_COSIGN");
  auto wrong = signature(draft_of(record()), "vendor-b");
  EXPECT_EQ(send("vendor-b", giving(wrong)), "E_COSIGN");
  wrong.set_signature("short");
  EXPECT_EQ(send("vendor-b", giving(wrong)), "E_COSIGN");
}

TEST_F(Inbox, hides_an_approval_from_other_organisations) {
  RecordSpec probe = spec("merchant", kRecordApproval, giving(signature(draft, "merchant")));
  probe.expects[approval_key(draft.id())] = 0;
  const Error absent = chain.submit(probe);
  ASSERT_EQ(ask(draft), "E_OK");
  const Error present = chain.submit(probe);
  EXPECT_EQ(present.code, absent.code);
  EXPECT_EQ(present.detail, absent.detail);
  EXPECT_EQ(decline("merchant"), "E_POLICY");
}

TEST_F(Inbox, refuses_drafts_that_cannot_be_displayed_or_submitted) {
  const auto ask_changed = [this](auto change) {
    RecordSpec inner = record();
    change(inner);
    return ask(draft_of(inner));
  };
  EXPECT_EQ(ask({{0xff}, {}}), "E_FORMAT");
  EXPECT_EQ(ask_changed([](RecordSpec& inner) { inner.delegation = "x"; }), "E_FORMAT");
  EXPECT_EQ(ask_changed([](RecordSpec& inner) { inner.body = {0xff}; }), "E_FORMAT");
  EXPECT_EQ(ask_changed([](RecordSpec& inner) { inner.version = 99; }), "E_TYPE");
  EXPECT_EQ(ask_changed([](RecordSpec& inner) { inner.type = kRecordApproval; }), "E_TYPE");
  EXPECT_EQ(ask_changed([](RecordSpec& inner) { inner.created_at_ms = 1; }), "E_TIME");
  EXPECT_EQ(ask_changed([](RecordSpec& inner) { inner.lifetime_ms = 30 * kDayMs + 1; }), "E_TIME");
  EXPECT_EQ(ask_changed([](RecordSpec& inner) { inner.signers.clear(); }), "E_LIMIT");
  EXPECT_EQ(ask(draft_of(record({"new"}))), "E_KEY_UNKNOWN");
  ASSERT_EQ(submit(draft), "E_OK");
  EXPECT_EQ(ask(draft_of(record({"new"}))), "E_POLICY");
}

TEST_F(Inbox, has_space_for_the_largest_draft) {
  std::vector<std::string> keys;
  for (unsigned n = 0; n < 31; ++n)
    admit(chain, keys.emplace_back(fmt::format("member-{}", n)), test_oid(500 + n));
  RecordSpec inner = record(keys);
  inner.on_behalf.assign(1'000, 'x');
  inner.on_behalf.append(kApprovalDraftBytesMax - draft_of(inner).bytes.size(), 'x');
  draft = draft_of(inner);
  inner.on_behalf += 'x';
  EXPECT_EQ(ask(draft_of(inner)), "E_LIMIT");
  EXPECT_EQ(ask(draft, keys), "E_OK");
  EXPECT_EQ(decline("provider", std::string(200, 'x')), "E_OK");
  keys.emplace_back("buyer");
  EXPECT_EQ(ask(draft_of(record(keys))), "E_LIMIT");
}

TEST_F(Inbox, declining_closes_the_request_but_cancels_no_signature) {
  ASSERT_EQ(ask(draft), "E_OK");
  EXPECT_EQ(decline("provider"), "E_STATE");
  EXPECT_EQ(decline("buyer.finance-2"), "E_POLICY");
  EXPECT_EQ(decline("buyer.finance", ""), "E_FORMAT");
  EXPECT_EQ(decline("buyer.finance", "call 13812345678"), "E_PI_FIELD");
  EXPECT_EQ(decline("buyer.finance"), "E_OK");
  EXPECT_EQ(state().declined_by(), chain.oid("buyer"));
  EXPECT_EQ(pending(), "");
  EXPECT_EQ(give("vendor-b"), "E_STATE");
  EXPECT_EQ(ask(draft), "E_DUPLICATE");
  EXPECT_EQ(submit(draft), "E_OK");
  EXPECT_EQ(state().status(), proto::APPROVAL_STATUS_EXECUTED);
}

TEST_F(Inbox, a_revoked_key_blocks_the_draft) {
  ASSERT_EQ(ask(draft), "E_OK");
  require_ok(chain.submit(spec("buyer", kKey, revocation(chain, "buyer.finance"))));
  EXPECT_EQ(pending(), "sign_draft buyer vendor-b E_KEY_REVOKED");
  EXPECT_EQ(give("vendor-b"), "E_KEY_REVOKED");
  EXPECT_EQ(decline("buyer"), "E_OK");
}

TEST_F(Inbox, expires_with_the_draft) {
  ASSERT_EQ(ask(draft), "E_OK");
  chain.set_time_ms(state().expires_at_ms() - 1);
  EXPECT_EQ(give("vendor-b"), "E_OK");
  chain.advance_ms(1);
  EXPECT_EQ(pending(), "");
  EXPECT_EQ(give("buyer.finance"), "E_LATE");
  EXPECT_EQ(decline("buyer"), "E_LATE");
  EXPECT_EQ(ask(draft_of(record())), "E_OK");
  EXPECT_EQ(state().status(), proto::APPROVAL_STATUS_EXPIRED);
}

TEST_F(Inbox, limits_the_requests_from_one_organisation_to_another) {
  const auto ask_buyer = [this] { return ask(draft_of(record({"buyer"}))); };
  ASSERT_EQ(ask(draft), "E_OK");
  for (int n = 1; n < 32; ++n) ASSERT_EQ(ask_buyer(), "E_OK");
  EXPECT_EQ(ask_buyer(), "E_LIMIT");
  EXPECT_EQ(ask(draft_of(record({"merchant"}))), "E_OK");
  EXPECT_EQ(ask(draft_of(record()), {"vendor-b"}), "E_OK");
  ASSERT_EQ(give("buyer.finance"), "E_OK");
  draft = draft_of(record());
  ASSERT_EQ(ask(draft), "E_OK");
  ASSERT_EQ(decline("buyer"), "E_OK");
  EXPECT_EQ(ask_buyer(), "E_LIMIT");
  chain.advance_ms(kDayMs);
  EXPECT_EQ(ask_buyer(), "E_OK");
}

TEST_F(Inbox, limits_all_requests_of_an_organisation) {
  const auto ask_colleague = [this] { return ask(draft_of(record({"provider.cdo"}))); };
  ASSERT_EQ(ask(draft), "E_OK");
  for (int n = 1; n < 256; ++n) ASSERT_EQ(ask_colleague(), "E_OK");
  EXPECT_EQ(ask_colleague(), "E_LIMIT");
  ASSERT_EQ(submit(draft), "E_OK");
  EXPECT_EQ(ask_colleague(), "E_OK");
}

TEST_F(Inbox, audit_detects_a_wrong_draft_or_outcome) {
  ASSERT_EQ(ask(draft), "E_OK");
  RecordEntry result{};
  const auto findings_of = [&](std::uint16_t type, const google::protobuf::Message& fields) {
    const Entry entry = result;
    const std::vector<AppliedEffect> effects{
        {approval_key(draft.id()), encode(Effect{type, 0, canonical_text(fields)})}};
    AuditFindings findings;
    ApprovalAudit().entry({0, 0, 0, entry, nullptr, {}, effects}, findings);
    return findings.count();
  };
  EXPECT_EQ(findings_of(kEffectApprovalAsked, proto::ApprovalState()), 1U);
  proto::ApprovalClosed closed;
  closed.set_status(proto::APPROVAL_STATUS_EXECUTED);
  EXPECT_EQ(findings_of(kEffectApprovalClosed, closed), 1U);
  result.record_id = crypto::leaf_hash(draft.bytes);
  EXPECT_EQ(findings_of(kEffectApprovalClosed, closed), 0U);
  result.outcome = static_cast<std::uint16_t>(Code::E_STATE);
  EXPECT_EQ(findings_of(kEffectApprovalClosed, closed), 1U);
}

class InboxUpgrade : public Inbox {
 protected:
  InboxUpgrade() : Inbox(2) {}
};

TEST_F(InboxUpgrade, accepts_a_draft_that_was_signed_under_rules_2) {
  EXPECT_EQ(ask(draft), "E_TYPE");
  chain.upgrade_to(3);
  EXPECT_EQ(ask(draft, {"provider", "vendor-b"}), "E_OK");
  EXPECT_EQ(pending(), "sign_draft buyer");
}

}  // namespace
}  // namespace circula::ledger::testing
