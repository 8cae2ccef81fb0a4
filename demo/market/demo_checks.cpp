#include "demo/market/demo_checks.h"

#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>
#include <set>
#include <thread>

#include "cli/shell/program.h"
#include "client/files/local_file.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "demo/generator/generator_diary.h"
#include "demo/generator/generator_ring.h"
#include "ledger/format/envelope.h"
#include "ledger/members/clock.pb.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

// For what never happens: no check judges how long something took.
constexpr milliseconds kPatience{120'000};
constexpr milliseconds kCheckPoll{100};

std::string hex(const crypto::Digest& digest) { return crypto::to_hex(digest.view()); }

std::string root_of(Shell& shell, const ClusterNode& node) {
  auto client = NodeClient::make_for(shell, node.url());
  if (!client) return "cannot create a client";
  auto status = api::as<api::Status>(client->get("/v1/status"));
  if (!status) return fmt::format("node {} is not responding", node.id);
  const auto checkpoint = status->checkpoint();
  return fmt::format("size {} root {}", checkpoint.size(), checkpoint.root().substr(0, 16));
}

// Of every node by its id, when they have come to agree or the patience ends: a node that came back may
// still be behind, and a new term adds a block.
std::map<std::uint16_t, std::string> settled_roots(DemoSubject& demo) {
  const auto deadline = Clock::now() + kPatience;
  while (true) {
    std::map<std::uint16_t, std::string> roots;
    std::set<std::string> distinct;
    for (const ClusterNode& node : demo.cluster.nodes)
      distinct.insert(roots[node.id] = root_of(demo.shell, node));
    if (distinct.size() == 1 || Clock::now() >= deadline || interrupted()) return roots;
    std::this_thread::sleep_for(kCheckPoll);
  }
}

// Who answers for a record: the last node that is not the one submitted to.
const ClusterNode& other_node(const Cluster& cluster, std::uint16_t submitted_to) {
  return cluster.nodes.back().id == submitted_to ? cluster.nodes.front() : cluster.nodes.back();
}

// Codes by record, as a node tells them of every envelope.
Result<std::map<std::string, std::string>> codes_on(DemoSubject& demo, const ClusterNode& node) {
  CIRCULA_TRY(auto client, NodeClient::make_for(demo.shell, node.url()));
  std::map<std::string, std::string> codes;
  std::set<std::string> envelopes;
  for (const AcknowledgedRecord& one : demo.acknowledged) envelopes.insert(one.envelope);
  for (const std::string& envelope : envelopes) {
    CIRCULA_TRY(auto status, api::as<api::RecordStatus>(client.get("/v1/records/" + envelope + "/status")));
    const std::string word = status.status().text;
    for (const auto& row : status.records()) {
      codes[row.record()] = word == "final" ? row.code() : word;
    }
  }
  return codes;
}

std::string shares_text(const Cluster& cluster, const Holders& holders) {
  std::string text;
  for (const auto& [oid, ppm] : holders) {
    std::string name = oid;
    for (const ClusterMember& member : cluster.members) {
      if (member.oid == oid) name = member.name;
    }
    text += (text.empty() ? "" : ", ") + name + " " + std::to_string(ppm);
  }
  return text;
}

void apply_move(const boost::json::object& fields, Holders& holders) {
  for (const boost::json::value& item : array_at(fields, "holders"))
    holders[text_at(item.get_object(), "oid")] =
        static_cast<std::uint32_t>(number_at(item.get_object(), "ppm"));
  const std::string from = text_at(fields, "from");
  if (from.empty()) return;
  for (const boost::json::value& item : array_at(fields, "to"))
    holders[text_at(item.get_object(), "oid")] +=
        static_cast<std::uint32_t>(number_at(item.get_object(), "ppm"));
  holders[from] -= static_cast<std::uint32_t>(number_at(fields, "ppm"));
  if (holders[from] == 0) holders.erase(from);
}

const ExpectedRecord* expected_as(const GeneratorTruth& truth, std::string_view what) {
  const auto found = std::ranges::find(truth.records, what, &ExpectedRecord::what);
  return found == truth.records.end() ? nullptr : &*found;
}

std::uint16_t submitted_to(const DemoSubject& demo, const crypto::Digest& record) {
  const auto found = std::ranges::find(demo.acknowledged, hex(record), &AcknowledgedRecord::record);
  return found == demo.acknowledged.end() ? 0 : found->node;
}

void check_expected(DemoSubject& demo, const CheckName& what) {
  const ExpectedRecord* expected = expected_as(demo.truth, what.id);
  if (expected == nullptr) return demo.report.check(what, false, "missing from the sample data");
  const ClusterNode& node = other_node(demo.cluster, submitted_to(demo, expected->id));
  auto client = NodeClient::make_for(demo.shell, node.url());
  if (!client) return demo.report.fail(what, client.error());
  auto status = api::as<api::RecordStatus>(client->get("/v1/records/" + hex(expected->id) + "/status"));
  if (!status) return demo.report.fail(what, status.error());
  const auto rows = status->records();
  demo.report.compare(what, rows.empty() ? "no record" : rows.front().code(),
                      ledger::name(expected->outcome));
}

// By a key that no organisation has: refused, and not in the log.
void check_unknown_key(DemoSubject& demo) {
  const CheckName what{"record by an unknown key", tr("Record signed by an unknown key is rejected")};
  auto chain = crypto::fixed_from_hex<crypto::Digest>(demo.cluster.chain_id, "chain id");
  if (!chain) return;
  const crypto::SigningKey stranger = crypto::SigningKey::generate();
  GeneratorTruth unused;
  GeneratorDiary diary(*chain, demo.truth.seed + 1, unused);
  auto client = NodeClient::make_for(demo.shell, demo.cluster.nodes.front().url());
  if (!client) return demo.report.fail(what, client.error());
  auto clock = api::as<api::LedgerTime>(client->get("/v1/clock"));
  if (!clock) return demo.report.fail(what, clock.error());
  diary.begin_day(static_cast<std::int64_t>(clock->ledger_time_ms() / 1000));
  ledger::proto::ClockMove body;
  body.set_to_ms(clock->ledger_time_ms());
  diary.write(39, body, {&stranger});
  const GeneratedEnvelope envelope = diary.finish().front();
  auto answer = client->post_bytes("/v1/records?wait=final", envelope.bytes);
  demo.report.compare(what, answer ? "accepted" : ledger::name(answer.error().code), "E_KEY_UNKNOWN");
  const ClusterNode& elsewhere = demo.cluster.nodes.back();
  auto other = NodeClient::make_for(demo.shell, elsewhere.url());
  if (!other) return demo.report.fail(what, other.error());
  auto status =
      api::as<api::RecordStatus>(other->get("/v1/records/" + hex(envelope.records.front()) + "/status"));
  demo.report.compare({"the same record on node " + std::to_string(elsewhere.id),
                       tr("Rejected record is absent from node {}", elsewhere.id)},
                      status ? status->status().text : "no response", "unknown");
}

// Every line of every client: the entry at its index, with its record and outcome.
void check_acknowledged(DemoSubject& demo, const ClusterNode& node) {
  const CheckName what{"acknowledged, found on node " + std::to_string(node.id) +
                           (node.id == demo.load.killed ? ", which was killed" : ""),
                       tr("Node {} has every acknowledged record", node.id)};
  auto client = NodeClient::make_for(demo.shell, node.url());
  if (!client) return demo.report.fail(what, client.error());
  auto entries = client->get_all("/v1/entries?limit=1000", "entries");
  if (!entries) return demo.report.fail(what, entries.error());
  std::size_t found = 0;
  for (const AcknowledgedRecord& one : demo.acknowledged) {
    if (one.index >= entries->size()) continue;
    const boost::json::object& entry = entries->at(one.index).get_object();
    found += text_at(entry, "record") == one.record && number_at(entry, "outcome") == one.outcome ? 1 : 0;
  }
  const std::size_t lost = demo.acknowledged.size() - found;
  demo.report.check(what, lost == 0 && found > 0,
                    fmt::format("acknowledged {}, found {}, lost {}", demo.acknowledged.size(), found, lost));
}

bool is_true(const boost::json::object& fields, std::string_view name) {
  const boost::json::value* value = fields.if_contains(name);
  return value != nullptr && value->is_bool() && value->get_bool();
}

// Honest deals may look like a pattern, too; those that were hidden must be among what the audit points at.
void check_pattern(DemoSubject& demo, const boost::json::object& audit, const char* pattern,
                   const std::string& label) {
  std::set<std::string> entries;
  for (const boost::json::value& one : array_at(audit, "observed")) {
    if (text_at(one.get_object(), "pattern") != pattern) continue;
    for (const boost::json::value& entry : array_at(one.get_object(), "entries"))
      entries.insert(boost::json::serialize(entry));
  }
  const std::vector<std::string> hidden = demo.truth.hidden(pattern);
  const auto found = std::ranges::count_if(hidden, [&](const std::string& record) {
    const auto known = std::ranges::find(demo.acknowledged, record, &AcknowledgedRecord::record);
    return known != demo.acknowledged.end() && entries.contains(std::to_string(known->index));
  });
  demo.report.compare({"hidden deals in a pattern that the audit points at: " + std::string(pattern), label},
                      std::to_string(found), std::to_string(hidden.size()));
}

void check_ring(DemoSubject& demo, const boost::json::value& audit) {
  const std::vector<std::string> members = demo.truth.hidden("ring_members");
  std::size_t found = 0;
  boost::system::error_code absent;
  if (const auto* sellers = audit.find_pointer("/turnover/sellers", absent)) {
    for (const boost::json::value& row : sellers->as_array()) {
      found += std::ranges::contains(members, std::string(row.at("seller").as_string())) &&
               row.at("circular_minor").as_string() == std::to_string(kRingReturnsMinor);
    }
  }
  demo.report.compare({"hidden deals in a pattern that the audit points at: " + std::string("ring"),
                       tr("Audit detects the planted circular trades")},
                      std::to_string(found), std::to_string(members.size()));
}

}  // namespace

