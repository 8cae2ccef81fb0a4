// verify: checking a file without trusting a node. Nothing here opens a socket.
#include <filesystem>

#include "cli/shell/command.h"
#include "cli/shell/write_web_file.h"
#include "cli/verify/verify_file.h"
#include "cli/verify/verify_folder.h"

namespace circula::cli {
namespace {

constexpr Option kVerifyOptions[] = {
    {"FILE", "",
     "Receipt, bundle, document, evidence, voter list, checkpoint or downloaded folder to verify"},
    {"--revision", "N", "Prove the list of this revision, which the folder had earlier"},
    {"--genesis", "FILE", "Use this genesis for evidence, voter lists and names (default: the context's)"},
    {"--recovery", "FILE", "Trust this recovery file, which the node operators accepted", Take::kList},
    {"--certificate", "FILE", "Check that this X.509 certificate belongs to a signer of the receipt"},
    {"--ca", "FILE", "Trust these certificate authorities for --certificate"},
    {"--page", "", "Write the offline verifier for browsers to -o FILE (default: verify.html)", Take::kFlag},
};

Result<int> verify_or_write_page(Shell& shell, const Arguments& arguments) {
  if (arguments.has("page")) {
    if (auto alone = stands_alone(arguments, "--page", kVerifyOptions); !alone) return alone.error();
    return write_web_file(shell, arguments, "verify.html", "verifier");
  }
  if (!arguments.has("FILE")) return error(Code::E_USAGE, "circula verify: FILE is required");
  if (std::filesystem::is_directory(arguments.text("FILE"))) return verify_folder(shell, arguments);
  if (arguments.has("revision"))
    return error(Code::E_USAGE, UserMessage("{} applies only to a folder", "--revision"));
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
