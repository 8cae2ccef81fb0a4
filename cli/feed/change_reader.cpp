#include "cli/feed/change_reader.h"

#include <fmt/core.h>

#include <boost/json.hpp>

#include "client/proofs/current_checkpoint.h"
#include "client/proofs/current_voters.h"
#include "crypto/encoding.h"
#include "crypto/merkle.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Error malformed_feed_page() { return error(Code::E_PROOF, "the node sent a malformed page of changes"); }

Result<boost::json::value> fetch_changes(NodeClient& client, const std::string& target) {
  CIRCULA_TRY(const auto text, client.get_text(target));
  boost::system::error_code failed;
  auto response =
      boost::json::parse(text, failed, boost::json::make_shared_resource<boost::json::monotonic_resource>());
  const boost::json::value* changes = object_in(response).if_contains("changes");
  if (failed || changes == nullptr || !changes->is_array() || !object_in(response).contains("reader"))
    return malformed_feed_page();
  return response;
}

Result<void> check_same_feed(const FeedCursor& before, const FeedCursor& now) {
  if (before.chain_id.empty()) return {};
  if (before.chain_id != now.chain_id)
    return error(Code::E_CHAIN, UserMessage("this feed follows chain {}, but the node is on chain {}",
                                            before.chain_id, now.chain_id));
  if (before.reader == now.reader && before.scope == now.scope) return {};
  return error(Code::E_STATE, UserMessage("this feed was read by {} with scope \"{}\", but the reader is now "
                                          "{} with scope \"{}\"; restore that access, or start a new feed",
                                          before.reader, before.scope, now.reader, now.scope));
}

Result<crypto::HashPath> proof_hashes(const boost::json::object& proof, std::string_view name) {
  crypto::HashPath hashes;
  for (const boost::json::value& text : array_at(proof, name)) {
    if (!text.is_string()) return malformed_feed_page();
    const auto hash = crypto::fixed_from_hex<crypto::Digest>(text.get_string());
    if (!hash) return malformed_feed_page();
    hashes.push_back(*hash);
  }
  return hashes;
}

Result<crypto::CompactRange> log_before_page(const boost::json::object& proof, const FeedCursor& cursor) {
  CIRCULA_TRY(const auto frontier, proof_hashes(proof, "frontier"));
  crypto::Bytes bytes;
  crypto::put_u64be(bytes, cursor.log_size);
  for (const crypto::Digest& hash : frontier) crypto::put_bytes(bytes, hash.view());
  auto log = crypto::CompactRange::parse(bytes);
  if (!log) return malformed_feed_page();
  if (!cursor.root.empty() && cursor.root != crypto::to_hex(log->root().view()))
    return error(Code::E_PROOF, UserMessage("the node's first {} entries differ from those that this feed "
                                            "has read; keep the feed's checkpoint as evidence",
                                            cursor.log_size));
  return std::move(*log);
}

Result<ledger::BlockEntry> last_block_of_page(const FeedPage& page, const crypto::Checkpoint& checkpoint) {
  const boost::json::object& proof = object_at(page.proof(), "block");
  CIRCULA_TRY(const auto path, proof_hashes(proof, "inclusion"));
  const auto bytes = crypto::from_base64url(text_at(proof, "bytes"));
  if (!bytes) return malformed_feed_page();
  const auto entry = ledger::decode_entry(*bytes);
  const auto* block = entry ? std::get_if<ledger::BlockEntry>(&*entry) : nullptr;
  if (block == nullptr) return malformed_feed_page();
  const std::uint64_t index = block->first + block->entries;
  if (block->first >= page.cursor.log_size || index + 1 < page.cursor.log_size ||
      !crypto::verify_inclusion(crypto::leaf_hash(*bytes), index, checkpoint.size, path, checkpoint.root))
    return malformed_feed_page();
  return *block;
}

// An entry's time is that of the next block entry, which can follow the page.
Result<void> verify_feed_times(const FeedPage& page, const crypto::Checkpoint& checkpoint) {
  CIRCULA_TRY(const auto last_block, last_block_of_page(page, checkpoint));
  std::uint64_t time_ms = last_block.time_ms;
  for (std::size_t position = page.entries.size(); position-- > 0;) {
    const FeedEntry& entry = page.entries[position];
    if (const auto* block = std::get_if<ledger::BlockEntry>(&entry.entry)) time_ms = block->time_ms;
    if (entry.time_ms != time_ms)
      return error(Code::E_PROOF,
                   UserMessage("the node sent a false time for entry {}", page.first + position));
  }
  return {};
}

