#include "cli/summaries/name_proofs.h"

#include <boost/json.hpp>

#include "client/proofs/current_checkpoint.h"
#include "client/proofs/current_voters.h"
#include "crypto/encoding.h"
#include "ledger/message_view.h"
#include "ledger/proof/bundle.h"

namespace circula::cli {

bool NameProofs::learn(const ledger::BundleVerdict& verdict) {
  if (!verdict.result() || !verdict.facts->value) return false;
  const std::string& subject = verdict.bundle->subject;
  const ledger::BlockEntry& block = verdict.bundle->block.entry;
  if (Known& known = known_[subject]; block.height >= known.height)
    known = {{ledger::state_view(subject, crypto::as_bytes(verdict.facts->value->fields))},
             block.height,
             block.time_ms};
  origin_ = verdict.facts->checkpoint.checkpoint.origin;
  return true;
}

void NameProofs::add(const DraftFile& draft) {
  const auto is_learnt = [this](const std::string& bundle) {
    if (client_ == nullptr) return learn(ledger::verify_bundle(bundle, *policy_));
    const auto verdict = verify_current(*client_, ledger::verify_bundle, bundle, *policy_);
    return verdict && learn(*verdict);
  };
  for (const std::string& bundle : draft.proofs) {
    if (!policy_ || !is_learnt(bundle)) ++rejected_;
  }
}

const std::string& NameProofs::fetch(const std::string& subject) {
  const auto [found, is_new] = fetched_.try_emplace(subject);
  if (!is_new || client_ == nullptr || !node_has_proofs_ || fetched_.size() > kDraftProofsMax)
    return found->second;
  auto bundle = current_bundle(*client_, subject, ledger::AskState{}, policy_);
  // Do not wait repeatedly for a node that has no current checkpoint.
  node_has_proofs_ =
      bundle || (bundle.error().code != Code::E_UNAVAILABLE && bundle.error().field != kHistoryField);
  if (bundle && (!policy_ || learn(bundle->verdict))) found->second = std::move(bundle->text);
  return found->second;
}

SubjectState NameProofs::state(const std::string& subject) {
  if (policy_) fetch(subject);
  const auto [found, is_new] = known_.try_emplace(subject, Known{{{}, true}});
  Known& known = found->second;
  if (is_new && client_ != nullptr) {
    if (const auto reported = client_->get("/v1/subjects/" + subject))
      known.state.fields = object_at(*reported, "fields");
  }
  if (!known.state.unverified) oldest_ms_ = std::min(oldest_ms_.value_or(known.time_ms), known.time_ms);
  return known.state;
}

std::vector<std::string> NameProofs::proofs_for(const DraftFile& draft) {
  DraftFile proven;
  const SummarySource source{.state = [&](const std::string& subject) {
    SubjectState found = state(subject);
    if (!found.fields.empty()) proven.add_proof(fetch(subject));
    return found;
  }};
  if (const auto records = draft.decode()) {
    for (const auto& record : *records) (void)words_of(record, source);
  }
  for (const auto& [key, hint] : draft.oid_hints) {
    const std::string owner = text_at(source.state("key/" + crypto::to_hex(key.view())).fields, "oid");
    (void)summary_phrase("org", boost::json::string(owner), source);
  }
  return proven.proofs;
}

std::string NameProofs::notice() const {
  boost::json::object values;
  if (oldest_ms_) values = {{"origin", origin_}, {"time_ms", *oldest_ms_}};
  if (rejected_ > 0) values["rejected"] = rejected_;
  if (policy_) values["policy"] = true;
  return summary_phrase("proofs", values);
}

}  // namespace circula::cli
