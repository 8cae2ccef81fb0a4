#include "ledger/approvals/approval.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/state/task.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectApprovalGiven = 4002;
constexpr std::uint16_t kEffectApprovalQuota = 4004;

constexpr std::size_t kDeclineReasonBytesMax = 200;
// Both limits are per requester, so that no member can fill an inbox for the others.
constexpr int kRequestedApprovalsMax = 256;
constexpr int kApprovalsPerRecipientMax = 32;

bool is_open_approval(const proto::ApprovalState& approval) {
  return approval.status() == proto::APPROVAL_STATUS_OPEN;
}

std::set<std::string> awaited_organisations(const proto::ApprovalState& approval) {
  std::set<std::string> oids;
  for (const proto::ApprovalSigner& signer : approval.signers()) {
    if (signer.signature().empty()) oids.insert(signer.oid());
  }
  return oids;
}

void close_approval(Execution& execution, const ShortId& id, proto::ApprovalState& approval,
                    proto::ApprovalStatus status) {
  approval.set_status(status);
  proto::ApprovalClosed effect;
  effect.set_status(status);
  if (status == proto::APPROVAL_STATUS_DECLINED) {
    effect.set_declined_by(approval.declined_by());
    effect.set_reason(approval.reason());
  }
  execution.change(approval_key(id), kEffectApprovalClosed, effect, approval);
}

// Accepts only a draft that its signers can display and submit.
Result<proto::Record> parse_approval_draft(const Execution& execution, const std::string& bytes) {
  const std::string field = "ask.draft";
  if (bytes.size() > kApprovalDraftBytesMax)
    return error(
        Code::E_LIMIT,
        UserMessage("the draft has {} bytes, but the inbox accepts {}; exchange it as a file instead",
                    bytes.size(), kApprovalDraftBytesMax),
        field);
  auto draft = parse_canonical<proto::Record>(crypto::as_bytes(bytes), Code::E_FORMAT);
  if (const Result<void> form = draft ? check_record(*draft, field) : draft.error(); !form)
    return error(Code::E_FORMAT, form.error().detail, field);
  if (draft->signers().empty() || static_cast<std::size_t>(draft->signers_size()) >= kEnvelopeSignaturesMax)
    return error(Code::E_LIMIT,
                 UserMessage("the draft must require 2 to 32 signatures, not {}", draft->signers_size() + 1),
                 field);
  const RecordType* type = execution.rules().find_record_type(draft->type(), draft->version());
  if (type == nullptr || type->number == kRecordApproval)
    return error(
        Code::E_TYPE,
        UserMessage("the inbox does not accept record type {} version {}", draft->type(), draft->version()),
        field);
  if (const auto body = check_canonical(crypto::as_bytes(draft->body()), *type->body(),
                                        {.rules = execution.rules().number()}, Code::E_FORMAT);
      !body)
    return error(Code::E_FORMAT, body.error().detail, field);
  // E_EARLY and E_EXPIRED would tell clients that the APPROVAL record itself is unspent.
  if (const auto timely = check_record_time(execution.chain(), *draft, execution.time_ms()); !timely)
    return error(Code::E_TIME, timely.error().detail, field);
  return draft;
}

Result<void> add_approval_signer(Execution& execution, const std::string& key,
                                 proto::ApprovalState& approval) {
  CIRCULA_TRY(const Signer owner,
              active_signer(execution, PublicKey::from(crypto::as_bytes(key)), "ask.draft"));
  if (owner.usage == proto::KEY_USAGE_AUDIT)
    return error(Code::E_POLICY,
                 UserMessage("audit keys are read-only; sign with another key of {}", owner.oid),
                 "ask.draft");
  proto::ApprovalSigner& signer = *approval.add_signers();
  signer.set_public_key(key);
  signer.set_oid(owner.oid);
  return {};
}

