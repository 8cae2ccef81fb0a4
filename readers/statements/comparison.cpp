#include "readers/statements/comparison.h"

#include <algorithm>
#include <deque>
#include <unordered_map>
#include <unordered_set>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "node/imports/plan.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::bank {
namespace {

Day booking_days() { return static_cast<Day>(tables::limit("booking_days")); }

DayRange whole_months(const DayRange& period) {
  const auto month_of = [](Day day) {
    return *ledger::parse_period(ledger::month_key(ledger::start_of_day(day)));
  };
  return {ledger::day_of(month_of(period.first).from), ledger::day_of(month_of(period.last).to - 1)};
}

// The form whose digest the ledger stores.
std::string reference_key(std::string_view text) {
  std::string key = tables::normalized(text);
  std::erase(key, ' ');
  return key;
}

class Matcher {
 public:
  Matcher(const Statement& statement, const LedgerAccount& account, const DayRange& period)
      : statement_(statement), period_(period) {
    result_.ledger = {account.opening_minor, account.opening_minor};
    for (const Posting& posting : account.postings) add(posting);
  }

  Comparison run() {
    for (const Line& line : statement_.lines) assign_by_reference(line);
    for (Movement& movement : movements_) match_named_lines(movement);
    set_bank_balances();
    const DayRange months = whole_months(period_);
    std::vector<Movement*> open;
    for (Movement& movement : movements_) {
      if (movement.is_matched || movement.net.amount_minor == 0) continue;
      book(movement.net.day, movement.net.amount_minor);
      if (period_.contains(movement.net.day)) {
        open.push_back(&movement);
      } else if (months.contains(movement.net.day)) {
        result_.unchecked.push_back(movement.net);
      }
    }
    std::ranges::stable_sort(open, {}, [](const Movement* one) { return one->net.day; });
    match_by_amount(open);
    std::erase_if(open, [](const Movement* one) { return one->is_matched; });
    const std::size_t carried = carry_into_opening(open);
    for (std::size_t at = carried; at < open.size(); ++at)
      result_.differences.push_back({Kind::kMissingAtBank, {}, open[at]->net});
    std::ranges::stable_sort(result_.differences, {}, [](const Difference& one) {
      return one.line ? std::pair(one.line->day, one.line->row)
                      : std::pair(one.movement->day, std::size_t{0});
    });
    return std::move(result_);
  }

 private:
  using Kind = Difference::Kind;

  struct Movement {
    Posting net;
    std::vector<const Line*> named_by;
    bool is_matched = false;
  };

  void book(Day day, std::int64_t amount_minor) {
    if (day < period_.first) result_.ledger.opening_minor += amount_minor;
    if (day <= period_.last) result_.ledger.closing_minor += amount_minor;
  }

  void add(Posting posting) {
    if (statement_.is_ledger_export) {
      posting.day = posting.posted;
      if (!period_.contains(posting.day)) return book(posting.day, posting.amount_minor);
    }
    const std::string id = reference_key(posting.id);
    const auto known = by_key_.find(id);
    // A payout and its return share an id, but are separate transfers with their own references.
    if (known != by_key_.end() && (statement_.is_ledger_export || posting.is_correction ||
                                   posting.reference == known->second->net.reference)) {
      known->second->net.amount_minor += posting.amount_minor;
    } else if (posting.is_correction && !statement_.is_ledger_export) {
      book(posting.day, posting.amount_minor);  // its deposit is part of the opening balance
    } else {
      Movement& movement = movements_.emplace_back(Movement{std::move(posting), {}});
      by_key_.emplace(id, &movement);
      by_key_[movement.net.reference] = &movement;
    }
  }

  void agree(const Line& line) {
    book(line.day, line.amount_minor);
    if (period_.contains(line.day)) ++result_.agree;
  }

  void set_matched(Movement& movement, const Line& line) {
    movement.is_matched = true;
    if (period_.contains(movement.net.day) != period_.contains(line.day))
      result_.timing.push_back(movement.net);
  }