Result<NodeClient> client_of(DemoSubject& demo, const ClusterNode& node, const std::string& member) {
  static const Arguments no_options;
  const auto environment = [home = demo.cluster.home(member)](const std::string& name) {
    return name == "CIRCULA_HOME" ? std::optional(home) : std::nullopt;
  };
  return NodeClient::make_for(demo.member_shells.emplace_back(demo.shell.terminal(), environment, no_options),
                              node.url());
}

void check_same_root(DemoSubject& demo) {
  const auto roots = settled_roots(demo);
  std::map<std::string, std::string> nodes_with;
  for (const auto& [id, root] : roots)
    nodes_with[root] += (nodes_with[root].empty() ? "" : ", ") + std::to_string(id);
  std::string text;
  for (const auto& [root, nodes] : nodes_with)
    text += (text.empty() ? "" : " differs from ") + fmt::format("nodes {}: {}", nodes, root);
  demo.report.check({std::to_string(roots.size()) + " nodes, one size and root",
                     tr("All {} nodes have the same root hash", roots.size())},
                    nodes_with.size() == 1, text);
  const auto other =
      std::ranges::find_if(roots, [&](const auto& row) { return row.first != demo.load.killed; });
  demo.report.compare({"killed node " + std::to_string(demo.load.killed) + " is back",
                       tr("Node {} caught up after its restart", demo.load.killed)},
                      roots.at(demo.load.killed), other->second);
}

