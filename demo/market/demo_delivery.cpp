// Checks that the buyer gets the data, and that a freeze stops its access.
#include <fmt/ranges.h>
#include <boost/json.hpp>
#include <thread>

#include "cli/shell/program.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "demo/generator/generator_delivery.h"
#include "demo/generator/generator_samples.h"
#include "demo/market/demo_checks.h"
#include "ledger/format/json_text.h"

namespace circula::cli {
namespace {

Result<boost::json::object> act_in_demo(const Cluster& cluster, const std::string& member,
                                        std::vector<std::string> words) {
  words.insert(words.end(), {"--home", cluster.directory + "/cli", "--ctx", member, "--yes", "--json"});
  CIRCULA_TRY(const auto text, run_command(words));
  CIRCULA_TRY(const auto answer, ledger::parse_json(text));
  return object_in(answer);
}

// Returns the answer of the download. Before rules 5, the seller and the exchange must sign too.
Result<boost::json::object> buy_in_demo(const DemoSubject& demo, std::vector<std::string> words,
                                        const std::string& output) {
  const std::string product = words[1];
  const bool is_offered = demo.truth.counts.contains("standing_offers");
  if (!is_offered) words.insert(words.end(), {"--forum", "@arbitrator", "--with", "provider,exchange-a"});
  words.insert(words.end(), {"-o", output});
  CIRCULA_TRY(const auto purchase, act_in_demo(demo.cluster, "buyer", words));
  if (is_offered) return object_at(purchase, "download");
  return act_in_demo(demo.cluster, "buyer", {"download", product, "-o", output});
}

// "data" if the response is the sample, and otherwise the refusal's code.
std::string fetched_from(const std::string& url, const node::HttpHeaders& headers,
                         const std::string& sample) {
  const std::size_t path = url.find('/', url.find("//") + 2);
  auto client = node::HttpClient::make({url.substr(0, path)});
  const auto reply = client ? client->get(url.substr(path), headers) : client.error();
  if (reply && reply->body == sample) return "data";
  return std::string(
      ledger::name((reply ? error_of_problem(reply->status, reply->body) : reply.error()).code));
}

Result<void> buy_and_freeze(DemoSubject& demo, const DemoSeller& seller) {
  const Cluster& cluster = demo.cluster;
  const std::string &product = seller.product(), saved = cluster.directory + "/bought.csv";
  const std::string sample = demo_arrivals(demo.shell.language());
  // Under a standing offer, the buyer has already paid for this month.
  CIRCULA_TRY(const auto download, demo.truth.counts.contains("standing_offers")
                                       ? act_in_demo(cluster, "buyer", {"download", product, "-o", saved})
                                       : buy_in_demo(demo, {"buy", product}, saved));
  CIRCULA_TRY(const auto content, read_text(saved));
  demo.report.check({"download", tr("Buyer downloads the file, and proves it against the ledger")},
                    content == sample && flag_at(download, "proven") && flag_at(download, "acknowledged"),
                    fmt::format("{} bytes", content.size()));

  CIRCULA_TRY(const auto key, act_in_demo(cluster, "buyer", {"token", product}));
  CIRCULA_TRY(const auto link, act_in_demo(cluster, "buyer", {"token", product, "--link"}));
  const std::string api = text_at(object_at(key, "api"), "url");
  const auto expect_access = [&](const CheckName& what, const std::string& expected) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
    const std::string both = fmt::format("API: {0}, link: {0}", expected);
    std::string found;
    while (found != both && std::chrono::steady_clock::now() < deadline && !interrupted()) {
      if (!found.empty()) std::this_thread::sleep_for(std::chrono::milliseconds(100));
      found = fmt::format("API: {}, link: {}",
                          fetched_from(api, {{"Authorization", "Bearer " + text_at(key, "token")}}, sample),
                          fetched_from(text_at(link, "link"), {}, sample));
    }
    demo.report.compare(what, found, both);
  };
  expect_access({"access", tr("Buyer's API key and link give the data")}, "data");
  demo.report.compare({"no token", tr("A call without a key is refused")}, fetched_from(api, {}, sample),
                      "E_SESSION");

  const std::string order_file = cluster.directory + "/inquiry.txt";
  CIRCULA_TRY(write_text(order_file, "inquiry\n"));
  CIRCULA_TRY(const auto order,
              act_in_demo(cluster, "regulator",
                          {"submit", "freeze", product, "--reason", "inquiry", "--document", order_file}));
  expect_access({"frozen access", tr("Regulator's freeze stops both")}, "E_FROZEN");
  CIRCULA_TRY(
      act_in_demo(cluster, "regulator", {"submit", "unfreeze", text_at(order, "id"), "--reason", "closed"}));
  expect_access({"restored access", tr("Lifting the freeze restores both")}, "data");
  return {};
}

// The buyer subscribes to the sample's first week, and then receives its second. The exchange hosts both.
Result<void> subscribe_and_update(DemoSubject& demo, const DemoSeller& seller) {
  const Cluster& cluster = demo.cluster;
  const std::string product = labelled_product(demo.truth, "subscription");
  const std::string source = cluster.directory + "/boardings", copy = cluster.directory + "/subscribed";
  const auto rows = sample_rows(kSubscriptionSample, demo.shell.language());
  std::map<std::string, std::string> files;
  for (const auto& row : std::span(rows).subspan(1)) {
    std::string& text = files["/" + row.front() + ".csv"];
    if (text.empty()) text = fmt::format("{}\n", fmt::join(rows.front(), ","));
    text += fmt::format("{}\n", fmt::join(row, ","));
  }
  boost::json::object download;
  for (std::uint64_t revision = 1; const auto& [name, text] : files) {
    CIRCULA_TRY(write_text(source + name, text));
    CIRCULA_TRY(
        act_in_demo(cluster, "provider",
                    {"connector", "publish", source, "--for", product, "--to", seller.host_origin()}));
    if (revision == 1) {
      CIRCULA_TRY(buy_in_demo(demo, {"buy", product, "--months", "3"}, copy));
    }
    for (const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1); !interrupted();) {
      CIRCULA_TRY(download, act_in_demo(cluster, "buyer", {"download", product, "-o", copy}));
      if (number_at(download, "revision") == revision || std::chrono::steady_clock::now() > deadline) break;
      std::this_thread::sleep_for(std::chrono::seconds(1));
    }
    ++revision;
  }
  CIRCULA_TRY(const auto verified, act_in_demo(cluster, "buyer", {"verify", copy}));
  demo.report.check(
      {"subscription", tr("Subscriber fetches only the new file, and verifies the folder offline")},
      number_at(download, "fetched") == 1 && number_at(verified, "files") == files.size(),
      fmt::format("revision {}", number_at(verified, "revision")));
  return {};
}

}  // namespace

void check_delivery(DemoSubject& demo, DemoSeller& seller) {
  auto done = seller.start_connectors(demo.cluster, demo.truth);
  if (done) done = buy_and_freeze(demo, seller);
  if (done) done = subscribe_and_update(demo, seller);
  if (!done)
    demo.report.fail({"delivery", tr("Buyer gets the data from the seller's connector")}, done.error());
}

}  // namespace circula::cli
