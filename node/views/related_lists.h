// Lists of the subjects that name an organisation or an object, the newest change first: a list for each name
// and kind, and one with those alone that are open (ledger/state/task.h). A subject has one row for each name,
// so the whole list is read from two places. In the list of its own id, its first row stands in for that one.
//
// Rows, after 'r'. A key has no prefix here, and the id that it begins with is binary.
//   0 || u8 kind || key    twice: u64be(entry) || u8 waits || (u8 length || name)* || 0
//   1 || u8 length || name || u8 waits || u8 kind || u64be(~entry) || key    nothing
//
// Thread rule: as in view.h.
#pragma once

#include <compare>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ledger/format/subject.h"
#include "ledger/storage/write_behind.h"

namespace circula::node::views {

// An organisation's code, or the bytes of an object's id or of a digest.
using Name = std::string;

// The one that a part of a key is: a code, or 16 or 32 bytes in hexadecimal digits. Empty: none.
[[nodiscard]] Name name_in_key(std::string_view part);

// The name under which all subjects that can have tasks are listed. No code or id has this length.
inline constexpr std::string_view kWithTasks = "tasks";
// The same for duties, and for those of one obligor (ledger/state/task.h).
inline constexpr std::string_view kWithDuties = "duties";
[[nodiscard]] inline Name owed_by(const std::string& obligor) { return "duties/" + obligor; }
// The licences that an organisation has granted.
[[nodiscard]] inline Name granted_by(const std::string& licensor) { return "licensor/" + licensor; }
// Those that can have duties without a recall or a withdrawal of consent.
inline constexpr std::string_view kWithOwnDuties = "own duties";

[[nodiscard]] constexpr bool is_for_registrars(ledger::SubjectKind kind) {
  using enum ledger::SubjectKind;
  return kind == kAsset || kind == kProduct || kind == kTitleRequest || kind == kObjection;
}

struct RelatedList {
  Name name;
  ledger::SubjectKind kind{};
  bool waits = false;
};

// Where a subject stands in a list: the newest is the smallest.
struct RelatedPlace {
  std::uint64_t before_end = 0;  // ~ its newest entry
  ledger::SubjectKey key;
  auto operator<=>(const RelatedPlace&) const = default;
};

// In which lists a subject stands, and where.
struct ListPlaces {
  std::uint64_t entry = 0;
  bool waits = false;
  std::set<Name> names = {};
  bool operator==(const ListPlaces&) const = default;
};

struct RelatedSubject {
  ListPlaces newest;      // at its newest entry
  ListPlaces first = {};  // of a title, at its first entry (title_lists.h)
};

[[nodiscard]] ledger::Result<std::optional<RelatedSubject>> find_related(const ledger::WriteBehind& rows,
                                                                         const ledger::SubjectKey& key);
// Moves the subject from where it was found to where it belongs now.
void put_related(ledger::WriteBehind& rows, const ledger::SubjectKey& key, const RelatedSubject& before,
                 const RelatedSubject& now);
// Visits the subjects of all kinds under one name, those that wait first, until `visit` returns false.
[[nodiscard]] ledger::Result<void> each_named(
    const ledger::WriteBehind& rows, const Name& name,
    const std::function<bool(const ledger::SubjectKey&, bool waits)>& visit);
// The first `limit` of a list that stand after `after`.
[[nodiscard]] ledger::Result<std::vector<RelatedPlace>> related_places(
    const ledger::WriteBehind& rows, const RelatedList& list, const std::optional<RelatedPlace>& after,
    std::size_t limit);
[[nodiscard]] ledger::Result<bool> is_listed(const ledger::WriteBehind& rows, const RelatedList& list,
                                             const RelatedPlace& place);

}  // namespace circula::node::views