Result<void> check_approval_keys(Execution& execution, const proto::ApprovalState& approval) {
  for (const proto::ApprovalSigner& signer : approval.signers()) {
    CIRCULA_TRY(
        active_signer(execution, PublicKey::from(crypto::as_bytes(signer.public_key())), "give.approval"));
  }
  return {};
}

// REQUIRES: the key has 32 bytes.
Result<void> check_draft_signature(Execution& execution, ByteView draft,
                                   const proto::EnvelopeSignature& given, const std::string& field) {
  CIRCULA_TRY(const Signer signer,
              active_signer(execution, PublicKey::from(crypto::as_bytes(given.public_key())), field));
  if (const auto signature = parse_member_signature(execution.rules().number(), given.signature())) {
    CIRCULA_TRY(check_scheme(signer, signature->scheme(), field));
    const Bytes signed_bytes = envelope_signing_bytes(execution.chain().chain_id,
                                                      {Bytes(draft.begin(), draft.end())}, signer.scheme);
    const crypto::VerifyJob job{signer.key, signed_bytes, *signature};
    if (crypto::verify_batch({&job, 1})[0]) return {};
  }
  return error(Code::E_COSIGN, UserMessage("the signature by {} is invalid", signer.oid), field);
}

Result<void> add_approval_signatures(
    Execution& execution, const google::protobuf::RepeatedPtrField<proto::EnvelopeSignature>& given,
    const std::string& field, proto::ApprovalState& approval) {
  const Signer& author = execution.signers().at(0);
  if (std::ranges::count(given, author.key.text(), &proto::EnvelopeSignature::public_key) == 0)
    return error(Code::E_COSIGN, "the signatures must include one by the author's key", field);
  auto& signers = *approval.mutable_signers();
  for (const proto::EnvelopeSignature& one : given) {
    const auto signer = std::ranges::find(signers, one.public_key(), &proto::ApprovalSigner::public_key);
    if (signer == signers.end())
      return error(Code::E_COSIGN, "a signature is by a key that the draft does not require", field);
    if (!signer->signature().empty())
      return error(Code::E_DUPLICATE, UserMessage("{} has already signed with this key", signer->oid()),
                   field);
    CIRCULA_TRY(check_draft_signature(execution, crypto::as_bytes(approval.draft()), one, field));
    signer->set_signature(one.signature());
  }
  execution.note_signed(author.oid, usage(author.usage));
  return {};
}

// Also closes the requester's expired approvals, which bounds its open subjects without a deadline rule. A declined
// request counts until it expires; otherwise, declining spam would make space for more.
Result<void> charge_approval_quota(Execution& execution, const ShortId& id,
                                   const proto::ApprovalState& approval) {
  const SubjectKey key = approval_quota_key(approval.requester());
  const auto before = execution.read<proto::ApprovalQuotaState>(key).value_or(proto::ApprovalQuotaState());
  proto::ApprovalQuotaState quota;
  std::map<std::string, int> unsigned_by;
  for (const std::string& earlier_id : before.approvals()) {
    CIRCULA_TRY(auto earlier, execution.find_object<proto::ApprovalState>(earlier_id, "ask"));
    if (earlier.expires_at_ms() <= execution.time_ms()) {
      if (is_open_approval(earlier))
        close_approval(execution, short_id(earlier_id), earlier, proto::APPROVAL_STATUS_EXPIRED);
    } else if (is_open_approval(earlier) || earlier.status() == proto::APPROVAL_STATUS_DECLINED) {
      quota.add_approvals(earlier_id);
      for (const std::string& oid : awaited_organisations(earlier)) ++unsigned_by[oid];
    }
  }
  if (quota.approvals_size() >= kRequestedApprovalsMax)
    return error(
        Code::E_LIMIT,
        UserMessage("you have {} open or declined approval requests; wait until one is submitted or expires",
                    kRequestedApprovalsMax),
        "ask");
  for (const std::string& oid : awaited_organisations(approval)) {
    if (oid != approval.requester() && unsigned_by[oid] >= kApprovalsPerRecipientMax)
      return error(
          Code::E_LIMIT,
          UserMessage("{} has not signed {} of your approval requests; wait until one is signed or expires",
                      oid, kApprovalsPerRecipientMax),
          "ask");
  }
  quota.add_approvals(std::string(id.text()));
  execution.change(key, kEffectApprovalQuota, quota, quota);
  return {};
}