// Advances the page's cursor over its entries.
Result<void> verify_feed_entries(FeedPage& page, const boost::json::object& proof,
                                 const crypto::Policy& policy) {
  CIRCULA_TRY(auto log, log_before_page(proof, page.cursor));
  for (const boost::json::value& item : array_at(proof, "entries")) {
    const auto bytes = crypto::from_base64url(text_at(object_in(item), "bytes"));
    if (!bytes) return malformed_feed_page();
    const auto entry = ledger::decode_entry(*bytes);
    if (!entry) return malformed_feed_page();
    page.entries.push_back({*entry, number_at(object_in(item), "time_ms")});
    log.append(crypto::leaf_hash(*bytes));
  }
  page.cursor.checkpoint = text_at(proof, "checkpoint");
  const auto accepted = policy.accept(page.cursor.checkpoint);
  if (!accepted)
    return error(Code::E_TRUST,
                 UserMessage("the node's checkpoint is not trusted: {}", accepted.error().detail));
  CIRCULA_TRY(const auto path, proof_hashes(proof, "consistency"));
  const crypto::Checkpoint& checkpoint = accepted->checkpoint;
  if (!crypto::verify_consistency(log.size(), log.root(), checkpoint.size, checkpoint.root, path))
    return error(
        Code::E_PROOF,
        UserMessage("the entries from {} onwards are not those of the node's checkpoint", page.first));
  page.cursor.log_size = log.size();
  page.cursor.root = crypto::to_hex(log.root().view());
  return verify_feed_times(page, checkpoint);
}

Result<void> check_change_order(const FeedPage& page) {
  if (page.is_empty() && page.has_more()) return malformed_feed_page();
  std::uint64_t previous = page.first;
  for (const boost::json::value& change : page.changes()) {
    const std::uint64_t index = number_at(object_in(change), "index");
    if (text_at(object_in(change), "index") != std::to_string(index) || index < previous ||
        index >= page.cursor.log_size)
      return malformed_feed_page();
    previous = index;
  }
  return {};
}

}  // namespace

boost::json::object FeedCursor::to_json() const {
  return {{"log_size", std::to_string(log_size)},
          {"root", root},
          {"chain_id", chain_id},
          {"reader", reader},
          {"scope", scope},
          {"checkpoint", checkpoint}};
}

FeedCursor FeedCursor::from_json(const boost::json::object& stored) {
  return {number_at(stored, "log_size"), text_at(stored, "root"),  text_at(stored, "chain_id"),
          text_at(stored, "reader"),     text_at(stored, "scope"), text_at(stored, "checkpoint")};
}

Result<boost::json::value> fetch_feed_page(NodeClient& client, std::uint64_t first,
                                           std::chrono::milliseconds wait, bool with_proof) {
  std::string target =
      fmt::format("/v1/changes?limit=10000&proof={}&wait_ms={}", with_proof ? 1 : 0, wait.count());
  if (first > 0) target += fmt::format("&after={}", first - 1);
  return fetch_changes(client, target);
}

Error lagging_node(std::uint64_t log_size, std::uint64_t required) {
  return error(
      Code::E_UNAVAILABLE,
      UserMessage("the node has only {} final entries, but the feed requires {}", log_size, required));
}

Result<FeedPage> read_feed_page(NodeClient& client, const FeedCursor& cursor,
                                std::chrono::milliseconds wait) {
  // A page does not prove that it is the last one.
  CIRCULA_TRY(const auto current, current_checkpoint(client));
  CIRCULA_TRY(auto fetched, fetch_feed_page(client, cursor.log_size, wait, true));
  FeedPage page{std::move(fetched), cursor.log_size, cursor};
  const boost::json::object& response = object_in(page.response);
  page.cursor.chain_id = text_at(response, "chain_id");
  page.cursor.reader = text_at(response, "reader");
  page.cursor.scope = text_at(response, "scope");
  CIRCULA_TRY(check_same_feed(cursor, page.cursor));
  const std::uint64_t size = number_at(response, "log_size");
  if (size < current.log_size) return lagging_node(size, current.log_size);
  if (size < cursor.log_size)
    return error(
        Code::E_UNAVAILABLE,
        UserMessage(
            "{}; if the chain was restarted from a backup, keep this copy as evidence and start a new feed",
            lagging_node(size, cursor.log_size).detail));
  if (response.contains("proof")) {
    CIRCULA_TRY(const auto policy, current_policy(client, text_at(page.proof(), "checkpoint")));
    CIRCULA_TRY(verify_feed_entries(page, page.proof(), policy));
    CIRCULA_TRY(check_checkpoint(client, page.cursor.checkpoint));
  }
  CIRCULA_TRY(check_change_order(page));
  return page;
}

}  // namespace circula::cli
