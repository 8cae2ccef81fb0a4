// circula-grow DIR [RECORDS=1000000] [--state-only] [--deposits] [--deals] [--demo]
//
// Founds three voters in DIR, as `circula up` does, and gives them RECORDS records of the mix in trade_mix.h,
// ordered and executed in this process. `circula up --dir DIR` starts the nodes. Every 50,000 records a line says
// what the last ones took: microseconds of processor time a record (executing blocks, flushing them, the stores' own
// threads, and all of it), the longest that one block kept the others waiting (milliseconds of processor time), bytes
// that the stores wrote a record, and the memory of the process.
//
// --state-only leaves out signatures and chain/: for looking at execution alone. No node starts from that.
// --demo appends the records to the stopped demo in DIR, which advances its clock by the notice period.
// --deposits makes all records deposits into the account of "buyer" at "exchange-a": for a long statement.
// --deals spreads reported deals over the next 360 days, and writes only the first node's directory: for audits.
#include <sys/resource.h>

#include <charconv>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "node/runtime/clock.h"
#include "tests/bench/cluster_traders.h"
#include "tests/bench/grown_chain.h"

namespace circula::bench {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kReportEvery = 50'000;
constexpr std::size_t kRecordsAnEnvelope = 10;
constexpr std::size_t kRecordsABlock = 100;                      // divides kReportEvery
constexpr std::uint64_t kDealsSpanMs = 360ULL * 24 * 3'600'000;  // shorter than a certificate's term

struct Plan {
  std::string directory;
  std::uint64_t records = 1'000'000;
  bool state_only = false;
  bool extends_demo = false;
  bool deposits = false;
  bool deals = false;
};

// A line for each kReportEvery records.
class Report {
 public:
  Report() { std::puts("  records  execute    flush  merging      all longest ms  written     MiB"); }
  void show(std::uint64_t records, const ExecutionCost& cost) {
    const auto many = static_cast<double>(records - records_);
    const double parts[] = {(cost.executing_us - last_.executing_us) / many,
                            (cost.flushing_us - last_.flushing_us) / many,
                            (cost.background_us - last_.background_us) / many};
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    std::printf("%9lu %8.1f %8.1f %8.1f %8.1f %10.0f %8.0f %7ld\n", records, parts[0], parts[1], parts[2],
                parts[0] + parts[1] + parts[2], cost.longest_us / 1000,
                static_cast<double>(cost.bytes_written - last_.bytes_written) / many, usage.ru_maxrss / 1024);
    std::fflush(stdout);
    records_ = records;
    last_ = cost;
  }

