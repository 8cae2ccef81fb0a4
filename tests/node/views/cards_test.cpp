// The index of cards, against a plain scan of the same cards.
#include "node/views/cards.h"

#include <gtest/gtest.h>

#include <random>

#include "ledger/storage/memory_storage.h"

namespace circula::node::views {
namespace {

using proto::BrowseCard;

class BrowsedCards : public ::testing::Test {
 protected:
  std::size_t below(std::size_t end) { return random_() % end; }
  std::string some_text() {
    static const std::vector<std::string> parts{"grid", "load", "id", "公", "交", "数据", " ", " ", "é"};
    std::string text;
    for (std::size_t left = below(6); left > 0; --left) text += parts[below(parts.size())];
    return text;
  }
  std::string some(const std::string& prefix, std::size_t count) {
    return prefix + std::to_string(below(count));
  }

  void put(const std::string& key, const std::optional<BrowseCard>& card) {
    ASSERT_TRUE(cards.put(rows, key, card));
    card ? (void)(all_[key] = *card) : (void)all_.erase(key);
  }

  void change_a_card() {
    BrowseCard card;
    card.set_name(some_text());
    card.set_owner(some("owner", 4));
    if (below(20) == 0) return put("org/" + card.owner(), card);
    card.set_to_s(static_cast<std::int64_t>(below(2) * below(20)));
    card.set_version(some("product/", 20));
    if (below(5) == 0) {
      if (below(4) != 0) add_facet(card, "assessed", some("kind", 2));
      return put(some("attestation/" + card.version() + "/", 3), card);
    }
    card.set_text(some_text());
    card.set_from_s(static_cast<std::int64_t>(below(12)));
    card.set_currency(some("C", 2));
    card.set_price_minor(static_cast<std::int64_t>(below(3)));
    add_facet(card, "supplier", card.owner());
    for (std::size_t left = below(3); left > 0; --left) add_facet(card, "category", some("c", 3));
    put(some("listing/", 60), below(10) == 0 ? std::nullopt : std::optional(card));
  }

  BrowseQuery some_query() {
    BrowseQuery query;
    query.terms = search_terms(below(2) == 0 ? "" : some_text());
    for (std::size_t left = below(4); left > 0; --left) {
      const auto [name, value] = std::array{std::pair("supplier", "owner"), std::pair("category", "c"),
                                            std::pair("assessed", "kind")}[below(3)];
      query.filters[name].insert(some(value, 3));
    }
    query.order = static_cast<BrowseOrder>(below(4));
    query.offset = below(3);
    query.limit = below(10);
    query.now = static_cast<ledger::Seconds>(below(20));
    return query;
  }

  void expect_result_of_scan(const BrowseQuery& query) {
    std::vector<std::tuple<std::string, std::int64_t, std::string>> ranked;
    std::map<std::string, std::size_t> counts;
    for (const auto& [key, card] : all_) {
      if (!key.starts_with("listing/") || !is_current(card, query) || !has_terms(card, query)) continue;
      const std::set<std::string> facets = facets_of(card, query);
      for (const std::string& facet : facets) {
        if (passes(facets, query, facet.substr(0, facet.find(':')))) ++counts[facet];
      }
      if (!passes(facets, query, "")) continue;
      const std::int64_t price = card.price_minor();
      ranked.push_back(std::array<decltype(ranked)::value_type, 4>{{{"", -card.from_s(), key},
                                                                    {card.name(), 0, key},
                                                                    {card.currency(), price, key},
                                                                    {card.currency(), -price, key}}}
                           .at(static_cast<std::size_t>(query.order)));
    }
    std::ranges::sort(ranked);
    for (const auto& [name, values] : query.filters) {
      for (const std::string& value : values) counts.emplace(fmt::format("{}:{}", name, value), 0);
    }

    const BrowseResult result = cards.browse(rows, query).value();
    ASSERT_EQ(result.total, ranked.size());
    ASSERT_EQ(result.hits.size(),
              std::min(query.limit, ranked.size() - std::min(ranked.size(), query.offset)));
    for (std::size_t at = 0; at < result.hits.size(); ++at)
      ASSERT_EQ(result.hits[at].key, std::get<2>(ranked[query.offset + at]));
    std::map<std::string, std::size_t> found;
    for (const auto& [name, options] : result.facets) {
      for (const FacetOption& option : options) found[name + ":" + option.value] = option.matches;
    }
    ASSERT_EQ(found, counts);
    hits += result.hits.size();
  }

