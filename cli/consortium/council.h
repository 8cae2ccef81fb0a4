// Who decides about the chain as a node has it now: who is missing until enough agree, and when it counts
// then. The rules are those of ledger/members/quorum.h.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "client/nodes/names.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/format/membership.h"

namespace circula::cli {

struct Council {
  struct Voter {
    std::uint32_t node_id = 0;
    std::string oid;
    bool is_exchange = false;
    bool counts = false;  // of an active exchange, bank or node operator
  };
  ledger::proto::Configuration members;
  std::uint64_t members_version = 0;  // of config/voters
  std::vector<Voter> voters;          // in the order of their nodes
  std::vector<std::string> vetoers;   // active regulators that may object
  std::uint32_t finality_extra = 0;
  std::uint64_t veto_window_ms = 0;
  std::uint64_t open_ms = 0;                                // how long a decision stays open
  std::uint64_t time_ms = 0;                                // of the next block, as far as is known
  std::function<bool(const std::string& oid)> is_exchange;  // valid as long as `names`

  [[nodiscard]] static Result<Council> now(Names& names);
};

// Whose agreement a decision takes.
struct Demand {
  std::vector<std::string> owners;  // each of them
  std::uint32_t voters = 0;         // so many
  bool only_exchanges = false;      // of the voters
  std::string apart_from;           // whose own vote does not count
  bool regulator = false;           // one of them
  bool counts_suspended = false;    // voters of suspended organisations
  bool may_be_vetoed = false;
  std::string recused;       // cannot veto, because the proposal is about it
  bool is_attested = false;  // one regulator that agrees ends the time to object
};
[[nodiscard]] Demand demand_of(const Council& council, const ledger::proto::Proposal& proposal);
[[nodiscard]] Demand demand_of(const Council& council, const ledger::MemberDifference& change, bool silent);

struct Missing {
  std::vector<std::string> owners;  // each of them
  std::uint32_t voters = 0;         // so many of these
  std::vector<std::string> of;
  bool regulator = false;

  [[nodiscard]] bool empty() const { return owners.empty() && voters == 0 && !regulator; }
};
[[nodiscard]] Missing missing(Names& names, const Council& council, const Demand& demand,
                              const std::vector<std::string>& agreed);
// "@exchange-c; 1 more of the voters @exchange-b and @exchange-d; a regulator"
[[nodiscard]] std::string missing_text(const Missing& missing, Names& names);
[[nodiscard]] boost::json::object missing_json(const Missing& missing);

// Those who agree already, and as many more as are needed; of the voters `last` come last.
[[nodiscard]] std::vector<std::string> enough_signers(Names& names, const Council& council,
                                                      const Demand& demand, std::vector<std::string> agreed,
                                                      const std::vector<std::string>& last = {});

// "at once", "as soon as they agree" when somebody is missing, or from when on, and why.
[[nodiscard]] UserMessage earliest_text(Names& names, const Council& council, const Demand& demand,
                                        const std::vector<std::string>& agreed, std::uint64_t window_ends_ms);

// "@exchange-a, @exchange-b, @exchange-c"
[[nodiscard]] std::string names_text(Names& names, const std::vector<std::string>& oids);
// Once, in the order in which they came.
void add_once(std::vector<std::string>& list, const std::string& oid);

}  // namespace circula::cli
