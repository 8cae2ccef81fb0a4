#include "ledger/state/registry.h"

#include <algorithm>

namespace circula::ledger {

SubjectStake nothing_at_stake(Execution&, const SubjectKey&) { return {}; }

SubjectStake title_at_stake(Execution&, const SubjectKey& key) {
  return {std::string(first_id_in(key).text())};
}

const RecordType* Rules::find_record_type(std::uint32_t number, std::uint32_t version) const {
  for (const Family* family : families_) {
    for (const RecordType& type : family->records) {
      if (type.number == number && type.version == version) return &type;
    }
  }
  return nullptr;
}

const EffectType* Rules::find_effect_type(std::uint16_t number) const {
  for (const Family* family : families_) {
    for (const EffectType& type : family->effects) {
      if (type.number == number) return &type;
    }
  }
  return nullptr;
}

const SubjectFields* Rules::find_subject_fields(std::string_view key) const {
  const std::optional<SubjectKind> kind = find_kind(key);
  for (const Family* family : families_) {
    for (const SubjectFields& row : family->subjects) {
      if (row.kind == kind && key.starts_with(row.key_prefix) &&
          (row.parts == 0 || row.parts == std::ranges::count(key, '/')))
        return &row;
    }
  }
  return nullptr;
}

const SubjectFields* Rules::find_subject_fields(const google::protobuf::Descriptor& fields) const {
  for (const Family* family : families_) {
    for (const SubjectFields& row : family->subjects) {
      if (row.fields() == &fields) return &row;
    }
  }
  return nullptr;
}

bool Rules::has_subjects(SubjectKind kind) const {
  return std::ranges::any_of(families_, [kind](const Family* family) {
    return std::ranges::find(family->subjects, kind, &SubjectFields::kind) != family->subjects.end();
  });
}

std::set<DueRow> Rules::due_rows(const SubjectKey& key, const std::string& fields,
                                 const google::protobuf::Message* parsed) const {
  std::set<DueRow> rows;
  // Every record spends its id, which has no deadline.
  const SubjectFields* known = key.starts_with("replay/") ? nullptr : find_subject_fields(key);
  if (known == nullptr) return rows;
  for (const Family* family : families_) {
    for (const DueRule& rule : family->due_rules) {
      for (const DueTime& time : rule.times) {
        if (time.fields != known->fields) continue;  // the same function, or another message
        auto [times, owner] = time.of(fields, parsed);
        if (!has(Feature::kFairShares)) owner.clear();
        for (const std::uint64_t time_ms : times) rows.insert({time_ms, key, rule.number, owner});
      }
    }
  }
  return rows;
}

const DueRule* Rules::find_due_rule(std::uint16_t number) const {
  for (const Family* family : families_) {
    for (const DueRule& rule : family->due_rules) {
      if (rule.number == number) return &rule;
    }
  }
  return nullptr;
}

const Rules* RuleBook::find(std::uint32_t number) const {
  const auto found = std::ranges::find(rules_, number, &Rules::number);
  return found == rules_.end() ? nullptr : *found;
}

namespace {

// Of the newest rules that have it.
template <class Find>
auto find_newest(std::span<const Rules* const> all, const Find& find) -> decltype(find(*all.front())) {
  for (auto rules = all.rbegin(); rules != all.rend(); ++rules) {
    if (const auto* found = find(**rules)) return found;
  }
  return nullptr;
}

}  // namespace

const RecordType* RuleBook::find_record_type(std::uint32_t number, std::uint32_t version) const {
  return find_newest(rules_, [=](const Rules& rules) { return rules.find_record_type(number, version); });
}

const EffectType* RuleBook::find_effect_type(std::uint16_t number) const {
  return find_newest(rules_, [=](const Rules& rules) { return rules.find_effect_type(number); });
}

const SubjectFields* RuleBook::find_subject_fields(std::string_view key) const {
  return find_newest(rules_, [=](const Rules& rules) { return rules.find_subject_fields(key); });
}

const DueRule* RuleBook::find_due_rule(std::uint16_t number) const {
  return find_newest(rules_, [=](const Rules& rules) { return rules.find_due_rule(number); });
}

}  // namespace circula::ledger