void check_every_record(DemoSubject& demo) {
  for (const ClusterNode& node : demo.cluster.nodes) {
    const CheckName what{"every record final on node " + std::to_string(node.id) + " as the truth says",
                         tr("Every record on node {} is final, with the expected outcome", node.id)};
    auto codes = codes_on(demo, node);
    if (!codes) {
      demo.report.fail(what, codes.error());
      continue;
    }
    std::size_t agree = 0;
    for (const ExpectedRecord& expected : demo.truth.records) {
      const auto found = codes->find(hex(expected.id));
      agree += found != codes->end() && found->second == ledger::name(expected.outcome) ? 1 : 0;
    }
    demo.report.compare(what, fmt::format("{} records", agree),
                        fmt::format("{} records", demo.truth.records.size()));
  }
}

void check_chain_of_title(DemoSubject& demo) {
  const auto most =
      std::ranges::max_element(demo.truth.moves, {}, [](const auto& row) { return row.second; });
  const std::string id = ledger::object_text(ledger::ObjectKind::kAsset, most->first.first) + "/" +
                         std::string(1, most->first.second);
  const CheckName what{"chain of title of " + id, tr("Chain of title for {}, in ppm", id)};
  auto client = NodeClient::make_for(demo.shell, demo.cluster.nodes.back().url());
  if (!client) return demo.report.fail(what, client.error());
  auto rows = client->get_all("/v1/history/right/" + id + "?limit=1000", "rows");
  if (!rows) return demo.report.fail(what, rows.error());
  Holders holders;
  for (const boost::json::value& row : *rows) apply_move(object_at(row.get_object(), "fields"), holders);
  demo.report.compare(what, fmt::format("{} entries: {}", rows->size(), shares_text(demo.cluster, holders)),
                      fmt::format("{} entries: {}", most->second,
                                  shares_text(demo.cluster, demo.truth.holders.at(most->first))));
}

