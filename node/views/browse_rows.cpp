#include "node/views/browse_rows.h"

#include <algorithm>
#include <tuple>
#include <unordered_map>

#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::node::views {
namespace {

using ledger::Result;
using proto::BrowseCard;

// The attestation behind each facet, by product version.
using AttestedFacets = std::unordered_map<std::string, std::map<std::string, ledger::SubjectKey>>;

ledger::Bytes card_row(std::string_view key) {
  ledger::Bytes row{'b'};
  crypto::put_bytes(row, key);
  return row;
}

Result<void> each_current_card(const ledger::WriteBehind& rows, const std::string& kind, ledger::Seconds now,
                               const std::function<void(std::string_view key, BrowseCard&)>& visit) {
  BrowseCard card;
  return rows.scan(ledger::KeyRange::prefix(card_row(kind + "/")), ledger::Direction::kForward,
                   [&](ledger::ByteView row, ledger::ByteView value) {
                     if (card.ParseFromArray(value.data(), static_cast<int>(value.size())) &&
                         card.from_s() <= now && (card.to_s() == 0 || now < card.to_s()))
                       visit(crypto::as_text(row.subspan(1)), card);
                     return true;
                   });
}

// A buyer who selects several assessments requires all of them.
bool is_cumulative_facet(std::string_view name) { return name == "assessed" || name == "standard"; }

bool is_of_facet(std::string_view facet, std::string_view name) {
  return facet.starts_with(name) && facet[name.size()] == ':';
}

bool passes_filter(const BrowseCard& card, const std::string& name, const std::set<std::string>& values) {
  const auto found = std::ranges::count_if(card.facets(), [&](const std::string& facet) {
    return is_of_facet(facet, name) && values.contains(facet.substr(name.size() + 1));
  });
  return is_cumulative_facet(name) ? found == std::ssize(values) : found > 0;
}

class CardMatcher {
 public:
  CardMatcher(const BrowseQuery& query, const AttestedFacets& attested)
      : query_(query), attested_(attested) {}

  void operator()(std::string_view key, BrowseCard& card) {
    if ((card.is_unpublished() && !query_.with_unpublished) || !has_terms(card)) return;
    const auto found = attested_.find(card.version());
    const auto* attested = found == attested_.end() ? nullptr : &found->second;
    if (attested != nullptr) {
      for (const auto& facet : *attested) card.add_facets(facet.first);
    }
    std::string_view failed;
    for (const auto& [name, values] : query_.filters) {
      if (passes_filter(card, name, values)) continue;
      if (!failed.empty() || is_cumulative_facet(name)) return;
      failed = name;
    }
    if (query_.is_withheld(ledger::SubjectKey(key))) return;
    for (const std::string& facet : card.facets()) {
      if (failed.empty() || is_of_facet(facet, failed)) ++counts_[facet];
    }
    if (failed.empty()) matches_.push_back({rank_of(card, key), attested});
  }

  BrowseResult finish() {
    BrowseResult result;
    result.total = matches_.size();
    std::ranges::sort(matches_, {}, &Match::rank);
    for (std::size_t at = query_.offset; at < std::min(result.total, query_.offset + query_.limit); ++at) {
      BrowseHit& hit = result.hits.emplace_back();
      hit.key = std::get<2>(matches_[at].rank);
      if (matches_[at].attested == nullptr) continue;
      for (const auto& [facet, key] : *matches_[at].attested) {
        if (is_of_facet(facet, "assessed")) hit.attestations.push_back(key);
      }
    }
    for (const auto& [facet, count] : counts_)
      result.facets[facet.substr(0, facet.find(':'))][facet.substr(facet.find(':') + 1)] = count;
    return result;
  }

 private:
  using Rank = std::tuple<std::string, std::int64_t, ledger::SubjectKey>;
  struct Match {
    Rank rank;
    const AttestedFacets::mapped_type* attested;
  };

  Rank rank_of(const BrowseCard& card, std::string_view key) const {
    if (query_.order == BrowseOrder::kNewest) return Rank("", -card.from_s(), key);
    if (query_.order == BrowseOrder::kName) return Rank(card.name(), 0, key);
    return Rank(card.currency(), card.price_minor() * (query_.order == BrowseOrder::kCheapest ? 1 : -1), key);
  }

  // Cards omit their owner's name, so that renaming an organisation rewrites none of them.
  bool has_terms(const BrowseCard& card) {
    if (query_.terms.empty()) return true;
    const auto owner = owners_.try_emplace(card.owner());
    if (owner.second) owner.first->second = query_.folded_name(card.owner());
    return std::ranges::all_of(query_.terms, [&](const std::string& term) {
      const auto is_in = [&term](const std::string& text) { return text.find(term) != std::string::npos; };
      return is_in(card.name()) || is_in(owner.first->second) || is_in(card.text());
    });
  }

  const BrowseQuery& query_;
  const AttestedFacets& attested_;
  std::unordered_map<std::string, std::string> owners_;
  std::unordered_map<std::string, std::size_t> counts_;
  std::vector<Match> matches_;
};

}  // namespace

void add_facet(BrowseCard& card, std::string_view name, std::string_view value) {
  if (!value.empty()) card.add_facets()->append(name).append(":").append(value);
}

void put_card(ledger::WriteBehind& rows, const ledger::SubjectKey& key,
              const std::optional<BrowseCard>& card) {
  if (card) return rows.publish(card_row(key), crypto::as_bytes(card->SerializeAsString()));
  ledger::WriteBatch batch;
  batch.remove(card_row(key));
  rows.publish(batch);
}

Result<BrowseResult> browse(const ledger::WriteBehind& rows, const BrowseQuery& query) {
  AttestedFacets attested;
  const auto add_attested = [&attested](std::string_view key, const BrowseCard& card) {
    for (const std::string& facet : card.facets()) attested[card.version()].emplace(facet, key);
  };
  if (query.kind == "listing") {
    CIRCULA_TRY(each_current_card(rows, "attestation", query.now, add_attested));
  }
  CardMatcher matcher(query, attested);
  CIRCULA_TRY(each_current_card(rows, query.kind, query.now, std::ref(matcher)));
  return matcher.finish();
}

}  // namespace circula::node::views
