#include "demo/generator/generator_approvals.h"

#include <algorithm>

#include "ledger/approvals/approval.pb.h"
#include "ledger/format/envelope.h"
#include "ledger/format/subject_key.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::uint16_t kGeneratedApprovalType = 40;

proto::EnvelopeSignature generated_signature(const GeneratorYearPlan& year, const GeneratedDraft& draft,
                                             const crypto::SigningKey& key) {
  proto::Envelope sealed;
  (void)sealed.ParseFromString(
      std::string(crypto::as_text(ledger::seal_envelope(year.diary.chain_id(), {draft.bytes}, {&key}))));
  return sealed.signatures(0);
}

void give_generated_approval(GeneratorYearPlan& year, const GeneratedDraft& draft,
                             const crypto::SigningKey& key) {
  proto::Approval body;
  body.mutable_give()->set_approval(bytes_of(object_of(draft.id)));
  *body.mutable_give()->add_signatures() = generated_signature(year, draft, key);
  year.diary.write(kGeneratedApprovalType, body, {&key});
}

}  // namespace

void ask_for_approval(GeneratorYearPlan& year, const GeneratedDraft& draft, const Signers& signed_by) {
  proto::Approval body;
  body.mutable_ask()->set_draft(std::string(crypto::as_text(draft.bytes)));
  *body.mutable_ask()->add_signatures() = generated_signature(year, draft, *signed_by.front());
  year.diary.write(kGeneratedApprovalType, body, {signed_by.front()});
  for (std::size_t at = 1; at < signed_by.size(); ++at) give_generated_approval(year, draft, *signed_by[at]);
}

void leave_in_inbox(GeneratorYearPlan& year, const GeneratedDraft& draft, const Signers& signed_by) {
  ask_for_approval(year, draft, signed_by);
  const auto is_missing = [&](const crypto::SigningKey& key) {
    return std::ranges::count(draft.signers, &key) > std::ranges::count(signed_by, &key);
  };
  for (const GeneratedOrganisation& organisation : year.world) {
    if (std::ranges::any_of(organisation.keys, is_missing))
      year.truth.labels["inbox"].push_back(organisation.name);
  }
}

void complete_approval(GeneratorYearPlan& year, const GeneratedDraft& draft, const crypto::SigningKey& key) {
  give_generated_approval(year, draft, key);
  year.diary.submit(draft);
  year.truth.labels["approved"].push_back(ledger::approval_key(object_of(draft.id)));
}

}  // namespace circula::cli
