// Records 14 PRODUCT, 15 LISTING and 16 ORDER.
#include <fmt/core.h>
#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <limits>

#include "cli/records/contract_defaults.h"
#include "cli/records/deal_amount.h"
#include "cli/records/metering_options.h"
#include "cli/records/record_kind.h"
#include "client/nodes/chain_feature.h"
#include "client/nodes/subjects.h"
#include "client/text/document_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/operated.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/title.pb.h"
#include "ledger/market/delivery_mode.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/price_cap.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::uint64_t kWholePpm = 1'000'000;

struct Input {
  std::string id;           // as-… or pd-…, whole
  boost::json::object row;  // a ProductInput
};

// By a share of right U, or by a licence.
Result<const char*> basis_of(Names& names, const std::string& own, const std::string& id) {
  const auto has_own = [&](const auto& rows, auto oid) { return std::ranges::count(rows, own, oid) != 0; };
  const auto table = read_subject<proto::RightState>(names.client(), "right/" + id + "/U");
  if (!table) return is_absence(table.error()) ? Result<const char*>("right") : table.error();
  if (has_own(table->holders(), &proto::Holder::oid)) {
    const auto operated = read_subject<proto::OperatedState>(names.client(), "operated/" + id);
    if (!operated && !is_absence(operated.error())) return operated.error();
    return operated && has_own(operated->operators(), &proto::ResourceOperator::operator_) ? "licence"
                                                                                           : "right";
  }
  const auto title = read_subject<proto::TitleState>(names.client(), "title/" + id);
  if (!title && !is_absence(title.error())) return title.error();
  // Purchases are private, so the ledger decides whether a product's licence was bought.
  return id.starts_with("pd-") || (title && has_own(title->lent(), &proto::LentRight::licensee)) ? "licence"
                                                                                                 : "right";
}

// "as-…", "as-…:400000", "pd-…@2:400000": what, of a product which version, and what it contributes.
Result<Input> input_of(Names& names, const std::string& own, const std::string& text,
                       std::uint64_t weight_otherwise) {
  const auto colon = text.find(':');
  const auto at = text.substr(0, colon).find('@');
  CIRCULA_TRY(const auto id, names.object(text.substr(0, std::min(at, colon))));
  CIRCULA_TRY(const auto kind, subject_kind(id));
  CIRCULA_TRY(const auto* basis, basis_of(names, own, id));
  boost::json::object row{{"subject", id}, {"basis", basis}, {"weight_ppm", weight_otherwise}};
  if (colon != std::string::npos) {
    const auto weight = crypto::u64_from_decimal(std::string_view(text).substr(colon + 1));
    if (!weight || *weight > kWholePpm)
      return error(
          Code::E_USAGE,
          UserMessage("--input must have the form AS:WEIGHT with a weight of at most 1000000, not \"{}\"",
                      text));
    row["weight_ppm"] = *weight;
  }
  if (kind == "asset" && at == std::string::npos) return Input{id, std::move(row)};
  std::uint64_t version = 0;  // versions count from 1
  if (at != std::string::npos) {
    const auto given = crypto::u64_from_decimal(std::string_view(text).substr(at + 1, colon - at - 1));
    if (given) version = *given;
  }
  if (kind != "product" || version == 0)
    return error(
        Code::E_USAGE,
        UserMessage("--input must be an asset (as-…) or a product with its version (pd-…@1), not \"{}\"",
                    text));
  row["version"] = version;
  CIRCULA_TRY(const auto product, read_subject<proto::ProductState>(names.client(), "product/" + id));
  if (product.maker() == own) row["basis"] = "own";
  return Input{id, std::move(row)};
}

// Ascending by id, which its text orders as its bytes do.
Result<boost::json::array> inputs_of(Names& names, const std::string& own,
                                     const std::vector<std::string>& texts) {
  std::vector<Input> inputs;
  for (const std::string& text : texts) {
    CIRCULA_TRY(auto input, input_of(names, own, text, kWholePpm / texts.size()));
    inputs.push_back(std::move(input));
  }
  std::ranges::sort(inputs, {}, [](const Input& input) { return input.id.substr(input.id.find('-')); });
  boost::json::array list;
  for (Input& input : inputs) list.push_back(std::move(input.row));
  return list;
}

