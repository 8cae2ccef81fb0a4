// The state of one search: a chain, its objects, the dishonest members and the holder of each key.
// Organisations are identified by oid, and objects by their 16 bytes.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/adversary/checked_chain.h"
#include "tests/ledger/market_draw.h"

namespace circula::ledger::testing {

using Ids = std::vector<std::string>;
// One object for each subject prefix. Assets and products are also filed under "title".
using Focus = std::map<std::string, std::string>;

struct Attempt {
  RecordSpec record;   // without keys
  Ids signers;         // the author first; organisations that the rules require are asked too
  bool honest = true;  // if not, the record gets only the signatures of keys that the coalition holds
};

class World {
 public:
  // The coalition has one member in a quarter of the seeds, and otherwise `colluders` (1 to 10).
  World(std::uint64_t seed, std::uint32_t rules, int colluders = 2);

  // Executes the record if it is valid, and then moves the focus to the objects that it changed.
  Error submit(Attempt attempt, Focus& focus);
  void wait_until(std::int64_t time_s);
  // The names of the owner's valid keys that are available for an honest or a dishonest record.
  [[nodiscard]] std::vector<std::string> keys_of(const std::string& owner, bool honest = true,
                                                 int per_usage = 2);
  // Returns the name of a new key, which signs once the ledger has registered it.
  [[nodiscard]] std::string new_key(const std::string& owner, const std::string& holder);

  [[nodiscard]] const Ids& coalition() const { return coalition_; }
  [[nodiscard]] bool colludes(const std::string& oid) const;
  // In the order of their last change.
  [[nodiscard]] const Ids& objects(const std::string& kind) { return objects_[kind]; }
  // Prefers recently changed objects. Empty if there is none.
  [[nodiscard]] std::string pick(const std::string& kind);
  [[nodiscard]] unsigned serial() { return ++serial_; }

  Draw draw;
  CheckedChain chain;

 private:
  struct HeldKey {
    std::string name, holder;
  };
  [[nodiscard]] ChainStep sign(const Attempt& attempt);
  // Lets one of the author's agents try the record, whether or not its mandate covers it.
  [[nodiscard]] bool submit_as_agent(Attempt attempt, Focus& focus);
  void note_change(const SubjectKey& key, Focus& focus);

  Ids coalition_;
  std::map<std::string, std::vector<HeldKey>> keys_;  // by owner
  std::map<std::string, Ids> objects_;
  unsigned serial_ = 100;  // above the numbers of organisations and nodes in genesis
};

}  // namespace circula::ledger::testing
