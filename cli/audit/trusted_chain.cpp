#include "cli/audit/trusted_chain.h"

#include "client/files/local_file.h"
#include "client/proofs/policy_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<void> check_genesis(const ledger::GenesisFile& audited, const std::string& place,
                           const std::string& path) {
  CIRCULA_TRY(const auto trusted, read_genesis(path));
  if (audited.genesis == trusted.genesis) return {};
  return error(Code::E_CHAIN, UserMessage("{} does not start from the genesis in {}; to audit another chain, "
                                          "specify its genesis with --genesis FILE",
                                          place, path));
}

Result<void> check_chain_id(const ledger::GenesisFile& audited, const std::string& place,
                            const std::string& trusted, const std::string& path) {
  CIRCULA_TRY(const auto genesis, ledger::Genesis::decode(audited.genesis));
  const std::string id = crypto::to_hex(genesis.chain_id().view());
  if (id == trusted) return {};
  return error(Code::E_CHAIN,
               UserMessage("{} has the chain id {}, but {} names {}; to audit another chain, specify "
                           "its genesis with --genesis FILE",
                           place, id, path, trusted));
}

}  // namespace

Result<ledger::GenesisFile> read_genesis(const std::string& path) {
  CIRCULA_TRY(auto text, read_text(path));
  return ledger::read_genesis_file(text);
}

Result<bool> is_trusted_chain(Shell& shell, const Arguments& arguments, const ledger::GenesisFile& audited,
                              const std::string& place) {
  if (arguments.has("genesis")) {
    CIRCULA_TRY(check_genesis(audited, place, arguments.text("genesis")));
    return true;
  }
  CIRCULA_TRY(const auto home, shell.home());
  if (!home.settings.genesis.empty()) {
    CIRCULA_TRY(check_genesis(audited, place, home.resolve(home.settings.genesis)));
  }
  if (!home.settings.chain_id.empty()) {
    CIRCULA_TRY(check_chain_id(audited, place, home.settings.chain_id, home.path("settings.json")));
  }
  if (const auto path = shell.policy_path()) {
    CIRCULA_TRY(const auto policy, shell.policy_text());
    if (const auto named = chain_named_by(policy)) {
      CIRCULA_TRY(check_chain_id(audited, place, *named, *path));
      return true;
    }
  }
  return !home.settings.genesis.empty() || !home.settings.chain_id.empty();
}

Result<bool> has_chosen_home(Shell& shell) {
  CIRCULA_TRY(const auto home, shell.home());
  return home.context.empty() || !shell.setting("home", "CIRCULA_HOME").empty() ||
         !shell.setting("ctx", "CIRCULA_CTX").empty() || !shell.setting("policy", "CIRCULA_POLICY").empty();
}

}  // namespace circula::cli