// A default below the inputs would register a version that cannot be used without an assessor.
Result<void> inherit_classification(Making& making, const boost::json::array& inputs) {
  std::uint32_t grade = 1;
  auto level = proto::PERSONAL_INFORMATION_NONE;
  const auto inherit = [&](const auto& input) -> Result<void> {
    // The ledger's refusal names a missing input.
    if (!input) return input.error().code == Code::E_NOT_FOUND ? Result<void>() : input.error();
    grade = std::max(grade, input->description().grade());
    level = std::max(level, input->description().personal_information());
    return {};
  };
  NodeClient& client = making.names.client();
  for (const boost::json::value& input : inputs) {
    const std::string id = text_at(object_in(input), "subject");
    const std::uint64_t version = number_at(object_in(input), "version");
    CIRCULA_TRY(version == 0 ? inherit(read_subject<proto::AssetState>(client, "asset/" + id))
                             : inherit(read_subject<proto::ProductVersionState>(
                                   client, fmt::format("product/{}/{}", id, version))));
  }
  boost::json::object& description = making.body["description"].as_object();
  if (!making.typed.has("grade")) description["grade"] = grade;
  if (level >= proto::PERSONAL_INFORMATION_DEIDENTIFIED && !making.typed.has("personal"))
    description["personal_information"] = enum_name(level, proto::PersonalInformation_descriptor());
  return {};
}

Result<void> describe_product(Making& making) {
  const Arguments& arguments = making.arguments;
  for (const char* needed : {"title", "kind", "input", "process"}) {
    if (!arguments.has(needed))
      return error(Code::E_USAGE, UserMessage("a product requires --{}, or FILE with all fields", needed));
  }
  CIRCULA_TRY(const auto home, making.shell.home());
  CIRCULA_TRY(auto inputs, inputs_of(making.names, home.settings.oid, arguments.list("input")));
  CIRCULA_TRY(inherit_classification(making, inputs));
  making.body["description"].as_object()["inputs"] = std::move(inputs);
  return {};
}

Result<void> describe_next_version(Making& making) {
  CIRCULA_TRY(const auto product, read_subject<proto::ProductState>(
                                      making.names.client(), "product/" + text_at(making.body, "product")));
  making.body["version"] = product.versions() + 1;
  return describe_product(making);
}

constexpr Field kListing = {"LISTING", "", "Listing id (ls-…)", "listing", Form::kObject, kNeeded};
constexpr Field kDescribeFields[] = {
    kListing,
    {"--description", "TEXT", "Describe the product for buyers", "details.description", Form::kName, kNeeded},
    {"--category", "CODE", "Category, as a code such as transport, finance or energy", "details.category"},
    {"--data-items", "NAMES", "Names of up to 64 data items, such as time,road,speed", "details.data_items",
     Form::kTexts},
    {"--coverage", "TEXT", "Area, period and population covered", "details.coverage", Form::kName},
    {"--updates", "FREQUENCY",
     "Update frequency: real_time, hourly, daily, weekly, monthly, quarterly, yearly, irregular or never",
     "details.update_frequency"},
    {"--modes", "MODES", "Offered delivery modes: file, api, report, sandbox, tee, mpc or federated",
     "details.modes", Form::kEnums},
    {"--sample-url", "URL", "HTTPS link to sample data", "details.sample_url"},
    {"--terms-url", "URL", "HTTPS link to the offer document", "details.terms_url"},
    {"--contact-url", "URL", "HTTPS link to the seller's contact page", "details.contact_url"},
    {"--business-contact", "TEXT",
     "Telephone number or mailbox for buyers, which stays public permanently. Requires rules 5",
     "details.business_contact", Form::kName},
    {"--category-name", "TEXT", "Category in your own words. Requires rules 5", "details.category_name",
     Form::kName},
    {"--price-unit", "TEXT", "Unit of the price in your own words, such as \"1,000 calls\". Requires rules 5",
     "details.price_unit", Form::kName},
};
constexpr auto kDetailFields = std::span(kDescribeFields).subspan<1>();

