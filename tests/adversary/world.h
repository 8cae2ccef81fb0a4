// The state of one search: a chain, its objects, the dishonest members and the holder of each key.
// Organisations are identified by oid, and objects by their 16 bytes.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/adversary/checked_chain.h"
#include "tests/ledger/market_draw.h"
#include "tests/search/extremes.h"

namespace circula::ledger::testing {

using Ids = std::vector<std::string>;
// One object for each subject prefix. Assets and products are also filed under "title".
using Focus = std::map<std::string, std::string>;

// How a valid record is taken to a limit, in a seed that explores limits.
enum class Push : std::uint8_t { kAtRandom, kLargestAmount, kLargestAmountRepeated };

struct Attempt {
  RecordSpec record;   // without keys
  Ids signers;         // the author first; organisations that the rules require are asked too
  bool honest = true;  // if not, the record gets only the signatures of keys that the coalition holds
  Push push = Push::kAtRandom;
};

// The extra dimensions that a seed explores.
struct Dimensions {
  bool limits;         // amounts, counts and sizes at their limits
  bool currencies;     // with 2, 0 and 3 decimals
  bool shared_blocks;  // several records in a block
};

class World {
 public:
  // The coalition has one member in a quarter of the seeds, and otherwise `colluders` (1 to 10).
  World(std::uint64_t seed, std::uint32_t rules, int colluders = 2);

  // Executes the record if it is valid, and then moves the focus to the objects that it changed.
  Error submit(Attempt attempt, Focus& focus);
  // Without an envelope if no key is available.
  [[nodiscard]] ChainStep sign(const Attempt& attempt);
  // Until close_block() or the next wait, valid records are only collected for one block.
  void open_block() { is_block_open_ = true; }
  [[nodiscard]] bool is_block_open() const { return is_block_open_; }
  void close_block();
  void wait_until(std::int64_t time_s);
  // Returns false if no deadline is that near.
  bool wait_for_deadline(std::int64_t within_days);
  // The currency of the next moves.
  [[nodiscard]] const std::string& currency() const { return currency_; }
  void switch_currency();
  // The names of the owner's valid keys that are available for an honest or a dishonest record.
  [[nodiscard]] std::vector<std::string> keys_of(const std::string& owner, bool honest = true,
                                                 int per_usage = 2);
  // Returns the name of a new key, which signs once the ledger has registered it.
  [[nodiscard]] std::string new_key(const std::string& owner, const std::string& holder);

  // Records are no longer pushed to limits, or signed by agents.
  void turn_honest();

  [[nodiscard]] const Ids& coalition() const { return coalition_; }
  [[nodiscard]] bool colludes(const std::string& oid) const;
  // In the order of their last change.
  [[nodiscard]] const Ids& objects(const std::string& kind) { return objects_[kind]; }
  // Prefers recently changed objects. Empty if there is none.
  [[nodiscard]] std::string pick(const std::string& kind);
  [[nodiscard]] unsigned serial() { return ++serial_; }

  [[nodiscard]] const Inventory& inventory();
  // The kinds of fields that valid records have taken to a limit, and the number of records repeated up to one.
  [[nodiscard]] const std::set<Extreme>& stretched() const { return stretched_; }
  [[nodiscard]] int repeated() const { return repeated_; }

  Dimensions dimensions;
  Draw draw;
  CheckedChain chain;
  int outdated_drafts = 0, floods = 0;  // see ambush.h

 private:
  struct HeldKey {
    std::string name, holder;
  };
  // Lets one of the author's agents try the record, whether or not its mandate covers it.
  [[nodiscard]] bool submit_as_agent(Attempt attempt, Focus& focus);
  void appoint_banks();
  // May stretch a field of the valid record, and may repeat it until the rules refuse.
  void push_to_limits(ChainStep& step, Push push);
  void note_changes(const std::vector<SubjectKey>& keys, Focus& focus);
  void note_change(const SubjectKey& key, Focus& focus);

  Ids coalition_;
  std::map<std::string, std::vector<HeldKey>> keys_;  // by owner
  std::map<std::string, Ids> objects_;
  Inventory inventory_;
  std::string currency_ = "CNY";
  bool is_block_open_ = false;
  std::set<Extreme> stretched_;
  int repeated_ = 0;
  unsigned serial_ = 100;  // above the numbers of organisations and nodes in genesis
};

}  // namespace circula::ledger::testing
