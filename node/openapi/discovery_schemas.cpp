// The responses of /v1/browse, /v1/unused and /v1/reports/sharing.
#include "node/openapi/answer_schemas.h"

namespace circula::node::openapi {
namespace {

Schema browsed_schema() {
  const Schema listing =
      object({has("id", text()), has("supplier", text()), has("offer", named("ListingState")),
              has("details", named("ListingDetails")), has("product", named("ProductDescription")),
              may_have("tariff", named("Tariff")), has("attestations", list_of(named("AttestationState")))});
  const Schema entry =
      object({has("id", text()), has("supplier", text()), has("fields", named("CatalogueState"))});
  const Schema option = object({has("value", text()), has("matches", number()), may_have("name", text())});
  return object("A page of matching listings or catalogue entries, with the counts of their facets",
                {has("total", number()), has("listings", list_of(listing)), has("entries", list_of(entry)),
                 has("facets", list_of(object({has("name", text()), has("options", list_of(option))})))});
}

Schema unused_schema() {
  const Schema group =
      object({has("holder", text()), has("name", text()), has("kind", word_of({"asset", "catalogue"})),
              has("province", text()), has("total", number()), has("unused", number())});
  return object("Assets and catalogue entries that have never been used",
                {has("groups", list_of(group)), may_have("next", text())});
}

Schema sharing_report_schema() {
  Members figures;
  for (const char* name : {"entries", "sent", "received", "pending", "answered", "answered_late",
                           "unanswered", "refused", "answer_days_total", "answer_days_max", "overdue"})
    figures.push_back({name, number()});
  return object("Government sharing by department",
                {time("ledger_time"), may_have("incomplete", flag()),
                 has("departments", list_of(object({has("oid", text()), has("name", text()), figures})))});
}

}  // namespace

Schemas discovery_schemas() {
  return {
      {"Browsed", browsed_schema()}, {"Unused", unused_schema()}, {"SharingReport", sharing_report_schema()}};
}

}  // namespace circula::node::openapi