// A listing without details or a tariff stays at version 1, which all rules accept.
Result<void> add_listing_details(Making& making) {
  boost::json::object details;
  for (const Field& field : kDetailFields) {
    if (!making.arguments.has(argument_name(field))) continue;
    const auto* type = field.form == Form::kEnums ? ledger::proto::DeliveryMode_descriptor() : nullptr;
    CIRCULA_TRY(details[field.fills.substr(field.fills.find('.') + 1)],
                field_value(field, type, making.arguments, making.names));
  }
  boost::json::object list;
  if (!details.empty()) list["details"] = std::move(details);
  if (making.arguments.has("tariff")) {
    CIRCULA_TRY(list["tariff"], tariff_option(making, making.body, contract_default("/tolerance_ppm")));
    making.body["model"] = "tiered";
  }
  if (list.empty()) return {};
  list["offer"] = std::move(making.body);
  making.record.version = 2;
  making.record.body = {{"list", std::move(list)}};
  return {};
}

// The newest version, unless --version says another; what has no price is free.
Result<void> complete_offer(Making& making) {
  CIRCULA_TRY(at_most_one(making.arguments, {"--tariff", "--price", "--price-minor", "--on-request"}));
  if (making.arguments.has("tolerance-ppm") && !making.arguments.has("tariff"))
    return error(Code::E_USAGE, "--tolerance-ppm requires --tariff");
  CIRCULA_TRY(const auto product, read_subject<proto::ProductState>(
                                      making.names.client(), "product/" + text_at(making.body, "product")));
  if (!making.body.contains("product_version")) making.body["product_version"] = product.versions();
  CIRCULA_TRY(const auto price,
              making.body.contains("price_minor") ? amount_at(making.body, "price_minor") : 0);
  making.body["model"] = making.arguments.has("on-request") ? "negotiated" : price == 0 ? "free" : "fixed";
  return add_listing_details(making);
}

Result<void> put_budget(Making& making, bool has_tariff) {
  CIRCULA_TRY(at_most_one(making.arguments, {"--budget", "--total", "--total-minor"}));
  if (!making.arguments.has("budget")) {
    if (!has_tariff || making.body.contains("total_minor")) return {};
    return error(Code::E_USAGE, "the listing charges per call; specify a budget, such as --budget 1500.00");
  }
  if (!has_tariff) return error(Code::E_USAGE, "--budget applies only to a listing with a tariff");
  CIRCULA_TRY(making.body["total_minor"],
              amount_of_deal(making.names, text_at(making.body, "listing"), making.arguments.text("budget")));
  return {};
}

Result<bool> is_free_public_order(Making& making, const boost::json::object& listing) {
  if (!ledger::is_public_purpose(text_at(making.body, "purpose"))) return false;
  CIRCULA_TRY(const bool possible, chain_has(making.names.client(), ledger::Feature::kOperations));
  if (!possible) return false;
  const auto operated = making.names.subject(
      "operated/" + shown_id<proto::ListingState>(listing, proto::ListingState::kProductFieldNumber));
  if (!operated && operated.error().code != Code::E_NOT_FOUND) return operated.error();
  return operated.has_value();
}

// What the order is placed at: the present price, or what the buyer says that it saw.
Result<void> put_price(Making& making) {
  CIRCULA_TRY(const auto subject, making.names.subject("listing/" + text_at(making.body, "listing")));
  CIRCULA_TRY(const auto listing, decode_subject<proto::ListingState>(subject));
  CIRCULA_TRY(const bool is_free, is_free_public_order(making, subject));
  if (is_free) making.body.emplace("total_minor", 0);
  CIRCULA_TRY(put_budget(making, listing.model() == proto::PRICING_MODEL_TIERED));
  if (listing.model() == proto::PRICING_MODEL_NEGOTIATED && !making.body.contains("total_minor"))
    return error(Code::E_USAGE, "the listing has a price on request; propose one, such as --total 5000.00");
  CIRCULA_TRY(const auto quantity, count_at(making.body, "quantity"));
  std::uint64_t total = 0;
  if (__builtin_mul_overflow(listing.price_minor(), quantity, &total) ||
      total > static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max()))
    return error(Code::E_USAGE, "--quantity is too large: the total overflows 64 bits");
  if (!making.body.contains("price_version")) making.body["price_version"] = listing.price_version();
  if (!making.body.contains("total_minor")) making.body["total_minor"] = total;
  return {};
}

