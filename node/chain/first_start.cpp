#include "node/chain/first_start.h"

#include "crypto/encoding.h"
#include "ledger/storage/durable_file.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;

std::string record_path(const NodeConfig& config, const ledger::Genesis& genesis) {
  return config.keys_dir / ("node.started-" + crypto::to_hex(genesis.chain_id().view().first(8)));
}

// The mount point of a missing volume is an empty directory.
bool is_absent(const std::filesystem::path& store) {
  std::error_code failed;
  return std::filesystem::is_empty(store, failed) || failed == std::errc::no_such_file_or_directory;
}

}  // namespace

ledger::Result<void> record_first_start(const NodeConfig& config, const ledger::Genesis& genesis) {
  const std::string path = record_path(config, genesis);
  if (ledger::file_exists(ledger::system_disk(), path)) return {};
  const auto written = ledger::write_file_durably(ledger::system_disk(), path, {});
  if (written) return {};
  return error(
      Code::E_FILE,
      UserMessage("{}; a voter records its first start beside its keys, so make that directory writable",
                  written.error().detail),
      "keys_dir");
}

ledger::Result<void> check_stores_remain(const NodeConfig& config, const ledger::Genesis& genesis) {
  if (!ledger::file_exists(ledger::system_disk(), record_path(config, genesis)) ||
      !is_absent(config.data_dir / "chain") || !is_absent(config.data_dir / "meta"))
    return {};
  return error(
      Code::E_STORAGE_CORRUPT,
      UserMessage("voter {} has run before, but its stores are missing from {}. Check that the volume is "
                  "mounted. If the data is lost and the chain still runs, use `circula voter replace`; "
                  "otherwise use `circula restore` (docs/operations/runbook.md)",
                  config.node_id, config.data_dir.string()),
      "data_dir");
}

}  // namespace circula::node
