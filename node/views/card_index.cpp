// The index is in memory, because every query intersects and counts its facets.
#include "node/views/card_index.h"

#include <algorithm>
#include <tuple>

namespace circula::node::views {
namespace {

// A buyer who selects several assessments requires all of them.
bool is_cumulative_facet(std::string_view name) { return name == "assessed" || name == "standard"; }

ledger::Seconds end_of(const proto::BrowseCard& card) { return card.to_s() == 0 ? INT64_MAX : card.to_s(); }

// Lasts until the year 2106.
std::uint32_t short_time(ledger::Seconds time_s) {
  return static_cast<std::uint32_t>(std::clamp<ledger::Seconds>(time_s, 0, UINT32_MAX));
}

}  // namespace

class CardIndex::Search {
 public:
  Search(const CardIndex& index, const BrowseQuery& query) : index_(index), query_(query) {
    for (Position at = 0; const Presence& card : index.presences_)
      candidates_[at++] = card.from_s <= now_ && now_ < card.until_s &&
                          card.is_entry == query.wants_entries &&
                          (query.with_unpublished || !card.is_unpublished);
    for (const Position card : index.withheld(query.withholding)) candidates_.reset(card);
    for (const std::string& term : query.terms) candidates_ &= with_term(term);
    for (const auto& [name, values] : query.filters) require_values(name, values);
  }

  [[nodiscard]] BrowseResult result() const {
    BrowseResult result;
    const NumberSet matches = matches_without({});
    result.total = matches.count();
    const std::size_t end = std::min(result.total, query_.offset + query_.limit);
    std::size_t rank = 0;
    for (const Position card : index_.sorted(query_.order)) {
      if (rank == end) break;
      if (matches[card] && rank++ >= query_.offset) result.hits.push_back(hit(card));
    }
    for (const auto& facet : index_.facets_) result.facets[facet.first] = options(facet.first);
    for (const auto& filter : query_.filters) {
      if (!result.facets.contains(filter.first)) result.facets[filter.first] = options(filter.first);
    }
    return result;
  }

 private:
  [[nodiscard]] const FacetValues& values_of(const std::string& facet) const {
    static const FacetValues none;
    const auto found = index_.facets_.find(facet);
    return found == index_.facets_.end() ? none : found->second;
  }

  [[nodiscard]] NumberSet widened(NumberSet cards) const {
    cards.resize(candidates_.size());
    return cards;
  }

  [[nodiscard]] NumberSet with_term(const std::string& term) const {
    NumberSet found = widened({});
    index_.words_.find(term, found);
    for (const auto& [oid, owner] : index_.owners_) {
      if (owner.cards.empty() || owner.name.find(term) == std::string::npos) continue;
      for (const Position card : owner.cards) found.set(card);
    }
    return found;
  }

  void add_cards(const FacetValue& value, NumberSet& cards) const {
    if (!value.bits.empty()) cards |= widened(value.bits);
    for (const Posting& posting : value.postings) {
      if (now_ < posting.until_s) cards.set(posting.card);
    }
  }

  void require_values(const std::string& facet, const std::set<std::string>& selected) {
    const FacetValues& values = values_of(facet);
    NumberSet found = widened({});
    for (const std::string& name : selected) {
      const auto value = values.find(name);
      if (value != values.end()) add_cards(value->second, found);
      if (!is_cumulative_facet(facet)) continue;
      candidates_ &= found;
      if (value == values.end()) return;
      found.reset();
    }
    if (!is_cumulative_facet(facet)) alternatives_[facet] = std::move(found);
  }

  [[nodiscard]] NumberSet matches_without(const std::string& ignored_facet) const {
    NumberSet matches = candidates_;
    for (const auto& [facet, cards] : alternatives_) {
      if (facet != ignored_facet) matches &= cards;
    }
    return matches;
  }

