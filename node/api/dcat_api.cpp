// GET /v1/catalogue: published entries, then the listings on sale (docs/reference/dcat.md).
#include <fmt/core.h>
#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/market/listing.h"
#include "ledger/members/identity.pb.h"
#include "ledger/restrictions.h"
#include "node/api/dcat.h"
#include "node/api/parameters.h"
#include "node/api/stored_fields.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

class DcatPage {
 public:
  DcatPage(const Backend& backend, const Request& request)
      : backend_(backend),
        writer_(crypto::to_hex(backend.genesis().chain_id()), request.origin),
        publisher_(request.query_value("publisher").value_or("")),
        now_ms_(backend.status().ledger_time_ms) {}

  [[nodiscard]] bool is_full() const { return sale_checks_ == kSaleChecksMax; }

  ledger::Result<void> add(const ledger::SubjectKey& key) {
    return ledger::kind_of(key) == ledger::SubjectKind::kCatalogue ? add_entry(key) : add_listing(key);
  }

  ledger::Result<boost::json::object> finish() {
    if (publisher_.empty())
      return writer_.catalogue({"", backend_.genesis().message().origin()}, std::move(datasets_));
    CIRCULA_TRY(const auto publisher, agent(publisher_));
    if (publisher.name.empty())
      return ledger::error(ledger::Code::E_NOT_FOUND, "\"publisher\" must be the code of a member",
                           "publisher");
    return writer_.catalogue(publisher, std::move(datasets_));
  }

 private:
  static constexpr unsigned kSaleChecksMax = 25;  // each can visit 256 sources

  template <class Fields>
  [[nodiscard]] ledger::Result<Fields> or_empty(const ledger::SubjectKey& key) const {
    CIRCULA_TRY(auto fields, stored_fields<Fields>(backend_, key));
    return std::move(fields).value_or(Fields());
  }

  [[nodiscard]] ledger::Result<DcatAgent> agent(const std::string& oid) const {
    CIRCULA_TRY(const auto organisation, or_empty<ledger::proto::OrgState>("org/" + oid));
    return DcatAgent{oid, organisation.profile().name()};
  }

  [[nodiscard]] bool is_wanted(const std::string& oid) const {
    return publisher_.empty() || publisher_ == oid;
  }

  ledger::Result<void> add_entry(const ledger::SubjectKey& key) {
    CIRCULA_TRY(const auto entry, or_empty<ledger::proto::CatalogueState>(key));
    if (entry.status() != ledger::proto::CATALOGUE_STATUS_PUBLISHED || !is_wanted(entry.provider()))
      return {};
    CIRCULA_TRY(const auto provider, agent(entry.provider()));
    datasets_.push_back(writer_.entry(ledger::shown_key(key), entry, provider));
    return {};
  }

  ledger::Result<void> add_listing(const ledger::SubjectKey& key) {
    namespace proto = ledger::proto;
    CIRCULA_TRY(const auto state, or_empty<proto::ListingState>(key));
    if (!ledger::takes_orders(state, static_cast<std::int64_t>(now_ms_ / 1000))) return {};
    const ledger::ObjectId product_id = ledger::short_id(state.product());
    CIRCULA_TRY(const auto product, or_empty<proto::ProductState>(ledger::product_key(product_id)));
    if (!is_wanted(product.maker())) return {};

    ++sale_checks_;
    CIRCULA_TRY(const auto restrictions, ledger::find_restrictions(backend_.genesis(), backend_.reader(),
                                                                   now_ms_, std::span(&key, 1)));
    if (!restrictions.empty()) return {};

    const std::string id = key.substr(key.find('/') + 1);
    CIRCULA_TRY(const auto details, or_empty<proto::ListingDetails>(ledger::listing_details_key(id)));
    CIRCULA_TRY(const auto version, or_empty<proto::ProductVersionState>(
                                        ledger::product_key(product_id, state.product_version())));
    CIRCULA_TRY(const auto tariff,
                or_empty<proto::TariffState>(ledger::tariff_key(id, state.price_version())));
    CIRCULA_TRY(const auto maker, agent(product.maker()));
    CIRCULA_TRY(const auto exchange, agent(state.exchange()));
    datasets_.push_back(writer_.listing(
        {ledger::shown_key(key), state, details, version.description(), tariff.tariff(), maker, exchange}));
    return {};
  }

  const Backend& backend_;
  DcatWriter writer_;
  std::string publisher_;
  std::uint64_t now_ms_;
  boost::json::array datasets_;
  unsigned sale_checks_ = 0;
};

ledger::Result<std::vector<ledger::SubjectKey>> dcat_keys(const Backend& backend, const std::string& after,
                                                          std::size_t limit) {
  if (after.starts_with("listing/")) return backend.index().subjects("listing/", after, limit);
  if (!after.starts_with("catalogue/"))
    return ledger::error(ledger::Code::E_CURSOR, "the cursor does not belong to this query", "after");
  CIRCULA_TRY(auto keys, backend.index().subjects("catalogue/", after, limit));
  if (keys.size() == limit) return keys;
  CIRCULA_TRY(const auto listings, backend.index().subjects("listing/", "listing/", limit - keys.size()));
  keys.insert(keys.end(), listings.begin(), listings.end());
  return keys;
}

Answer get_dcat_page(const Backend& backend, const Request& request) {
  CIRCULA_TRY(const auto limit, limit_parameter(request));
  CIRCULA_TRY(const auto keys,
              dcat_keys(backend, request.query_value("after").value_or("catalogue/"), limit + 1));
  DcatPage page(backend, request);
  std::size_t examined = 0;
  for (; examined < std::min(limit, keys.size()) && !page.is_full(); ++examined) {
    CIRCULA_TRY(page.add(keys[examined]));
  }
  CIRCULA_TRY(auto catalogue, page.finish());
  if (examined < keys.size()) {
    const auto publisher = request.query_value("publisher");
    catalogue["next"] = fmt::format("/v1/catalogue?limit={}&after={}{}", limit, keys[examined - 1],
                                    publisher ? "&publisher=" + *publisher : "");
  }
  Response response = json_answer(catalogue);
  response.content_type = "application/ld+json";
  return response;
}

}  // namespace

Routes dcat_routes(const ContextPtr& context) {
  return {{Method::get,
           "/v1/catalogue",
           Visibility::public_,
           {"exportCatalogue", "Export catalogue entries and listings as DCAT-AP", "application/ld+json"},
           queued(context, ReadQueue::kScan,
                  [context](const Request& request) { return get_dcat_page(context->backend, request); }),
           {{"publisher", "the code of the entries' provider or the products' maker"},
            {"limit", "the number of subjects to examine", "Limit"},
            {"after", "the subject key after which to start"}},
           {},
           {ledger::Code::E_CURSOR, ledger::Code::E_NOT_FOUND}}};
}

}  // namespace circula::node::api
