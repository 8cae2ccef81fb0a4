#include "cli/shell/remedy.h"

#include <re2/re2.h>
#include <algorithm>
#include <cctype>

#include "client/text/language.h"

namespace circula::cli {
namespace {

using ledger::Code;

// Causes for which the remedy of another code fits better. Released rules cannot change their codes.
struct BorrowedRemedy {
  Code code;
  std::string_view in_detail;
  Code remedy_of;
};
constexpr BorrowedRemedy kBorrowedRemedies[] = {
    {Code::E_POLICY, "there is no such object", Code::E_NOT_PARTY},
    {Code::E_POLICY, "is not registered", Code::E_KEY_UNKNOWN},
    {Code::E_NOT_FOUND, "has no milestone", Code::E_REF},
    {Code::E_NOT_FOUND, "has no version", Code::E_REF},
    {Code::E_NOT_FOUND, "has no such version", Code::E_REF},
    {Code::E_EFFECTIVE, "the end must", Code::E_TIME},
    {Code::E_EFFECTIVE, "must take effect within", Code::E_TIME},
    {Code::E_PPM, "the royalty must", Code::E_RATE},
    {Code::E_PPM, "the weight", Code::E_RATE},
    {Code::E_PPM, "pledge", Code::E_RATE},
    {Code::E_LATE, "the examination deadline", Code::E_STATE},
    {Code::E_LATE, "the deadline for redelivery", Code::E_STATE},
    {Code::E_PRICE_GUIDE, "the unit of sale", Code::E_REF},
    {Code::E_PUBLIC_ASSET, "cannot combine", Code::E_REF},
    {Code::E_PUBLIC_ASSET, "only a public resource", Code::E_REF},
    {Code::E_SCOPE_EXCEEDS, "request only the delivery modes that the entry lists", Code::E_REF},
    {Code::E_LIMIT, "ran out of memory", Code::E_OUT_OF_MEMORY},
};

// Their remedies protect data or evidence, whatever the cause.
constexpr Code kAlwaysAdvised[] = {Code::E_PROOF,    Code::E_FINDINGS, Code::E_STORAGE_CORRUPT,
                                   Code::E_IN_DOUBT, Code::E_DIVERGED, Code::E_FORMAT_VERSION};

bool lacks_signer(const ledger::Error& error, std::string_view command) {
  static const RE2 signing_command("^(submit|draft|sign|approval)");
  static const RE2 missing("must (also )?sign|as (a signer|signers)|missing a signature|the signers hold");
  return ledger::outcome_row(error.code).stage == ledger::Stage::kExecution && error.field != "approvals" &&
         error.code != Code::E_DELEGATION && RE2::PartialMatch(std::string(command), signing_command) &&
         RE2::PartialMatch(error.detail.text(), missing);
}

// Its options and files are the user's own work, so there is no other copy to get.
bool takes_typed_input(std::string_view command) {
  static const RE2 typed(
      R"((submit|draft|decide|org|import|revenue)\s.+|up|sell|buy|reconcile|usage|bill-run|connector publish)");
  return command != "draft show" && command != "draft merge" && RE2::FullMatch(std::string(command), typed);
}

bool works_without_chain(std::string_view command) {
  static const RE2 local("^(genesis|key|explain|manual|down)");
  return RE2::PartialMatch(std::string(command), local);
}

}  // namespace

std::string fix_in_detail(std::string_view detail) {
  // A further fact, such as "the latest is 3", starts with its subject. It is advice only if it says who can act.
  static const RE2 fact(R"(^(a|an|the|they|it|its|this|that|only|ledger|expected|found)\s)");
  static const RE2 advice(R"(\s(can|must)\s)");
  bool is_quoted = false;
  for (std::size_t at = 0; at < detail.size(); ++at) {
    is_quoted = is_quoted != (detail[at] == '"');
    if (is_quoted || !detail.substr(at).starts_with("; ")) continue;
    std::string fix(detail.substr(at + 2));
    const std::string clause = fix.substr(0, fix.find("; "));
    if (clause.empty() || (RE2::PartialMatch(clause, fact) && !RE2::PartialMatch(clause, advice))) continue;
    fix.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(fix.front())));
    return fix.ends_with('?') || fix.ends_with('.') ? fix : fix + ".";
  }
  return {};
}

UserMessage fitting_remedy(const ledger::Error& error, std::string_view command) {
  if (lacks_signer(error, command))
    return "Run `circula draft`, name any signer that it omits with --signer @ORG, and collect the "
           "signatures.";
  if (error.code == Code::E_PROOF && error.detail.text().ends_with("not a proof file"))
    return "Specify a receipt, a proof bundle or an HTML document that contains its proof.";
  if (error.code == Code::E_REQUEST && error.field == "id")
    return "Use the id that an earlier command printed, or search for it with `circula find`.";
  if (std::ranges::count(kAlwaysAdvised, error.code) == 0 && !fix_in_detail(error.detail.text()).empty())
    return {};
  if (error.code == Code::E_ROLE)
    return UserMessage("{} To act as another organisation, add --ctx NAME; see `circula context list`.",
                       ledger::outcome_row(error.code).remedy);
  if (error.code == Code::E_FORMAT && takes_typed_input(command))
    return UserMessage("Correct the reported value. See `circula {} --help`.", command);
  if (error.code == Code::E_CONFIG && command.starts_with("portal"))
    return "Correct the setting in the portal's configuration. See docs/reference/settings.md.";
  if (error.code == Code::E_CONFIG && command.starts_with("connector"))
    return "Correct the setting in the connector's configuration. See docs/reference/settings.md.";
  if (error.code == Code::E_NOT_FOUND && works_without_chain(command)) return "Check the spelling.";
  const auto* borrowed = std::ranges::find_if(kBorrowedRemedies, [&](const BorrowedRemedy& row) {
    return row.code == error.code && error.detail.text().find(row.in_detail) != std::string::npos;
  });
  const Code code = borrowed == std::end(kBorrowedRemedies) ? error.code : borrowed->remedy_of;
  return ledger::outcome_row(code).remedy;
}

std::string field_suffix(const std::string& field) {
  if (field.empty()) return {};
  return output_language() == Language::kChinese ? "（" + tr("Field: {}", field) + "）" : " (" + field + ")";
}

}  // namespace circula::cli
