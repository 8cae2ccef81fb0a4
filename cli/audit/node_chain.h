// The chain of a running node, block by block over HTTP, for an audit: up to a given block.
#pragma once

#include <string>

#include "client/nodes/node_client.h"
#include "ledger/format/genesis_file.h"
#include "ledger/proof/chain_source.h"

namespace circula::cli {

// The height of the block that ends at this log size. Searches backwards from the latest block.
[[nodiscard]] Result<std::uint64_t> height_at_log_size(NodeClient& client, std::uint64_t log_size);

[[nodiscard]] Result<ledger::GenesisFile> node_genesis(NodeClient& client);

// Reading fails with E_NOT_PARTY for those who may not read everything.
class NodeChain final : public ledger::ChainSource {
 public:
  NodeChain(NodeClient& client, std::uint64_t last) : client_(&client), last_(last) {}

  // Why the node gave no block: what was found in the chain then says nothing about it.
  [[nodiscard]] const std::optional<Error>& failure() const { return failure_; }

  [[nodiscard]] Result<std::optional<ledger::Bytes>> next() override;
  [[nodiscard]] Result<std::optional<ledger::Bytes>> go_to(std::uint64_t height) override;

 private:
  NodeClient* client_;
  std::uint64_t last_;
  std::uint64_t height_ = 0;
  std::optional<Error> failure_;
};

}  // namespace circula::cli
