#include "tests/adversary/search.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "tests/adversary/ambush.h"
#include "tests/adversary/full_balance.h"
#include "tests/adversary/move.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {
namespace {

// Moves without their version, of which the search picks one. Each acts on the objects of the previous moves.
using Workflow = std::deque<std::string>;

Workflow operator+(Workflow first, const Workflow& then) {
  first.insert(first.end(), then.begin(), then.end());
  return first;
}

const Workflow kCertification{"CERTIFY notice", "CERTIFY issue", "AGREEMENT register"};
const Workflow kNewAsset = Workflow{"ASSET_REGISTER"} + kCertification;
const Workflow kNewProduct = Workflow{"PRODUCT register"} + kCertification;
const Workflow kLicensedProduct = Workflow{"LICENCE grant"} + kNewProduct;
const Workflow kReportedDeal{"CONTRACT report", "SETTLE"};
const Workflow kMilestone{"HOLD place", "DELIVERY start", "DELIVERY complete", "ACCEPTANCE accept", "SETTLE"};
const Workflow kPurchase = Workflow{"ORDER place", "ORDER accept", "CONTRACT sign", "FUNDS_IN"} + kMilestone;
const Workflow kSale = Workflow{"LISTING list"} + kPurchase;
const Workflow kPledging{"ATTEST credential", "ATTEST valuation", "PLEDGE open"};
const Workflow kSharing{"SHARE enter", "SHARE publish", "SHARE request"};
const std::vector<Workflow> kWorkflows{
    kNewAsset,
    kNewProduct + kReportedDeal,
    kNewProduct + kSale,
    kLicensedProduct + kReportedDeal,
    kLicensedProduct + kSale,
    kNewAsset + Workflow{"OPERATION authorise", "OPERATION add"} + kNewProduct +
        Workflow{"OPERATION price_cap", "OPERATION revenue_cap"} + kSale + Workflow{"REFUND"},
    {"OPERATION authorise", "OPERATION end", "ATTEST year_report"},
    kReportedDeal,
    kSale,
    kPurchase,
    kMilestone,
    kNewProduct + Workflow{"LISTING list", "LISTING offer", "FUNDS_IN", "CONTRACT buy", "DELIVERY start",
                           "DELIVERY complete", "ACCEPTANCE accept", "SETTLE"},
    {"LISTING offer", "CONTRACT buy", "USAGE count", "CONTRACT terminate", "USAGE count", "SETTLE"},
    {"LISTING offer", "RIGHTS transfer", "CONTRACT buy", "LISTING withdraw", "CONTRACT buy"},
    {"CONTRACT buy", "DELIVERY start", "DELIVERY complete", "REG_ORDER freeze"},
    kSale + Workflow{"DISPUTE open", "DISPUTE reply", "DISPUTE rule", "DISPUTE waive"},
    {"HOLD place", "DISPUTE open", "DISPUTE withdraw", "DISPUTE open", "DISPUTE agree", "SETTLE"},
    Workflow{"AGREEMENT register"} + kReportedDeal,
    Workflow{"PRODUCT version"} + kReportedDeal,
    {"AGREEMENT register", "PERIOD_CLOSE", "PERIOD_CLOSE"},
    {"PAYOUT order", "PAYOUT paid"},
    {"CLEARING join", "CLEARING join", "FUNDS_IN", "CLEARING move", "CLEARING cut", "CLEARING paid",
     "CLEARING received"},
    {"POLICY set", "POLICY cancel"},
    kPledging + Workflow{"RIGHTS transfer", "LICENCE grant", "PLEDGE release"},
    kPledging + Workflow{"PLEDGE enforce"},
    kSharing + Workflow{"SHARE ask", "SHARE complete", "SHARE extend", "SHARE refuse", "SHARE change",
                        "SHARE return"},
    kSharing + Workflow{"SHARE grant", "SHARE provided", "SHARE correct", "SHARE corrected", "SHARE suspend",
                        "SHARE resume", "SHARE end", "ATTEST use"},
    {"LICENCE grant", "REG_ORDER recall", "ATTEST erasure", "REG_ORDER seize", "REG_ORDER unfreeze"},
    {"GOVERN propose members", "GOVERN vote", "GOVERN enact"},
    {"ORG register", "ORG suspend", "ORDER place", "ORG reinstate"},
    Workflow{"ORG update", "ORG update"} + kNewAsset,
    {"ORDER place", "ORDER accept", "CONTRACT sign", "FUNDS_IN", "HOLD place", "DELIVERY start",
     "DELIVERY complete", "GOVERN propose stop"},
};

const std::vector<const Move*>& versions_of(const std::string& operation) {
  static const auto versions = [] {
    std::map<std::string, std::vector<const Move*>> all;
    for (const Move& move : all_moves())
      all[std::string(move.name).erase(move.name.find(' '), 2)].push_back(&move);
    return all;
  }();
  return versions.at(operation);
}

class Player {
 public:
  Player(World& world, Outcomes& outcomes) : world_(world), draw_(world.draw), outcomes_(outcomes) {
    // Each seed favours different moves and workflows, so that rare combinations are common in some sequences.
    const auto factor = [&]() -> std::size_t { return draw_.one_in(3) ? 0 : draw_.one_in(6) ? 6 : 1; };
    for (const Move& move : all_moves()) urn_.insert(urn_.end(), move.weight * factor(), &move);
    for (const Workflow& workflow : kWorkflows)
      workflows_.insert(workflows_.end(), 1 + 3 * factor(), &workflow);
    for (const Workflow& opening : {Workflow(6, "FUNDS_IN"), {"GOVERN propose admit"}, kNewAsset, kNewAsset})
      pursue({opening});
    for (int tries = 0; world.dimensions.limits && tries < 3 && world.objects("licence").empty(); ++tries)
      pursue({kNewProduct + kSale});
  }

