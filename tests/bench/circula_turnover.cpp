// Measures the classification of turnover, in processor time.
//
//   circula-turnover audit SALES MEMBERS   audits paid sales between random members, 4 to a contract, twice
//   circula-turnover solve COPIES <FILE    classifies the CSV rows "buyer,seller,yuan" after a heading. With several
//                                          copies, each sale goes to a random copy of its seller, so they form one market.
//                                          No limit applies to `solve-all`
#include <fmt/core.h>

#include <cmath>
#include <cstdio>
#include <ctime>
#include <random>

#include "ledger/audit/audit.h"
#include "ledger/audit/turnover_facts.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/audited_block.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

double processor_s(const auto& work) {
  const std::clock_t began = std::clock();
  work();
  return static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC;
}

void print_classes(const Turnover& turnover) {
  for (const auto& [place, row] : turnover.exchanges) {
    fmt::print("{} sales, gross {}\n", row.sales, row.gross_minor);
    for (std::size_t at = 0; at < row.minor.size(); ++at)
      fmt::print("{} {}\n", kTurnoverClasses[at], row.minor[at]);
  }
}

void trade(TradeChain& chain, unsigned sales, unsigned members) {
  constexpr std::uint32_t kMilestones = 4;
  std::mt19937_64 draw;
  std::vector<std::pair<OnSale, std::int64_t>> products;
  for (unsigned number = 0; number < members; ++number) {
    const std::string name = std::to_string(number), oid = test_oid(1000 + number);
    (void)chain.organisation_entry(name, oid, {}, "");
    admit(chain, name, oid);
    chain.must(spec(name, kKey, addition(chain, name + ".cdo", oid, proto::KEY_USAGE_CDO)));
    chain.must(spec(name, kKey, addition(chain, name + ".finance", oid, proto::KEY_USAGE_FINANCE)));
    chain.fund(name, 10'000'000'000);
    const auto price = static_cast<std::int64_t>(1'000 + draw() % 100'000);
    products.emplace_back(chain.put_on_sale(name, "Table " + name, price * kMilestones, all_to(oid)), price);
  }
  for (unsigned made = 0; made < sales; made += kMilestones) {
    const std::size_t of = draw() % members;
    const std::string seller = std::to_string(of),
                      buyer = std::to_string((of + 1 + draw() % (members - 1)) % members);
    const auto& [product, price] = products[of];
    const ShortId contract = chain.signed_contract(product, seller, buyer, std::vector(kMilestones, price));
    std::vector<RecordSpec> records;
    for (std::uint32_t n = 1; n <= kMilestones; ++n)
      records.insert(records.end(),
                     {chain.hold_spec(buyer, contract, n, price), chain.start_spec(seller, contract, n),
                      chain.complete_spec(seller, contract, n), chain.accept_spec(buyer, contract, n),
                      chain.exchange_settle_spec("exchange", contract, n, price)});
    for (const RecordOutcome& outcome : chain.execute({chain.envelope(records)}).outcomes)
      require_ok(outcome.error);
    chain.advance_ms(60'000);
  }
}

// Times only the facts' own work, and not the decoding that all rules share.
struct TimedFacts : AuditRule {
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    seconds += processor_s([&] { facts.entry(entry, findings); });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory&) override {}
  TurnoverFacts facts;
  double seconds = 0;
};

void measure_audit(unsigned sales, unsigned members) {
  TradeChain chain({.rules = kNewestRules});
  trade(chain, sales, members);
  AuditOptions options{.keeps_end = true};
  AuditReport report;
  const double whole = processor_s([&] { report = audit_of(chain, chain.blocks().size(), options).value(); });
  print_classes(report.turnover.value());
  options.begin = std::move(report.end);
  const double night = processor_s([&] { audit_of(chain, chain.blocks().size(), options).value(); });

  TimedFacts timed;
  AuditFindings none;
  ExecutedBlock all;
  all.time_ms = chain.time_ms();
  all.log_size = report.log_size;
  tell_rules(chain.ledger(), all, {&timed}, none).value();
  const double classes = timed.seconds + processor_s([&] {
                           timed.facts.turnover({}, all.log_size, chain.ledger()).value();
                           AuditMemory saved;
                           timed.facts.remember(saved);
                         });
  fmt::print(
      "{} records: audit {:.1f} s, of which classes {:.1f} s, adding {:.1f}%; without new blocks {:.1f} s\n",
      report.records, whole, classes, 100 * classes / (whole - classes), night);
}

void measure_solver(unsigned copies, std::size_t cycle_arcs_max) {
  Turnover turnover;
  std::set<std::string> members;
  std::mt19937_64 draw;
  char line[256];
  unsigned buyer = 0, seller = 0;
  for (double yuan = 0; std::fgets(line, sizeof line, stdin) != nullptr;) {
    if (std::sscanf(line, "%u,%u,%lf", &buyer, &seller, &yuan) != 3) continue;
    const std::uint64_t shift = draw();
    for (unsigned copy = 0; copy < copies; ++copy) {
      ClassifiedSale& sale = turnover.sales.emplace_back(
          ClassifiedSale{.entry = turnover.sales.size(),
                         .currency = "CNY",
                         .exchange = "x",
                         .seller = std::to_string(seller * copies + (copy + shift % copies) % copies),
                         .buyer = std::to_string(buyer * copies + copy),
                         .gross_minor = std::llround(yuan * 100)});
      sale.lines = {{sale.seller, sale.gross_minor}};
      members.insert({sale.seller, sale.buyer});
    }
  }
  turnover.groups = Groups({members.begin(), members.end()}, {});
  Result<void> done;
  const double seconds = processor_s([&] { done = classify(turnover, {}, cycle_arcs_max); });
  done ? print_classes(turnover) : fmt::print("{}\n", done.error().detail.text());
  fmt::print("{} members, {} arcs: {:.1f} s\n", members.size(), turnover.arcs["CNY"].size(), seconds);
}

}  // namespace
}  // namespace circula::ledger::testing

int main(int count, char** words) {
  using namespace circula::ledger;
  const std::string_view what = count > 1 ? words[1] : "";
  const auto number = [words](int at) { return static_cast<unsigned>(std::stoul(words[at])); };
  (void)circula::crypto::init();
  if (what == "audit" && count == 4) {
    circula::ledger::testing::measure_audit(number(2), number(3));
  } else if ((what == "solve" || what == "solve-all") && count == 3) {
    circula::ledger::testing::measure_solver(number(2), what == "solve" ? kCycleArcsMax : SIZE_MAX);
  } else {
    std::fputs("usage: circula-turnover audit SALES MEMBERS | solve COPIES | solve-all COPIES\n", stderr);
    return 2;
  }
}