Result<void> ask_approval(Execution& execution, const proto::ApprovalAsk& body) {
  CIRCULA_TRY(const auto draft, parse_approval_draft(execution, body.draft()));
  proto::ApprovalState approval;
  approval.set_draft(body.draft());
  approval.set_requester(execution.author_oid());
  approval.set_expires_at_ms(draft.expires_at_ms());
  approval.set_status(proto::APPROVAL_STATUS_OPEN);
  CIRCULA_TRY(add_approval_signer(execution, draft.author(), approval));
  for (const std::string& key : draft.signers()) {
    CIRCULA_TRY(add_approval_signer(execution, key, approval));
  }
  CIRCULA_TRY(add_approval_signatures(execution, body.signatures(), "ask.signatures", approval));
  const Digest record_id = crypto::leaf_hash(crypto::as_bytes(body.draft()));
  const ShortId id = approval_id(record_id);
  if (execution.is_spent({expiry_hour(draft.expires_at_ms()), record_id}))
    return error(Code::E_STATE, "the draft has already been submitted", "ask.draft");
  if (execution.exists(approval_key(id)))
    return error(
        Code::E_DUPLICATE,
        UserMessage("the draft is already in the inbox as {}", object_text(ObjectKind::kApproval, id)),
        "ask.draft");
  CIRCULA_TRY(charge_approval_quota(execution, id, approval));
  execution.change(approval_key(id), kEffectApprovalAsked, approval, approval);
  return {};
}

// Other organisations get the same error as for an approval that does not exist.
Result<proto::ApprovalState> find_open_approval(Execution& execution, const std::string& id,
                                                const std::string& field) {
  auto approval = execution.find_object<proto::ApprovalState>(id, field);
  if (!approval && approval.error().code == Code::E_FORMAT) return approval;
  // Unlike E_NOT_FOUND, E_POLICY is not overridden by a failed expectation, which would reveal the version.
  if (!approval ||
      std::ranges::count(approval->signers(), execution.author_oid(), &proto::ApprovalSigner::oid) == 0)
    return error(Code::E_POLICY, "there is no such object, or your organisation is not a party to it", field);
  CIRCULA_TRY(check_approval_open(*approval, execution.time_ms(), field));
  return approval;
}

Result<void> give_approval(Execution& execution, const proto::ApprovalGive& body) {
  CIRCULA_TRY(auto approval, find_open_approval(execution, body.approval(), "give.approval"));
  CIRCULA_TRY(check_approval_keys(execution, approval));
  CIRCULA_TRY(add_approval_signatures(execution, body.signatures(), "give.signatures", approval));
  execution.change(approval_key(short_id(body.approval())), kEffectApprovalGiven, body, approval);
  return {};
}

Result<void> decline_approval(Execution& execution, const proto::ApprovalDecline& body) {
  if (body.reason().empty()) return error(Code::E_FORMAT, "declining requires a reason", "decline.reason");
  CIRCULA_TRY(
      check_text(execution.rules().number(), body.reason(), kDeclineReasonBytesMax, "decline.reason"));
  CIRCULA_TRY(auto approval, find_open_approval(execution, body.approval(), "decline.approval"));
  const Signer& author = execution.signers().at(0);
  if (!awaited_organisations(approval).contains(author.oid))
    return error(Code::E_STATE, "your organisation has already signed, and a signature cannot be withdrawn",
                 "decline.approval");
  const bool is_awaited = std::ranges::any_of(approval.signers(), [&](const proto::ApprovalSigner& signer) {
    return signer.public_key() == author.key.text() && signer.signature().empty();
  });
  // An executive can decline for a key that is lost or revoked.
  CIRCULA_TRY(execution.require(author.oid, is_awaited ? usage(author.usage) : kExecutive, "author"));
  approval.set_declined_by(author.oid);
  approval.set_reason(body.reason());
  close_approval(execution, short_id(body.approval()), approval, proto::APPROVAL_STATUS_DECLINED);
  return {};
}

