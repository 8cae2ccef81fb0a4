// The checking half of bundle.h.

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/format/subject_key.h"
#include "ledger/proof/bundle.h"
#include "ledger/proof/bundle_file.h"
#include "ledger/proof/bundle_outline.h"
#include "ledger/proof/bundle_range.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

// Verifies one bundle, one member function a step.
class BundleCheck {
 public:
  BundleCheck(const BundleFile& file, const crypto::Policy& policy, BundleVerdict& verdict)
      : file_(file), bundle_(file.bundle), policy_(policy), verdict_(verdict) {}

  void run() {
    auto accepted = verify_final_note(policy_, bundle_.checkpoint, verdict_);
    if (!accepted) return;
    facts_.checkpoint = std::move(*accepted);
    if (!verdict_.add("block", block())) return;
    if (!verdict_.add("state", state())) return;
    if (!verdict_.add("history", history())) return;
    const bool bounded = bundle_.value && !std::holds_alternative<AskState>(bundle_.question) &&
                         !std::holds_alternative<AskHistory>(bundle_.question);
    if (bounded && !verdict_.add("range", range())) return;
    if (!verdict_.add("words", words())) return;
    verdict_.facts = std::move(facts_);
  }

 private:
  Result<void> included(const BlockProof& block) const {
    const crypto::Checkpoint& tree = facts_.checkpoint.checkpoint;
    const Digest leaf = crypto::leaf_hash(encode(Entry(block.entry)));
    auto included = crypto::verify_inclusion(leaf, block.index(), tree.size, block.path, tree.root);
    if (included) return {};
    return proof_error(UserMessage("the entry of block {}: {}", block.entry.height, included.error().detail));
  }

  Result<UserMessage> block() {
    if (auto good = included(bundle_.block); !good) return good.error();
    for (const BlockProof& block : bundle_.blocks) {
      if (auto good = included(block); !good) return good.error();
    }
    return UserMessage("block {} of {} is entry {} of {}, executed by rules {}", bundle_.block.entry.height,
                       format_time_ms(bundle_.block.entry.time_ms), bundle_.block.index(),
                       facts_.checkpoint.checkpoint.size, bundle_.block.entry.rules);
  }

  Result<UserMessage> state() {
    if (!find_kind(bundle_.subject))
      return error(Code::E_VERSION,
                   UserMessage("this version does not support the subject kind of {}", bundle_.subject));
    if (!is_subject_key(bundle_.subject))
      return proof_error(UserMessage("invalid subject key: {}", bundle_.subject));
    const Digest& root = bundle_.block.entry.state_root;
    if (!bundle_.value) {
      if (auto absent = crypto::verify_absent(root, bundle_.subject, bundle_.state_proof); !absent) {
        return proof_error(absent.error().detail);
      }
      return UserMessage("no {} under the state root of the block", bundle_.subject);
    }
    if (auto member = crypto::verify_member(root, bundle_.subject, *bundle_.value, bundle_.state_proof);
        !member) {
      return proof_error(member.error().detail);
    }
    auto value = decode_state_value(*bundle_.value);
    if (!value) return proof_error(UserMessage("invalid state value: {}", value.error().detail));
    if (value->kind != kind_of(bundle_.subject))
      return proof_error("the value belongs to a different kind of subject");
    facts_.value = std::move(*value);
    return UserMessage("{}, version {}, under the state root, {} siblings", bundle_.subject,
                       facts_.value->count, bundle_.state_proof.siblings.size());
  }

  Result<UserMessage> history() {
    if (!bundle_.value || std::holds_alternative<AskState>(bundle_.question)) {
      if (!bundle_.leaves.empty()) return proof_error("the bundle contains events that were not requested");
      return UserMessage("not asked for");
    }
    if (bundle_.leaves.empty()) return proof_error("the bundle contains no events");
    std::vector<Digest> leaves;
    const HistoryRow* previous = nullptr;
    for (const HistoryRow& leaf : bundle_.leaves) {
      const auto effect = decode_effect(leaf.effect);
      if (!effect || effect->seq != leaf.seq) {
        return proof_error(UserMessage("event {} is malformed or has the wrong sequence number", leaf.seq));
      }
      if ((previous != nullptr && previous->log_index >= leaf.log_index) ||
          leaf.log_index >= bundle_.block.index()) {
        return proof_error("the events' entries must be in ascending order and precede the block entry");
      }
      previous = &leaf;
      leaves.push_back(crypto::leaf_hash(leaf.leaf()));
    }
    const std::uint64_t begin = bundle_.leaves.front().seq;
    const std::uint64_t count = facts_.value->count;
    const bool whole = std::holds_alternative<AskHistory>(bundle_.question);
    if (whole && !bundle_.blocks.empty())
      return proof_error("the bundle contains blocks that were not requested");
    if (whole && leaves.size() != count) {
      return proof_error(
          UserMessage("the history has {} events, but the bundle contains {}", count, leaves.size()));
    }
    if (auto good =
            crypto::verify_range(leaves, begin, count, bundle_.history_path, facts_.value->history_root);
        !good) {
      return proof_error(good.error().detail);
    }
    const auto answer = answer_leaves(bundle_);
    facts_.answer.assign(answer.begin(), answer.end());
    return UserMessage("events {} to {} of {} give the history root of the value", begin,
                       bundle_.leaves.back().seq, count);
  }

