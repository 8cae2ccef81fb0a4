#include "cli/proofs/known_genesis.h"

#include "client/files/local_file.h"
#include "client/proofs/policy_file.h"
#include "crypto/try.h"
#include "ledger/format/genesis_file.h"

namespace circula::cli {

Result<ledger::Genesis> known_genesis(Shell& shell, const Arguments& arguments) {
  std::string path = arguments.text("genesis");
  if (path.empty()) {
    CIRCULA_TRY(auto home, shell.home());
    if (!home.settings.genesis.empty()) path = home.resolve(home.settings.genesis);
  }
  if (path.empty())
    return error(Code::E_USAGE, "verifying membership requires the genesis; specify --genesis FILE");
  CIRCULA_TRY(auto text, read_text(path));
  CIRCULA_TRY(auto file, ledger::read_genesis_file(text));
  return ledger::Genesis::decode(file.genesis);
}

Result<ledger::AcceptedRecoveries> read_recoveries(const ledger::Genesis& genesis,
                                                   const Arguments& arguments) {
  return read_recovery_files(genesis, arguments.list("recovery"));
}

}  // namespace circula::cli
