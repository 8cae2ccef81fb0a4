#include "ledger/audit/turnover.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <boost/pending/disjoint_sets.hpp>
#include <ranges>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/audit/circulation.h"
#include "ledger/values/amount_text.h"

namespace circula::ledger {
namespace {

// A net arc is main if this multiple of it reaches its payer's net payments and its payee's net receipts.
constexpr Wide kMainArcFactor = 5;

struct GroupPayment {
  std::uint64_t entry = 0;
  ClassifiedSale* sale = nullptr;  // null: a top-up
  std::int64_t left_minor = 0;
};
using PaymentsByArc = std::map<GroupPair, std::vector<GroupPayment>>;

// The payments of a sale or an entry arrive together, and are summed.
void add_payment(std::vector<GroupPayment>& payments, const GroupPayment& next) {
  if (!payments.empty() && payments.back().entry == next.entry && payments.back().sale == next.sale) {
    payments.back().left_minor += next.left_minor;
  } else {
    payments.push_back(next);
  }
}

void add_class_part(ClassifiedSale& sale, TurnoverClass kind, GroupId payee, std::int64_t minor) {
  if (minor != 0) sale.parts.push_back({kind, payee, minor});
}

// Only a bug in the rules could break this (I12, I15).
bool lines_add_up(const ClassifiedSale& sale) {
  Wide left = sale.gross_minor - sale.refunded_minor;
  for (const std::int64_t minor : sale.lines | std::views::values) {
    if (minor < 0) return false;
    left -= minor;
  }
  return left == 0 || (sale.exchange.empty() && left > 0);
}

// Classes 1 to 4. The other lines become payments.
void classify_lines(ClassifiedSale& sale, const Groups& groups, PaymentsByArc& payments) {
  const GroupId buyer = groups.of(sale.buyer), seller = groups.of(sale.seller);
  add_class_part(sale, TurnoverClass::kRefunded, seller, sale.refunded_minor);
  if (sale.exchange.empty())
    return add_class_part(sale, TurnoverClass::kReported, seller, sale.gross_minor - sale.refunded_minor);
  std::int64_t own_minor = 0;
  for (const auto& [member, minor] : sale.lines) {
    const GroupId payee = groups.of(member);
    if (payee == buyer) {
      own_minor += minor;
    } else if (minor != 0) {
      add_payment(payments[{buyer, payee}], {sale.entry, &sale, minor});
    }
  }
  add_class_part(sale, seller == buyer ? TurnoverClass::kWithinGroup : TurnoverClass::kPaidBack, buyer,
                 own_minor);
}

// Classes 5 to 8, in one currency.
class ArcSteps {
 public:
  ArcSteps(const std::string& currency, const Groups& groups, PaymentsByArc& payments, TurnoverArcs& arcs)
      : currency_(currency), groups_(groups), payments_(payments), arcs_(arcs) {}

  // Step A. It also checks the limits, so that no time is spent on input that will be refused.
  Result<void> offset(bool is_regional, std::size_t cycle_arcs_max) {
    for (auto& [pair, payments] : payments_) {
      std::ranges::stable_sort(payments, {}, &GroupPayment::entry);
      TurnoverArc& arc = arcs_[pair];
      for (const GroupPayment& payment : payments) {
        arc.minor += payment.left_minor;
        arc.is_covered &= payment.sale != nullptr ? payment.sale->is_covered : !is_regional;
        if (arc.minor > kAmountMax)
          return error(Code::E_LIMIT,
                       UserMessage("{} paid {} more than {}; choose a shorter period with --from and --to",
                                   groups_.code(pair.first), groups_.code(pair.second),
                                   amount_text(kAmountMax, currency_)));
      }
    }
    for (const auto& [pair, arc] : arcs_) {
      const auto opposite = arcs_.find({pair.second, pair.first});
      const std::int64_t offset = opposite == arcs_.end() ? 0 : std::min(arc.minor, opposite->second.minor);
      divide(pair, TurnoverClass::kTwoWay, offset);
      if (offset == arc.minor) continue;
      net_.push_back({pair.first, pair.second, arc.minor - offset});
      paid_[pair.first] += arc.minor - offset;
      received_[pair.second] += arc.minor - offset;
    }
    const std::vector<bool> is_on_cycle = on_cycles(net_);
    std::vector<FlowArc> cyclic;
    for (std::size_t at = 0; at < net_.size(); ++at) {
      if (is_on_cycle[at]) cyclic.push_back(net_[at]);
    }
    net_ = std::move(cyclic);
    if (net_.size() <= cycle_arcs_max) return {};
    return error(Code::E_LIMIT,
                 UserMessage("{} pairs of groups form cycles of payments in {}, but the limit is "
                             "{}; choose a shorter period with --from and --to",
                             net_.size(), currency_, cycle_arcs_max));
  }

  // Steps B and C.
  void circulate() {
    for (FlowArc& arc : net_) {
      const auto digest = crypto::sha256(groups_.code(arc.from) + ">" + groups_.code(arc.to));
      arc.tie_break = crypto::Reader(digest.view()).u64be();
    }
    take_best(TurnoverClass::kCircular, &TurnoverArc::circular_minor, [this](const FlowArc& arc) {
      return kMainArcFactor * arc.capacity >= std::max(paid_[arc.from], received_[arc.to]);
    });
    take_best(TurnoverClass::kIndirect, &TurnoverArc::indirect_minor,
              [](const FlowArc& arc) { return arc.capacity > 0; });
    for (const auto& [pair, payments] : payments_) {
      for (const GroupPayment& payment : payments) {
        if (payment.sale != nullptr)
          add_class_part(*payment.sale, TurnoverClass::kRemaining, pair.second, payment.left_minor);
      }
    }
  }