  Result<UserMessage> range() {
    if (auto good = check_range(bundle_, facts_.value->count); !good) return good.error();
    const std::uint64_t block_ms = bundle_.block.entry.time_ms;
    const auto* height = std::get_if<AskHeight>(&bundle_.question);
    const auto* up_to = std::get_if<AskHistoryTo>(&bundle_.question);
    if (height != nullptr || up_to != nullptr) {
      const std::uint64_t asked = height != nullptr ? height->height : up_to->height;
      if (asked > bundle_.block.entry.height)
        return proof_error("the requested height is after the block of the proven state");
    } else if (const auto* before = std::get_if<AskBefore>(&bundle_.question)) {
      facts_.settled = block_ms >= before->before_ms;
    } else {
      const auto& period = std::get<AskPeriod>(bundle_.question);
      if (period.from_ms >= period.to_ms) return proof_error("the period is empty");
      facts_.settled = block_ms >= period.to_ms;
      if (bundle_.leaves.front().seq < first_answer_seq()) facts_.before = bundle_.leaves.front();
    }
    if (bundle_.leaves.back().seq + 1 > first_answer_seq() + facts_.answer.size()) {
      facts_.after = bundle_.leaves.back();
    }
    if (!facts_.answer.empty()) {
      facts_.answer_first_ms = time_of(facts_.answer.front());
      facts_.answer_last_ms = time_of(facts_.answer.back());
    }
    return UserMessage("{} of them answer, decided by the times of {} block entries", facts_.answer.size(),
                       bundle_.blocks.size());
  }

  [[nodiscard]] std::optional<std::uint64_t> time_of(const HistoryRow& leaf) const {
    const BlockEntry* block = block_of(bundle_, leaf);
    return block == nullptr ? std::nullopt : std::optional(block->time_ms);
  }

  // Number of the first leaf that is not the neighbour before.
  [[nodiscard]] std::uint64_t first_answer_seq() const {
    const auto answer = answer_leaves(bundle_);
    if (!answer.empty()) return answer.front().seq;
    const BlockEntry* block = block_of(bundle_, bundle_.leaves.front());
    const auto* period = std::get_if<AskPeriod>(&bundle_.question);
    const bool is_before = period != nullptr && block->time_ms < period->from_ms;
    return bundle_.leaves.front().seq + (is_before ? 1 : 0);
  }

  Result<UserMessage> words() {
    if (file_.shows != bundle_.shows().text() || file_.does_not_show != bundle_.does_not_show()) {
      return proof_error("the bundle's description does not match its contents");
    }
    return bundle_.shows();
  }

  const BundleFile& file_;
  const Bundle& bundle_;
  const crypto::Policy& policy_;
  BundleVerdict& verdict_;
  BundleFacts facts_;
};

}  // namespace

BundleVerdict verify_bundle(std::string_view text, const crypto::Policy& policy) {
  BundleVerdict verdict;
  auto file = read_bundle(text);
  if (!verdict.add("form", file ? Result<UserMessage>(UserMessage("{} bytes, in their one form", text.size()))
                                : Result<UserMessage>(file.error()))) {
    return verdict;
  }
  verdict.bundle = file->bundle;
  BundleCheck(*file, policy, verdict).run();
  return verdict;
}

BundleVerdict verify_completed(Bundle bundle, const crypto::Policy& policy) {
  BundleFile file{{}, bundle.shows().text(), bundle.does_not_show()};
  file.bundle = std::move(bundle);
  BundleVerdict verdict;
  BundleCheck(file, policy, verdict).run();
  verdict.bundle = std::move(file.bundle);
  return verdict;
}

BundleVerdict verify_answer(std::string_view text, const crypto::Policy& policy, std::string_view subject,
                            const BundleQuestion& question) {
  BundleVerdict verdict = verify_bundle(text, policy);
  if (!verdict.good()) return verdict;
  Result<UserMessage> answered = "as it was asked";
  if (verdict.bundle->subject != subject) {
    answered = proof_error(
        UserMessage("the bundle is for {}, but {} was requested", verdict.bundle->subject, subject));
  } else if (verdict.bundle->value && verdict.bundle->question != question) {
    answered = proof_error("the bundle does not match the query");
  }
  if (!verdict.add("question", answered)) verdict.facts.reset();
  return verdict;
}

}  // namespace circula::ledger
