#include "ledger/audit/pledge_patterns.h"

#include <fmt/core.h>

#include <set>

#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/pledges/pledge.h"

namespace circula::ledger {

void PledgePatterns::entry(const AuditedEntry& entry, AuditFindings&) {
  each_effect(entry, {"right/", "pledge/"}, [&](const SubjectKey& key, const Effect& effect) {
    const auto add_moves = [&](const auto& move) {
      for (const proto::Holder& to : move.to())
        moves_[key].push_back({entry.index, seconds_of(entry), move.from(), to.oid()});
    };
    if (effect.type == kEffectRightTransferred) add_moves(read_effect<proto::RightTransferred>(effect));
    if (effect.type == kEffectRightSurrendered) add_moves(read_effect<proto::RightSurrendered>(effect));
    if (effect.type != kEffectPledge) return;
    auto pledge = read_effect<proto::PledgeState>(effect);
    if (pledge.status() == proto::PLEDGE_STATUS_OPEN) {
      open_.try_emplace(key, Opened{entry.index, entry.height, std::move(pledge)});
    } else {
      open_.erase(key);
    }
  });
}

void PledgePatterns::finish(const Ledger& ledger, AuditFindings& findings) {
  using Pledge = const decltype(open_)::value_type*;
  std::map<std::string, std::vector<Pledge>> by_title;
  std::set<std::string> lists;
  for (const auto& pledge : open_) {
    const std::string& subject = pledge.second.state.subject();
    by_title[subject].push_back(&pledge);
    const auto title = ledger_fields<proto::TitleState>(ledger, "title/" + id_in_field(subject));
    lists.insert({title.data(), title.grouped()});
  }
  lists.erase("");
  const auto entry_of = [](Pledge pledge) { return pledge->second.entry; };
  std::map<std::uint64_t, std::pair<Pledge, Pledge>> repeated;  // by entry: a pledge, and an earlier one
  for (const std::string& list : lists) {
    const auto data = ledger_fields<proto::DataState>(ledger, "data/" + id_in_field(list));
    std::vector<Pledge> pledges;
    for (const std::string& asset : data.assets()) pledges.append_range(by_title[asset]);
    std::ranges::sort(pledges, {}, entry_of);
    for (const Pledge later : pledges) {
      const auto earlier = std::ranges::find_if(
          pledges, [&](Pledge one) { return one->second.state.subject() != later->second.state.subject(); });
      if (earlier != pledges.end() && entry_of(*earlier) < entry_of(later))
        repeated.try_emplace(entry_of(later), later, *earlier);
    }
  }
  for (const auto& [entry, pair] : repeated) {
    const auto [later, earlier] = pair;
    findings.observe("pledged_twice", later->second.height,
                     fmt::format("{} opened {} while {} of {} was open on another title to the same data",
                                 later->second.state.holder(), later->first, earlier->first,
                                 earlier->second.state.holder()),
                     entry);
  }
}

void PledgePatterns::observe_round_trips(const Groups& groups, AuditFindings& findings) const {
  constexpr Seconds kWithinS = 365 * kSecondsPerDay;
  for (const auto& [key, opened] : open_) {
    const proto::PledgeState& pledge = opened.state;
    const auto is_inside = [&](const std::string& oid) {
      return oid == pledge.holder() || (groups.contains(oid) && groups.contains(pledge.holder()) &&
                                        groups.of(oid) == groups.of(pledge.holder()));
    };
    const SubjectKey right = right_key(id_in_field(pledge.subject()), right_letter(pledge.right()));
    const Move* left = nullptr;
    for (const Move& move : moves_.value_or_empty(right)) {
      if (move.entry > opened.entry || move.time_s < pledge.opened_at_s() - kWithinS) continue;
      if (left == nullptr && is_inside(move.from) && !is_inside(move.to)) left = &move;
      if (left == nullptr || is_inside(move.from) || !is_inside(move.to)) continue;
      findings.observe(
          "round_trip", opened.height,
          fmt::format("{} opened {} after shares of that right left its group on {} and entered it on {}",
                      pledge.holder(), key, day_key(left->time_s), day_key(move.time_s)),
          opened.entry);
      break;
    }
  }
}

}  // namespace circula::ledger
