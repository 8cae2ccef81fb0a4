// A title's state and history, derived from the histories of its subjects (docs/reference/proofs.md, "Title extracts").
// `title`, `history`, the extract and `verify` all display this result. sdk/js/src/content/title_story.ts must derive
// the same.
#pragma once

#include <boost/json/object.hpp>
#include <map>
#include <string>
#include <vector>

#include "cli/proofs/history_source.h"
#include "ledger/assets/pledged_shares.pb.h"

namespace circula::cli {

struct StoryEvent {
  std::uint64_t entry = 0;
  std::string kind;                // a name from "story_events" in words.json
  std::string id = {};             // of the objection, regulatory order, pledge, licence or request
  boost::json::object facts = {};  // by the names in "story_facts"
  bool is_open = false;            // it still burdens the title at the story's time
  std::uint64_t time_ms = 0;
};

struct StoryRight {
  char letter = 0;
  std::vector<ledger::TitleLine> lines;

  [[nodiscard]] ledger::HolderShares holders() const {
    return lines.empty() ? ledger::HolderShares() : lines.back().after;
  }
};

struct TitleStory {
  std::string id;
  char right = 0;             // if the story is about one right only
  std::uint64_t time_ms = 0;  // the last moment that it covers
  Cutoff cutoff;
  std::string state;  // a name from "story_states"
  std::optional<Certificate> certificate;
  boost::json::object register_entry;  // the fields of title/<id>; empty under rules 1
  std::vector<StoryRight> rights;
  ledger::proto::PledgedState pledges;        // those in force, on any right
  std::vector<StoryEvent> events;             // in log order
  std::map<std::string, std::string> others;  // the applicants of other titles in force to the same data
  bool has_data = false;                      // only assets do
  bool is_salted = false;
  std::map<std::string, std::string> names;  // by organisation code or title id
  // For each organisation: its names by the entry that gave them, and its current one after all entries.
  std::map<std::string, std::map<std::uint64_t, std::string>> name_changes;
  std::map<std::uint64_t, ledger::ProvenEntry> entries;
};

// `subject` is the key of an asset, a product or a right, and is read first. E_NOT_FOUND if it does not exist.
[[nodiscard]] Result<TitleStory> title_story(HistorySource& source, const ledger::SubjectKey& subject);

}  // namespace circula::cli
