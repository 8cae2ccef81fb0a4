// verify: checking a file without trusting a node. Nothing here opens a socket.
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/web_files.h"
#include "cli/verify/verify_file.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"

namespace circula::cli {
namespace {

constexpr std::string_view kPageFile = "verify.html";

constexpr Option kVerifyOptions[] = {
    {"FILE", "", "Receipt, bundle, document, evidence, voter list or checkpoint to verify"},
    {"--genesis", "FILE", "Use this genesis for evidence, voter lists and names (default: the context's)"},
    {"--recovery", "FILE", "Trust this recovery file, which the node operators accepted", Take::kList},
    {"--page", "", "Write the offline verifier for browsers to -o FILE (default: verify.html)", Take::kFlag},
};

// For people without this program. It comes from here and never from a node, which would be asked to judge itself.
Result<int> write_page(Shell& shell, const Arguments& arguments) {
  const auto page = web_file(kPageFile);
  if (!page)
    return error(Code::E_FILE,
                 "this binary was built without verify.html; rebuild it with npm installed (`scripts/setup "
                 "build`), or use the file from the Debian package");
  const std::string path = arguments.text("output", shell.json() ? "" : std::string(kPageFile));
  if (auto good = shell.terminal().set_output_file(path); !good) return good.error();
  const std::string digest = crypto::to_hex(crypto::sha256(*page));
  shell.answer("verifier", {{"page", *page}, {"sha256", digest}}, *page);
  if (!path.empty()) shell.terminal().note(path + "  SHA-256 " + digest);
  return 0;
}

Result<int> verify_or_write_page(Shell& shell, const Arguments& arguments) {
  if (arguments.has("page")) {
    if (auto alone = stands_alone(arguments, "--page", kVerifyOptions); !alone) return alone.error();
    return write_page(shell, arguments);
  }
  if (!arguments.has("FILE")) return error(Code::E_USAGE, "circula verify: FILE is required");
  return verify(shell, arguments);
}

const Command kVerifyCommands[] = {
    {"verify", "Verify a proof, document or evidence file offline", kVerifyOptions, &verify_or_write_page,
     "receipt.json --policy D/policy.txt",
     "Exits with 0 if the file is valid. Otherwise, shows the failed step and exits with 7.\n\nThe trust "
     "policy (--policy, or the context's) is the consortium's policy.txt. Obtain it from a source you trust, "
     "not from the node that produced the proof. Files signed by earlier voters are checked against the "
     "earlier policies that `policy renew` keeps.\n\nNames come from FILE.details, which `proof` and "
     "`statement` write next to the proof. Each name has its own proof."},
};

}  // namespace

std::span<const Command> verify_commands() { return kVerifyCommands; }

}  // namespace circula::cli