void check_titles(DemoSubject& demo) {
  struct Row {
    const char* label;
    const char* subject;
    bool (*is_so)(const boost::json::object& fields);
  };
  static constexpr Row kRows[] = {
      {"shared data", "data/", [](const auto& data) { return array_at(data, "assets").size() == 2; }},
      {"lapsed title", "title/", [](const auto& title) { return is_true(title, "lapsed"); }},
      {"objection upheld", "objection/", [](const auto& one) { return text_at(one, "status") == "upheld"; }},
      {"objection refused", "objection/",
       [](const auto& one) { return text_at(one, "status") == "rejected"; }},
      {"licence", "grant/", [](const auto& one) { return !text_at(one, "licensee").empty(); }},
      {"licence taken back", "grant/", [](const auto& one) { return !text_at(one, "ended_by").empty(); }},
      {"frozen title", "title/", [](const auto& title) { return array_at(title, "reg_orders").size() == 1; }},
  };
  if (demo.truth.hidden(kRows[0].label).empty()) return;  // rules 1
  const CheckName what{"titles", tr("Titles, objections and licences")};
  auto client = NodeClient::make_for(demo.shell, demo.cluster.nodes.back().url());
  if (!client) return demo.report.fail(what, client.error());
  std::string found, expected;
  std::size_t checked = 0;
  for (const Row& row : kRows) {
    std::size_t so = 0;
    const std::vector<std::string> subjects = demo.truth.hidden(row.label);
    for (const std::string& id : subjects) {
      const auto subject = client->get("/v1/subjects/" + (row.subject + id));
      so += subject && row.is_so(object_at(*subject, "fields")) ? 1 : 0;
    }
    checked += subjects.size();
    const std::string before = found.empty() ? "" : ", ";
    found += before + row.label + " " + std::to_string(so);
    expected += before + row.label + " " + std::to_string(subjects.size());
  }
  demo.report.compare(what, found, expected, tr("{} checked", checked));
}

void check_refusals(DemoSubject& demo) {
  check_expected(demo, {"transfer by a non-holder", tr("Transfer by a non-holder is rejected")});
  check_expected(demo,
                 {"transfer signed by a finance key", tr("Transfer signed by a finance key is rejected")});
  check_expected(demo, {"valuation by a subsidiary", tr("Valuation by a subsidiary is rejected")});
  check_expected(demo, {"listing without a compliance assessment",
                        tr("Listing without a compliance assessment is rejected")});
  check_expected(demo, {"contract without the CDO", tr("Contract without the CDO is rejected")});
  check_expected(demo, {"order beyond the mandate", tr("Order beyond the mandate is rejected")});
  check_expected(demo, {"licence beyond the consent", tr("Licence beyond the consent is rejected")});
  check_expected(demo, {"important data without a risk assessment",
                        tr("Important data without a risk assessment is rejected")});
  check_expected(demo,
                 {"exempt export above the threshold", tr("Exempt export above the threshold is rejected")});
  check_expected(demo, {"transfer of pledged shares", tr("Transfer of pledged shares is rejected")});
  check_unknown_key(demo);
}