 private:
  void take_best(TurnoverClass kind, std::int64_t TurnoverArc::*taken, const auto& is_eligible) {
    std::vector<FlowArc> eligible;
    std::vector<FlowArc*> sources;
    for (FlowArc& arc : net_) {
      if (is_eligible(arc)) eligible.push_back(*sources.emplace_back(&arc));
    }
    const std::vector<std::int64_t> flows = best_circulation(eligible);
    for (const auto [arc, flow] : std::views::zip(sources, flows)) {
      arc->capacity -= flow;
      arcs_[{arc->from, arc->to}].*taken = flow;
      divide({arc->from, arc->to}, kind, flow);
    }
  }

  void divide(const GroupPair& pair, TurnoverClass kind, std::int64_t minor) {
    if (minor == 0) return;
    std::vector<GroupPayment>& payments = payments_.at(pair);
    std::vector<std::int64_t> weights;
    for (const GroupPayment& payment : payments) weights.push_back(payment.left_minor);
    const std::vector<std::int64_t> parts = apportion(minor, weights);
    for (const auto [payment, part] : std::views::zip(payments, parts)) {
      payment.left_minor -= part;
      if (payment.sale != nullptr) add_class_part(*payment.sale, kind, pair.second, part);
    }
  }

  const std::string& currency_;
  const Groups& groups_;
  PaymentsByArc& payments_;
  TurnoverArcs& arcs_;
  std::vector<FlowArc> net_;                           // on cycles; the capacity is what is left
  std::unordered_map<GroupId, Wide> paid_, received_;  // over all net arcs
};

}  // namespace

Groups::Groups(const std::vector<std::string>& members, const std::vector<std::vector<std::string>>& links) {
  std::unordered_map<std::string_view, std::size_t> numbers;
  for (const std::string& member : members) numbers.emplace(member, numbers.size());
  for (const std::string& code : links | std::views::join) numbers.emplace(code, numbers.size());
  boost::disjoint_sets_with_storage<> sets(numbers.size());
  for (const std::vector<std::string>& linked : links) {
    for (const std::string& code : linked) sets.union_set(numbers[linked.front()], numbers[code]);
  }
  std::unordered_map<std::size_t, GroupId> by_root;
  for (const std::string& member : members) {
    const auto [group, is_new] = by_root.emplace(sets.find_set(numbers[member]), codes_.size());
    if (is_new) codes_.push_back(member);
    sizes_.resize(codes_.size());
    ++sizes_[ids_[member] = group->second];
  }
}

std::int64_t ClassifiedSale::amount(TurnoverClass kind) const {
  std::int64_t minor = 0;
  for (const Part& part : parts) minor += part.kind == kind ? part.minor : 0;
  return minor;
}

Result<void> classify(Turnover& turnover, const std::vector<PostedTopUp>& top_ups,
                      std::size_t cycle_arcs_max) {
  const Groups& groups = turnover.groups;
  std::ranges::sort(turnover.sales, {}, [](const auto& sale) { return std::tie(sale.entry, sale.event); });
  std::map<std::string, PaymentsByArc> payments;  // by currency
  for (ClassifiedSale& sale : turnover.sales) {
    if (!lines_add_up(sale))
      return error(Code::E_FINDINGS, UserMessage("the lines of {} do not add up to its amount",
                                                 object_text(ObjectKind::kEvent, sale.event)));
    classify_lines(sale, groups, payments[sale.currency]);
  }
  for (const PostedTopUp& top_up : top_ups) {
    const GroupPair pair{groups.of(top_up.payer), groups.of(top_up.payee)};
    if (pair.first != pair.second)
      add_payment(payments[top_up.currency][pair], {top_up.entry, nullptr, top_up.minor});
  }
  std::vector<ArcSteps> currencies;
  for (auto& [currency, by_arc] : payments) {
    ArcSteps& steps = currencies.emplace_back(currency, groups, by_arc, turnover.arcs[currency]);
    CIRCULA_TRY(steps.offset(!turnover.regulator.empty(), cycle_arcs_max));
  }
  for (ArcSteps& steps : currencies) steps.circulate();

  std::erase_if(turnover.sales, [](const ClassifiedSale& sale) { return !sale.is_covered; });
  for (const ClassifiedSale& sale : turnover.sales) {
    for (TurnoverRow* row : {&turnover.exchanges[{sale.currency, sale.exchange}],
                             &turnover.sellers[{sale.currency, sale.seller}]}) {
      ++row->sales;
      row->gross_minor += sale.gross_minor;
      for (const ClassifiedSale::Part& part : sale.parts)
        row->minor[std::to_underlying(part.kind)] += part.minor;
    }
  }
  turnover.deals_sha256 = crypto::to_hex(crypto::sha256(turnover_csv(turnover)).view());
  return {};
}

std::string turnover_csv(const Turnover& turnover) {
  std::string text =
      fmt::format("entry,event,month,currency,exchange,seller,buyer,product,gross_minor,{}_minor\n",
                  fmt::join(kTurnoverClasses, "_minor,"));
  for (const ClassifiedSale& sale : turnover.sales) {
    std::array<std::int64_t, kTurnoverClasses.size()> minor{};
    for (const ClassifiedSale::Part& part : sale.parts) minor[std::to_underlying(part.kind)] += part.minor;
    text += fmt::format(
        "{},{},{},{},{},{},{},{},{},{}\n", sale.entry, object_text(ObjectKind::kEvent, sale.event),
        month_key(sale.time_s), sale.currency, sale.exchange, sale.seller, sale.buyer,
        object_text(ObjectKind::kProduct, sale.product), sale.gross_minor, fmt::join(minor, ","));
  }
  return text;
}

}  // namespace circula::ledger
