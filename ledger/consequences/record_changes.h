// The subjects that one record of a dry run has changed, and the consequences found in them so far.
//
// Invariants: 1. a consequence follows from changed subjects, never from a record's type, so a new type has those of the
// subjects that it changes; 2. it lists every private subject that its values come from.
#pragma once

#include <boost/json/array.hpp>
#include <set>

#include "ledger/consequences/consequence.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

class SubscriptionFinder;

template <class Fields>
struct Changed {
  SubjectKey key;
  bool is_new = false;
  Fields before = {};  // empty if new
  Fields after = {};
};

struct RecordChanges {
  struct Row {
    SubjectKey key;
    std::optional<std::string> before;
  };

  Execution& now;                     // reads the state after the record
  SubscriptionFinder& subscriptions;  // in that state
  ShortId record;
  std::set<std::string> signers;  // the organisations that have signed or must sign
  std::vector<Row> rows = {};
  std::vector<Consequence> found = {};

  template <class Fields>
  [[nodiscard]] std::vector<Changed<Fields>> of() const {
    std::vector<Changed<Fields>> changed;
    for (const Row& row : rows) {
      const SubjectFields* type = now.rules().find_subject_fields(row.key);
      if (type == nullptr || type->fields() != Fields::descriptor()) continue;
      Changed<Fields>& one = changed.emplace_back(Changed<Fields>{row.key, !row.before});
      if (row.before) one.before.ParseFromString(*row.before);
      one.after = now.must_read<Fields>(row.key);
    }
    return changed;
  }

  void add(Consequence::Kind kind, std::string_view code, const SubjectKey& subject,
           boost::json::object values = {}) {
    found.push_back({kind, code, {subject}, std::move(values)});
  }
};

// The part of a key at this position; 0 is the kind.
[[nodiscard]] std::string key_part(const SubjectKey& key, std::size_t position);

// Each adds its consequences to `changes.found`.
void find_money(RecordChanges& changes);
void find_counts(RecordChanges& changes);
void find_replaced_values(RecordChanges& changes);
void find_irreversible(RecordChanges& changes);
void find_paid_terms(RecordChanges& changes);
void find_remaining_freezes(RecordChanges& changes);
void find_unfrozen_titles(RecordChanges& changes);

}  // namespace circula::ledger
