#include "node/replica/standing.h"

#include <fmt/core.h>

#include <algorithm>

#include "consensus/quorum.h"

namespace circula::node {
namespace {

consensus::EntryId acknowledged_in(const proto::StandingAnswer& answer) {
  return {{answer.acknowledged().term()}, {answer.acknowledged().index()}};
}

// Whether a node that was met like this has forgotten starts when it comes as `incarnation`.
bool has_lost_starts(const Incarnation& met, const Incarnation& incarnation) {
  return met != incarnation && met.number >= incarnation.number;
}

// What the answer knows and this node does not; empty: nothing.
std::string forgotten(const proto::StandingAnswer& answer, Incarnation incarnation, const Said& said) {
  const Incarnation met{answer.met_incarnation(), answer.met_life()};
  if (has_lost_starts(met, incarnation)) return "an earlier start";
  if (answer.term() > said.term.value) return fmt::format("a message in term {}", answer.term());
  if (!consensus::up_to_date(said.acknowledged, acknowledged_in(answer)))
    return fmt::format("the acknowledgement of block {}", answer.acknowledged().index());
  if (answer.cosigned_height() > said.cosigned_height)
    return fmt::format("the cosignature of block {}", answer.cosigned_height());
  return {};
}

constexpr std::uint64_t kConnectMs = 300;     // until the voters that are there are connected
constexpr std::uint64_t kPatienceMs = 3'000;  // with those that are connected and say nothing
constexpr std::uint64_t kAskAgainMs = 200;

}  // namespace

std::optional<Standing::Kept> Standing::take_changed() {
  if (kept_ == handed_out_) return std::nullopt;
  return handed_out_ = kept_;
}

void Standing::settle(bool is_confirmed, bool is_alone, bool some_are_silent, std::uint64_t now_ms) {
  if (settled_) return;
  if (!is_confirmed) {
    confirmed_since_ms_ = now_ms;
    return;
  }
  const std::uint64_t patience_ms = is_alone ? 0 : some_are_silent ? kPatienceMs : kConnectMs;
  settled_ = now_ms >= confirmed_since_ms_ + patience_ms;
}

bool Standing::asks_again(std::uint64_t now_ms) {
  if (now_ms < asked_ms_ + kAskAgainMs) return false;
  asked_ms_ = now_ms;
  return true;
}

bool Standing::counts(const std::set<NodeNumber>& voters) const {
  if (!kept_.contradiction.empty()) return false;
  const auto confirmed = static_cast<std::size_t>(std::ranges::count_if(voters, [this](NodeNumber voter) {
    const auto answered = answered_.find(voter);
    return voter == self_ || (answered != answered_.end() && answered->second);
  }));
  return confirmed >= consensus::majority(voters.size());
}

std::string Standing::waiting_for(const std::set<NodeNumber>& voters) const {
  if (!kept_.contradiction.empty()) return kept_.contradiction;
  if (counts(voters)) return {};
  const auto confirmed = std::ranges::count(answered_, true, &std::pair<const NodeNumber, bool>::second);
  const std::size_t wanted = consensus::majority(voters.size()) - 1;
  return fmt::format("this node's state-loss check has {} of {} required confirmations from other voters",
                     confirmed, wanted);
}

proto::StandingQuestion Standing::question() const {
  proto::StandingQuestion question;
  question.set_incarnation(incarnation_.number);
  question.set_life(incarnation_.life);
  return question;
}

proto::StandingAnswer Standing::answer(NodeNumber from, const proto::StandingQuestion& question,
                                       const Said& heard) {
  Incarnation& met = kept_.met[from];
  proto::StandingAnswer answer;
  answer.set_incarnation(question.incarnation());
  answer.set_life(question.life());
  answer.set_met_incarnation(met.number);
  answer.set_met_life(met.life);
  answer.set_term(heard.term.value);
  answer.mutable_acknowledged()->set_term(heard.acknowledged.term.value);
  answer.mutable_acknowledged()->set_index(heard.acknowledged.index.value);
  answer.set_cosigned_height(heard.cosigned_height);
  answer.set_silenced(!kept_.contradiction.empty());
  const Incarnation asking{question.incarnation(), question.life()};
  // Started once with another directory, it is what it was as soon as it has its own again.
  has_lost_starts(met, asking) ? (void)forgetful_.insert(from) : (void)forgetful_.erase(from);
  if (asking.number > met.number) met = asking;
  return answer;
}

void Standing::on_answer(NodeNumber from, const proto::StandingAnswer& answer, const Said& said) {
  if (Incarnation{answer.incarnation(), answer.life()} != incarnation_ || has_answered(from)) return;
  // A leader of an earlier term may have seen what a later one has cut off: to be asked again.
  if (answer.term() < said.term.value && !consensus::up_to_date(said.acknowledged, acknowledged_in(answer)))
    return;
  const std::string lost = forgotten(answer, incarnation_, said);
  if (lost.empty()) {
    answered_[from] = !answer.silenced();
  } else if (kept_.contradiction.empty()) {
    kept_.contradiction =
        fmt::format("node {} has seen state that is missing from this node's disk: {}", from, lost);
  }
}

}  // namespace circula::node