void check_receipt(DemoSubject& demo) {
  const CheckName what{"receipt verified by a process of its own, offline", tr("Receipt verifies offline")};
  if (demo.acknowledged.empty()) return demo.report.check(what, false, "no record was acknowledged");
  const AcknowledgedRecord& one = demo.acknowledged[demo.acknowledged.size() / 3];
  auto client = client_of(demo, other_node(demo.cluster, one.node), "regulator");
  if (!client) return demo.report.fail(what, client.error());
  auto receipt = client->get_text("/v1/records/" + one.record + "/receipt?wait_ms=10000");
  if (!receipt) return demo.report.fail(what, receipt.error());
  const std::string path = demo.cluster.directory + "/demo.receipt.json";
  if (auto written = write_text(path, *receipt); !written) return demo.report.fail(what, written.error());
  const std::string policy = demo.cluster.directory + "/policy.txt";
  auto good = run_offline({"verify", path, "--policy", policy, "--json"});
  if (!good) return demo.report.fail(what, good.error());
  demo.report.compare({what.id + (good->isolated ? ", without a network" : "") +
                           (good->guarded ? ", any socket would end it" : ""),
                       what.label},
                      fmt::format("exit {}", good->exit_code) +
                          (good->isolated || good->guarded ? "" : ", but with a network"),
                      "exit 0");
  // One bit in the middle of the entry, which stands first in the file.
  std::string changed = *receipt;
  const std::size_t at = changed.find("\"entry\"");
  changed[(at == std::string::npos ? changed.size() / 2 : at) + 40] ^= 1;
  const std::string changed_path = demo.cluster.directory + "/demo.changed.receipt.json";
  if (auto written = write_text(changed_path, changed); !written)
    return demo.report.fail(what, written.error());
  auto bad = run_offline({"verify", changed_path, "--policy", policy, "--json"});
  if (!bad) return demo.report.fail(what, bad.error());
  demo.report.compare(
      {"the same receipt with one bit changed", tr("Receipt with one bit changed fails verification")},
      fmt::format("exit {}", bad->exit_code), "exit 7");
}

void check_load(DemoSubject& demo) {
  const DemoLoad& load = demo.load;
  demo.report.check({"data set loaded over HTTP", tr("Sample data loaded over HTTP")},
                    demo.acknowledged.size() == demo.truth.records.size(),
                    fmt::format("{} records in {} ms", demo.acknowledged.size(), load.took_ms));
}

void check_kill(DemoSubject& demo) {
  const DemoLoad& load = demo.load;
  demo.report.check(
      {"leader killed under load, ordered again", tr("Ordering resumed after the leader was killed")},
      load.ordered_again_ms >= 0,
      fmt::format("node {}, after {} ms, {} requests in flight", load.killed, load.ordered_again_ms,
                  load.in_flight));
  for (const ClusterNode& node : demo.cluster.nodes) check_acknowledged(demo, node);
}

void check_audit(DemoSubject& demo) {
  const CheckName what{"audit from genesis", tr("Audit replays the chain from genesis")};
  constexpr milliseconds kGoneWithin{20'000};
  const std::string expected = settled_roots(demo).begin()->second;
  const ClusterNode& node = demo.cluster.nodes.back();
  if (const auto process = read_pid_file(demo.cluster.pid_file(node)))
    (void)stop_processes({*process}, kGoneWithin);
  auto text = run_command({"audit", "--dir", demo.cluster.node_directory(node), "--genesis",
                           demo.cluster.directory + "/genesis.json", "--json"});
  if (!text) return demo.report.fail(what, text.error());
  boost::system::error_code failed;
  const boost::json::value value = boost::json::parse(*text, failed);
  if (failed || !value.is_object())
    return demo.report.check(what, false, fmt::format("the audit's output is not JSON: {}", *text));
  const boost::json::object& audit = value.get_object();
  demo.report.compare({what.id + " of node " + std::to_string(node.id), what.label},
                      "size " + text_at(audit, "entries"), expected.substr(0, expected.find(" root")),
                      tr("{} log entries", text_at(audit, "entries")));
  bool all = true;
  for (const char* count : {"blocks", "entries", "signatures", "effects", "roots_compared"}) {
    all = all && number_at(audit, count) > 0;
  }
  demo.report.check(
      {"its counts are above 0, findings 0", tr("Audit finds no violations")},
      all && text_at(audit, "findings") == "0",
      fmt::format("blocks {}, entries {}, signatures {}, effects {}, roots_compared {}, findings {}",
                  text_at(audit, "blocks"), text_at(audit, "entries"), text_at(audit, "signatures"),
                  text_at(audit, "effects"), text_at(audit, "roots_compared"), text_at(audit, "findings")));
  check_ring(demo, value);
  check_pattern(demo, audit, "split", tr("Audit detects the planted split deals"));
}

}  // namespace circula::cli
