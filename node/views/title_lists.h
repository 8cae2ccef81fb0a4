// The lists of assets and products, among the related lists (related_lists.h): of all, of each holder's, and of an
// owner's with one title or content, by which an import recognises them. A title's place is its first entry, so a reader
// that pages through a list misses none that changes meanwhile. It waits until it has ended.
//
// Thread rule: as in view.h.
#pragma once

#include "node/views/related_lists.h"
#include "node/views/view.h"

namespace circula::node::views {

// The titles in which the organisation holds a share, and its applications that have no certificate. Empty: all titles.
[[nodiscard]] inline Name titles_of(const std::string& oid) { return "titles/" + oid; }

// Whether the subject is an asset or a product, and not a product's version.
[[nodiscard]] bool is_title(const ledger::SubjectKey& key);

// Takes the holders from the rows of the title's rights, so call it again whenever one of those names others.
[[nodiscard]] ledger::Result<ListPlaces> title_places(const Change& title, const ListPlaces& before,
                                                      const ledger::WriteBehind& rows);

// For a key of node/imports/plan.h, concatenates the ids of at most two titles, which is enough to detect ambiguity.
// One that has ended is returned only if there is no other.
[[nodiscard]] ledger::Result<std::string> titled_objects(const ledger::WriteBehind& rows,
                                                         std::string_view key);

}  // namespace circula::node::views