Result<void> apply_approval(Execution& execution, const proto::Approval& body) {
  switch (body.op_case()) {
    case proto::Approval::kAsk:
      return ask_approval(execution, body.ask());
    case proto::Approval::kGive:
      return give_approval(execution, body.give());
    case proto::Approval::kDecline:
      return decline_approval(execution, body.decline());
    case proto::Approval::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

void approval_task(Execution& execution, proto::ApprovalState& approval, TaskList& list) {
  if (approval.expires_at_ms() <= execution.time_ms()) {
    approval.set_status(proto::APPROVAL_STATUS_EXPIRED);
    list.fields = canonical_text(approval);
    return;
  }
  std::set<std::string> actors = awaited_organisations(approval);
  const bool is_complete = actors.empty();
  if (is_complete) {
    for (const proto::ApprovalSigner& signer : approval.signers()) actors.insert(signer.oid());
  }
  list.add({.action = is_complete ? "submit_draft" : "sign_draft",
            .actors = {actors.begin(), actors.end()},
            .due_ms = approval.expires_at_ms(),
            .otherwise = "draft_expires",
            .permitted = check_approval_keys(execution, approval)});
}

constexpr RecordType kApprovalRecords[] = {
    record_type<proto::Approval, apply_approval>(kRecordApproval, 1, "APPROVAL")};
constexpr EffectType kApprovalEffects[] = {
    effect_type<proto::ApprovalState>(kEffectApprovalAsked, "approval asked"),
    effect_type<proto::ApprovalGive>(kEffectApprovalGiven, "approval given"),
    effect_type<proto::ApprovalClosed>(kEffectApprovalClosed, "approval closed"),
    effect_type<proto::ApprovalQuotaState>(kEffectApprovalQuota, "approval quota")};
constexpr SubjectFields kApprovalSubjects[] = {
    subject_fields<proto::ApprovalState>(SubjectKind::kApproval, "approval/", nothing_at_stake),
    subject_fields<proto::ApprovalQuotaState>(SubjectKind::kApprovalQuota, "approval_quota/",
                                              nothing_at_stake)};

}  // namespace

const Family kApprovalFamily = {"approval",
                                kApprovalRecords,
                                kApprovalEffects,
                                kApprovalSubjects,
                                {},
                                {},
                                task_rule<proto::ApprovalState, is_open_approval, approval_task>};

Result<void> check_approval_open(const proto::ApprovalState& approval, std::uint64_t time_ms,
                                 const std::string& field) {
  if (approval.status() == proto::APPROVAL_STATUS_DECLINED)
    return error(Code::E_STATE,
                 UserMessage("{} declined the draft; create a new one", approval.declined_by()), field);
  if (is_submitted(approval)) return error(Code::E_STATE, "the draft has already been submitted", field);
  if (approval.expires_at_ms() <= time_ms)
    return error(
        Code::E_LATE,
        UserMessage("the draft expired at {}; create a new one", format_time_ms(approval.expires_at_ms())),
        field);
  return {};
}

void close_approval_of(Execution& execution, const proto::Record& record, bool succeeded) {
  if (!execution.rules().has(Feature::kApprovalInbox) || record.signers().empty()) return;
  // Verifiers reject a receipt with more effects. The approval then stays open until it expires.
  if (execution.effects().size() >= kSubjectsPerEntryMax) return;
  const ShortId id = approval_id(execution.record_id());
  if (auto approval = execution.read<proto::ApprovalState>(approval_key(id)))
    close_approval(execution, id, *approval,
                   succeeded ? proto::APPROVAL_STATUS_EXECUTED : proto::APPROVAL_STATUS_FAILED);
}

}  // namespace circula::ledger
