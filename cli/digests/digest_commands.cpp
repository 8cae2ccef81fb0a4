// digest make|check, revenue evaluate: what is computed from files alone.
//
// A salted digest is HMAC-SHA-256 under a salt of its own, which stays with the submitter: FILE.salt, 32
// bytes in hex. Destroying the salt makes the digest say nothing.
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "client/files/typed_reference.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/revenue/revenue_json.h"

namespace circula::cli {
namespace {

Result<int> make(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--salted", "--reference"}));
  CIRCULA_TRY(at_most_one(arguments, {"--endpoint", "--reference"}));
  boost::json::array rows;
  std::string text;
  for (const std::string& path : arguments.list("FILE")) {
    std::string salt_path;
    Result<crypto::Digest> digest = error(Code::E_FILE, "");
    if (arguments.has("endpoint")) {
      CIRCULA_TRY(const auto api, api_digest(path, arguments.has("salted")));
      digest = api.digest;
      salt_path = api.salt_path;
    } else if (arguments.has("salted")) {
      salt_path = path + ".salt";
      if (exists(salt_path)) {
        return error(Code::E_FILE,
                     UserMessage("{} already exists; each record needs its own salt", salt_path));
      }
      digest = make_salted_digest(path, salt_path);
    } else {
      digest = arguments.has("reference") ? reference_digest(path) : plain_digest(path);
    }
    if (!digest) return digest.error();
    const std::string hex = crypto::to_hex(digest->view());
    boost::json::object row{{"file", path}, {"digest", hex}, {"salted", arguments.has("salted")}};
    if (!salt_path.empty()) row["salt"] = salt_path;
    rows.push_back(std::move(row));
    text += hex + "  " + path + (salt_path.empty() ? "" : tr("  (keep the salt in {})", salt_path)) + "\n";
  }
  shell.answer("digests", {{"digests", std::move(rows)}}, text);
  return 0;
}

Result<int> check(Shell& shell, const Arguments& arguments) {
  const std::string path = arguments.text("FILE");
  auto wanted = crypto::fixed_from_hex<crypto::Digest>(arguments.text("DIGEST"), "digest");
  if (!wanted) return error(Code::E_USAGE, wanted.error().detail);
  CIRCULA_TRY(auto digest,
              arguments.has("salt") ? salted_digest(path, arguments.text("salt")) : plain_digest(path));
  bool same = digest == *wanted;
  if (!same && !arguments.has("salt")) {  // records name an account by what is written in its file
    const auto reference = reference_digest("file:" + path);
    same = reference && *reference == *wanted;
  }
  shell.answer(
      "digest_check", {{"file", path}, {"matches", same}, {"computed", crypto::to_hex(digest.view())}},
      same ? tr("{} {} matches the digest\n", shell.terminal().good(), path)
           : tr("{} {} has the digest {}\n", shell.terminal().bad(), path, crypto::to_hex(digest.view())));
  if (!same) return error(Code::E_PROOF, UserMessage("{} does not match the digest", path));
  return 0;
}

Result<int> evaluate(Shell& shell, const Arguments& arguments) {
  const std::string path = arguments.text("FILE");
  CIRCULA_TRY(auto text, path == "-" ? shell.terminal().read_stdin(kLocalFileBytesMax) : read_text(path));
  CIRCULA_TRY(auto document, ledger::evaluate_revenue_document(text));
  shell.terminal().print(document);
  if (!document.ends_with('\n')) shell.terminal().print("\n");
  return 0;
}

constexpr Option kMakeOptions[] = {
    {"FILE", "", "Files to hash; with --reference, text or file:PATH; with --endpoint, addresses",
     Take::kList, true},
    {"--salted", "", "Salt the digest to protect personal information, and write the salt to FILE.salt",
     Take::kFlag},
    {"--reference", "", "Hash the value as the --reference and --account options of records do", Take::kFlag},
    {"--endpoint", "", "Hash the value as the address of an API that is registered as an asset", Take::kFlag},
};
constexpr Option kCheckOptions[] = {
    {"FILE", "", "File to check", Take::kValue, true},
    {"DIGEST", "", "Expected digest (64 hex digits)", Take::kValue, true},
    {"--salt", "FILE", "Read the digest's salt from FILE"},
};
constexpr Option kEvaluateOptions[] = {
    {"FILE", "", "Agreements and events in the revenue-cases format, or - for stdin", Take::kValue, true},
};

const Command kDigestCommands[] = {
    {"revenue evaluate", "Calculate revenue shares offline from a file", kEvaluateOptions, &evaluate,
     "cases.json", "Prints the input document with the `expected` field of each case filled in."},
    {"digest make", "Compute plain or salted digests of files", kMakeOptions, &make, "gps.csv --salted"},
    {"digest check", "Check a file against a digest", kCheckOptions, &check,
     "gps.csv HEX --salt gps.csv.salt"},
};

}  // namespace

std::span<const Command> digest_commands() { return kDigestCommands; }

}  // namespace circula::cli
