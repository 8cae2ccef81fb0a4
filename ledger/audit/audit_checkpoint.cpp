#include "ledger/audit/audit_checkpoint.h"

#include <fmt/core.h>

#include <utility>

#include "crypto/encoding.h"
#include "crypto/note.h"
#include "ledger/format/canonical.h"
#include "ledger/proof/trust_policy.h"

namespace circula::ledger {

// Until its block comes only the form of the final checkpoint can be judged: who may sign it is in the state.
CheckpointAudit::CheckpointAudit(const std::string& final_note,
                                 const std::optional<crypto::Checkpoint>& known, AuditReport& report)
    : final_note_(final_note), report_(report), known_(known) {
  if (final_note_.empty()) return;
  auto note = crypto::Note::parse(final_note_);
  auto checkpoint =
      note ? crypto::Checkpoint::parse(note->text) : crypto::Result<crypto::Checkpoint>(note.error());
  if (!checkpoint) {
    report_.findings.add("I37", 0,
                         fmt::format("the final checkpoint is malformed: {}", checkpoint.error().detail));
  } else {
    final_ = std::move(*checkpoint);
  }
}

Result<void> CheckpointAudit::begin_at(const Position& here) {
  if (known_ && known_->size < here.log.size())
    return error(Code::E_USAGE,
                 UserMessage("the checkpoint is older than the earlier audit, which ended with {} entries",
                             here.log.size()));
  compare_known(here);
  if (!final_ || final_->size > here.log.size()) return {};
  if (final_->size == here.log.size()) {
    if (final_->root != here.log.root()) {
      report_.findings.add("I37", here.height, "the log that the voters signed differs from the audited log");
    } else if (final_->size == report_.checkpoint_size) {
      report_final(here);  // the earlier audit found this root final, but saved only its size
    }
  }
  final_.reset();
  return {};
}

void CheckpointAudit::block(const Ledger& ledger, const proto::Configuration& voters) {
  compare_final(ledger, voters);
  compare_known(ledger.position());
}

void CheckpointAudit::recovered(const Ledger& ledger, const proto::Configuration& survivors) {
  if (unaccepted_ && unaccepted_->height > survivors.recovery().final_height() &&
      policy_of(ledger, survivors).accept(final_note_))
    unaccepted_.reset();
}

void CheckpointAudit::finish(const Position& here) {
  const std::string ends = std::to_string(here.log.size());
  if (known_)
    report_.findings.add("I37", here.height + 1,
                         fmt::format("the log ends at size {}, before the supplied checkpoint of size {}",
                                     ends, known_->size));
  if (final_)
    report_.findings.add(
        "I37", here.height + 1,
        fmt::format("the final checkpoint has size {}, but the log ends at size {}", final_->size, ends));
  if (unaccepted_) report_.findings.add(unaccepted_->rule, unaccepted_->height, unaccepted_->text);
}

crypto::Policy CheckpointAudit::policy_of(const Ledger& ledger, const proto::Configuration& voters) const {
  return make_policy(report_.origin, voters, ledger.genesis().message().parameters().finality_extra());
}

void CheckpointAudit::compare_final(const Ledger& ledger, const proto::Configuration& voters) {
  const Position& here = ledger.position();
  if (!final_ || final_->size > here.log.size()) return;
  const crypto::Checkpoint checkpoint = std::move(*final_);
  final_.reset();
  if (checkpoint.size != here.log.size()) {
    report_.findings.add(
        "I37", here.height,
        fmt::format("the final checkpoint has size {}, which is not a block boundary", checkpoint.size));
    return;
  }
  if (auto accepted = accept_note(ledger, voters); !accepted) {
    unaccepted_ = {"I37", here.height, std::nullopt,
                   fmt::format("the final checkpoint: {}", accepted.error().detail)};
  } else {
    report_.signatures += accepted->cosigners.size() + 1;
  }
  ++report_.roots_compared;
  if (checkpoint.root != here.log.root()) {
    report_.findings.add(
        "I37", here.height,
        fmt::format("the voters signed root hash {}, but re-execution produces {}",
                    crypto::to_hex(checkpoint.root.view()), crypto::to_hex(here.log.root().view())));
    return;
  }
  report_final(here);
}

void CheckpointAudit::report_final(const Position& here) {
  report_.checkpoint = final_note_;
  report_.checkpoint_size = here.log.size();
  report_.checkpoint_height = here.height;
  report_.checkpoint_time_ms = here.time_ms;
}

// Voters that cannot reach their quorum any more hand over by a majority, with the quorum of those who take over.
crypto::Result<crypto::AcceptedCheckpoint> CheckpointAudit::accept_note(
    const Ledger& ledger, const proto::Configuration& voters) const {
  auto accepted = policy_of(ledger, voters).accept(final_note_);
  const auto members = ledger.members();
  if (accepted || !members || serialise_canonical(members->now) == serialise_canonical(voters))
    return accepted;
  crypto::Policy majority = policy_of(ledger, voters);
  majority.groups.front().threshold = voter_count(voters) / 2 + 1;
  return majority.accept(final_note_) ? policy_of(ledger, members->now).accept(final_note_) : accepted;
}

void CheckpointAudit::compare_known(const Position& here) {
  if (!known_ || known_->size > here.log.size()) return;
  ++report_.roots_compared;
  if (known_->size != here.log.size() || known_->root != here.log.root()) {
    report_.findings.add(
        "I37", here.height,
        fmt::format("the log does not match the supplied checkpoint of size {}", known_->size));
  }
  known_.reset();
}

}  // namespace circula::ledger
