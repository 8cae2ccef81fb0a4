// Decisions of the members as the ledger has them: those about nodes (subjects decision/…, records 37 of
// version 1) and all others (resolution/…, version 2).
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "cli/consortium/council.h"
#include "cli/summaries/decision_view.h"
#include "client/nodes/names.h"

namespace circula::cli {

struct Decision {
  enum class Status : std::uint8_t {
    kOpen,
    kEnacted,
    kVetoed,
    kExpired,   // it was proposed too long ago
    kOutdated,  // what it was made from has changed, so that it cannot count any more
  };
  std::string id;             // 32 hex digits
  std::uint32_t version = 1;  // of its records
  Status status = Status::kOpen;
  UserMessage why;  // of a veto, or what has changed
  std::string vetoed_by;
  std::string proposed_by;
  std::uint64_t proposed_at_ms = 0;
  std::uint64_t window_ends_ms = 0;
  std::vector<std::string> agreed;
  DecisionText text;
  Demand demand;

  [[nodiscard]] bool is_open() const { return status == Status::kOpen; }
};

// In the order in which they were proposed.
[[nodiscard]] Result<std::vector<Decision>> all_decisions(NodeClient& client, const Council& council,
                                                          const NameOf& name);
// By the record that proposed it, its id, or the beginning of that. E_USAGE, E_NOT_FOUND.
[[nodiscard]] Result<Decision> find_decision(NodeClient& client, const Council& council, const NameOf& name,
                                             const std::string& text);
// What the node tells of a decision gives way to what the record says that proposed it.
[[nodiscard]] Result<void> read_proposal(NodeClient& client, const Council& council, const NameOf& name,
                                         Decision& decision);
// Asks the node whether an open decision can still count: kOutdated when not.
[[nodiscard]] Result<void> look_whether_outdated(NodeClient& client, Names& names, const Council& council,
                                                 Decision& decision);

// Who has agreed, who is missing, and when it counts at the earliest; or how it has ended. Rows with this
// margin.
[[nodiscard]] std::string state_rows(const Decision& decision, const Council& council, Names& names,
                                     const NameOf& name, std::size_t margin, std::size_t width);
[[nodiscard]] boost::json::object decision_json(const Decision& decision, const Council& council,
                                                Names& names);

// One line for each emergency stop in force at this ledger time.
[[nodiscard]] Result<std::string> active_stops_text(NodeClient& client, std::uint64_t time_ms);

// A labelled row that lines up with state_rows().
[[nodiscard]] std::string decision_row(const std::string& label, const std::string& text, std::size_t margin,
                                       std::size_t width);

}  // namespace circula::cli
