#include "demo/market/demo_suggestions.h"

#include <algorithm>

#include "cli/shell/program.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "demo/generator/generator_vocabulary.h"
#include "demo/market/demo_account.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

using CommandWords = std::vector<std::string>;

struct DemoRole {
  const char* member;
  const char* task;
  const char* key = nullptr;  // to sign with in the app
};
constexpr DemoRole kSiteRoles[] = {
    {"provider", "Provider: answer a price offer, and accept the purchase order"},
    {"vendor-b", "Vendor: review your income, then start a delivery"},
    {"buyer", "Buyer: renew or cancel a subscription, accept a delivery, or approve a contract as its CDO"},
    {kDemoPortalOperator, "Exchange: settle a sale, or admit an applicant"},
};
constexpr DemoRole kAppRoles[] = {
    {"assessor", "Assessor: sign a conformity assessment", "cdo"},
    {"broker", "Broker: accept a mandate", "cdo"},
    {"arbitrator", "Arbitrator: rule on a dispute", "officer"},
    {"registrar", "Registrar: issue a certificate", "cdo"},
    {"bank", "Bank: confirm a payout", "finance"},
    {"department", "Department: answer a sharing request", "cdo"},
    {"regulator", "Regulator: decide an overdue objection, or approve an export", "officer"},
};

Result<std::string> site_role_lines(const DemoSubject& demo, DemoPortal& site, const DemoRole& role) {
  const Cluster& cluster = demo.cluster;
  const std::string member = role.member;
  CIRCULA_TRY(const auto account, create_demo_account(demo, site, member));
  std::string page = "/#/sign-in?";
  if (member == kDemoPortalOperator) {
    // A clerk's device has no key, so the link also carries a read-only session at the site's node.
    const std::string url = cluster.nodes.front().url();
    CIRCULA_TRY(const auto link, run_command({"page", "--url", url, "--home", cluster.home(member)}));
    page = link.substr(url.size(), link.find('\n') - url.size()) + "&";
  }
  return tr("{} ({}, password {})\n", translated(role.task), account.address, account.password) + "  " +
         demo_portal_origin(cluster) + page + "device=" + account.device_secret + "\n" +
         (account.recovery_code.empty() ? "" : "  " + tr("Recovery code: {}\n", account.recovery_code));
}

std::string site_links(const DemoSubject& demo, DemoPortal& site) {
  std::string lines =
      tr("\nThese roles use the exchange's site, and sign with a password. Mailed codes appear in this "
         "terminal.\n");
  for (const DemoRole& role : kSiteRoles) {
    const auto shown = site_role_lines(demo, site, role);
    lines += shown ? *shown : translated(role.task) + "\n  " + translated(shown.error().detail) + "\n";
  }
  return lines + tr("New company: apply to join with any mail address, then approve it as the exchange\n") +
         "  " + demo_portal_origin(demo.cluster) + "/\n";
}

std::string read_only_links(const Cluster& cluster) {
  std::string lines =
      tr("\nThese roles keep their own keys, so their links are read-only. To sign, open the app "
         "{},\nconnect it to {} and choose a key in {}.\n",
         cluster.directory + "/circula.html", demo_portal_origin(cluster), cluster.directory + "/homes");
  for (const DemoRole& role : kAppRoles) {
    const auto link = run_command({"page", "--home", cluster.home(role.member)});
    lines += tr("{} (sign with {}/keys/{}.pem)\n", translated(role.task), role.member, role.key);
    lines += "  " + (link ? *link : translated(link.error().detail) + "\n");
  }
  return lines;
}

}  // namespace

std::string demo_links(const DemoSubject& demo, DemoPortal* site) {
  std::string lines = tr("The market is ready. All its organisations and data are fictional.\n");
  lines += tr("Open one link at a time and choose \"To do\".\n\n");
  const Bilingual& asset = sector_of(kVendorPortfolio).assets.front();
  lines += tr("Public: search for \"{}\" to see its holders\n",
              output_language() == Language::kChinese ? asset.chinese : asset.english);
  lines += "  " + demo.cluster.nodes.front().url() + "/\n";
  if (site != nullptr) lines += site_links(demo, *site);
  return lines + read_only_links(demo.cluster);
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
      {tr("Trace a vendor's income to the calls of a metered API:"),
       {"statement", "--calls", "--month", "2023-07", "--home", cluster.home("merchant")}},
      {tr("Find the buyer that ignored a recall:"), {"overdue", "--home", cluster.home("regulator")}},
      {tr("Find the department that answers late:"),
       {"report", "sharing", "--home", cluster.home("regulator")}},
      {tr("Report the vendor's titles, valuations and pledges:"),
       {"report", "assets", "--year", "2023", "--home", cluster.home("vendor-b")}},
      {tr("Verify a receipt offline:"),
       {"verify", cluster.directory + "/demo.receipt.json", "--policy", cluster.directory + "/policy.txt"}},
      {tr("Read-only links expire after an hour. To get a new one:"),
       {"page", "--home", cluster.home("regulator")}},
      {tr("The ledger clock is paused at 31 July 2023. To advance it and let deadlines pass:"),
       {"clock", "advance", "--by", "7d", "--home", cluster.home("exchange-a")}},
  };
  std::string lines;
  for (const auto& [purpose, words] : commands) lines += purpose + "\n  " + terminal.command(words) + "\n";
  return lines;
}

}  // namespace circula::cli
