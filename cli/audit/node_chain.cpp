#include "cli/audit/node_chain.h"

#include <boost/json.hpp>

#include "crypto/checkpoint.h"
#include "crypto/note.h"
#include "crypto/try.h"

namespace circula::cli {

Result<std::uint64_t> height_at_log_size(NodeClient& client, std::uint64_t log_size) {
  std::string name = "latest";
  while (true) {
    CIRCULA_TRY(auto block, client.get("/v1/blocks/" + name));
    const std::uint64_t height = number_at(block, "height");
    const std::uint64_t size = number_at(block, "size");
    if (size == log_size) return height;
    if (size < log_size || height == 0)
      return error(Code::E_UNAVAILABLE, "the node has not executed the block of its checkpoint yet");
    name = std::to_string(height - 1);
  }
}

Result<NodeChain> NodeChain::open(NodeClient& client) {
  NodeChain chain(client);
  CIRCULA_TRY(auto genesis, client.get_text("/v1/genesis"));
  CIRCULA_TRY(auto file, ledger::read_genesis_file(genesis));
  chain.genesis_ = std::move(file);
  CIRCULA_TRY(auto text, client.get_text("/checkpoint"));
  chain.final_note_ = std::move(text);
  const auto note = crypto::Note::parse(chain.final_note_);
  const auto checkpoint =
      note ? crypto::Checkpoint::parse(note->text) : crypto::Result<crypto::Checkpoint>(note.error());
  if (!checkpoint)
    return error(Code::E_UNAVAILABLE,
                 UserMessage("the node's checkpoint is invalid: {}", checkpoint.error().detail));
  CIRCULA_TRY(auto last, height_at_log_size(client, checkpoint->size));
  chain.last_ = last;
  return chain;
}

Result<std::optional<ledger::Bytes>> NodeChain::next() {
  if (height_ >= last_) return std::optional<ledger::Bytes>();
  return go_to(height_ + 1);
}

Result<std::optional<ledger::Bytes>> NodeChain::go_to(std::uint64_t height) {
  if (height > last_) return std::optional<ledger::Bytes>();
  auto block = client_->get_text("/v1/blocks/" + std::to_string(height) + "/stored");
  if (!block) {
    failure_ = block.error();
    return block.error();
  }
  height_ = height;
  return std::optional(ledger::Bytes(block->begin(), block->end()));
}

}  // namespace circula::cli
