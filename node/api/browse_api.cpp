// GET /v1/browse: faceted search over listings or catalogue entries (docs/reference/api.md, "Search").
// The node filters and counts, so that a browser loads one page however large the market is.
#include <algorithm>
#include <array>
#include <sstream>

#include "crypto/try.h"
#include "ledger/sharing/catalogue.pb.h"
#include "ledger/values/organisation_code.h"
#include "node/api/access.h"
#include "node/api/browse_view.h"
#include "node/api/context.h"
#include "node/api/fields.h"
#include "node/api/folded_text.h"
#include "node/api/followed_names.h"
#include "node/api/parameters.h"
#include "node/api/stored_fields.h"
#include "node/api/views.h"
#include "node/api/withholding.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::array kBrowseFacets{"category", "type",     "assessed", "standard",  "price", "delivery",
                                   "purpose",  "supplier", "exchange", "attribute", "status"};
// In the order of BrowseOrder.
constexpr std::array<std::string_view, 4> kBrowseOrders{"newest", "name", "price-asc", "price-desc"};
constexpr std::size_t kBrowseTextBytesMax = 800;
constexpr std::size_t kBrowsePageMax = 100;

Result<views::BrowseQuery> parse_browse_query(const Request& request) {
  views::BrowseQuery query;
  const std::string kind = request.query_value("kind").value_or("listing");
  query.wants_entries = kind == "catalogue";
  if (kind != "listing" && !query.wants_entries)
    return error(Code::E_REQUEST, "the kind must be listing or catalogue", "kind");
  const std::string text = request.query_value("q").value_or("");
  if (text.size() > kBrowseTextBytesMax)
    return error(Code::E_REQUEST, UserMessage("the search text q exceeds {} bytes", kBrowseTextBytesMax),
                 "q");
  query.terms = views::search_terms(folded_text(text));
  query.terms.resize(std::min(query.terms.size(), NameIndex::kWordsMax));
  const auto* order = std::ranges::find(kBrowseOrders, request.query_value("sort").value_or("newest"));
  if (order == kBrowseOrders.end())
    return error(Code::E_REQUEST, "the sort order must be newest, name, price-asc or price-desc", "sort");
  query.order = static_cast<views::BrowseOrder>(order - kBrowseOrders.begin());
  CIRCULA_TRY(query.with_unpublished, flag_parameter(request, "all"));
  CIRCULA_TRY(query.offset, number_parameter(request, "offset", 0, UINT32_MAX));
  CIRCULA_TRY(query.limit, number_parameter(request, "limit", 20, kBrowsePageMax));
  for (const char* name : kBrowseFacets) {
    std::istringstream values(request.query_value(name).value_or(""));
    for (std::string value; std::getline(values, value, ',');) query.filters[name].insert(value);
  }
  return query;
}

Result<boost::json::array> facet_options(const Backend& backend, std::string_view name,
                                         const std::vector<views::FacetOption>& ranked) {
  boost::json::array options;
  for (const auto& [value, count] : ranked) {
    boost::json::object option{{"value", value}, {"matches", count}};
    if ((name == "supplier" || name == "exchange") && ledger::check_oid(value)) {
      CIRCULA_TRY(option["name"], organisation_name(backend, value));
    }
    options.push_back(std::move(option));
  }
  return options;
}

// Empty if the subject does not exist.
Result<boost::json::object> browsed_fields(const Backend& backend, const ledger::SubjectKey& key) {
  CIRCULA_TRY(const auto subject, backend.subject(key));
  const MessagePtr fields = subject ? subject_message(key, subject->fields) : nullptr;
  return fields ? message_view(backend, *fields, true) : boost::json::object();
}

Result<boost::json::object> browsed_listing(const Backend& backend, const views::BrowseHit& hit) {
  const std::string id = hit.key.substr(hit.key.find('/') + 1);
  CIRCULA_TRY(const auto product, listed_product(backend, hit.key));
  boost::json::object row{{"id", display_id(backend, hit.key)},
                          {"product", message_view(backend, product.description, true)}};
  CIRCULA_TRY(row["supplier"], organisation_name(backend, product.maker));
  CIRCULA_TRY(row["offer"], browsed_fields(backend, hit.key));
  CIRCULA_TRY(row["details"], browsed_fields(backend, ledger::listing_details_key(id)));
  if (const auto offer = read<ledger::proto::ListingState>(backend, hit.key);
      offer && offer->model() == ledger::proto::PRICING_MODEL_TIERED) {
    const auto state =
        read<ledger::proto::TariffState>(backend, ledger::tariff_key(id, offer->price_version()));
    if (state) row["tariff"] = message_view(backend, state->tariff(), true);
  }
  boost::json::array& attestations = row["attestations"].emplace_array();
  for (const ledger::SubjectKey& key : hit.attestations) {
    CIRCULA_TRY(auto fields, browsed_fields(backend, key));
    attestations.push_back(std::move(fields));
  }
  return row;
}

Result<boost::json::object> browsed_entry(const Backend& backend, const views::BrowseHit& hit) {
  CIRCULA_TRY(const auto entry, stored_fields<ledger::proto::CatalogueState>(backend, hit.key));
  boost::json::object row{{"id", display_id(backend, hit.key)}};
  if (!entry) return row;
  row["fields"] = message_view(backend, *entry, true);
  CIRCULA_TRY(row["supplier"], organisation_name(backend, entry->provider()));
  return row;
}

Answer get_browsed(const Context& context, const Request& request, views::HeldViews& rows) {
  const Backend& backend = context.backend;
  CIRCULA_TRY(auto query, parse_browse_query(request));
  query.withholding = withheld_from_search(context, request);
  query.now = static_cast<ledger::Seconds>(backend.status().ledger_time_ms / 1000);
  CIRCULA_TRY(auto result, context.browsed->cards().browse(rows, query));
  rows.release();
  const bool is_listing = !query.wants_entries;
  boost::json::array listings, entries, facets;
  for (const views::BrowseHit& hit : result.hits) {
    CIRCULA_TRY(auto row, is_listing ? browsed_listing(backend, hit) : browsed_entry(backend, hit));
    (is_listing ? listings : entries).push_back(std::move(row));
  }
  for (const char* name : kBrowseFacets) {
    CIRCULA_TRY(auto options, facet_options(backend, name, result.facets[name]));
    if (!options.empty()) facets.push_back({{"name", name}, {"options", std::move(options)}});
  }
  return json_answer({{"total", result.total},
                      {"listings", std::move(listings)},
                      {"entries", std::move(entries)},
                      {"facets", std::move(facets)}});
}

}  // namespace

Routes browse_routes(const ContextPtr& context) {
  std::vector<QueryParameter> parameters{{"kind", "listing (default) or catalogue"},
                                         {"q", "words that must all match"},
                                         {"all", "1: also unpublished and retired entries", "YesOrNo"},
                                         {"sort", "newest (default), name, price-asc or price-desc"},
                                         {"offset", "the number of matches to skip"},
                                         {"limit", "the page size, 0 to 100 (default: 20)"}};
  for (const char* name : kBrowseFacets) parameters.push_back({name, "comma-separated values of this facet"});
  return {{Method::get,
           "/v1/browse",
           Visibility::public_,
           {"browse", "Search, filter and sort listings or catalogue entries", "Browsed"},
           when_followed(context, std::bind_front(get_browsed, std::cref(*context))),
           std::move(parameters),
           {},
           {Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
