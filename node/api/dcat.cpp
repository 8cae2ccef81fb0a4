#include "node/api/dcat.h"

#include <fmt/core.h>

#include <boost/json.hpp>

#include "ledger/format/json_view.h"
#include "ledger/market/tariff.h"
#include "ledger/sharing/catalogue_content.h"
#include "ledger/values/calendar.h"
#include "ledger/values/currency.h"
#include "node/api/dcat_ranges.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;

// Inline, so that a reader needs no network. The terms follow data.json where it has one.
constexpr const char* kDcatContext = R"({
  "@vocab": "urn:circula:term:",
  "dcat": "http://www.w3.org/ns/dcat#",
  "dct": "http://purl.org/dc/terms/",
  "foaf": "http://xmlns.com/foaf/0.1/",
  "odrl": "http://www.w3.org/ns/odrl/2/",
  "xsd": "http://www.w3.org/2001/XMLSchema#",
  "dataset": "dcat:dataset",
  "distribution": "dcat:distribution",
  "identifier": "dct:identifier",
  "title": "dct:title",
  "description": "dct:description",
  "fallback_description": "dct:description",
  "publisher": "dct:publisher",
  "name": "foaf:name",
  "keyword": "dcat:keyword",
  "version": "dcat:version",
  "issued": {"@id": "dct:issued", "@type": "xsd:dateTime"},
  "modified": {"@id": "dct:modified", "@type": "xsd:dateTime"},
  "accessRights": {"@id": "dct:accessRights", "@type": "@id"},
  "accrualPeriodicity": {"@id": "dct:accrualPeriodicity", "@type": "@id"},
  "accessURL": {"@id": "dcat:accessURL", "@type": "@id"},
  "landingPage": {"@id": "dcat:landingPage", "@type": "@id"},
  "ledger_page": {"@id": "foaf:page", "@type": "@id"},
  "data_items": {"@container": "@list"},
  "offered_until": {"@type": "xsd:dateTime"},
  "odrl:action": {"@type": "@id"},
  "odrl:leftOperand": {"@type": "@vocab"},
  "odrl:operator": {"@type": "@id"},
  "odrl:profile": {"@type": "@id"},
  "odrl:target": {"@type": "@id"},
  "odrl:unit": {"@type": "@id"},
  "value": {"@id": "http://www.w3.org/1999/02/22-rdf-syntax-ns#value", "@type": "@id"},
  "next": {"@id": "http://www.w3.org/ns/hydra/core#next", "@type": "@id"}
})";

std::string eu_authority(std::string_view table, std::string_view code) {
  return fmt::format("http://publications.europa.eu/resource/authority/{}/{}", table, code);
}

// The fields of an entry or of a listing's details. Those without a DCAT property keep their ledger names.
template <class Content>
json::object dcat_dataset(const std::string& iri, const std::string& title, const Content& content) {
  static const std::map<std::string, std::string> kTerms{{"code", "identifier"},
                                                         {"name", "title"},
                                                         {"summary", "description"},
                                                         {"keywords", "keyword"},
                                                         {"landing_page", "landingPage"}};
  static constexpr std::array kFrequencies{"UPDATE_CONT", "HOURLY", "DAILY", "WEEKLY", "MONTHLY",
                                           "QUARTERLY",   "ANNUAL", "IRREG", "NEVER"};
  static_assert(kFrequencies.size() == ledger::proto::UpdateFrequency_MAX);

  json::object dataset{{"@id", iri}, {"@type", "dcat:Dataset"}, {"title", title}};
  for (const auto& field : ledger::json_view(content)) {
    const std::string name(field.key());
    dataset[kTerms.contains(name) ? kTerms.at(name) : name] = field.value();
  }
  // DCAT-AP requires a description. Under its own term, an import does not mistake it for a summary.
  if (!dataset.contains("description")) dataset["fallback_description"] = title;
  if (const auto frequency = static_cast<std::size_t>(content.update_frequency()); frequency != 0)
    dataset["accrualPeriodicity"] = eu_authority("frequency", kFrequencies.at(frequency - 1));
  return dataset;
}

json::object odrl_constraint(const char* left, const char* comparison, const json::value& right) {
  return {{"odrl:leftOperand", left}, {"odrl:operator", comparison}, {"odrl:rightOperand", right}};
}

json::object odrl_monthly_units(const char* comparison, std::uint64_t units) {
  return odrl_constraint("monthly_units", comparison,
                         json::object{{"@value", std::to_string(units)}, {"@type", "xsd:integer"}});
}

json::object odrl_payment(const DcatListing& listed, const std::string& price) {
  json::object amount =
      odrl_constraint("odrl:payAmount", "odrl:eq", json::object{{"@value", price}, {"@type", "xsd:decimal"}});
  amount["odrl:unit"] = eu_authority("currency", listed.state.currency());
  const json::array refinements{
      amount, odrl_constraint("odrl:unitOfCount", "odrl:eq", ledger::json_view(listed.product)["unit"])};
  return {{"@type", "odrl:Duty"},
          {"odrl:action", json::object{{"value", "odrl:compensate"}, {"odrl:refinement", refinements}}}};
}

std::string decimal_of_micros(std::int64_t micros, const std::string& currency) {
  const std::string whole = ledger::format_amount(micros / ledger::kMicrosPerMinor, currency);
  return fmt::format("{}{}{:06}", whole, whole.find('.') == std::string::npos ? "." : "",
                     micros % ledger::kMicrosPerMinor);
}

