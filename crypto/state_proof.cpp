#include "crypto/state_proof.h"

#include "crypto/encoding.h"
#include "crypto/hash.h"

namespace circula::crypto {
namespace {

// The first `count` bits of both are the same.
bool share_prefix(const Digest& a, const Digest& b, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i) {
    if (is_right(a, static_cast<unsigned>(i)) != is_right(b, static_cast<unsigned>(i))) return false;
  }
  return true;
}

// The root that a path leads to when `head` stands at its lower end. Left or right comes from the key's hash.
Digest fold(const Digest& key_hash, Digest head, std::span<const Digest> siblings) {
  for (std::size_t depth = siblings.size(); depth-- > 0;) {
    const Digest& sibling = siblings[depth];
    head = is_right(key_hash, static_cast<unsigned>(depth)) ? state_inner_hash(sibling, head)
                                                            : state_inner_hash(head, sibling);
  }
  return head;
}

Result<void> check_root(std::string_view claim, std::string_view key, const Digest& expected,
                        const Digest& found) {
  if (expected == found) return {};
  return Error{Fault::kWrongRoot, UserMessage("{} for {}: expected state root {}, computed {}", claim, key,
                                              to_hex(expected), to_hex(found))};
}

}  // namespace

Bytes StateProof::encode() const {
  assert(siblings.size() <= kMaxSiblings);
  Bytes bytes;
  put_u16be(bytes, static_cast<std::uint16_t>(siblings.size()));
  Bytes bitmap((siblings.size() + 7) / 8);
  for (std::size_t i = 0; i < siblings.size(); ++i) {
    if (siblings[i] == empty_state_root()) bitmap[i / 8] |= static_cast<std::uint8_t>(0x80 >> (i % 8));
  }
  put_bytes(bytes, bitmap);
  for (const Digest& sibling : siblings) {
    if (sibling != empty_state_root()) put_bytes(bytes, sibling);
  }
  if (other) {
    put_bytes(bytes, other->key_hash);
    put_bytes(bytes, other->value_hash);
  }
  return bytes;
}

Result<StateProof> StateProof::decode(ByteView bytes) {
  Reader reader(bytes);
  StateProof proof;
  const std::size_t count = reader.u16be();
  if (count > kMaxSiblings) {
    return malformed(UserMessage("state proof: expected at most 256 siblings, found {}", count));
  }
  const ByteView bitmap = reader.bytes((count + 7) / 8);
  if (!reader.ok()) return malformed("state proof: truncated data");
  for (std::size_t i = 0; i < 8 * bitmap.size(); ++i) {
    const bool empty = (bitmap[i / 8] & (0x80 >> (i % 8))) != 0;
    if (i >= count && empty) return malformed("state proof: padding bits of the bitmap are not zero");
    if (i >= count) continue;
    proof.siblings.push_back(empty ? empty_state_root() : reader.fixed<Digest>());
    if (!empty && proof.siblings.back() == empty_state_root()) {
      return malformed("state proof: an empty subtree must be omitted");
    }
  }
  if (reader.remaining() != 0) {
    StateRow other;
    other.key_hash = reader.fixed<Digest>();
    other.value_hash = reader.fixed<Digest>();
    proof.other = other;
  }
  if (auto done = reader.finish("state proof"); !done) return done.error();
  return proof;
}

Result<void> verify_member(const Digest& root, std::string_view key, ByteView value,
                           const StateProof& proof) {
  if (key.empty() || value.empty()) return malformed("state proof: the key and value must not be empty");
  if (proof.siblings.size() > StateProof::kMaxSiblings)
    return malformed("state proof: more than 256 siblings");
  if (proof.other) return malformed("state proof: a membership proof must not contain another leaf");
  const StateRow row{sha256(key), sha256(value)};
  return check_root("membership proof", key, root, fold(row.key_hash, state_leaf_hash(row), proof.siblings));
}

Result<void> verify_absent(const Digest& root, std::string_view key, const StateProof& proof) {
  if (key.empty()) return malformed("state proof: the key must not be empty");
  if (proof.siblings.size() > StateProof::kMaxSiblings)
    return malformed("state proof: more than 256 siblings");
  const Digest key_hash = sha256(key);
  if (!proof.other)
    return check_root("absence proof", key, root, fold(key_hash, empty_state_root(), proof.siblings));
  if (proof.other->key_hash == key_hash)
    return malformed("state proof: the absence proof contains the key's own leaf");
  if (!share_prefix(key_hash, proof.other->key_hash, proof.siblings.size())) {
    return malformed("state proof: the leaf in the absence proof is not on the key's path");
  }
  return check_root("absence proof", key, root,
                    fold(key_hash, state_leaf_hash(*proof.other), proof.siblings));
}

}  // namespace circula::crypto
