#include "demo/market/demo_suggestions.h"

#include <algorithm>

#include "cli/shell/program.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "demo/generator/generator_vocabulary.h"
#include "demo/market/demo_portal.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

using CommandWords = std::vector<std::string>;

struct DemoRole {
  const char* member;
  const char* task;
  const char* key;
};
constexpr DemoRole kDemoRoles[] = {
    {"provider", "Provider: answer a price offer, and accept the purchase order", "cdo"},
    {"vendor-b", "Vendor: review your income, then start a delivery", "cdo"},
    {"buyer", "Buyer: accept a delivery, approve a contract as its CDO, or report an erasure", "cdo"},
    {"assessor", "Assessor: sign a conformity assessment", "cdo"},
    {"broker", "Broker: accept a mandate", "cdo"},
    {"arbitrator", "Arbitrator: rule on a dispute", "officer"},
    {"registrar", "Registrar: issue a certificate", "cdo"},
    {"bank", "Bank: confirm a payout", "finance"},
    {"exchange-a", "Exchange: settle a sale", "finance"},
    {"department", "Department: answer a sharing request", "cdo"},
    {"regulator", "Regulator: decide an overdue objection, or approve an export", "officer"},
};

}  // namespace

std::string demo_links(const Cluster& cluster) {
  std::string lines = tr("The market is ready. All its organisations and data are fictional.\n");
  lines += tr("Open one link at a time and choose \"To do\". The signing keys are in {}.\n\n",
              cluster.directory + "/homes");
  const Bilingual& asset = sector_of(kVendorPortfolio).assets.front();
  lines += tr("Public: search for \"{}\" to see its holders\n",
              output_language() == Language::kChinese ? asset.chinese : asset.english);
  lines += "  " + cluster.nodes.front().url() + "/\n";
  for (const DemoRole& role : kDemoRoles) {
    const auto link = run_command({"page", "--home", cluster.home(role.member)});
    lines += tr("{} (sign with {}/keys/{}.pem)\n", translated(role.task), role.member, role.key);
    lines += "  " + (link ? *link : translated(link.error().detail) + "\n");
  }
  lines += tr("New company: apply to join. The exchange's CDO or officer approves applications\n");
  lines += "  " + demo_portal_origin(cluster) + "/\n";
  if (const std::string app = cluster.directory + "/circula.html"; exists(app))
    lines += tr("To use the signing app instead, open {} and give it the public link and policy.txt.\n", app);
  return lines;
}

std::string demo_suggestions(const Terminal& terminal, const Cluster& cluster, const GeneratorTruth& truth,
                             const std::string& bought) {
  const auto most = std::ranges::max_element(truth.moves, {}, [](const auto& row) { return row.second; });
  const auto& [asset, right] = most->first;
  const std::pair<std::string, CommandWords> commands[] = {
      {tr("In another terminal, show a chain of title:"),
       {"history", ledger::object_text(ledger::ObjectKind::kAsset, asset), "--right", std::string(1, right),
        "--home", cluster.home("provider")}},
      {tr("Get a download link for the file that the buyer has bought:"),
       {"token", bought, "--link", "--home", cluster.home("buyer")}},
      {tr("Show the vendor's income for a month:"),
       {"statement", "--income", "--month", "2023-07", "--home", cluster.home("vendor-b")}},
      {tr("Trace a vendor's income to the calls of a weather API:"),
       {"statement", "--calls", "--month", "2023-07", "--home", cluster.home("merchant")}},
      {tr("Find the buyer that ignored a recall:"), {"overdue", "--home", cluster.home("regulator")}},
      {tr("Find the department that answers late:"),
       {"report", "sharing", "--home", cluster.home("regulator")}},
      {tr("Report the vendor's titles, valuations and pledges:"),
       {"report", "assets", "--year", "2023", "--home", cluster.home("vendor-b")}},
      {tr("Verify a receipt offline:"),
       {"verify", cluster.directory + "/demo.receipt.json", "--policy", cluster.directory + "/policy.txt"}},
      {tr("Links expire after an hour. To get a new one:"), {"page", "--home", cluster.home("vendor-b")}},
      {tr("The ledger clock is paused at 31 July 2023. To advance it and let deadlines pass:"),
       {"clock", "advance", "--by", "7d", "--home", cluster.home("exchange-a")}},
  };
  std::string lines;
  for (const auto& [purpose, words] : commands) lines += purpose + "\n  " + terminal.command(words) + "\n";
  return lines;
}

}  // namespace circula::cli