  [[nodiscard]] std::ptrdiff_t count_among(const NumberSet& matches, const FacetValue& value) const {
    const auto listed = std::ranges::count_if(value.postings, [&](const Posting& posting) {
      return static_cast<int>(matches[posting.card]) & static_cast<int>(now_ < posting.until_s);
    });
    return listed +
           static_cast<std::ptrdiff_t>(value.bits.empty() ? 0 : (widened(value.bits) &= matches).count());
  }

  [[nodiscard]] BrowseHit hit(Position card) const {
    const Summary& summary = index_.summaries_[card];
    std::map<std::string, ledger::SubjectKey> by_kind;
    for (const auto& [key, attestation] : index_.versions_.at(summary.version).attestations) {
      for (const std::string& facet : attestation.facets()) {
        if (query_.now < end_of(attestation) && facet.starts_with("assessed:")) by_kind.emplace(facet, key);
      }
    }
    BrowseHit hit{summary.key, {}};
    for (const auto& [facet, key] : by_kind) hit.attestations.push_back(key);
    return hit;
  }

  [[nodiscard]] std::vector<FacetOption> options(const std::string& facet) const {
    const NumberSet matches = matches_without(facet);
    const auto filter = query_.filters.find(facet);
    std::set<std::string> selected =
        filter == query_.filters.end() ? std::set<std::string>() : filter->second;
    std::vector<std::pair<std::ptrdiff_t, std::string_view>> ranked;  // the count is negated
    const FacetValues& values = values_of(facet);
    for (const auto& [value, cards] : values) {
      const std::ptrdiff_t count = count_among(matches, cards);
      if (count != 0 || selected.contains(value)) ranked.emplace_back(-count, value);
    }
    for (const std::string& value : selected) {
      if (!values.contains(value)) ranked.emplace_back(0, value);
    }
    if (ranked.size() > kOptionsMax) {
      std::ranges::nth_element(ranked, ranked.begin() + kOptionsMax);
      const auto is_dropped = [&](const auto& one) { return !selected.contains(std::string(one.second)); };
      ranked.erase(std::remove_if(ranked.begin() + kOptionsMax, ranked.end(), is_dropped), ranked.end());
    }
    std::ranges::sort(ranked);
    std::vector<FacetOption> options;
    options.reserve(ranked.size());
    for (const auto& [count, value] : ranked)
      options.push_back({std::string(value), static_cast<std::size_t>(-count)});
    return options;
  }