constexpr Field kProductFields[] = {
    {"FILE", "", "Read the record body from a JSON file instead of the options", "", Form::kBody},
    {"--title", "TEXT", "Name the product", "description.title", Form::kName, kChecked},
    {"--kind", "KIND", "Product type: dataset, api, report, index, model, tool, service or privacy_compute",
     "description.kind", Form::kText, kChecked},
    custom({"--input", "AS[:WEIGHT]",
            "Input and its weight in ppm: as-…:400000 or pd-…@1:400000 (default: equal weights)",
            "description.inputs", Form::kCodes, kChecked}),
    {"--process", "FILE", "Description of the processing; the ledger stores only its digest",
     "description.process", Form::kFile, kChecked},
    {"--schema", "FILE", "Data schema; the ledger stores only its digest", "description.schema", Form::kFile},
    {"--grade", "N",
     "Security grade, 1 to 5 (default: the highest of the inputs). A lower classification than an input's "
     "requires rules 3 and `attest deidentification`",
     "description.grade", Form::kNumber, "1"},
    {"--personal", "KIND",
     "Personal information: none, anonymised, deidentified, personal or sensitive (default: that of the most "
     "personal input, or none)",
     "description.personal_information", Form::kText, "none"},
    {"--unit", "UNIT", "Pricing unit: file (default), call, row, mb, seat or month", "description.unit",
     Form::kText, "file"},
    {"--availability-ppm", "N", "Promised availability in ppm: 999000 is 99.9%",
     "description.sla.availability_ppm", Form::kNumber},
    {"--latency-ms", "N", "Promised latency in milliseconds", "description.sla.latency_ms", Form::kNumber},
};
constexpr Field kProduct = {"PRODUCT", "", "Product id (pd-…)", "product", Form::kObject, kNeeded};
constexpr auto kVersionFields = [] {
  std::array<Field, std::size(kProductFields) + 1> fields{};
  std::ranges::copy(kProductFields, fields.begin());
  fields.back() = derived("version");
  fields.front() = kProduct;
  return fields;
}();
constexpr Field kRetireFields[] = {kProduct};
constexpr Field kOfferFields[] = {
    {"PRODUCT", "", "Id of a certified product (pd-…)", "product", Form::kObject, kNeeded},
    {"--exchange", "@ORG", "List the product at this exchange", "exchange", Form::kOrganisation, kNeeded},
    {"--agreement", "AG", "Share the income under this revenue agreement", "agreement", Form::kObject,
     kNeeded},
    {"--offer", "FILE", "Offer document; the ledger stores only its digest", "offer", Form::kFile, kNeeded},
    {"--price-minor", "N", "Unit price (default: free)", "price_minor", Form::kNumber},
    {"--on-request", "", "State no price, so that each buyer proposes one. Requires rules 5", "",
     Form::kFlag},
    {"--tariff", "FILE",
     "Charge per call, with the monthly tiers in this CSV file or workbook (columns: up_to, price). Requires "
     "rules 3"},
    kTariffEncodingField,
    {"--tolerance-ppm", "N",
     "Bill the buyer's count if it is at most N ppm below the seller's (default: 10000, which is 1%)", "",
     Form::kNumber},
    {"--currency", "CCY", "Currency, which must match the agreement (default: CNY)", "currency", Form::kText,
     "CNY"},
    {"--version", "N", "Product version (default: the latest)", "product_version", Form::kNumber},
    {"--purposes", "CODES",
     "Permitted purposes, as codes such as research,traffic-planning. A code has 1 to 32 characters from "
     "a-z0-9._- (default: any purpose)",
     "purposes", Form::kCodes},
    {"--from", "TIME", "Accept orders from TIME (default: now)", "from", Form::kTime},
    {"--through", "DAY", "Last day for orders (default: no limit)", "to", Form::kTime},
    derived("model"),
};
constexpr auto kListFields = [] {
  std::array<Field, std::size(kOfferFields) + kDetailFields.size()> fields{};
  auto* next = std::ranges::copy(kOfferFields, fields.data()).out;
  for (const Field& field : kDetailFields) *next++ = {field.name, field.value, field.help, "", field.form};
  return fields;
}();
constexpr Field kReason = {"--reason", "TEXT", "Give the reason", "reason"};
constexpr Field kPriceFields[] = {
    kListing,
    {"--price-minor", "N", "New unit price; existing orders keep their price", "price_minor", Form::kNumber,
     kNeeded},
};
constexpr Field kListingFields[] = {kListing};
constexpr Field kListingReasonFields[] = {kListing, kReason};
constexpr Field kPlaceFields[] = {
    kListing,
    {"--through", "DAY", "Last day for accepting the order and signing the contract", "open_until",
     Form::kTime, kNeeded},
    {"--quantity", "N", "Number of units (default: 1)", "quantity", Form::kNumber, "1"},
    {"--budget", "AMOUNT", "Maximum cost of all months together, if the listing has a tariff"},
    {"--purpose", "CODE",
     "Purpose, as a code such as traffic-planning (1 to 32 characters from a-z0-9._-). If the listing "
     "specifies purposes, choose one of them",
     "purpose"},
    {"--territory", "CODE", "Region of use, as a GB/T 2260 code", "territory"},
    {"--price-version", "N", "Require this version of the price (default: the current one)", "price_version",
     Form::kNumber},
    {"--total-minor", "N",
     "Expected total (default: price times quantity), or your proposal for a price on request", "total_minor",
     Form::kNumber},
};
constexpr Field kOrder = {"ORDER", "", "Purchase order id (or-…)", "order", Form::kObject, kNeeded};
constexpr Field kOrderFields[] = {kOrder};
constexpr Field kOrderReasonFields[] = {kOrder, kReason};

