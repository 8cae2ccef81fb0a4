// The input of the guarantee checks: one entry with its effects decoded, and the facts that several checks need.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/audit/audit_grants.h"
#include "ledger/audit/guarantee_checker.h"

namespace circula::ledger {

class CheckedEntry {
 public:
  CheckedEntry(const AuditedEntry& entry, std::uint32_t rules);

  // Calls visit(subject key, fields) for each effect of the type.
  template <class Fields, class Visit>
  void each(std::uint16_t type, Visit&& visit) const {
    for (const auto& [key, effect] : effects_) {
      if (effect.type == type) visit(*key, read_effect<Fields>(effect));
    }
  }
  // The subjects that have an effect of one of the types.
  [[nodiscard]] std::vector<SubjectKey> subjects(std::initializer_list<std::uint16_t> types) const;
  [[nodiscard]] bool creates(const SubjectKey& key) const;

  [[nodiscard]] const AuditedEntry& audited() const { return entry_; }
  [[nodiscard]] std::int64_t time_s() const { return seconds_of(entry_); }
  // Whether the entry's rules predate the guarantees.
  [[nodiscard]] bool is_legacy() const { return is_legacy_; }

 private:
  const AuditedEntry& entry_;
  bool is_legacy_;
  std::vector<std::pair<const SubjectKey*, Effect>> effects_;
};

// The parts of account/<kind>/<oid>@<venue>, where a venue is <exchange>/<currency>.
struct AuditedAccount {
  explicit AuditedAccount(const SubjectKey& key);
  std::string kind, oid, venue;
};

// Ids and digests are hexadecimal, as in subject keys. A lookup of an unknown id returns an empty value.
class GuaranteeFacts {
 public:
  using Version = std::pair<std::string, std::uint32_t>;  // title id and version; 0 for an asset

  struct Title {
    SubjectKey key;
    std::string maker;
    std::string digest, group;  // of an asset's content
    bool certified = false;     // at any time
    std::uint32_t newest = 0;
    std::map<std::uint32_t, std::vector<Version>> inputs;  // by version; an asset's inputs are its sources
    void remember(AuditMemory& memory) { memory(key, maker, digest, group, certified, newest, inputs); }
  };
  struct Deal {
    Version sold;
    bool legacy = false;
    void remember(AuditMemory& memory) { memory(sold, legacy); }
  };

  void follow(const CheckedEntry& entry);
  void remember(AuditMemory& memory) { memory(titles_, deals_, grants_, banks_); }

  [[nodiscard]] const Title& title(const std::string& id) const;
  [[nodiscard]] const std::vector<Version>& inputs(const Version& version) const;
  // Whether two different titles cover the same data.
  [[nodiscard]] bool are_twins(const std::string& one, const std::string& other) const;
  [[nodiscard]] const Deal& deal(const std::string& contract) const;
  [[nodiscard]] const RunningGrants::OfTitle& grants(const std::string& title) const {
    return grants_.of(title);
  }
  [[nodiscard]] std::string bank(const std::string& venue, std::int64_t time_s) const;
  // The assets and product versions that the last entry created.
  [[nodiscard]] const std::vector<Version>& created() const { return created_; }

 private:
  void follow_titles(const CheckedEntry& entry);

  AuditTable<std::string, Title> titles_;
  AuditTable<std::string, Deal> deals_;
  RunningGrants grants_;
  std::map<std::string, std::map<std::int64_t, std::string>> banks_;  // by venue and first second in office
  std::vector<Version> created_;
};

[[nodiscard]] bool is_running_at(const proto::LicenceTerms& terms, std::int64_t time_s);
[[nodiscard]] bool permits_derivation(const proto::LicenceTerms& terms);

template <class Map>
[[nodiscard]] const typename Map::mapped_type& value_or_empty(const Map& map,
                                                              const typename Map::key_type& key) {
  static const typename Map::mapped_type empty{};
  const auto found = map.find(key);
  return found == map.end() ? empty : found->second;
}

}  // namespace circula::ledger
