#include "tests/sim/sim_world.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdio>

#include "crypto/encoding.h"
#include "ledger/format/canonical.h"
#include "ledger/format/entry.h"
#include "ledger/values/calendar.h"
#include "tests/sim/sim_options.h"
#include "tests/sim/sometimes.h"
#include "tests/sim/stand_in_signatures.h"

namespace circula::sim {
namespace {

// Now and then so many records that a node which was down is far behind when it comes back.
constexpr std::uint64_t kRushUs = 30'000'000;
constexpr std::uint64_t kConvergeUs = 60'000'000;  // of virtual time: the bound on liveness after healing
constexpr std::uint64_t kGoneStream = 0x676f6e65;  // apart from the world's own draws
constexpr std::uint64_t kRulesStream = 0x72756c65;
constexpr std::uint64_t kFoundingStream = 0x666f756e;
constexpr std::uint64_t kDecisionsStream = 0x64656369;
constexpr std::uint64_t kLateUs = 20'000'000;       // many elections
constexpr std::uint64_t kRestartedUs = 10'000'000;  // after a power cut everywhere
constexpr std::uint64_t kQuietUs = 5'000'000;       // after the last request: everything is final everywhere

// One seed in five; the others begin with rules 1.
bool begins_with_newest_rules(const SimOptions& options) {
  if (options.ends_month) return true;
  return options.lie == Lie::kNone && !options.most_clocks_were_ahead && !options.without.contains("rules") &&
         Random(options.seed ^ kFoundingStream).chance(200'000);
}

ledger::testing::TestChain::Options chain_options(const SimOptions& options) {
  ledger::testing::TestChain::Options chain;
  if (begins_with_newest_rules(options)) chain.rules = ledger::kNewestRules;
  chain.voters = options.nodes;
  chain.learners = options.learners;
  // An hour ends a minute from the beginning, and with it what it knows of spent ids.
  chain.time_ms += kHourMs - chain.time_ms % kHourMs - 60'000;
  if (options.ends_month) chain.time_ms = ledger::ledger_ms(ledger::parse_period("2023-03")->to) - 60'000;
  return chain;
}

// The core aborts when it breaks an invariant of its own: that run, too, says how to repeat it.
std::string when_aborted;
void on_abort(int) {
  (void)!write(STDOUT_FILENO, when_aborted.data(), when_aborted.size());
  _exit(1);
}
void name_run(const SimOptions& options) {
  when_aborted = "VIOLATED assertion: see above\nreplay: " + command_of(options) + " --trace\n";
  (void)std::signal(SIGABRT, on_abort);
}

// One seed in twenty computes real Ed25519.
Signatures signatures_of(std::uint64_t seed) {
  return seed % 20 == 0 ? Signatures::kEd25519 : Signatures::kStandIn;
}

// Before the first key signs the genesis.
SimOptions with_signatures(const SimOptions& options) {
  use_signatures(signatures_of(options.seed), options.seed);
  return options;
}

}  // namespace

World::World(SimOptions options)
    : options_(with_signatures(options)),
      random_(options.seed),
      times_(options.seed),
      link_faults_(options.seed),
      chain_(chain_options(options)),
      members_({{0, chain_.genesis().configuration()}}) {
  name_run(options_);
  draw_plan();
  const unsigned spares = plan_.changes_members ? options.spares : 0;
  for (NodeNumber id = 1; id <= options.nodes + options.learners + spares; ++id)
    nodes_.push_back(std::make_unique<SimNode>(*this, id));
  begin_upgrades();
}

World::~World() = default;

void World::draw_plan() {
  if (options_.lie != Lie::kNone || options_.most_clocks_were_ahead) {
    plan_.rush_ends_us = UINT64_MAX;
    if (options_.lie != Lie::kNone) {
      plan_.delay_mean_us = random_.between(200, 20'000);
      plan_.loss_ppm = random_.below(50'000);
      plan_.duplicate_ppm = random_.below(50'000);
    }
    times_.leave_clocks();
    times_.leave_processes();
    link_faults_.leave_slow();
    link_faults_.leave_clogs();
    return leave_out(options_.without);
  }
  const auto on = [&] { return random_.chance(500'000); };
  if (random_.chance(40'000)) plan_.rush_ends_us = kWarmUpUs + kRushUs;
  plan_.delay_min_us = random_.between(50, 2'000);
  plan_.delay_mean_us = on() ? random_.between(1'000, 60'000) : random_.between(200, 2'000);
  if (on()) plan_.loss_ppm = random_.between(1'000, 300'000);
  if (on()) plan_.duplicate_ppm = random_.between(1'000, 500'000);
  if (on()) plan_.crash_every_ms = random_.between(4'000, 30'000);
  if (on()) plan_.partition_every_ms = random_.between(5'000, 30'000);
  plan_.disk_mean_us = on() ? random_.between(200, 20'000) : 300;
  if (on()) plan_.disk_stall_ppm = random_.between(100, 5'000);
  // While another voter is away nobody may know what the disk has forgotten: not promised.
  plan_.replaces_disk = on() && plan_.crash_every_ms != 0 && plan_.partition_every_ms == 0;
  plan_.changes_members = on() && !plan_.replaces_disk;
  // Of the voters that are left, two with wrong clocks may be most.
  if (plan_.changes_members || plan_.replaces_disk) times_.leave_but_one_clock();
  plan_.files = DiskPlan::draw(options_.seed, !plan_.replaces_disk);
  plan_.loses_voters = Random(options_.seed ^ kGoneStream).chance(300'000);
  plan_.changes_rules =
      !begins_with_newest_rules(options_) && Random(options_.seed ^ kRulesStream).chance(500'000);
  plan_.decides = Random(options_.seed ^ kDecisionsStream).chance(500'000);
  leave_out(options_.without);
}

void World::at(std::uint64_t delay_us, std::function<void()> event) {
  events_.emplace(std::pair(now_us_ + delay_us, next_order_++), std::move(event));
}

void World::trace(NodeNumber node, std::string_view kind, crypto::ByteView bytes) {
  crypto::Bytes head;
  crypto::put_u64be(head, now_us_);
  crypto::put_u16be(head, node);
  crypto::put_bytes(head, kind);
  crypto::put_bytes(head, crypto::sha256(bytes).view());
  trace_.update(head);
  if (options_.trace) {
    std::printf("%10.3f ms node %u %.*s %zu bytes\n", static_cast<double>(now_us_) / 1000.0, node,
                static_cast<int>(kind.size()), kind.data(), bytes.size());
  }
}

bool World::connected(NodeNumber from, NodeNumber to) const {
  const auto link = std::minmax({from, to});
  return !cut_.contains({from, to}) && links_.contains({link.first, link.second});
}

bool World::hears_majority(NodeNumber node) const {
  const ledger::proto::Configuration& now = members_.newest();
  const auto heard = std::ranges::count_if(now.members(), [&](const ledger::proto::Member& member) {
    const auto id = static_cast<NodeNumber>(member.node_id());
    return ledger::votes(member) && (id == node || connected(id, node));
  });
  return 2 * static_cast<std::uint32_t>(heard) > ledger::voter_count(now);
}

void World::send(NodeNumber from, NodeNumber to, std::shared_ptr<const crypto::Bytes> frame) {
  if (to == 0 || to > nodes_.size()) return;
  if (is_liar(from)) frame = liar_->says(to, frame);
  if (frame == nullptr) return;
  trace(from, "send", *frame);
  const std::uint64_t copies = faults_on_ && random_.chance(plan_.duplicate_ppm) ? 2 : 1;
  for (std::uint64_t copy = 0; copy < copies; ++copy) {
    if (!connected(from, to) || (faults_on_ && random_.chance(plan_.loss_ppm))) {
      ++report_.messages_lost;
      continue;
    }
    const std::uint64_t factor = from == slow_links_ || to == slow_links_ ? kSlowFactor : 1;
    // The second copy may come when all has moved on.
    const std::uint64_t late_us = copy == 1 && random_.chance(100'000) ? random_.below(kLateUs) : 0;
    std::uint64_t delay_us = factor * (plan_.delay_min_us + random_.below(2 * plan_.delay_mean_us));
    if (faults_on_) delay_us = link_faults_.delay_us(from, to, now_us_, delay_us);
    delay_us += late_us;
    const auto arrive = [this, from, to, frame, life = node(from).life()] {
      // A channel dies with the process at either end, and what it carried with it.
      if (!node(to).alive() || !node(from).alive() || node(from).life() != life || !connected(from, to))
        return;
      trace(to, "deliver", *frame);
      watch_message(*frame);
      if (!is_liar(to)) return node(to).deliver(from, frame);
      if (const Liar::Frame answer = liar_->answers(frame)) return send(to, from, answer);
      node(to).deliver(from, liar_->hears(frame));
    };
    at(delay_us, [this, to, arrive] { when_running(to, arrive); });
  }
}

// Words of consensus that are worth to have been said.
void World::watch_message(const crypto::Bytes& frame) {
  constexpr std::size_t kShort = 64;  // bytes: the others carry blocks, bodies or signatures
  node::proto::PeerMessage message;
  if (frame.size() > kShort || !message.ParseFromArray(frame.data(), static_cast<int>(frame.size()))) return;
  const node::proto::Consensus& said = message.consensus();
  sometimes<"a pre-vote is refused">(said.has_pre_vote_response() && !said.pre_vote_response().granted());
  sometimes<"a vote is refused">(said.has_vote_response() && !said.vote_response().granted());
  sometimes<"an append is rejected">(said.has_append_rejected());
  sometimes<"a leader hands over">(said.has_timeout_now());
  sometimes<"a read is forwarded to the leader">(said.has_read_index_request());
  sometimes<"a node says that it is ready to vote">(message.has_joining());
}

void World::when_running(NodeNumber node, std::function<void()> event) {
  times_.stands_still(node) ? times_.defer(node, std::move(event)) : event();
}

void World::tick_all() {
  for (const auto& event : times_.go_on(now_us_)) event();
  for (const auto& one : nodes_) {
    if (one->alive() && !times_.stands_still(one->id())) one->tick();
  }
  if (clients_on_) {
    client_turn();
    reader_turn();
  }
  watch_acknowledgements();
  restart_turn();
  if (faults_on_) fault_turn();
  at(kTickUs, [this] { tick_all(); });
}

// The process is back: its peers find out, and it finds those that run.
void World::connect(NodeNumber started) {
  for (const auto& one : nodes_) {
    const auto link = std::minmax({one->id(), started});
    if (links_.erase({link.first, link.second}) == 0 || !one->alive()) continue;
    one->replica().on_peer_down(started);
    one->drain();
  }
  settle_links();
}

void World::saw_members() {
  at(0, [this] { settle_links(); });
}

// By its blocks, or by its invite while they do not name it: that names who the members are now.
bool World::knows(const SimNode& node, NodeNumber other) const {
  if (node.knows(other)) return true;
  return !node.knows(node.id()) && ledger::find_member(members_.newest(), other) != nullptr;
}

// A channel is up between two that run and let each other in.
void World::settle_links() {
  const auto has_left = [this](NodeNumber id) {
    return members_.member(id) != nullptr && ledger::find_member(members_.newest(), id) == nullptr;
  };
  for (const auto& one : nodes_) {
    for (const auto& other : nodes_) {
      if (one->id() >= other->id()) continue;
      const std::pair link(one->id(), other->id());
      const bool up = one->alive() && other->alive() && knows(*one, other->id()) && knows(*other, one->id());
      if (up == links_.contains(link)) continue;
      up ? (void)links_.insert(link) : (void)links_.erase(link);
      sometimes<"who has left is let in no more">(!up && one->alive() && other->alive() &&
                                                  (has_left(one->id()) || has_left(other->id())));
      for (const auto& [end, peer] : {std::pair(one.get(), other->id()), std::pair(other.get(), one->id())}) {
        if (!end->alive()) continue;
        when_running(end->id(), [end, peer, up] {
          if (!end->alive()) return;
          up ? end->replica().on_peer_up(peer) : end->replica().on_peer_down(peer);
          end->drain();
        });
      }
    }
  }
}

void World::run_until(std::uint64_t end_us) {
  while (!events_.empty() && events_.begin()->first.first <= end_us) {
    auto next = events_.extract(events_.begin());
    now_us_ = next.key().first;
    next.mapped()();
  }
  now_us_ = end_us;
}

// Of what is sent from now on.
std::uint64_t World::slowest_us(std::uint64_t for_us) {
  waiting_.clear();
  slowest_us_ = 0;
  run_until(now_us_ + for_us);
  const std::uint64_t last_us = now_us_;
  for (const auto& [envelope, since_us] : waiting_) slowest_us_ = std::max(slowest_us_, last_us - since_us);
  return slowest_us_;
}

// Performance is part of liveness: the rest does not wait for one that is gone or slow.
void World::check_latency() {
  constexpr std::uint64_t kMeasureUs = 10'000'000;
  constexpr std::uint64_t kElectionsUs = 6'000'000;  // three, at their longest
  constexpr std::uint64_t kFloorUs = 50'000;         // a faster one says little
  constexpr std::uint64_t kSlowUs = 900'000;         // ten times as much would not fit into what is measured
  const ledger::proto::Configuration& now = members_.newest();
  if (ledger::is_joint(now) || voter(to_leave_)) return;  // a removal that waits takes one more away
  // One that has forgotten is gone already. Of the voters a majority has to stay.
  const std::size_t voters = ledger::voter_count(now);
  const std::size_t left = voters - gone_.size() - (forgetful_ == 0 ? 0 : 1);
  std::vector<SimNode*> victims = members();
  std::erase_if(victims, [&](const SimNode* one) { return voter(one->id()) && 2 * (left - 1) <= voters; });
  if (victims.empty()) return;
  const std::uint64_t before_us = std::max(slowest_us(kMeasureUs), kFloorUs);
  if (before_us > kSlowUs)
    throw Violation("latency", std::to_string(before_us) + " us while nothing is wrong any more");
  // Only a leader with slow links must hand over by its own choice, and chance alone meets that too rarely.
  const auto leader = std::ranges::find_if(victims, [](SimNode* one) { return one->replica().is_leader(); });
  const bool slows_leader = options_.seed % 3 == 0 && leader != victims.end();
  SimNode& victim = slows_leader ? **leader : *victims[random_.below(victims.size())];
  static constexpr const char* kTroubles[] = {"gone", "with a hung disk", "with slow links",
                                              "with a slow disk"};
  const std::uint64_t trouble = slows_leader ? 2 : random_.below(std::size(kTroubles));
  if (trouble == 0) {
    victim.crash();
    connect(victim.id());
  } else {
    (trouble == 1 ? hung_disk_ : trouble == 2 ? slow_links_ : slow_disk_) = victim.id();
  }
  sometimes<"orders go on without a member">(trouble == 0);
  sometimes<"orders go on beside a hung disk">(trouble == 1);
  sometimes<"orders go on beside slow links">(trouble == 2);
  sometimes<"orders go on beside a slow disk">(trouble == 3);
  trace(victim.id(), kTroubles[trouble], {});
  if (trouble == 1) {
    // A leader finds out with its next write, which may be long in coming.
    const ledger::EnvelopePtr envelope = renaming();
    sent_.push_back({envelope->records()[0].id, envelope->id(), std::nullopt, 0});
    victim.submit(sent_.size(), envelope);
  }
  // A handover crosses the slow links five times: a round trip to measure them, another to bring the successor
  // up to date, and the request to campaign.
  constexpr std::uint64_t kHandoverMessages = 5;
  const std::uint64_t slow_message_us =
      slow_links_ == 0 ? 0 : kSlowFactor * (plan_.delay_min_us + 2 * plan_.delay_mean_us);
  run_until(now_us_ + kElectionsUs + kHandoverMessages * slow_message_us);
  const std::uint64_t height = report_.commits;
  const std::uint64_t after_us = slowest_us(kMeasureUs);
  if (report_.commits == height)
    throw Violation("latency",
                    "nothing is ordered with node " + std::to_string(victim.id()) + " " + kTroubles[trouble]);
  hung_disk_ = slow_links_ = slow_disk_ = 0;
  if (trouble == 0) {
    victim.start();
    connect(victim.id());
  }
  if (after_us >= 10 * before_us)
    throw Violation("latency", std::to_string(after_us) + " us with node " + std::to_string(victim.id()) +
                                   " " + kTroubles[trouble] + ", " + std::to_string(before_us) + " before");
  run_until(now_us_ + kMeasureUs);
}

SimReport World::run() {
  for (const auto& one : nodes_) {
    if (plan_.files && comes_late(one->id())) {
      restart_at_us_[one->id()] = random_.between(kWarmUpUs, kWarmUpUs + options_.virtual_s * 500'000);
    } else {
      one->start();
    }
  }
  for (const auto& one : nodes_) connect(one->id());
  at(kTickUs, [this] { tick_all(); });
  run_until(kWarmUpUs);
  report_.had_traffic = report_.acknowledged > 0;
  if (!report_.had_traffic) throw Violation("converges", "nothing became final before the first fault");
  if (options_.lie != Lie::kNone || options_.most_clocks_were_ahead) {
    if (options_.most_clocks_were_ahead) {
      set_most_clocks_ahead();
      run_until(kWarmUpUs + options_.virtual_s * 500'000);
      set_clocks_right_in_turn();
    } else {
      begin_lying();
      faults_on_ = true;  // of the links alone
      if (options_.lie == Lie::kOmitsGovern) remove_censor();
      run_until(std::max(now_us_, kWarmUpUs + options_.virtual_s * 1'000'000));
      faults_on_ = false;
      // Who asked in vain for long would wait for as long.
      for (const auto& one : nodes_) {
        if (one->alive()) connect(one->id());
      }
    }
    run_until(std::max(kWarmUpUs + options_.virtual_s * 1'000'000, now_us_ + 15'000'000));
    audit_undisturbed();
    if (options_.most_clocks_were_ahead) {
      clients_on_ = false;
      run_until(now_us_ + kQuietUs);
      audit();
    }
    return finish_report();
  }
  faults_on_ = true;
  run_until(faults_end_us());
  heal();
  const std::uint64_t height = report_.commits;
  run_until(now_us_ + kConvergeUs);
  for (SimNode* one : members()) {
    if (one->replica().finality().newest().height <= height)
      throw Violation("converges", "node " + std::to_string(one->id()) +
                                       " knows nothing to be final that was executed after healing");
  }
  check_latency();
  check_rules();
  clients_on_ = false;
  run_until(now_us_ + kQuietUs);
  audit();
  restart_all();
  run_until(now_us_ + kRestartedUs);
  audit();
  for (SimNode* one : members()) check_proofs(*one);
  execute_anew(*members().front());
  return finish_report();
}

SimReport World::finish_report() {
  report_.on_leveldb = plan_.files.has_value();
  report_.with_ed25519 = signatures_of(options_.seed) == Signatures::kEd25519;
  report_.scripts_finished = scripted_.finished();
  report_.settled = trade_.settled();
  const std::vector<SimNode*> all = members();  // the victim of a Byzantine leader has stopped
  if (const auto running = std::ranges::find_if(all, &SimNode::alive); running != all.end())
    report_.decided = officers_.enacted((*running)->ledger());
  report_.clocks_set = times_.clocks_set();
  report_.pauses = times_.pauses();
  report_.virtual_s = now_us_ / 1'000'000;
  report_.trace_hash = trace_.finish();
  simulated(report_.virtual_s);
  return report_;
}

}  // namespace circula::sim