  ledger::MemoryStorage storage;
  ledger::WriteBehind rows{storage};
  Cards cards;
  std::size_t hits = 0;

 private:
  static bool is_current(const BrowseCard& card, const BrowseQuery& query) {
    return card.from_s() <= query.now && (card.to_s() == 0 || query.now < card.to_s());
  }
  [[nodiscard]] bool has_terms(const BrowseCard& card, const BrowseQuery& query) const {
    const auto owner = all_.find("org/" + card.owner());
    const std::string text =
        card.name() + " " + card.text() + " " + (owner == all_.end() ? "" : owner->second.name());
    return std::ranges::all_of(query.terms,
                               [&](const auto& term) { return text.find(term) != std::string::npos; });
  }
  [[nodiscard]] std::set<std::string> facets_of(const BrowseCard& card, const BrowseQuery& query) const {
    std::set<std::string> facets(card.facets().begin(), card.facets().end());
    for (const auto& [key, other] : all_) {
      if (key.starts_with("attestation/") && other.version() == card.version() && is_current(other, query))
        facets.insert(other.facets().begin(), other.facets().end());
    }
    return facets;
  }
  static bool passes(const std::set<std::string>& facets, const BrowseQuery& query,
                     const std::string& ignored) {
    return std::ranges::all_of(query.filters, [&](const auto& filter) {
      const auto has = [&](const std::string& value) { return facets.contains(filter.first + ":" + value); };
      if (filter.first == "assessed") return std::ranges::all_of(filter.second, has);
      return filter.first == ignored || std::ranges::any_of(filter.second, has);
    });
  }

  std::mt19937 random_{105};
  std::map<std::string, BrowseCard> all_;
};

// Enough changes that the index is replaced several times.
TEST_F(BrowsedCards, answer_as_a_scan_does_while_they_change) {
  for (int step = 0; step < 4'000 && !HasFatalFailure(); ++step) {
    change_a_card();
    if (step > 100 && step % 4 == 0) expect_result_of_scan(some_query());
  }
  EXPECT_GT(hits, 1'000U);
}

TEST_F(BrowsedCards, are_sorted_again_after_thousands_of_new_ones) {
  for (int round = 0; round < 2; ++round) {
    for (int n = 0; n < 1'100; ++n) {
      BrowseCard card;
      card.set_name(some_text());
      put(fmt::format("listing/{}-{}", n, round), card);
    }
    BrowseQuery query;
    query.order = BrowseOrder::kName;
    query.offset = 1'000;
    query.limit = 100;
    expect_result_of_scan(query);
  }
}

TEST_F(BrowsedCards, offer_the_most_frequent_and_the_selected_values) {
  for (int n = 0; n < 300; ++n) {
    BrowseCard card;
    add_facet(card, "supplier", std::to_string(1'000 + n % 200));
    put("listing/" + std::to_string(n), card);
  }
  BrowseQuery query;
  query.filters["supplier"] = {"1199", "absent"};
  const auto options = cards.browse(rows, query).value().facets.at("supplier");
  ASSERT_EQ(options.size(), 102U);
  EXPECT_EQ(std::vector(options.begin() + 99, options.end()),
            (std::vector<FacetOption>{{"1099", 2}, {"1199", 1}, {"absent", 0}}));
}

TEST_F(BrowsedCards, are_checked_against_a_list_of_withheld_texts_once) {
  for (int n = 0; n < 100; ++n) put("listing/" + std::to_string(n), BrowseCard());
  int checks = 0;
  std::string withheld = "listing/7";
  BrowseQuery query;
  query.withholding = {std::make_shared<int>(), [&](const std::string& key) {
                         ++checks;
                         return key == withheld;
                       }};
  const auto total = [&] { return cards.browse(rows, query).value().total; };
  EXPECT_EQ(total(), 99U);
  EXPECT_EQ(total(), 99U);
  EXPECT_EQ(checks, 101);
  withheld = "listing/8";
  query.withholding.list = std::make_shared<int>();
  EXPECT_EQ(total(), 99U);
  query.withholding.list = nullptr;
  EXPECT_EQ(total(), 100U);
}

}  // namespace
}  // namespace circula::node::views
