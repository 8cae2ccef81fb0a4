// A vendor's income, read from a node and computed again on the client's side.
#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/statements/recomputed_income.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "demo/market/demo_checks.h"
#include "ledger/proof/bundle_file.h"
#include "ledger/proof/trust_policy.h"

namespace circula::cli {
namespace {

constexpr std::string_view kVendor = "vendor-b";

void recompute_all(DemoSubject& demo, NodeClient& client, const ProvenStatement& statement,
                   const crypto::Policy& policy) {
  const CheckName what{"lines of " + std::string(kVendor) + " computed again from agreement and event",
                       tr("Income lines of {} recomputed from the agreements", kVendor)};
  auto computed = recompute_income(client, statement, policy);
  if (!computed) return demo.report.fail(what, computed.error());
  demo.report.compare(what, std::to_string(computed->lines), std::to_string(statement.sheet.lines.size()));
}

// What an exchange would hand over that keeps a payment to itself: the statement's proof without its last
// line.
void check_truncated(DemoSubject& demo, const std::string& bundle) {
  const CheckName what{"a statement that lacks its last line", tr("Truncated statement fails verification")};
  auto file = ledger::read_bundle(bundle);
  if (!file || file->bundle.leaves.empty())
    return demo.report.check(what, false, "the statement's bundle is empty or invalid");
  file->bundle.leaves.pop_back();
  const std::string path = demo.cluster.directory + "/demo.truncated.bundle.json";
  if (auto written = write_text(path, ledger::write_bundle(file->bundle)); !written)
    return demo.report.fail(what, written.error());
  auto verified = run_offline({"verify", path, "--policy", demo.cluster.directory + "/policy.txt", "--json"});
  if (!verified) return demo.report.fail(what, verified.error());
  demo.report.compare(what, fmt::format("exit {}", verified->exit_code), "exit 7");
}

}  // namespace

void check_income(DemoSubject& demo) {
  const CheckName what{"income of " + std::string(kVendor) + " in fen",
                       tr("Total income of {}, in fen", kVendor)};
  std::string oid;
  for (const ClusterMember& member : demo.cluster.members) {
    if (member.name == kVendor) oid = member.oid;
  }
  auto client = client_of(demo, demo.cluster.nodes.back(), std::string(kVendor));
  if (!client) return demo.report.fail(what, client.error());
  auto policy = client->context().trust_policy();
  if (!policy) return demo.report.fail(what, policy.error());
  auto statement = proven_statement(*client, ledger::income_key(oid, "CNY"), {}, &*policy);
  if (!statement) return demo.report.fail(what, statement.error());
  const auto expected = demo.truth.income.find(oid);
  demo.report.compare(what, std::to_string(statement->sheet.closing_minor),
                      std::to_string(expected == demo.truth.income.end() ? 0 : expected->second));
  recompute_all(demo, *client, *statement, *policy);
  check_truncated(demo, statement->proven.proof->bundle);
}

}  // namespace circula::cli
