// Random records of metering, disputes, refunds, freezes, exits and clearing. For each, the reference model predicts
// whether the ledger accepts it, and every balance afterwards.
#pragma once

#include <array>

#include "tests/adversary/money_model.h"
#include "tests/ledger/market_draw.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {

class MoneySequence {
 public:
  using Seen = std::map<std::string, std::uint64_t>;

  // Signs the contracts, and advances to the day after their month. Each copy of the result can run once.
  MoneySequence(TradeChain& chain, Seen& seen);

  // Throws at the first difference from the model.
  void run(std::uint64_t seed, int records);

 private:
  using Minor = model::Minor;
  enum class Stage : std::uint8_t { kSigned, kFunded, kCounting, kBilled, kAccepted, kSettled, kClosed };
  struct Deal {
    ShortId id;
    std::string buyer;
    Stage stage = Stage::kSigned;
    Minor calls = 0, bill = 0;
    std::int64_t accepted_s = 0;  // while billed, the time at which silence accepts
    ShortId event = {}, dispute = {};
    std::vector<Minor> shares = {};  // settled and not refunded
    std::string claimant = {};       // of the open dispute
    std::int64_t opened_s = 0;
    std::set<std::string> have_disputed = {};

    [[nodiscard]] bool is_held() const { return stage > Stage::kSigned && stage < Stage::kSettled; }
  };
  struct Payout {
    ShortId id;
    std::string payee;
    std::size_t at;
    Minor amount;
  };
  struct Cycle {
    ShortId id;
    std::size_t debtor;
    Minor amount;
    std::int64_t due_s;
    bool is_paid = false, is_received = false;
  };

  // Returns whether the record was executed. Most records that the model expects to fail are left out.
  bool attempt(const std::string& name, bool is_valid, const RecordSpec& record);
  void compare();

  void deposit();
  void order_payout();
  void finish_payout();
  void leave();
  void toggle_freeze();
  void wait();
  void move();
  void cut();
  void report_cycle();
  void advance_deal();
  void count_as_buyer(Deal& deal);
  void settle(Deal& deal);
  void refund();
  void open_dispute();
  void end_dispute();
  void waive();

  void start_dispute(Deal& deal, const std::string& claimant);
  void set_bill(Deal& deal, Minor amount);
  void reverse(Deal& deal, Minor amount, bool fund_advances);
  void pay_out(const std::string& name, std::size_t at, Minor amount);
  void finish_payout(std::size_t index, bool is_paid);
  void move(const std::string& name, std::size_t from, Minor amount);
  [[nodiscard]] bool can_spend(const std::string& name, std::size_t at, Minor amount);
  [[nodiscard]] bool can_move(std::size_t from, Minor amount) const;
  [[nodiscard]] bool can_bill(const Deal& deal, Minor amount) const;
  [[nodiscard]] bool is_stayed(const Deal& deal) const;
  [[nodiscard]] bool is_member(const std::string& name) const { return !now_.exited.contains(name); }
  [[nodiscard]] bool is_product_frozen() const { return now_.frozen.contains("product"); }
  [[nodiscard]] static Minor disputable(const Deal& deal);
  [[nodiscard]] Minor around(Minor limit);
  [[nodiscard]] std::size_t any_exchange() { return draw_.one_in(3) ? 1 : 0; }
  [[nodiscard]] const std::string& oid(const std::string& name) const { return chain_.oid(name); }

  TradeChain& chain_;
  Seen& seen_;
  Draw draw_{0};
  std::string trace_;
  int records_ = 0;
  ShortId product_, created_;
  std::int64_t began_s_ = 0, next_cut_s_ = 0;

  std::array<model::Books, 2> books_;
  model::Restrictions now_;
  Minor deposited_ = 0;  // less payouts
  std::map<std::string, ShortId> freezes_;
  std::vector<Deal> deals_;
  std::vector<Payout> payouts_;
  std::vector<Cycle> cycles_;
  bool has_guest_moved_in_ = false;  // since the latest cut
};

}  // namespace circula::ledger::testing
