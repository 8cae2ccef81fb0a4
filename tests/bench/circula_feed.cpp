// circula-feed DIR RECORDS: how long ordering pauses while a ledger grows.
//
// Sends RECORDS records of the mix in trade_mix.h to the running nodes of `circula up --dir DIR`: envelopes of 100, to
// each node in turn, the next one as soon as the last is ordered and executed there. So one always waits, and no
// pause of ordering, or of any node's execution, is longer than the longest wait. Every 100,000 records a line says of
// the last ones how many there were a second, the median and the longest wait in milliseconds, and how many waits
// were longer than 50 and 200 ms. It trades in the certified assets that are there, too, so these must
// be of the mix. Fails when a record is refused.
//
// circula-feed DIR RATE --demo: sends RATE transfers a second, in envelopes of 10, to a demo that `circula-grow --demo`
// has enlarged, until it is killed.
#include <algorithm>
#include <boost/json.hpp>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <stdexcept>
#include <thread>

#include "crypto/encoding.h"
#include "node/http/http_client.h"
#include "node/runtime/clock.h"
#include "tests/bench/cluster_traders.h"

namespace circula::bench {
namespace {

using Clock = std::chrono::steady_clock;
using Milliseconds = std::chrono::duration<double, std::milli>;

constexpr std::uint64_t kRecordsAnEnvelope = 100;
constexpr std::uint64_t kReportEvery = 100'000;
constexpr std::uint16_t kOk = 200;
constexpr std::uint16_t kTooMany = 429;

class Report {
 public:
  Report() { std::puts("  records a second median ms longest ms  over 50 over 200"); }

  void add(Milliseconds wait) { waits_ms_.push_back(wait.count()); }
  void show(std::uint64_t records) {
    std::ranges::sort(waits_ms_);
    const auto over = [this](double ms) { return waits_ms_.end() - std::ranges::upper_bound(waits_ms_, ms); };
    const std::chrono::duration<double> took = Clock::now() - began_;
    std::printf("%9lu %8.0f %9.1f %10.0f %8ld %8ld\n", records,
                static_cast<double>(records - records_) / took.count(), waits_ms_[waits_ms_.size() / 2],
                waits_ms_.back(), over(50), over(200));
    std::fflush(stdout);
    waits_ms_.clear();
    records_ = records;
    began_ = Clock::now();
  }

