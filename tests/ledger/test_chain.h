// A chain in memory for tests: a genesis with an organisation of each kind, keys made from their names, and
// blocks that are built, signed and executed as nodes do it.
//
// With CIRCULA_CORPUS=FOLDER in the environment each chain is exported to the folder at its end: what tests
// make is what tests/corpus is chosen from. With CIRCULA_RULES=NUMBER chains are founded with these rules,
// where a test does not say with which.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "crypto/ed25519.h"
#include "ledger/format/canonical.h"
#include "ledger/format/genesis_file.h"
#include "ledger/ledger.h"
#include "ledger/members/identity.pb.h"
#include "ledger/storage/memory_storage.h"

namespace circula::ledger::testing {

inline constexpr std::int64_t kDay = 86'400;  // in seconds
inline constexpr std::uint64_t kDayMs = 86'400'000;

// A key that depends on its name only.
[[nodiscard]] crypto::SigningKey named_key(std::string_view name);
// A valid organisation code (GB 32100) out of a number.
[[nodiscard]] std::string test_oid(unsigned number);

// What a test says of a record; the rest has defaults.
struct RecordSpec {
  std::string author;                // name of a key
  std::vector<std::string> signers;  // names of further keys
  std::uint16_t type = 0;
  std::uint16_t version = 1;
  Bytes body;
  std::int64_t created_at_ms = -1;  // -1: ledger time
  std::uint64_t lifetime_ms = 3600'000;
  std::map<std::string, std::uint64_t> expects;
  std::string on_behalf = {};
  std::string delegation = {};
  bool binds_state = true;  // adds the expectation that a dry run reports, as clients do
};

template <class Body>
[[nodiscard]] RecordSpec spec(std::string author, std::uint16_t type, const Body& body,
                              std::vector<std::string> signers = {}) {
  return {
      std::move(author), std::move(signers), type, 1, serialise_canonical(body), -1, 3600'000, {}, {}, {}};
}

class TestChain {
 public:
  [[nodiscard]] static std::uint32_t usual_rules();
  // For fixtures that need a later version, and should also run under the ones after it.
  [[nodiscard]] static std::uint32_t rules_from(std::uint32_t first) {
    return std::max(first, usual_rules());
  }
  struct Options {
    proto::Clock clock = proto::CLOCK_WALL;
    proto::Profile profile = proto::PROFILE_REHEARSAL;
    std::uint32_t rules = usual_rules();
    const RuleBook* book = &rule_book();
    std::uint64_t time_ms = 1'680'000'000'000;      // 2023-03-28
    std::vector<proto::RecordVersion> active = {};  // empty: every type of the registry
    unsigned learners = 0;                          // the nodes after the voters
    unsigned voters = 1;  // nodes 1 to n; keys "node", "node-2", ... with .cosign and so on
    unsigned finality_extra = 0;
    std::vector<std::string> owners = {};  // of the nodes, by name; the exchange's without
    // Region and industry of organisations, by name; without.
    std::map<std::string, std::pair<std::string, std::string>> scopes = {};
    // Tests move time without adding blocks, which a chain founded on rules 4 normally takes for an outage.
    bool has_outages = false;
  };
  // Organisations by name: exchange, exchange-2, registrar, bank, regulator, auditor, provider, vendor-b,
  // buyer, merchant, broker, department, tax, registrar-2, registrar-3 (without a code), arbitrator. Key
  // "<name>" is the officer's, "<name>.cdo", "<name>.finance" and "<name>.finance-2" are the others. "bank"
  // is the settlement bank of both exchanges.
  TestChain() : TestChain(Options{}) {}
  explicit TestChain(const Options& options);
  ~TestChain();
  TestChain(const TestChain&) = delete;
  TestChain& operator=(const TestChain&) = delete;

  [[nodiscard]] const crypto::SigningKey& key(const std::string& name);
  [[nodiscard]] const std::string& oid(const std::string& name) const { return oids_.at(name); }
  [[nodiscard]] std::string name_of(const std::string& oid) const;  // the oid itself, if it has none
  [[nodiscard]] const Genesis& genesis() const { return *genesis_; }
  // With the founders' signatures.
  [[nodiscard]] GenesisFile genesis_file();
  [[nodiscard]] const RuleBook& book() const { return book_; }
  [[nodiscard]] Ledger& ledger() { return *ledger_; }
  [[nodiscard]] Storage& state() { return state_; }
  [[nodiscard]] Storage& index() { return index_; }
  [[nodiscard]] std::uint64_t time_ms() const { return time_ms_; }
  void set_time_ms(std::uint64_t time_ms) { time_ms_ = time_ms; }
  void advance_ms(std::uint64_t by_ms) { time_ms_ += by_ms; }

  [[nodiscard]] Bytes record_bytes(const RecordSpec& spec);
  [[nodiscard]] EnvelopePtr envelope(const std::vector<RecordSpec>& records);
  // The records, bound to the state that each would find now, after those before it.
  [[nodiscard]] std::vector<RecordSpec> reviewed(std::vector<RecordSpec> records);
  // One block with these envelopes.
  ExecutedBlock execute(const std::vector<EnvelopePtr>& bodies);
  // The step to rules 2, from now on, with the officers of these organisations.
  [[nodiscard]] proto::RulesInForce signed_rules(const std::vector<std::string>& organisations,
                                                 std::uint32_t number = 2);
  // Takes it, with all who are needed.
  ExecutedBlock step_to_rules_2();
  // Upgrades to rules_from(number), through resolutions of the voters' owners and the regulator. Each advances ledger
  // time by the activation lead, if the profile has one.
  void upgrade_to(std::uint32_t number);
  // A configuration block, or a recovery.
  ExecutedBlock configure(const proto::Configuration& configuration);
  // One block with one record; its outcome.
  Error submit(const RecordSpec& spec);
  // As submit(); the record's id, whatever came out.
  Digest submit_for_id(const RecordSpec& spec, Error* outcome = nullptr);

  template <class Fields>
  [[nodiscard]] std::optional<Fields> read(const SubjectKey& key) {
    auto subject = ledger_->subject(key);
    if (!subject || !*subject) return std::nullopt;
    Fields fields;
    if (!fields.ParseFromString((*subject)->fields)) return std::nullopt;
    return fields;
  }
  // What keeps an organisation from leaving.
  [[nodiscard]] std::uint64_t open_items(const std::string& name) {
    return read<proto::OpenItemsState>(open_items_key(oid(name)))
        .value_or(proto::OpenItemsState())
        .open_items();
  }
  // An organisation as genesis or a decision takes it, with keys out of its name; oid() knows it from now on.
  [[nodiscard]] proto::GenesisOrganisation organisation_entry(const std::string& name, const std::string& oid,
                                                              const std::vector<proto::OrgKind>& kinds,
                                                              const std::string& registrar_code);
  // A node with keys of its own name, "node-<id>".
  [[nodiscard]] proto::Member member(unsigned node_id, proto::MemberRole role, const std::string& owner);
  [[nodiscard]] const std::vector<Block>& blocks() const { return blocks_; }
  // The signed checkpoint of the log as it is now, by these voters' cosigning keys and
  // the log key of the first of them; empty: all.
  [[nodiscard]] std::string final_note(const std::vector<unsigned>& cosigners = {});
  // Opens the ledger again from its storages, or from nothing with every block executed anew.
  void reopen();
  // Keeps the chain as it is, for rewind() to come back to: any number of ways on from one state.
  void keep();
  void rewind();
  [[nodiscard]] std::unique_ptr<Ledger> replay(Storage& state, Storage& index) const;

 private:
  ExecutedBlock execute(std::vector<EnvelopePtr> bodies, Bytes configuration, BlockKind kind);
  [[nodiscard]] proto::Record record_of(const RecordSpec& spec, std::uint64_t number);
  void export_to(const std::string& folder);
  [[nodiscard]] static std::string node_name(unsigned node_id) {
    return node_id == 1 ? "node" : "node-" + std::to_string(node_id);
  }

  std::map<std::string, crypto::SigningKey> keys_;
  std::map<std::string, std::string> oids_;
  std::unique_ptr<Genesis> genesis_;
  MemoryStorage state_;
  MemoryStorage index_;
  std::unique_ptr<Ledger> ledger_;
  std::vector<Block> blocks_;
  std::uint64_t time_ms_;
  std::size_t kept_blocks_ = 0;
  std::uint64_t kept_time_ms_ = 0;
  const RuleBook& book_;
  unsigned voters_;
  std::uint64_t nonce_ = 0;
};

// Throws what the outcome says, where a test's preparation must succeed.
void require_ok(const Error& outcome);

}  // namespace circula::ledger::testing
