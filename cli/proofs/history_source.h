// The histories of several subjects as of one block, from a node or from the proofs in a document.
//
// The first bundle fixes the block. A later bundle may be newer, so its events are cut at that block.
// Thread rule: one thread.
#pragma once

#include <boost/json/object.hpp>
#include <map>
#include <string>
#include <vector>

#include "cli/proofs/dated_proof.h"
#include "client/proofs/proven_entries.h"

namespace circula::cli {

struct SubjectEvent {
  ledger::HistoryRow row;
  std::uint64_t type = 0;
  boost::json::object fields = {};  // as the API shows them, without defaults
};

struct SubjectHistory {
  bool exists = false;  // it may have no events before the cutoff
  std::vector<SubjectEvent> events = {};
  std::string current_name = {};  // of an organisation, at the time of its proof

  // Empty if there is no such event.
  [[nodiscard]] const boost::json::object& first() const;
  [[nodiscard]] const boost::json::object& last() const;
  // The names of an organisation, asset or product, by the entry that gave them.
  [[nodiscard]] std::map<std::uint64_t, std::string> names() const;
};

class HistorySource {
 public:
  virtual ~HistorySource() = default;

  // Each subject is read once. The result is valid as long as the source.
  [[nodiscard]] Result<const SubjectHistory*> history(const ledger::SubjectKey& subject);
  // "as-…" or "pd-…", for an id whose prefix is unreliable.
  [[nodiscard]] Result<std::string> title_id(const std::string& id);
  // Of an organisation's code or a title's id. Empty if the node withholds its name.
  [[nodiscard]] Result<const SubjectHistory*> named(const std::string& id);
  // E_PROOF unless the result covers the question.
  [[nodiscard]] virtual Result<ledger::EntryProofs> entries(const EntriesQuestion& question) = 0;

  // These require that a history has been read.
  [[nodiscard]] const ledger::Bundle& first_bundle() const { return first_.value(); }
  [[nodiscard]] const ledger::BlockEntry& block() const { return first_.value().block.entry; }
  [[nodiscard]] Cutoff cutoff() const { return cutoff_of(first_.value()); }

 protected:
  [[nodiscard]] virtual Result<SubjectHistory> read(const ledger::SubjectKey& subject) = 0;
  // E_PROOF if the bundle is older than the first one.
  [[nodiscard]] Result<SubjectHistory> cut_at_block(const ledger::Bundle& bundle,
                                                    const ledger::BundleFacts& facts);

  std::optional<ledger::Bundle> first_;

 private:
  std::map<ledger::SubjectKey, SubjectHistory> histories_;
};

// The key of a subject of this kind: "asset/<hex>" for "asset" and "as-…". Other ids are used unchanged.
[[nodiscard]] ledger::SubjectKey key_of(std::string_view kind, const std::string& id);
[[nodiscard]] ledger::SubjectKey title_subject(const std::string& id);

// Reads the verified proofs of a document, which must outlive it. The first bundle's question applies to all.
class EmbeddedHistories final : public HistorySource {
 public:
  void add(const ledger::BundleVerdict& verdict);
  void add(const ledger::EntryProofs& proofs);
  [[nodiscard]] Result<ledger::EntryProofs> entries(const EntriesQuestion& question) override;

 private:
  [[nodiscard]] Result<SubjectHistory> read(const ledger::SubjectKey& subject) override;

  std::map<ledger::SubjectKey, const ledger::BundleVerdict*> bundles_;
  ledger::EntryProofs entries_;
};

}  // namespace circula::cli
