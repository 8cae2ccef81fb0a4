// Admits a member that has only SM2 keys. It is not part of the generated year, whose records must follow from the
// seed: SM2 signatures are randomised.
#include <boost/json.hpp>

#include "cli/consortium/fictional_names.h"
#include "cli/consortium/institutions.h"
#include "cli/shell/program.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "demo/market/demo_checks.h"
#include "ledger/format/json_text.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

constexpr std::size_t kSm2MemberNumber = 900'001;  // beyond the generated organisations

Result<boost::json::object> run_in_home(const std::string& home, std::vector<std::string> words) {
  words.insert(words.end(), {"--home", home, "--yes", "--quiet", "--json"});
  CIRCULA_TRY(const auto text, run_command(words));
  CIRCULA_TRY(const auto answer, ledger::parse_json(text));
  return object_in(answer);
}

// Returns the format of the member's last receipt, after verifying it.
Result<std::string> admit_sm2_member(const Cluster& cluster, Language language) {
  const std::string home = cluster.home("sm2-buyer"), oid = made_up_oid(kSm2MemberNumber);
  const std::string name = fictional_name(language, kSm2MemberNumber, {"Insurance", "保险"});
  CIRCULA_TRY(
      run_in_home(home, {"org", "init", "--scheme", "sm2", "--name", name, "--oid", oid, "--kind", "buyer"}));
  CIRCULA_TRY(run_in_home(home, {"context", "set", "--clock", cluster.clock, "--node", cluster.voter_urls(),
                                 "--trust", cluster.directory + "/policy.txt"}));
  CIRCULA_TRY(const auto officer, run_in_home(home, {"key", "show", "officer", "--possession", oid}));
  CIRCULA_TRY(
      run_in_home(cluster.home("exchange-a"),
                  {"submit", "org", "register", "--name", name, "--oid", oid, "--kind", "buyer",
                   "--first-key", text_at(officer, "key"), "--possession", text_at(officer, "possession")}));
  std::string path;
  for (const char* key : {"cdo", "finance", "finance-2"}) {
    CIRCULA_TRY(const auto added, run_in_home(home, {"submit", "key", "add", key}));
    path = text_at(added, "receipt");
  }
  CIRCULA_TRY(run_in_home(home, {"verify", path}));
  CIRCULA_TRY(const auto receipt, read_json(path));
  return text_at(object_in(receipt), "format");
}

}  // namespace

void check_sm2_member(DemoSubject& demo) {
  if (!has_feature(demo.cluster.rules, ledger::Feature::kSm2Keys)) return;
  const CheckName what{"sm2", tr("A member with only SM2 keys joins, and its receipt verifies")};
  const auto format = admit_sm2_member(demo.cluster, demo.shell.language());
  if (!format) return demo.report.fail(what, format.error());
  demo.report.compare(what, *format, "circula-receipt-2");
}

}  // namespace circula::cli