  [[nodiscard]] int played() const { return played_; }

  void play_something() {
    if (draw_.one_in(4)) world_.chain.apply({});
    if (draw_.one_in(2)) lift_obstacle();
    world_.chain.advance_ms(1000);
    if (draw_.one_in(4)) world_.switch_currency();
    if (world_.dimensions.shared_blocks && draw_.one_in(6)) {
      race();
    } else if (world_.chain.ledger().rules().has(Feature::kReviewedState) && draw_.one_in(40)) {
      Focus focus{{"title", world_.pick("title")}};
      focus["product"] = world_.pick("product");
      keep_signed_sale(world_, std::string(focus["title"]), [&] {
        const Workflow burdens{"LICENCE grant", "AGREEMENT register", "PRODUCT version"};
        play(versions_of(draw_.of(burdens)), focus);
      });
    } else if (draw_.one_in(4)) {
      pursue({*draw_.of(workflows_)});
    } else if (!paused_.empty() && draw_.one_in(6)) {
      std::swap(draw_.of(paused_), paused_.back());
      Task task = std::move(paused_.back());
      paused_.pop_back();
      pursue(std::move(task));
    } else {
      const Move* move = draw_.of(urn_);
      Focus focus;
      while (play({move}, focus) && draw_.one_in(4)) continue;  // what works once may work twice
    }
  }

  void try_upgrade() {
    CheckedChain& chain = world_.chain;
    const std::uint32_t rules = chain.ledger().rules().number();
    chain.apply({});
    if (rules == 1) chain.apply({.leaves_rules_1 = true});
    if (chain.ledger().rules().number() != rules) return;
    Focus focus;
    play(versions_of("GOVERN propose rules"), focus);
    if (const auto next = chain.ledger().members()->next) {
      world_.wait_until(static_cast<std::int64_t>(next->rules().from_ms() / 1000));
      chain.apply({});
    }
  }

 private:
  struct Task {
    Workflow rest;
    Focus focus = {};
  };

  [[nodiscard]] std::int64_t now_s() const {
    return static_cast<std::int64_t>(world_.chain.time_ms() / 1000);
  }

  void pursue(Task task) {
    while (play_through_gates(task.rest.front(), task.focus)) {
      task.rest.pop_front();
      if (task.rest.empty()) return;
      if (draw_.one_in(5)) interfere(task);
      if (fills_balance(task) && draw_.one_in(2)) return paused_.push_back(std::move(task));
      if (draw_.one_in(16)) return paused_.push_back(std::move(task));
    }
    if (!task.focus.empty() && draw_.one_in(3)) paused_.push_back(std::move(task));
  }

  // Supplies the attestation that a refusal asks for, and tries again.
  bool play_through_gates(const std::string& operation, Focus& focus, int retries = 2) {
    static const std::map<Code, std::string> remedies{{Code::E_NO_BASIS, "ATTEST basis"},
                                                      {Code::E_GRADE_LOWERED, "ATTEST deidentification"},
                                                      {Code::E_ASSESS_MISSING, "ATTEST risk"},
                                                      {Code::E_EXPORT, "ATTEST export"},
                                                      {Code::E_CRED, "ATTEST credential"}};
    if (play(versions_of(operation), focus)) return true;
    // In a metered contract, one count replaces each step of the delivery.
    if (last_outcome_ == Code::E_TERMS &&
        (operation.starts_with("DELIVERY") || operation.starts_with("ACCEPTANCE")))
      return play_through_gates("USAGE count", focus, retries);
    const auto remedy = remedies.find(last_outcome_);
    return retries > 0 && remedy != remedies.end() &&
           play_through_gates(remedy->second, focus, retries - 1) &&
           play_through_gates(operation, focus, retries - 1);
  }

  // Fills the balance of a party to the task's deal, at most once in a sequence because it takes 1,000 deposits.
  bool fills_balance(const Task& task) {
    if (!world_.dimensions.limits || has_filled_ || !task.focus.contains("licence") || !draw_.one_in(5))
      return false;
    const auto contract = Turn{world_, {}}.read<proto::ContractState>("contract", task.focus.at("licence"));
    fill_balance(world_, draw_.one_in(3) ? contract.seller() : contract.buyer(), contract.exchange());
    has_filled_ = true;
    return true;
  }