  const CardIndex& index_;
  const BrowseQuery& query_;
  const std::uint32_t now_ = short_time(query_.now);
  NumberSet candidates_ = NumberSet(index_.presences_.size());  // pass all but the alternatives
  std::map<std::string, NumberSet> alternatives_;               // by facet: the cards with any selected value
};

void CardIndex::FacetValue::add(Position card) {
  constexpr std::size_t kBitsPerPosting = 8 * sizeof(Posting);
  if (bits.empty() && (postings.size() < kBitsPerPosting || postings.size() * kBitsPerPosting < card))
    return add_until(card, UINT32_MAX);
  bits.resize(card + 1);
  bits.set(card);
  for (const Posting& earlier : std::exchange(postings, {})) bits.set(earlier.card);
}

void CardIndex::FacetValue::add_until(Position card, std::uint32_t until_s) {
  if (postings.empty() || postings.back().card != card) postings.push_back({card, 0});
  postings.back().until_s = std::max(postings.back().until_s, until_s);
}

void CardIndex::put(const ledger::SubjectKey& key, const proto::BrowseCard* card) {
  if (const auto earlier = positions_.extract(key)) {
    presences_[earlier.mapped()].until_s = 0;
    versions_[summaries_[earlier.mapped()].version].listings.erase(key);
  }
  if (card == nullptr) return;
  const auto position = static_cast<Position>(presences_.size());
  positions_[key] = position;
  const bool is_entry = key.starts_with("catalogue/");
  presences_.push_back(
      {short_time(card->from_s()), short_time(end_of(*card)), is_entry, card->is_unpublished()});
  summaries_.push_back({key, card->name(), card->currency(), card->version(), card->price_minor()});
  words_.add(position, card->name());
  words_.add(position, card->text());
  owners_[card->owner()].cards.push_back(position);

  const auto value_of = [this](const std::string& facet) -> FacetValue& {
    const std::size_t colon = facet.find(':');
    return facets_[facet.substr(0, colon)][facet.substr(colon + 1)];
  };
  for (const std::string& facet : card->facets()) value_of(facet).add(position);
  ProductVersion& version = versions_[card->version()];
  if (!is_entry) version.listings.insert(key);
  for (const auto& [id, attestation] : version.attestations) {
    for (const std::string& facet : attestation.facets())
      value_of(facet).add_until(position, short_time(end_of(attestation)));
  }
}

std::vector<ledger::SubjectKey> CardIndex::attest(const ledger::SubjectKey& key,
                                                  const proto::BrowseCard& card) {
  ProductVersion& version = versions_[card.version()];
  version.attestations[key] = card;
  return {version.listings.begin(), version.listings.end()};
}

void CardIndex::name_owner(const std::string& oid, std::string folded_name) {
  Owner& owner = owners_[oid];
  if (std::exchange(owner.name, std::move(folded_name)) == owner.name || owner.cards.empty()) return;
  const Lock lock(verdicts_mutex_);
  verdicts_ = {};
}

bool CardIndex::is_mostly_gone() const {
  constexpr std::size_t kGoneMin = 1'000;
  return presences_.size() > 2 * positions_.size() + kGoneMin;
}

std::vector<CardIndex::Position> CardIndex::withheld(const Withholding& withholding) const {
  if (!withholding.list) return {};
  const Lock lock(verdicts_mutex_);
  if (verdicts_.list != withholding.list) verdicts_ = {withholding.list};
  for (; verdicts_.checked < summaries_.size(); ++verdicts_.checked)
    verdicts_.withheld.push_back(verdicts_.checked);
  // A card can cease to be withheld without a change, because the verdict also depends on its product.
  std::erase_if(verdicts_.withheld, [&](Position card) {
    return presences_[card].until_s == 0 || !withholding.includes(summaries_[card].key);
  });
  return verdicts_.withheld;
}

bool CardIndex::precedes(BrowseOrder order, Position one, Position other) const {
  const Summary &a = summaries_[one], &b = summaries_[other];
  switch (order) {
    case BrowseOrder::kNewest:
      return std::tie(presences_[other].from_s, a.key) < std::tie(presences_[one].from_s, b.key);
    case BrowseOrder::kName:
      return std::tie(a.name, a.key) < std::tie(b.name, b.key);
    case BrowseOrder::kCheapest:
      return std::tie(a.currency, a.price_minor, a.key) < std::tie(b.currency, b.price_minor, b.key);
    case BrowseOrder::kDearest:
      break;
  }
  return std::tie(a.currency, b.price_minor, a.key) < std::tie(b.currency, a.price_minor, b.key);
}

std::span<const CardIndex::Position> CardIndex::sorted(BrowseOrder order) const {
  constexpr std::size_t kInsertedMax = 1'000;
  const auto by_order = std::bind_front(&CardIndex::precedes, this, order);
  const Lock lock(sorting_);
  std::vector<Position>& cards = sorted_.at(static_cast<std::size_t>(order));
  // An insertion moves many positions but reads few cards, whereas a merge would read them all.
  const bool is_far_behind = summaries_.size() > cards.size() + kInsertedMax;
  for (auto card = static_cast<Position>(cards.size()); card < summaries_.size(); ++card)
    cards.insert(is_far_behind ? cards.end() : std::ranges::upper_bound(cards, card, by_order), card);
  if (is_far_behind) std::ranges::sort(cards, by_order);
  return cards;
}

BrowseResult CardIndex::find(const BrowseQuery& query) const { return Search(*this, query).result(); }

}  // namespace circula::node::views