// Who holds a quorum of right O is known, whom of them the exchange means is not.
constexpr std::string_view kBegunByExchange =
    "If the exchange creates the draft, it must name the seller, as in --signer @provider.";

constexpr RecordKind kMarketKinds[] = {
    {"product", "Register a product made from certified data", 14, "register", kCdoFirst, kProductFields,
     "--title \"Traffic index\" --kind index --input as-7k2m4q --process process.md", &describe_product},
    {"product version", "Register a new version of a product", 14, "version", kCdoFirst, kVersionFields,
     "pd-3c9x2m --title \"Traffic index\" --kind index --input as-7k2m4q --process process-2.md",
     &describe_next_version},
    {"product retire", "Retire a product, ending new versions and sales", 14, "retire", kCdoFirst,
     kRetireFields, "pd-3c9x2m"},
    {"listing list", "List a product for sale (seller and exchange)", 15, "list", kCdoFirst, kListFields,
     "pd-3c9x2m --exchange @exchange-a --agreement ag-2n6t5w --price 10000.00 --offer offer.pdf",
     &complete_offer, "--description and the other details are public, and require rules 3."},
    {"listing describe",
     "Replace a listing's details (seller and exchange)",
     {15, 2},
     "describe",
     kCdoFirst,
     kDescribeFields,
     "ls-6w4y8k --description \"Average speed by road\" --category transport --updates hourly",
     nullptr,
     "Omitted details are removed. Requires rules 3."},
    {"listing price", "Change a listing's price (seller and exchange)", 15, "price", kCdoFirst, kPriceFields,
     "ls-6w4y8k --price 12000.00", nullptr, kBegunByExchange},
    {"listing suspend", "Suspend a listing (seller or exchange)", 15, "suspend", kCdoFirst,
     kListingReasonFields, "ls-6w4y8k --reason \"new version under way\""},
    {"listing resume", "Resume a listing (seller and exchange)", 15, "resume", kCdoFirst, kListingFields,
     "ls-6w4y8k", nullptr, kBegunByExchange},
    {"listing delist", "End a listing (seller or exchange)", 15, "delist", kCdoFirst, kListingReasonFields,
     "ls-6w4y8k --reason \"replaced\""},
};

constexpr RecordKind kOrderKinds[] = {
    {"order place", "Place a purchase order (buyer)", 16, "place", kCdoOrFinance, kPlaceFields,
     "ls-6w4y8k --purpose traffic-planning --through 2023-05-31", &put_price},
    {"order accept", "Accept a purchase order (seller)", 16, "accept", kCdoOrFinance, kOrderFields,
     "or-5t7r3n"},
    {"order reject", "Reject a purchase order (seller)", 16, "reject", kCdoOrFinance, kOrderReasonFields,
     "or-5t7r3n --reason \"sold out\""},
    {"order cancel", "Cancel an open purchase order (buyer)", 16, "cancel", kCdoOrFinance, kOrderFields,
     "or-5t7r3n"},
};

}  // namespace

KindGroup market_kinds() { return {"Manage products and listings", kMarketKinds}; }
KindGroup order_kinds() { return {trade_kinds().heading, kOrderKinds}; }

}  // namespace circula::cli
