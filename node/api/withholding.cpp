// Withholding is node policy rather than a rule, because each operator has the duty to stop serving a text.
#include "node/api/withholding.h"

#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/sharing/catalogue.pb.h"
#include "node/api/access.h"

namespace circula::node::api {
namespace {

// Records, effects and values are served in base64, and a draft inside a message in hex.
bool encodes_withheld_text(const WithheldTexts& texts, std::string_view value) {
  const auto is_hex = [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); };
  const auto contains = [&](const auto& bytes) { return bytes && texts.occur_in(crypto::as_text(*bytes)); };
  if (std::ranges::all_of(value, is_hex))
    return value.size() > 2 * crypto::Digest::kSize && contains(crypto::from_hex(value));
  const bool is_url_safe = value.find_first_of("+/=") == std::string_view::npos;
  return contains(is_url_safe ? crypto::from_base64url(value) : crypto::from_base64(value));
}

// An error can quote a text, such as the reason for a veto, after its own short sentence.
bool quotes_withheld_text(const WithheldTexts& texts, std::string_view detail) {
  constexpr std::size_t kSentenceBytesMax = 200;
  for (std::size_t at = 1; at < std::min(detail.size(), kSentenceBytesMax); ++at) {
    const std::string_view before = detail.substr(0, at);
    if ((before.ends_with(": ") || before.ends_with('"')) && texts.has_prefix_of(detail.substr(at)))
      return true;
  }
  return false;
}

// Returns the number of replaced strings.
std::size_t mark_withheld(const WithheldTexts& texts, boost::json::value& value, std::string_view name = {}) {
  std::size_t marked = 0;
  if (boost::json::object* fields = value.if_object()) {
    for (auto& field : *fields) marked += mark_withheld(texts, field.value(), field.key());
    // The arguments of an error repeat its detail.
    if (const auto* detail = fields->if_contains("detail");
        detail != nullptr && detail->is_string() && detail->get_string() == kWithheldMark)
      fields->erase("message");
  } else if (boost::json::array* items = value.if_array()) {
    for (boost::json::value& item : *items) marked += mark_withheld(texts, item);
  } else if (boost::json::string* text = value.if_string();
             text != nullptr && (texts.has(*text) || encodes_withheld_text(texts, *text) ||
                                 (name == "detail" && quotes_withheld_text(texts, *text)))) {
    *text = kWithheldMark;
    ++marked;
  }
  return marked;
}

Response without_withheld(const WithheldTexts& texts, Response response, bool is_editable,
                          const std::string& trace) {
  if (response.body.empty() || response.content_type.find("json") == std::string::npos) return response;
  boost::json::monotonic_resource memory;
  boost::json::parse_options options;
  options.max_depth = 256;
  options.allow_invalid_utf8 = true;
  boost::system::error_code invalid;
  boost::json::value body = boost::json::parse(response.body, invalid, &memory, options);
  if (!invalid && mark_withheld(texts, body) == 0) return response;
  if (invalid || !is_editable) {
    Response refusal = Response::problem(
        ledger::error(ledger::Code::E_WITHHELD, "the response contains a text that this node withholds"),
        trace);
    refusal.headers.emplace_back("Cache-Control", "no-store");
    return refusal;
  }
  response.body = boost::json::serialize(body);
  std::erase_if(response.headers, [](const auto& header) { return header.first == "ETag"; });
  return response;
}

// Also examines the subjects by whose texts a search finds this one.
bool has_withheld_words(const Backend& backend, const WithheldTexts& texts, const ledger::SubjectKey& key) {
  namespace proto = ledger::proto;
  using ledger::SubjectKind;
  const auto subject = backend.subject(key);
  if (!subject || !*subject) return false;
  if (texts.occur_in((*subject)->fields)) return true;
  const auto is = [&](SubjectKind kind, auto& state) {
    return (*subject)->kind == kind && std::ranges::count(key, '/') == 1 &&
           state.ParseFromString((*subject)->fields);
  };
  const auto in = std::bind_front(has_withheld_words, std::cref(backend), std::cref(texts));
  if (proto::AssetState asset; is(SubjectKind::kAsset, asset)) return in(ledger::org_key(asset.applicant()));
  if (proto::ProductState product; is(SubjectKind::kProduct, product))
    return in(ledger::org_key(product.maker()));
  if (proto::CatalogueState entry; is(SubjectKind::kCatalogue, entry))
    return in(ledger::org_key(entry.provider()));
  proto::ListingState listing;
  if (!is(SubjectKind::kListing, listing)) return false;
  const ledger::ObjectId product = ledger::short_id(listing.product());
  return in(ledger::listing_details_key(key.substr(key.find('/') + 1))) || in(ledger::product_key(product)) ||
         in(ledger::product_key(product, listing.product_version()));
}

}  // namespace

std::shared_ptr<const WithheldTexts> texts_withheld_from(const Context& context,
                                                         const std::optional<crypto::PublicKey>& key) {
  auto texts = context.options.withheld->texts();
  if (!texts) return nullptr;
  const Caller caller = Caller::of(context.backend, key);
  // Regional regulators get the original too, because they issue the orders to withhold.
  return caller.reads_everything() || caller.is_regulator_in_part() ? nullptr : texts;
}

void withhold_texts(Route& route, const ContextPtr& context) {
  const Visibility visibility = route.visibility.value;
  if (visibility == Visibility::operator_) return;
  const bool is_editable = std::ranges::count(route.errors, ledger::Code::E_WITHHELD) == 0;
  route.handler = [=, handler = std::move(route.handler)](Request request, Respond respond) {
    // A browser must not go on showing its copy of a record. The public responses with a tag contain only hashes.
    if (visibility != Visibility::public_ && context->options.withheld->texts())
      request.headers.erase("if-none-match");
    Respond filtered([context, is_editable, respond = std::move(respond), key = request.caller,
                      trace = request.trace](Response response) {
      const auto texts = texts_withheld_from(*context, key);
      respond(texts ? without_withheld(*texts, std::move(response), is_editable, trace)
                    : std::move(response));
    });
    handler(std::move(request), std::move(filtered));
  };
}

views::Withholding withheld_from_search(const Context& context, const Request& request) {
  const auto texts = texts_withheld_from(context, request.caller);
  return {texts, [&backend = context.backend, texts](const ledger::SubjectKey& key) {
            return texts && has_withheld_words(backend, *texts, key);
          }};
}

}  // namespace circula::node::api
