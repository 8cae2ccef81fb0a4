#include "cli/audit/node_chain.h"

#include <boost/json.hpp>

#include "crypto/try.h"

namespace circula::cli {

Result<std::uint64_t> height_at_log_size(NodeClient& client, std::uint64_t log_size) {
  std::string name = "latest";
  while (true) {
    CIRCULA_TRY(auto block, client.get("/v1/blocks/" + name));
    const std::uint64_t height = number_at(block, "height");
    if (name != "latest" && name != std::to_string(height))
      return error(Code::E_UNAVAILABLE,
                   UserMessage("the node returned block {} instead of block {}", height, name));
    const std::uint64_t size = number_at(block, "size");
    if (size == log_size) return height;
    if (size < log_size || height == 0)
      return error(Code::E_UNAVAILABLE, "the node has not executed the block of its checkpoint yet");
    name = std::to_string(height - 1);
  }
}

Result<ledger::GenesisFile> node_genesis(NodeClient& client) {
  CIRCULA_TRY(const auto text, client.get_text("/v1/genesis"));
  return ledger::read_genesis_file(text);
}

Result<std::optional<ledger::Bytes>> NodeChain::next() {
  if (height_ >= last_) return std::optional<ledger::Bytes>();
  return go_to(height_ + 1);
}

Result<std::optional<ledger::Bytes>> NodeChain::go_to(std::uint64_t height) {
  if (height > last_) return std::optional<ledger::Bytes>();
  // A final block never changes, so a long audit outlasts an outage of the voters.
  auto block = client_->get_text("/v1/blocks/" + std::to_string(height) + "/stored", Freshness::kAny);
  if (!block) {
    failure_ = block.error();
    return block.error();
  }
  height_ = height;
  return std::optional(ledger::Bytes(block->begin(), block->end()));
}

}  // namespace circula::cli
