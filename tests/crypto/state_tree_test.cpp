#include "crypto/state_tree.h"

#include <chrono>
#include <functional>
#include <iostream>
#include <map>
#include <random>

#include "crypto/hash.h"
#include "tests/crypto/vectors.h"

namespace circula::crypto {
namespace {

// root(S, d) as docs/reference/formats.md, "1. Algorithms", has it, on sets, independent of the code under test.
Digest naive_root(const std::map<Digest, Digest>& leaves, unsigned depth) {
  if (leaves.empty()) return Digest::from(as_bytes("SPARSE_MERKLE_PLACEHOLDER_HASH__"));
  if (leaves.size() == 1) return leaves.begin()->second;
  std::map<Digest, Digest> halves[2];
  for (const auto& [key_hash, leaf] : leaves)
    halves[(key_hash[depth / 8] >> (7 - depth % 8)) & 1][key_hash] = leaf;
  return Sha256()
      .update("JMT::IntrnalNode")
      .update(naive_root(halves[0], depth + 1))
      .update(naive_root(halves[1], depth + 1))
      .finish();
}

using State = std::map<std::string, std::string>;

Digest naive_root(const State& state) {
  std::map<Digest, Digest> leaves;
  for (const auto& [key, value] : state) {
    leaves[sha256(key)] = Sha256().update("JMT::LeafNode").update(sha256(key)).update(sha256(value)).finish();
  }
  return naive_root(leaves, 0);
}

StateChange set(const std::string& key, const std::string& value) { return {key, as_bytes(value)}; }

StateTree tree_of(const State& state) {
  std::vector<StateChange> changes;
  for (const auto& [key, value] : state) changes.push_back(set(key, value));
  StateTree tree;
  tree.apply(changes);
  return tree;
}

State numbered(int count) {
  State state;
  for (int i = 0; i < count; ++i) state["asset/" + std::to_string(i)] = "value " + std::to_string(i * i);
  return state;
}

TEST(StateTree, roots_are_those_of_the_jmt_vectors) {
  CIRCULA_NEEDS_VECTORS("jmt/sha2_256_vectors.json");
  const auto file = vectors::read_json("jmt/sha2_256_vectors.json");
  EXPECT_EQ(file.at("vectors").as_array().size(), 3U);
  for (const auto& test : file.at("vectors").as_array()) {
    State state;
    for (const auto& pair : test.at("data").as_array()) {
      state[std::string(as_text(vectors::hex(pair.at("key"))))] = as_text(vectors::hex(pair.at("value")));
    }
    EXPECT_EQ(to_hex(tree_of(state).root()), vectors::text(test.at("expected_root")));
  }
}

TEST(StateTree, the_root_of_every_small_size_is_that_of_the_definition) {
  for (int count = 0; count <= 70; ++count) {
    const State state = numbered(count);
    const StateTree tree = tree_of(state);
    EXPECT_EQ(tree.root(), naive_root(state)) << count;
    EXPECT_EQ(tree.size(), static_cast<std::uint64_t>(count));
  }
}

TEST(StateTree, random_batches_with_removals_follow_the_definition) {
  std::mt19937_64 random(20230501);
  StateTree tree;
  State state;
  for (int batch = 0; batch < 60; ++batch) {
    std::vector<std::pair<std::string, std::optional<std::string>>> drawn;
    const int changes = static_cast<int>(random() % 120);
    for (int i = 0; i < changes; ++i) {
      const std::string key = "key/" + std::to_string(random() % 1500);
      if (random() % 4 == 0) {
        drawn.emplace_back(key, std::nullopt);
        state.erase(key);
      } else {
        drawn.emplace_back(key, "value " + std::to_string(random() % 1000));
        state[key] = *drawn.back().second;
      }
    }
    std::vector<StateChange> batch_changes;
    for (const auto& [key, value] : drawn) {
      batch_changes.push_back({key, value ? std::optional(as_bytes(*value)) : std::nullopt});
    }
    tree.apply(batch_changes);
    ASSERT_EQ(tree.root(), naive_root(state)) << "batch " << batch;
    ASSERT_EQ(tree.size(), state.size());
  }
  std::vector<StateChange> all;
  for (const auto& [key, value] : state) all.push_back({key, std::nullopt});
  tree.apply(all);
  EXPECT_EQ(tree.root(), empty_state_root());
  EXPECT_EQ(tree.size(), 0U);
}

TEST(StateTree, grouping_and_order_of_changes_do_not_matter) {
  const State state = numbered(3000);
  const Digest root = tree_of(state).root();
  EXPECT_EQ(root, naive_root(state));
  std::mt19937_64 random(7);
  for (const std::size_t batch : {1U, 13U, 999U}) {
    std::vector<StateChange> changes;
    for (const auto& [key, value] : state) changes.push_back(set(key, value));
    std::shuffle(changes.begin(), changes.end(), random);
    StateTree tree;
    for (std::size_t at = 0; at < changes.size(); at += batch) {
      tree.apply(std::span(changes).subspan(at, std::min(batch, changes.size() - at)));
    }
    EXPECT_EQ(tree.root(), root) << batch;
  }
}

// Keys whose hashes begin with the same 14 bits, so that they share a part of the tree.
std::vector<std::string> crowded_keys(std::size_t count) {
  std::vector<std::string> keys;
  for (int i = 0; keys.size() < count; ++i) {
    const std::string key = "asset/" + std::to_string(i);
    const Digest hash = sha256(key);
    if (hash[0] == 0x5a && (hash[1] & 0xfc) == 0xa4) keys.push_back(key);
  }
  return keys;
}

TEST(StateTree, grows_where_it_is_crowded) {
  std::mt19937_64 random(14);
  const std::vector<std::string> keys = crowded_keys(40);
  State state = numbered(20);
  StateTree tree = tree_of(state);
  std::size_t most = 0;
  for (int step = 0; step < 200; ++step) {
    const std::string& key = keys[random() % keys.size()];
    const std::string value = "value " + std::to_string(step);
    // Fuller and fuller, then emptier and emptier.
    const bool keep = random() % 10 < (step < 120 ? 9 : 2);
    keep ? void(state[key] = value) : void(state.erase(key));
    tree.apply(std::vector<StateChange>{{key, keep ? std::optional(as_bytes(value)) : std::nullopt}});
    most = std::max(most, state.size());
    ASSERT_EQ(tree.root(), naive_root(state)) << step;
    ASSERT_EQ(tree.size(), state.size());
    for (const std::string& asked : keys) {
      const auto there = state.find(asked);
      const StateProof proof = tree.prove(asked);
      ASSERT_EQ(tree.contains(asked), there != state.end());
      ASSERT_TRUE(there != state.end() ? verify_member(tree.root(), asked, as_bytes(there->second), proof)
                                       : verify_absent(tree.root(), asked, proof))
          << asked << " at step " << step;
    }
  }
  EXPECT_GT(most, 50U);
}

// Rows are first looked for where they would stand among evenly spread ones. These are all at one end of their part.
TEST(StateTree, finds_rows_that_stand_far_from_where_their_hashes_say) {
  constexpr std::size_t kRows = 100;
  for (const int end : {0x00, 0xff}) {
    const auto hash_of = [end](std::size_t number) {
      Digest hash;
      hash.fill(static_cast<std::uint8_t>(end));
      hash[8] = static_cast<std::uint8_t>(number);
      return hash;
    };
    std::vector<StateRow> rows;
    for (std::size_t row = 0; row < kRows; ++row) rows.push_back({hash_of(2 * row), sha256("value")});
    const StateTree tree(rows);
    EXPECT_EQ(tree.root(), state_node(rows, 0).hash);
    for (std::size_t number = 0; number < 2 * kRows; ++number)
      ASSERT_EQ(tree.contains_hash(hash_of(number)), number % 2 == 0) << number;
  }
}

TEST(StateTree, is_rebuilt_from_stored_rows) {
  const State state = numbered(2000);
  std::vector<StateRow> rows;
  for (const auto& [key, value] : state) rows.push_back({sha256(key), sha256(value)});
  const StateTree tree(rows);
  EXPECT_EQ(tree.root(), naive_root(state));
  EXPECT_EQ(tree.size(), 2000U);
}

TEST(StateTree, begins_with_the_heads_of_its_parts_and_takes_only_their_rows) {
  for (const int count : {0, 1, 2, 2000}) {
    const State state = numbered(count);
    const StateTree whole = tree_of(state);
    std::vector<StatePartHead> heads;
    std::map<std::size_t, std::vector<StateRow>> rows;
    for (std::size_t part = 0; part < StateTree::kParts; ++part) heads.push_back(whole.head(part));
    std::map<Digest, Digest> sorted;
    for (const auto& [key, value] : state) sorted[sha256(key)] = sha256(value);
    for (const auto& [key, value] : sorted) rows[StateTree::part_of(key)].push_back({key, value});

    StateTree tree(heads);
    EXPECT_EQ(tree.root(), whole.root());
    EXPECT_EQ(tree.size(), whole.size());
    for (int number = 0; number < count + 10; ++number) {
      const std::string key = "asset/" + std::to_string(number);
      const std::size_t part = tree.part_to_prove(sha256(key));
      if (tree.lacks(part)) {
        std::vector<StateRow> others = rows[part];
        others.back().value_hash[0] ^= 1;
        EXPECT_FALSE(tree.fill(part, others));
        others.pop_back();
        EXPECT_FALSE(tree.fill(part, others));
        EXPECT_TRUE(tree.fill(part, rows[part]));
      }
      EXPECT_EQ(tree.prove(key), whole.prove(key));
    }
  }
}

TEST(StateTree, of_several_changes_of_one_key_the_last_counts) {
  const std::string first = "first";
  const std::string second = "second";
  StateTree tree;
  tree.apply(std::vector<StateChange>{set("k", first), {"k", std::nullopt}, set("k", second)});
  EXPECT_EQ(tree.root(), naive_root(State{{"k", second}}));
  tree.apply(std::vector<StateChange>{set("k", first), {"k", std::nullopt}});
  EXPECT_EQ(tree.root(), empty_state_root());
}

TEST(StateTree, unchanged_writes_and_vain_removals_keep_the_root) {
  const State state = numbered(10);
  StateTree tree = tree_of(state);
  const Digest root = tree.root();
  tree.apply(std::vector<StateChange>{set("asset/3", state.at("asset/3")), {"nobody", std::nullopt}});
  tree.apply(std::span<const StateChange>{});
  EXPECT_EQ(tree.root(), root);
  EXPECT_EQ(tree.size(), 10U);
}

void expect_tampering_fails(const StateProof& proof, const std::function<bool(const StateProof&)>& accepts) {
  ASSERT_TRUE(accepts(proof));
  for (std::size_t i = 0; i < proof.siblings.size(); ++i) {
    StateProof altered = proof;
    altered.siblings[i][i % 32] ^= 0x40;
    EXPECT_FALSE(accepts(altered));
    altered = proof;
    altered.siblings.erase(altered.siblings.begin() + static_cast<std::ptrdiff_t>(i));
    EXPECT_FALSE(accepts(altered));
  }
  StateProof longer = proof;
  longer.siblings.push_back(empty_state_root());
  EXPECT_FALSE(accepts(longer));
  longer.siblings.assign(257, empty_state_root());
  EXPECT_FALSE(accepts(longer));
}

TEST(StateProofs, every_member_is_proven_and_only_with_its_value) {
  for (const int count : {1, 2, 3, 10, 300, 1500}) {
    const State state = numbered(count);
    const StateTree tree = tree_of(state);
    for (const auto& [key, value] : state) {
      const StateProof proof = tree.prove(key);
      EXPECT_TRUE(tree.contains(key));
      ASSERT_TRUE(verify_member(tree.root(), key, as_bytes(value), proof)) << key << " of " << count;
      EXPECT_FALSE(verify_member(tree.root(), key, as_bytes("another value"), proof));
      EXPECT_FALSE(verify_member(tree.root(), key + "x", as_bytes(value), proof));
      EXPECT_FALSE(verify_absent(tree.root(), key, proof));
      EXPECT_EQ(StateProof::decode(proof.encode()).value(), proof);
    }
  }
}

TEST(StateProofs, every_absent_key_is_proven_absent) {
  bool beside_leaf = false;
  bool in_empty_place = false;
  for (const int count : {0, 1, 2, 3, 10, 300, 1500}) {
    const StateTree tree = tree_of(numbered(count));
    for (int i = 0; i < 300; ++i) {
      const std::string key = "nobody/" + std::to_string(i);
      const StateProof proof = tree.prove(key);
      EXPECT_FALSE(tree.contains(key));
      ASSERT_TRUE(verify_absent(tree.root(), key, proof)) << key << " of " << count;
      EXPECT_FALSE(verify_member(tree.root(), key, as_bytes("value"), proof));
      EXPECT_EQ(StateProof::decode(proof.encode()).value(), proof);
      (proof.other ? beside_leaf : in_empty_place) = true;
    }
  }
  EXPECT_TRUE(beside_leaf && in_empty_place);
}

TEST(StateProofs, tampered_proofs_fail) {
  const State state = numbered(200);
  const StateTree tree = tree_of(state);
  for (const auto& [key, value] : state) {
    expect_tampering_fails(tree.prove(key), [&](const StateProof& proof) {
      return verify_member(tree.root(), key, as_bytes(value), proof).has_value();
    });
  }
  for (int i = 0; i < 50; ++i) {
    const std::string key = "nobody/" + std::to_string(i);
    expect_tampering_fails(tree.prove(key), [&](const StateProof& proof) {
      return verify_absent(tree.root(), key, proof).has_value();
    });
  }
}

// The leaf of a present key cannot be hidden behind a neighbour that stands elsewhere.
TEST(StateProofs, absence_is_not_shown_by_a_leaf_of_another_place) {
  const State state = numbered(50);
  const StateTree tree = tree_of(state);
  for (const auto& [key, value] : state) {
    for (const auto& [other_key, other_value] : state) {
      StateProof proof = tree.prove(other_key);
      proof.other = StateRow{sha256(other_key), sha256(other_value)};
      EXPECT_FALSE(verify_absent(tree.root(), key, proof));
    }
  }
}

// Not in an honest tree, whose leaves stand where their hashes say; but a root may come from a dishonest one.
TEST(StateProofs, absence_needs_a_neighbour_that_agrees_in_the_first_bits) {
  const std::string key = "asset/1";
  std::string other = "asset/2";
  for (int i = 3; ((sha256(other)[0] ^ sha256(key)[0]) & 0x80) == 0; ++i)
    other = "asset/" + std::to_string(i);
  const StateRow row{sha256(other), sha256("value")};
  const StateProof proof{{sha256("sibling")}, row};
  const bool right = (sha256(key)[0] & 0x80) != 0;
  const Digest root = right ? state_inner_hash(proof.siblings[0], state_leaf_hash(row))
                            : state_inner_hash(state_leaf_hash(row), proof.siblings[0]);
  EXPECT_EQ(verify_absent(root, key, proof).error().fault, Fault::kMalformed);
}

TEST(StateProofs, decoding_is_strict) {
  const StateTree tree = tree_of(numbered(300));
  const StateProof proof = tree.prove("nobody/1");
  const Bytes bytes = proof.encode();
  for (std::size_t cut = 0; cut < bytes.size(); ++cut) {
    const auto decoded = StateProof::decode(ByteView(bytes).first(cut));
    if (decoded) {
      EXPECT_EQ(cut + 64, bytes.size());  // without the other leaf: another proof
    }
  }
  Bytes longer = bytes;
  longer.push_back(0);
  EXPECT_FALSE(StateProof::decode(longer));
  EXPECT_FALSE(StateProof::decode(from_hex("0101").value()));    // 257 siblings
  EXPECT_FALSE(StateProof::decode(from_hex("0001c0").value()));  // a spare bit set
  EXPECT_TRUE(StateProof::decode(from_hex("000180").value()));   // one empty sibling
  EXPECT_TRUE(StateProof::decode(from_hex("0000").value()));
  const std::string written_out = "000100" + to_hex(empty_state_root());
  EXPECT_FALSE(StateProof::decode(from_hex(written_out).value()));
}

// A figure for the log, not a limit: the reference machine is shared.
TEST(StateTree, notes_its_speed) {
  constexpr int kKeys = 200'000;
  constexpr int kBatch = 1'000;
  std::vector<std::string> keys;
  for (int i = 0; i < kKeys; ++i) keys.push_back("asset/" + std::to_string(i));
  const std::string value(200, 'v');
  StateTree tree;
  std::vector<StateChange> changes;
  for (const std::string& key : keys) changes.push_back({key, as_bytes(value)});
  const auto build_start = std::chrono::steady_clock::now();
  tree.apply(changes);
  const auto start = std::chrono::steady_clock::now();
  std::mt19937_64 random(3);
  for (int batch = 0; batch < 100; ++batch) {
    changes.clear();
    const std::string next = "value " + std::to_string(batch);
    for (int i = 0; i < kBatch; ++i) changes.push_back({keys[random() % kKeys], as_bytes(next)});
    tree.apply(changes);
  }
  const std::chrono::duration<double> build = start - build_start;
  const std::chrono::duration<double> updates = std::chrono::steady_clock::now() - start;
  RecordProperty("updates_per_s", static_cast<int>(100 * kBatch / updates.count()));
  std::cout << "state tree, 200k keys: built in " << build.count() << " s, "
            << static_cast<int>(100 * kBatch / updates.count()) << " updates/s in batches of 1,000\n";
  EXPECT_EQ(tree.size(), static_cast<std::uint64_t>(kKeys));
}

}  // namespace
}  // namespace circula::crypto