json::array odrl_duties(const DcatListing& listed) {
  const std::string& currency = listed.state.currency();
  json::array duties;
  std::uint64_t above = 0;
  for (const auto& tier : listed.tariff.tiers()) {
    json::object duty = odrl_payment(listed, decimal_of_micros(tier.price_micros(), currency));
    json::array& range = duty["odrl:constraint"].emplace_array();
    range.push_back(odrl_monthly_units("odrl:gt", above));
    above = tier.up_to_units();
    if (above != 0) range.push_back(odrl_monthly_units("odrl:lteq", above));
    duties.push_back(std::move(duty));
  }
  if (duties.empty() && listed.state.price_minor() != 0)
    duties.push_back(odrl_payment(listed, ledger::format_amount(listed.state.price_minor(), currency)));
  // Without a duty, the offer would appear to be free.
  if (listed.state.model() == ledger::proto::PRICING_MODEL_NEGOTIATED)
    duties.push_back(
        json::object{{"@type", "odrl:Duty"}, {"odrl:action", json::object{{"value", "odrl:compensate"}}}});
  return duties;
}

json::object odrl_permission(const DcatListing& listed, const std::string& target) {
  json::array limits;
  if (const auto& purposes = listed.state.purposes(); !purposes.empty())
    limits.push_back(
        odrl_constraint("odrl:purpose", "odrl:isAnyOf", json::array(purposes.begin(), purposes.end())));
  if (const auto& tiers = listed.tariff.tiers(); !tiers.empty() && tiers.rbegin()->up_to_units() != 0)
    limits.push_back(odrl_monthly_units("odrl:lteq", tiers.rbegin()->up_to_units()));
  return {{"@type", "odrl:Permission"},
          {"odrl:action", "odrl:use"},
          {"odrl:target", target},
          {"odrl:constraint", std::move(limits)},
          {"odrl:duty", odrl_duties(listed)}};
}

}  // namespace

json::object DcatWriter::agent(const DcatAgent& organisation) const {
  json::object shown{{"@id", iri_prefix_ + (organisation.oid.empty() ? "consortium" : organisation.oid)},
                     {"@type", "foaf:Agent"},
                     {"name", organisation.name}};
  if (!organisation.oid.empty()) shown["identifier"] = organisation.oid;
  return shown;
}

json::object DcatWriter::catalogue(const DcatAgent& publisher, json::array datasets) const {
  const json::array description{
      json::object{{"@language", "en"}, {"@value", "Published catalogue entries and listed data products"}},
      json::object{{"@language", "zh"}, {"@value", "已发布的数据目录和已挂牌的数据产品"}}};
  json::array typed = dcat_typed_values(datasets);
  return {{"@context", json::parse(kDcatContext)},
          {"@id", iri_prefix_ + "catalogue" + (publisher.oid.empty() ? "" : ":" + publisher.oid)},
          {"@type", "dcat:Catalog"},
          {"title", publisher.name},
          {"description", description},
          {"publisher", agent(publisher)},
          {"dataset", std::move(datasets)},
          {"@included", std::move(typed)}};
}

json::object DcatWriter::entry(const std::string& id, const ledger::proto::CatalogueState& state,
                               const DcatAgent& provider) const {
  json::object dataset = dcat_dataset(iri_prefix_ + id, state.content().name(), state.content());
  dataset["publisher"] = agent(provider);
  dataset["issued"] = ledger::format_time(state.published_at_s());
  dataset["modified"] = ledger::format_time(state.updated_at_s());
  dataset["ledger_page"] = origin_ + "/#/entry/" + id;
  // Even unconditional sharing is open only to departments.
  if (state.content().attribute() != ledger::proto::SHARING_ATTRIBUTE_UNSPECIFIED)
    dataset["accessRights"] =
        eu_authority("access-right", ledger::is_shareable(state.content()) ? "RESTRICTED" : "NON_PUBLIC");
  return dataset;
}

json::object DcatWriter::distribution(const DcatListing& listed) const {
  const std::string iri = iri_prefix_ + listed.id + ":distribution";
  json::object offer{
      {"@id", fmt::format("{}{}:offer:{}", iri_prefix_, listed.id, listed.state.price_version())},
      {"@type", "odrl:Offer"},
      {"odrl:assigner", agent(listed.exchange)},
      {"odrl:permission", odrl_permission(listed, iri)}};
  // ODRL requires a profile for an operand outside its vocabulary.
  if (!listed.tariff.tiers().empty()) offer["odrl:profile"] = "urn:circula:term:tariff";
  if (listed.state.to_s() != 0) offer["offered_until"] = ledger::format_time(listed.state.to_s());
  return {{"@id", iri},
          {"@type", "dcat:Distribution"},
          {"accessURL", origin_ + "/#/listing/" + listed.id},
          {"odrl:hasPolicy", std::move(offer)}};
}

json::object DcatWriter::listing(const DcatListing& listed) const {
  json::object dataset = dcat_dataset(iri_prefix_ + listed.id, listed.product.title(), listed.details);
  dataset["identifier"] =
      ledger::object_text(ledger::ObjectKind::kProduct, ledger::short_id(listed.state.product()));
  dataset["version"] = std::to_string(listed.state.product_version());
  dataset["listing"] = listed.id;
  const json::object product = ledger::json_view(listed.product);
  for (const char* name : {"kind", "grade", "personal_information"}) {
    if (product.contains(name)) dataset[name] = product.at(name);
  }
  dataset["publisher"] = agent(listed.maker);
  dataset["issued"] = ledger::format_time(listed.state.from_s());
  dataset["accessRights"] = eu_authority("access-right", "RESTRICTED");
  dataset["distribution"].emplace_array().push_back(distribution(listed));
  return dataset;
}

}  // namespace circula::node::api