 private:
  std::vector<double> waits_ms_;
  std::uint64_t records_ = 0;
  Clock::time_point began_ = Clock::now();
};

void require_accepted(const std::string& body) {
  const boost::json::value answer = boost::json::parse(body);
  const boost::json::value* records = answer.as_object().if_contains("records");
  if (records == nullptr) throw std::runtime_error("an envelope was not ordered: " + body);
  for (const boost::json::value& record : records->as_array()) {
    if (record.at("code") != "E_OK")
      throw std::runtime_error("a record was refused: " + boost::json::serialize(record));
  }
}

// On a fast machine the keys reach their quota, which is no pause of ordering.
Milliseconds order(node::HttpClient& node, const ledger::Bytes& envelope) {
  while (true) {
    const Clock::time_point sent = Clock::now();
    const auto reply =
        node.post("/v1/records?wait=ordered", "application/octet-stream", crypto::as_text(envelope));
    const Milliseconds wait = Clock::now() - sent;
    if (!reply) throw std::runtime_error(reply.error().detail.text());
    if (reply->status != kTooMany) {
      require_accepted(reply->body);
      return wait;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
}

boost::json::value fetch(node::HttpClient& node, const std::string& target) {
  const auto reply = node.get(target);
  if (!reply || reply->status != kOk)
    throw std::runtime_error(reply ? reply->body : reply.error().detail.text());
  return boost::json::parse(reply->body);
}

ledger::ShortId asset_of(const boost::json::value& right) {
  const std::string_view key = right.at("subject").as_string();
  return crypto::fixed_from_hex<ledger::ShortId>(key.substr(key.find('/') + 1, 2 * ledger::ShortId::kSize))
      .value();
}

// Each has one right to operate.
void add_assets_of(node::HttpClient& node, TradeMix& mix) {
  for (boost::json::value next = "/v1/subjects?prefix=right/&limit=1000"; next.is_string();) {
    const boost::json::value page = fetch(node, next.get_string().c_str());
    for (const boost::json::value& right : page.at("subjects").as_array()) {
      if (right.at("subject").as_string().ends_with("/O")) mix.trade_in(asset_of(right));
    }
    next = page.as_object().contains("next") ? page.at("next") : nullptr;
  }
}

void feed(const std::string& directory, std::uint64_t records) {
  const auto cluster = cli::read_cluster(directory);
  if (!cluster) throw std::runtime_error(cluster.error().detail.text());
  std::vector<node::HttpClient> nodes;
  for (const cli::ClusterNode& node : cluster->nodes)
    nodes.push_back(node::HttpClient::make({.url = node.url()}).value());
  const ClusterTraders traders(*cluster);
  TradeMix mix(traders.market(), node::wall_ms());  // other nonces than the ledger has seen
  add_assets_of(nodes.front(), mix);
  Report report;
  for (std::uint64_t sent = 0, turn = 0; sent < records; ++turn) {
    const std::uint64_t now = std::min(kRecordsAnEnvelope, records - sent);
    report.add(
        order(nodes[turn % nodes.size()], mix.envelope(now, node::wall_ms(), TradeMix::Signatures::kGood)));
    sent += now;
    if (sent % kReportEvery == 0 || sent == records) report.show(sent);
  }
}

[[noreturn]] void feed_demo(const std::string& directory, std::uint64_t rate) {
  constexpr std::size_t kTransfers = 10;
  const cli::Cluster cluster = cli::read_cluster(directory).value();
  auto voter = node::HttpClient::make({.url = cluster.nodes.front().url()}).value();
  auto learner = node::HttpClient::make({.url = cluster.nodes.back().url()}).value();
  const ClusterTraders traders(cluster);
  TradeMix mix(traders.market(), node::wall_ms());
  mix.make_only(TradeMix::Step::kTransfer);
  // The rights that changed last are those of the mix, which has at least 100 assets.
  const auto rights = fetch(learner, "/v1/related?kind=right&limit=300&to=org/" + traders.market().buyer.oid);
  for (const boost::json::value& right : rights.at("subjects").as_array()) mix.trade_in(asset_of(right));
  std::uint64_t time_ms = std::stoull(fetch(voter, "/v1/clock").at("ledger_time_ms").as_string().c_str());
  for (auto due = Clock::now();; due += std::chrono::microseconds(1'000'000 * kTransfers / rate)) {
    std::this_thread::sleep_until(due);
    order(voter, mix.envelope(kTransfers, ++time_ms, TradeMix::Signatures::kGood));
  }
}

// 0: it is none.
std::uint64_t number_of(std::string_view word) {
  std::uint64_t number = 0;
  return std::from_chars(word.begin(), word.end(), number).ptr == word.end() ? number : 0;
}

}  // namespace
}  // namespace circula::bench

int main(int count, char** words) {
  const bool is_demo = count == 4 && std::string_view(words[3]) == "--demo";
  const std::uint64_t records = count == 3 || is_demo ? circula::bench::number_of(words[2]) : 0;
  if (records == 0) {
    std::fputs("usage: circula-feed DIR RECORDS | DIR RATE --demo, after circula up --dir DIR\n", stderr);
    return 2;
  }
  try {
    (void)circula::crypto::init();
    is_demo ? circula::bench::feed_demo(words[1], records) : circula::bench::feed(words[1], records);
  } catch (const std::exception& problem) {
    std::fprintf(stderr, "circula-feed: %s\n", problem.what());
    return 1;
  }
  return 0;
}
