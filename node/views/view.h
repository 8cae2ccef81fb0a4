// What a node keeps for its readers beside the ledger: rows that are made from subjects, such as an index of
// what names an organisation, or the figures of a month.
//
// To add one
//  1. implement View in this room. What it asks of the node beside the ledger it is handed as functions;
//  2. give its rows a first byte of their own, in the table of node/views/follower.h;
//  3. add it to views_of() in node/api/api.cpp;
//  4. answer its route by when_followed() (node/api/context.h): that handler gets the rows when they have all
//     that is final, on a read queue.
//
// Thread rule: note() runs on the follower's thread, and never beside a reader. Readers run beside each other.
//
// Invariants of what a view is told
//  1. each subject of the kinds that it follows, at least once, and again after each entry that changed it;
//  2. always as the subject stands now: what lay between two calls is not seen, and the same may come again.
//     So a view that adds up keeps what it has added for each subject, and takes that back first;
//  3. each effect at least once, through Change::each_new_effect();
//  4. rows that it publishes are seen at once by rows.get() and rows.scan(). They reach the disk together
//     with the cursor: after a crash both are those of some earlier moment.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include "ledger/format/subject.h"
#include "ledger/state/log_index.h"
#include "ledger/storage/write_behind.h"

namespace circula::node::views {

// A subject that is new or has changed. Its version is subject.count(), its newest entry
// subject.newest_entry.
struct Change {
  const ledger::SubjectKey& key;
  const ledger::Subject& subject;
  const ledger::LogIndex& index;
  bool is_new = false;  // certainly the first that any view is told of it: no row is there to take back
  const std::vector<ledger::HistoryRow>* new_effects = nullptr;  // null: its whole history is new
  mutable std::unique_ptr<google::protobuf::Message> parsed = {};

  // Ledger time of its newest entry; reads two rows of index/.
  [[nodiscard]] ledger::Result<std::uint64_t> time_ms() const;

  // The effects of which the views have not been told, in order.
  [[nodiscard]] ledger::Result<void> each_new_effect(
      const std::function<void(const ledger::HistoryRow&)>& visit) const;

  // Parsed once for all views. Valid until a call with another type.
  template <class Message>
  [[nodiscard]] const Message& fields() const {
    if (dynamic_cast<const Message*>(parsed.get()) == nullptr) {
      parsed = std::make_unique<Message>();
      parsed->ParseFromString(subject.fields);
    }
    return static_cast<const Message&>(*parsed);
  }
};

class View {
 public:
  virtual ~View() = default;

  // Its name and the version of its rows, such as "market 3". After a change all views are made again.
  [[nodiscard]] virtual std::string_view version() const = 0;
  [[nodiscard]] virtual bool follows(ledger::SubjectKind kind) const = 0;
  // False spares reading a subject that has only its first effect.
  [[nodiscard]] virtual bool follows_new(ledger::SubjectKind kind) const { return follows(kind); }
  // An error is one of the storage: the view is told again, when the rows can be read. After a rule fault
  // (rule_fault.h) it is not.
  [[nodiscard]] virtual ledger::Result<void> note(const Change& change, ledger::WriteBehind& rows) = 0;
};

}  // namespace circula::node::views
