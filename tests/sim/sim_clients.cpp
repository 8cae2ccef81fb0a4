// The clients of the simulated world: what they send, and what they believe.
#include <algorithm>

#include "ledger/format/canonical.h"
#include "ledger/format/entry.h"
#include "ledger/members/govern.pb.h"
#include "ledger/members/identity.pb.h"
#include "tests/ledger/record_numbers.h"
#include "tests/sim/sim_world.h"
#include "tests/sim/sometimes.h"
#include "tests/sim/stand_in_signatures.h"

namespace circula::sim {
namespace {

constexpr std::uint64_t kClientMeanMs = 400;
constexpr std::uint64_t kRushMeanMs = 30;
constexpr std::uint64_t kLongMs = 60'000;  // to live: it does not expire on its way

}  // namespace

// An organisation renames itself; now and then in conflict with what it did before.
ledger::EnvelopePtr World::renaming() {
  static constexpr const char* kNames[] = {"provider", "vendor-b", "buyer", "merchant"};
  const std::string name = kNames[random_.below(4)];
  ledger::proto::Org body;
  body.mutable_update()->set_oid(chain_.oid(name));
  body.mutable_update()->mutable_profile()->set_name(name + " " + std::to_string(++requests_));
  chain_.set_time_ms(wall_ms());
  ledger::testing::RecordSpec spec = ledger::testing::spec(name, 1, body);
  if (random_.chance(300'000)) spec.expects[ledger::org_key(chain_.oid(name))] = 1;
  if (random_.chance(50'000)) spec.lifetime_ms = random_.between(20, 2'000);
  const ledger::EnvelopePtr envelope = chain_.envelope({spec});
  const crypto::ByteView record = envelope->records()[0].bytes;
  auto [author, earlier] = std::exchange(renamed_, {name, {record.begin(), record.end()}});
  if (author != name || !random_.chance(200'000)) return envelope;
  // The record that it sent before, in a second envelope.
  sometimes<"a record is sent in two envelopes">();
  return *ledger::Envelope::decode(
      ledger::seal_envelope(chain_.genesis().chain_id(), {std::move(earlier), renamed_.second},
                            {&chain_.key(name)}),
      chain_.genesis().chain_id());
}

// Nodes join, begin to vote and leave, one change after the other; an id comes once.
ledger::EnvelopePtr World::change_of_members() {
  sometimes<"members are to change while they change">(ledger::is_joint(members_.newest()));
  const ledger::proto::Configuration now = ledger::members_after(members_.newest());
  std::vector<std::uint32_t> voting, learning, outside;
  for (const auto& one : nodes_) {
    const ledger::proto::Member* member = ledger::find_member(now, one->id());
    if (member != nullptr) {
      (ledger::votes(*member) ? voting : learning).push_back(one->id());
    } else if (members_.member(one->id()) == nullptr) {
      outside.push_back(one->id());
    }
  }
  chain_.set_time_ms(wall_ms());
  if (ledger::rules_of(now) > 1 && voting.size() > 3 && random_.chance(500'000)) {
    const std::uint64_t first = random_.below(voting.size());
    return officers_.remove_both(voting[first], voting[(first + 1) % voting.size()]);
  }
  ledger::proto::Govern body;
  ledger::proto::MemberChange& change = *body.mutable_propose()->mutable_members();
  const bool joins = !outside.empty() && random_.chance(500'000);
  if (joins) {
    const bool as_voter = random_.chance(500'000);
    *change.add_add() = chain_.member(
        outside.front(), as_voter ? ledger::proto::MEMBER_ROLE_VOTER : ledger::proto::MEMBER_ROLE_LEARNER,
        "exchange");
  } else if (!learning.empty()) {
    change.add_promote(learning.front());
  }
  const bool comes = change.add_size() + change.promote_size() > 0;
  if (voting.size() > 3 || (voting.size() > 2 && comes && random_.chance(500'000)))
    change.add_remove(voting[random_.below(voting.size())]);
  return chain_.envelope({ledger::testing::spec("exchange", ledger::testing::kGovern, body)});
}

// Now and then an officer asks some node how things stand, and goes on from there.
std::optional<ledger::EnvelopePtr> World::decision() {
  if (!plan_.decides || ledger::rules_of(members_.newest()) == 1 || !random_.chance(150'000))
    return std::nullopt;
  SimNode& asked = *nodes_[random_.below(nodes_.size())];
  if (!asked.alive() || times_.stands_still(asked.id())) return std::nullopt;
  return officers_.next(random_, wall_ms(), asked.ledger());
}

// The same records under other good signatures: one intent, two bodies.
ledger::EnvelopePtr World::signed_again(const ledger::EnvelopePtr& envelope) const {
  auto message = *ledger::parse_canonical<ledger::proto::Envelope>(envelope->bytes());
  const std::vector<crypto::VerifyJob> jobs = envelope->signature_jobs();
  for (std::size_t at = 0; at < jobs.size(); ++at) {
    const auto signature = another_signature(jobs[at].key, jobs[at].message);
    if (!signature) return envelope;
    message.mutable_signatures(static_cast<int>(at))->set_signature(std::string(signature->text()));
  }
  return *ledger::Envelope::decode(ledger::serialise_canonical(message), chain_.genesis().chain_id());
}

// A client sends a record to a random node, mostly of a trade; now and then to a second one as well, as it is
// or signed again.
void World::client_turn() {
  const std::uint64_t mean_ms = now_us_ < plan_.rush_ends_us ? kRushMeanMs : kClientMeanMs;
  if (!random_.chance(kTickUs * 1'000 / mean_ms)) return;
  // Often the next change is asked for while one is under way.
  const std::uint64_t governs_ppm = ledger::is_joint(members_.newest()) ? 200'000 : 20'000;
  const bool governs = faults_on_ && plan_.changes_members && random_.chance(governs_ppm);
  std::optional<ledger::EnvelopePtr> chosen = governs ? change_of_members() : decision();
  if (!chosen && options_.ends_month) chosen = scripted_.next(random_, wall_ms());
  if (!chosen && random_.chance(800'000)) chosen = trade_.next(random_, wall_ms());
  const ledger::EnvelopePtr envelope = chosen ? *chosen : renaming();
  sent_.push_back({envelope->records()[0].id, envelope->id(), std::nullopt, 0});
  const std::uint64_t copies = random_.chance(200'000) ? 2 : 1;
  for (std::uint64_t copy = 0; copy < copies; ++copy) {
    SimNode& target = *nodes_[random_.below(nodes_.size())];
    const bool again = copy > 0 && random_.chance(500'000);
    sometimes<"an intent is sent in two bodies">(again);
    if (target.id() == slow_links_ || (is_liar(target.id()) && liar_->ignores(*envelope))) continue;
    if (!target.alive() || times_.stands_still(target.id())) continue;
    // Some are sent again until their client hears of them.
    const bool is_new = std::ranges::none_of(
        nodes_, [&](const auto& one) { return one->alive() && one->replica().was_executed(envelope->id()); });
    sometimes<"an envelope is sent again after it was executed">(!is_new);
    if (is_new && voter(target.id()) && !gone_.contains(target.id()) &&
        envelope->earliest_expiry_ms() > wall_ms() + kLongMs)
      waiting_.try_emplace(envelope->id(), now_us_);
    target.submit(sent_.size(), again ? signed_again(envelope) : envelope);
  }
}

void World::reader_turn() {
  if (!random_.chance(kTickUs * 1'000 / kClientMeanMs)) return;
  SimNode& asked = *nodes_[random_.below(nodes_.size())];
  if (!asked.alive() || times_.stands_still(asked.id()) || is_cheated(asked.id())) return;
  asked.ask_for_latest(next_order_, executed_.empty() ? 0 : executed_.rbegin()->first);
}

// A client believes what a node calls final, and holds every node to it for ever. It asks for each record
// every eighth tick.
void World::watch_acknowledgements() {
  constexpr std::uint64_t kTicksBetween = 8;
  const std::uint64_t turn = now_us_ / kTickUs % kTicksBetween;
  const std::size_t from = sent_.size() > 200 ? sent_.size() - 200 : 0;
  for (std::size_t number = from; number < sent_.size(); ++number) {
    Sent& record = sent_[number];
    if (record.acknowledged_index || number % kTicksBetween != turn) continue;
    SimNode& asked = *nodes_[random_.below(nodes_.size())];
    if (!asked.alive() || times_.stands_still(asked.id()) || has_own_blocks(asked.id())) continue;
    auto index = asked.ledger().index().record(record.record_id);
    if (!index || !*index || **index >= asked.replica().finality().newest().size) continue;
    auto row = asked.ledger().index().entry(**index);
    if (!row || !*row) continue;  // a bit of its disk has flipped: no answer
    const auto entry = ledger::decode_entry(crypto::as_bytes((*row)->entry()));
    record.acknowledged_index = **index;
    record.outcome = std::get<ledger::RecordEntry>(*entry).outcome;
    sometimes<"a record expires on its way">(record.outcome ==
                                             static_cast<std::uint16_t>(ledger::Code::E_EXPIRED));
    sometimes<"a record is refused by a rule">(record.outcome !=
                                               static_cast<std::uint16_t>(ledger::Code::E_OK));
    scripted_.learned(record.record_id, record.outcome);
    trade_.learned(record.record_id, record.outcome);
    ++report_.acknowledged;
    if (faults_on_) ++report_.acknowledged_during_faults;
  }
}

}  // namespace circula::sim
