#include "node/key_recovery_watch.h"

#include "ledger/members/identity.pb.h"
#include "node/api/stored_body.h"
#include "node/api/views.h"
#include "node/runtime/event_log.h"

namespace circula::node {
namespace {

// The state does not distinguish a recovery key from one that the organisation post-dated itself; the record does.
ledger::Result<std::optional<ledger::KeyRecovery>> recovery_of_key(const Backend& backend,
                                                                   const std::string& public_key) {
  const ledger::SubjectKey key = ledger::key_key(crypto::PublicKey::from(crypto::as_bytes(public_key)));
  const auto missing =
      ledger::error(ledger::Code::E_NOT_FOUND, UserMessage("the record that added {} is missing", key));
  const auto history = backend.index().history(key, 0, 1);
  if (!history) return history.error();
  if (history->empty()) return missing;
  const auto row = backend.index().entry(history->front().log_index);
  if (!row) return row.error();
  if (!*row) return missing;
  const auto entry = api::record_entry(**row);
  if (!entry) return std::optional<ledger::KeyRecovery>();
  const auto envelope = api::stored_body(backend, (*row)->height(), (*row)->body());
  if (!envelope) return envelope.error();
  if (entry->position >= (*envelope)->records().size()) return missing;
  return ledger::institution_key_recovery(
      (*envelope)->records()[entry->position].fields,
      [&backend](const ledger::SubjectKey& subject) { return backend.subject(subject); });
}

}  // namespace

void KeyRecoveryWatch::poll(const Backend& backend, std::uint64_t now_ms) {
  constexpr std::uint64_t kWarningIntervalMs = 60'000;
  if (now_ms < next_poll_ms_) return;
  next_poll_ms_ = now_ms + kPollMs;
  const auto read = read_page(backend);
  const bool is_backfilling = backend.lacks_before() != 0;  // older records are expected to be missing
  if (read || is_backfilling || now_ms < next_warning_ms_) return;
  next_warning_ms_ = now_ms + kWarningIntervalMs;
  log_event(LogLevel::kWarn, "key_recovery_check_failed", {{"detail", read.error().detail.text()}});
}

ledger::Result<void> KeyRecoveryWatch::read_page(const Backend& backend) {
  const std::uint64_t ledger_time_ms = backend.status().ledger_time_ms;
  const auto page = backend.subjects("org/", after_, page_size_);
  after_ = page && page->size() == page_size_ ? page->rbegin()->first : ledger::SubjectKey();
  if (!page) return page.error();
  ledger::Result<void> result;
  for (const auto& [key, organisation] : *page) {
    if (auto done = inspect(backend, key, organisation, ledger_time_ms); !done) result = done.error();
  }
  return result;
}

ledger::Result<void> KeyRecoveryWatch::inspect(const Backend& backend, const ledger::SubjectKey& key,
                                               const ledger::Subject& organisation,
                                               std::uint64_t ledger_time_ms) {
  {
    const Lock lock(mutex_);
    const auto known = inspected_.find(key);
    if (known != inspected_.end() && known->second.version == organisation.count()) return {};
  }
  ledger::proto::OrgState state;
  if (!state.ParseFromString(organisation.fields))
    return ledger::error(ledger::Code::E_STORAGE_CORRUPT,
                         UserMessage("cannot parse the stored value of {}", key));
  Inspected found{organisation.count(), {}};
  bool has_future_key = false;
  for (const ledger::proto::OfficerKey& officer : state.officers()) {
    if (officer.not_before_s() <= static_cast<std::int64_t>(ledger_time_ms / 1000)) continue;
    has_future_key = true;
    auto recovery = recovery_of_key(backend, officer.public_key());
    if (!recovery) return recovery.error();
    if (*recovery) found.recoveries.push_back(std::move(**recovery));
  }
  const Lock lock(mutex_);
  inspected_.erase(key);
  if (has_future_key) inspected_.emplace(key, std::move(found));
  return {};
}

std::vector<Finding> KeyRecoveryWatch::findings(const NodeStatus& status) const {
  std::vector<Finding> found;
  const Lock lock(mutex_);
  for (const auto& [key, organisation] : inspected_) {
    for (const ledger::KeyRecovery& recovery : organisation.recoveries) {
      if (!recovery.is_pending(status.ledger_time_ms)) continue;
      found.push_back(
          {.kind = FindingKind::kKeyRecovery,
           .node = status.node_id,
           .text = recovery.describe(status.ledger_time_ms),
           .remedy = "ask the institution whether it requested this key; if not, one of its officers or its "
                     "regulator must revoke the key (docs/operations/runbook.md)",
           .command = "circula submit key revoke " + recovery.public_key + " --reason unauthorised",
           .until_ms = recovery.valid_from_ms,
           .recovery = recovery});
    }
  }
  return found;
}

}  // namespace circula::node