  void assign_by_reference(const Line& line) {
    if (statement_.is_ledger_export && !period_.contains(line.day)) return;
    std::vector<Movement*> named;
    std::unordered_set<const Movement*> seen;
    std::int64_t sum = 0;
    for (const std::string& reference : line.references) {
      const std::string key = reference_key(reference);
      const auto with_digest = [&](const std::string& text) {
        return by_key_.find(crypto::to_hex(crypto::sha256(text).view()));
      };
      auto found = line.amount_minor > 0 ? with_digest(key + node::imports::kReturnSuffix) : by_key_.end();
      if (found == by_key_.end()) found = with_digest(key);
      if (found == by_key_.end()) found = by_key_.find(key);
      if (found == by_key_.end() || found->second->is_matched || !seen.insert(found->second).second) continue;
      named.push_back(found->second);
      sum += found->second->net.amount_minor;
    }
    if (named.empty()) return unmatched_.push_back(&line);
    if (named.size() > 1 && sum == line.amount_minor) {  // a batch without individual amounts
      for (Movement* movement : named) set_matched(*movement, line);
      return agree(line);
    }
    const auto same = std::ranges::find(named, line.amount_minor,
                                        [](const Movement* one) { return one->net.amount_minor; });
    (same == named.end() ? named.front() : *same)->named_by.push_back(&line);
  }

  // Several lines can share a reference: a reversal and its rebooking, or a payment and its fee.
  void match_named_lines(Movement& movement) {
    auto& lines = movement.named_by;
    if (!lines.empty() && !movement.is_matched) {
      std::int64_t sum = 0;
      for (const Line* line : lines) sum += line->amount_minor;
      if (sum == movement.net.amount_minor) {
        for (const Line* line : lines) agree(*line);
        return set_matched(movement, *lines.front());
      }
      auto chosen = std::ranges::find(lines, movement.net.amount_minor, &Line::amount_minor);
      if (chosen != lines.end()) {
        agree(**chosen);
      } else {
        chosen = lines.begin();
        book((*chosen)->day, movement.net.amount_minor);
        if (period_.contains((*chosen)->day) || period_.contains(movement.net.day))
          result_.differences.push_back({Kind::kOtherAmount, **chosen, movement.net});
      }
      set_matched(movement, **chosen);
      lines.erase(chosen);
    }
    unmatched_.insert(unmatched_.end(), lines.begin(), lines.end());
  }

  // Only within the period: an equal amount outside it belongs to another statement.
  void match_by_amount(const std::vector<Movement*>& open) {
    std::multimap<std::pair<std::int64_t, Day>, Movement*> by_amount;
    for (Movement* movement : open)
      by_amount.emplace(std::pair(movement->net.amount_minor, movement->net.day), movement);
    std::ranges::stable_sort(unmatched_, {}, &Line::day);
    for (const Line* line : unmatched_) {
      if (!period_.contains(line->day)) continue;
      const auto found = by_amount.lower_bound({line->amount_minor, line->day - booking_days()});
      if (found == by_amount.end() ||
          found->first > std::pair(line->amount_minor, line->day + booking_days())) {
        result_.differences.push_back({Kind::kMissingInLedger, *line, {}});
        continue;
      }
      found->second->is_matched = true;
      result_.differences.push_back({Kind::kOtherReference, *line, found->second->net});
      by_amount.erase(found);
    }
  }

  void set_bank_balances() {
    result_.bank = statement_.balances;
    for (const Line& line : statement_.lines) {
      if (!period_.contains(line.day)) ++result_.lines_outside;
      if (result_.bank && line.day < period_.first) result_.bank->opening_minor += line.amount_minor;
      if (result_.bank && line.day > period_.last) result_.bank->closing_minor -= line.amount_minor;
    }
  }

  // A payout is often recorded some days after the bank has paid it. If the first unmatched movements add up to the
  // difference between the opening balances, the bank booked them before the period. Returns their number.
  std::size_t carry_into_opening(const std::vector<Movement*>& open) {
    if (!result_.opening_differs() || statement_.is_ledger_export) return 0;
    std::int64_t opening = result_.ledger.opening_minor;
    for (std::size_t at = 0; at < open.size() && open[at]->net.day < period_.first + booking_days(); ++at) {
      opening += open[at]->net.amount_minor;
      if (opening != result_.bank->opening_minor) continue;
      result_.ledger.opening_minor = opening;
      for (std::size_t carried = 0; carried <= at; ++carried) result_.timing.push_back(open[carried]->net);
      return at + 1;
    }
    return 0;
  }

  const Statement& statement_;
  DayRange period_;
  std::deque<Movement> movements_;
  std::unordered_map<std::string, Movement*> by_key_;  // by id and by reference digest
  std::vector<const Line*> unmatched_;
  Comparison result_;
};

}  // namespace

Day first_posting_day(const DayRange& period) {
  return std::max(whole_months(period).first - booking_days(), 1);
}

Comparison compare(const Statement& statement, const LedgerAccount& account, const DayRange& period) {
  return Matcher(statement, account, period).run();
}

}  // namespace circula::cli::bank