 private:
  std::uint64_t records_ = 0;
  ExecutionCost last_;
};

void grow(GrownChain& chain, TradeMix& mix, const Plan& plan) {
  Report report;
  const auto signatures = plan.state_only ? TradeMix::Signatures::kBlank : TradeMix::Signatures::kGood;
  const std::size_t an_envelope = plan.state_only ? 1 : kRecordsAnEnvelope;
  std::uint64_t made = 0;
  while (made < plan.records) {
    const std::uint64_t time_ms = node::wall_ms() + (plan.deals ? kDealsSpanMs / plan.records * made : 0);
    std::vector<ledger::Bytes> envelopes;
    for (std::size_t at = 0; at < kRecordsABlock / an_envelope && made < plan.records; ++at) {
      const std::size_t records = std::min<std::uint64_t>(an_envelope, plan.records - made);
      envelopes.push_back(mix.envelope(records, time_ms, signatures));
      made += records;
    }
    chain.add(std::move(envelopes), time_ms);
    if (made % kReportEvery == 0 || made == plan.records) report.show(made, chain.cost());
  }
}

// The demo has the waiting periods of production, so all assets go through their notice together.
void extend_demo(GrownChain& chain, TradeMix& mix, std::uint64_t records) {
  constexpr std::uint64_t kNoticeMs = 14ULL * 24 * 3'600'000;
  std::uint64_t time_ms = chain.ledger().time_ms();
  const auto add = [&](TradeMix::Step step, std::uint64_t count) {
    mix.make_only(step);
    for (std::uint64_t made = 0; made < count; made += kRecordsABlock, ++time_ms) {
      const std::size_t now = std::min<std::uint64_t>(kRecordsABlock, count - made);
      chain.add({mix.envelope(now, time_ms, TradeMix::Signatures::kGood)}, time_ms);
    }
  };
  const std::uint64_t assets = records / TradeMix::kRecordsAnAsset;
  if (assets < 100) throw std::logic_error("--demo needs at least 6,000 records");
  add(TradeMix::Step::kApplication, 2 * assets);
  time_ms += kNoticeMs;
  add(TradeMix::Step::kCertificate, assets);
  add(TradeMix::Step::kTransfer, records - 3 * assets);
}

// Once a node has run, meta/ is bound to its key.
void copy_stores(const fs::path& from, const fs::path& to, const Plan& plan) {
  for (const std::string_view store : {"chain", "meta", "state", "index"}) {
    if (plan.extends_demo && store == "meta") continue;
    fs::remove_all(to / store);
    fs::copy(from / store, to / store, fs::copy_options::recursive);
  }
}

void run(const Plan& plan) {
  const std::string directory = fs::absolute(plan.directory).string();
  const auto silent = [](const std::string&, const std::string&) {};
  cli::ClusterPlan voters;
  voters.voters = 3;
  voters.learners = 0;
  voters.rules = ledger::kNewestRules;
  const cli::Cluster cluster =
      (plan.extends_demo ? cli::read_cluster(directory) : cli::found_cluster(directory, voters, silent))
          .value();
  const ledger::Genesis genesis = node::load_genesis(directory + "/genesis.json").value();
  std::vector<node::NodeKeys> nodes;
  std::vector<const crypto::SigningKey*> cosigners;
  for (const cli::ClusterNode& node : cluster.nodes) {
    if (node.voter) nodes.push_back(node::load_node_keys(cluster.home(node.member) + "/node/keys").value());
  }
  for (const node::NodeKeys& keys : nodes) cosigners.push_back(&keys.cosigning);

  const ClusterTraders traders(cluster);
  TradeMix mix(traders.market());
  if (plan.deposits) mix.deposit_into(traders.account());
  if (plan.deals) mix.report_deals(traders.deal_parties());
  {
    GrownChain chain(genesis, nodes.front(), cluster.node_directory(cluster.nodes.front()),
                     plan.state_only ? GrownChain::Blocks::kDropped : GrownChain::Blocks::kKept);
    plan.extends_demo ? extend_demo(chain, mix, plan.records) : grow(chain, mix, plan);
    if (plan.state_only) return;
    chain.finish(cosigners);
  }
  if (plan.deals) return;
  for (const cli::ClusterNode& node : std::span(cluster.nodes).subspan(1)) {
    copy_stores(cluster.node_directory(cluster.nodes.front()), cluster.node_directory(node), plan);
    if (plan.extends_demo)
      GrownChain(genesis, nodes.front(), cluster.node_directory(node), GrownChain::Blocks::kKept)
          .finish(cosigners);
  }
}

bool read_plan(int count, char** words, Plan& plan) {
  for (int at = 1; at < count; ++at) {
    const std::string_view word = words[at];
    if (word == "--state-only") {
      plan.state_only = true;
    } else if (word == "--demo") {
      plan.extends_demo = true;
    } else if (word == "--deposits") {
      plan.deposits = true;
    } else if (word == "--deals") {
      plan.deals = true;
    } else if (plan.directory.empty() && !word.starts_with('-')) {
      plan.directory = word;
    } else {
      const auto [end, failed] = std::from_chars(word.begin(), word.end(), plan.records);
      if (failed != std::errc() || end != word.end() || plan.records == 0) return false;
    }
  }
  return !plan.directory.empty();
}

}  // namespace
}  // namespace circula::bench

int main(int count, char** words) {
  circula::bench::Plan plan;
  if (!circula::bench::read_plan(count, words, plan)) {
    std::fputs("usage: circula-grow DIR [RECORDS=1000000] [--state-only] [--deposits] [--deals] [--demo]\n",
               stderr);
    return 2;
  }
  try {
    (void)circula::crypto::init();
    circula::bench::run(plan);
  } catch (const std::exception& problem) {
    std::fprintf(stderr, "circula-grow: %s\n", problem.what());
    return 1;
  }
  return 0;
}