  // Records about one object, each valid on its own, share a block. A deadline may fall before it is executed.
  void race() {
    const std::string& target = draw_.of(urn_)->target;
    std::vector<const Move*> moves;
    std::ranges::copy_if(urn_, std::back_inserter(moves),
                         [&](const Move* move) { return move->target == target; });
    Focus focus{{target, world_.pick(target)}};
    world_.open_block();
    for (auto count = draw_.between(2, 5); count > 0; --count) play(moves, focus);
    if (draw_.one_in(2)) world_.wait_for_deadline(29);
    world_.close_block();
  }

  // A regulator steps in, or a member does something else with the object of the workflow's next move.
  void interfere(const Task& task) {
    std::vector<const Move*> moves = versions_of("REG_ORDER freeze");
    if (!draw_.one_in(10)) {
      const std::string& target = versions_of(task.rest.front()).front()->target;
      std::ranges::copy_if(urn_, std::back_inserter(moves),
                           [&](const Move* move) { return move->target == target; });
    }
    Focus focus = task.focus;
    play(moves, focus);
  }

  // Stops, suspensions and freezes must end eventually, or most later moves would fail.
  void lift_obstacle() {
    const Code obstacle = std::exchange(last_outcome_, Code::E_OK);
    Focus focus;
    if (obstacle == Code::E_STOPPED) world_.wait_until(now_s() + kDay);
    if (obstacle == Code::E_ORG_SUSPENDED) play(versions_of("ORG reinstate"), focus);
    if (obstacle == Code::E_FROZEN) play(versions_of("REG_ORDER unfreeze"), focus);
  }

  bool play(std::vector<const Move*> versions, Focus& focus) {
    constexpr int kAttempts = 5;
    ++played_;
    std::erase_if(versions, [&](const Move* move) {
      const RecordType& type = *record_operations().at(move->name).type;
      return world_.chain.ledger().rules().find_record_type(type.number, type.version) == nullptr;
    });
    for (int count = 0; count < kAttempts && !versions.empty(); ++count) {
      if (attempt(*draw_.of(versions), focus)) return true;
    }
    return false;
  }

  bool attempt(const Move& move, Focus& focus) {
    Turn turn{world_, focus.contains(move.target) ? focus[move.target] : world_.pick(move.target)};
    if (turn.id.empty() && !move.target.empty()) return false;
    move.prepare(turn);
    turn.honest_if(!draw_.one_in(12));  // the coalition also tries every record without the others
    Ids& signers = turn.attempt.signers;
    if (!turn.attempt.honest && draw_.one_in(2))
      signers.insert(signers.end(), world_.coalition().begin(), world_.coalition().end());
    last_outcome_ = world_.submit(turn.attempt, focus).code;
    if (!world_.is_block_open()) ++outcomes_[move.name][last_outcome_];
    return last_outcome_ == Code::E_OK;
  }

  World& world_;
  Draw& draw_;
  Outcomes& outcomes_;
  std::vector<const Move*> urn_;
  std::vector<const Workflow*> workflows_;
  std::vector<Task> paused_;
  int played_ = 0;
  bool has_filled_ = false;
  Code last_outcome_ = Code::E_OK;
};

// Replays the sequence with several steps in each block, so that records depend on earlier ones in their block.
void replay_in_shared_blocks(World& world) {
  std::vector<ChainStep> steps = world.chain.steps();
  for (std::size_t at = 0; at + 1 < steps.size(); ++at) {
    if (!steps[at].envelope || !steps[at + 1].envelope) continue;
    const bool waits = steps[at + 1].envelope->records().front().fields.type() == kClock;
    steps[at].joins_next |= waits ? world.draw.one_in(16) : !world.draw.one_in(8);
  }
  world.chain.run_only(steps);
}

}  // namespace

void play_moves(World& world, int moves, std::uint32_t last_rules, Outcomes& outcomes,
                const std::function<void()>& observe) {
  if (world.dimensions.limits) moves /= 2;  // each takes longer
  const auto rules = [&] { return int{world.chain.ledger().rules().number()}; };
  const int first = rules(), versions = static_cast<int>(last_rules) - first + 1;
  for (Player player(world, outcomes); player.played() < moves;) {
    if (rules() < first + player.played() * versions / moves) player.try_upgrade();
    player.play_something();
    observe();
  }
}

void search(World& world, int moves, std::uint32_t last_rules, Outcomes& outcomes) {
  play_moves(world, moves, last_rules, outcomes);
  world.chain.check_queries(world.inventory().subjects());
  if (world.chain.ledger().rules().has(Feature::kFairShares) && world.draw.one_in(6))
    flood_deadlines(world, world.pick("listing"));
  for (int count = 0; count < 32 && world.wait_for_deadline(400); ++count) continue;
  if (world.dimensions.shared_blocks && world.chain.breaches().empty()) replay_in_shared_blocks(world);
}

}  // namespace circula::ledger::testing
