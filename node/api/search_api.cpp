// GET /v1/search: what is public, by what people know of it (docs/reference/api.md, "Search").
//
// A number, an id or a digest that fits is the whole answer. Anything else are words of names (name_index.h),
// which the node keeps with its views.
#include <fmt/format.h>

#include <fmt/core.h>
#include <algorithm>
#include <boost/url/encode.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>
#include <ranges>
#include <sstream>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/title.pb.h"
#include "ledger/members/identity.pb.h"
#include "ledger/values/calendar.h"
#include "ledger/values/certificate_number.h"
#include "node/api/access.h"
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

namespace json = boost::json;
using ledger::Code;
using ledger::error;
using ledger::SubjectKey;
using FoundKeys = std::vector<SubjectKey>;

constexpr std::size_t kQuestionBytesMax = 200;
constexpr std::uint64_t kDataChangesMax = 100;  // bounds the work of a search by digest

// What was typed, folded, without the blanks: the digits of an id or a digest, or nothing.
std::string hex_digits(std::string_view text) {
  std::string digits = folded_text(text);
  std::erase(digits, ' ');
  return digits.find_first_not_of("0123456789abcdef") == std::string::npos ? digits : std::string();
}

// All titles to data with this digest, or the only one under rules 1. A title that has ended leaves the data's list, so
// this reads the list's history, the current titles first.
ledger::Result<FoundKeys> titles_to_data(const Backend& backend, const Digest& digest) {
  FoundKeys keys;
  const SubjectKey list = ledger::data_key(digest);
  CIRCULA_TRY(const auto data, backend.subject(list));
  const std::uint64_t count = data ? data->count() : 0;
  CIRCULA_TRY(const auto rows,
              backend.index().history(list, count - std::min(count, kDataChangesMax), count));
  for (const ledger::HistoryRow& row : std::views::reverse(rows)) {
    CIRCULA_TRY(const auto effect, ledger::decode_effect(row.effect));
    ledger::proto::DataState listed;
    listed.ParseFromString(effect.fields);
    for (const std::string& asset : listed.assets()) {
      SubjectKey key = ledger::asset_key(ledger::short_id(asset));
      if (std::ranges::count(keys, key) == 0) keys.push_back(std::move(key));
    }
  }
  if (!keys.empty()) return keys;
  const auto taken =
      stored_fields<ledger::proto::UniqueState>(backend, ledger::unique_key("content", digest));
  if (!taken) return taken.error();
  if (*taken) keys.push_back((*taken)->subject());
  return keys;
}

// "as-7k2m4x": objects of a public kind whose id begins so.
ledger::Result<FoundKeys> objects_with_id(const Backend& backend, std::string_view typed) {
  std::string text = folded_text(typed);
  const std::size_t hyphen = std::min(text.find(' '), text.size());
  if (hyphen == text.size() || text.find(' ', hyphen + 1) != std::string::npos) return {};
  text[hyphen] = '-';
  const auto object = ledger::kind_of_prefix(std::string_view(text).substr(0, hyphen));
  if (!object || text.size() < hyphen + 1 + kIdPrefixCharactersMin) return {};
  const auto row = std::ranges::find(ledger::object_kinds(), *object, &ledger::ObjectKindRow::kind);
  const std::string kind(row->name);
  const auto subject_kind = ledger::find_kind(kind + "/");
  if (!subject_kind || visibility_of(*subject_kind) != Visibility::public_) return {};
  const KeyPrefix prefix = key_prefix(kind + "/" + text);
  if (prefix.shown.empty()) return {};
  auto keys = backend.index().subjects(prefix.stored, {}, kPrefixCandidatesMax);
  if (!keys) return keys.error();
  std::erase_if(*keys, [&](const SubjectKey& key) {
    return key.find('/', kind.size() + 1) != SubjectKey::npos || !display_id(backend, key).starts_with(text);
  });
  return std::move(*keys);
}

// A certificate of a trade is for whoever has its whole number, with hyphens or without.
ledger::Result<FoundKeys> trade_certificate(const Backend& backend, std::string_view text) {
  std::string number;
  for (const char c : folded_text(text)) {
    if (c != ' ') number += c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  }
  constexpr std::size_t kCodeMin = 2, kCodeMax = 8, kYear = 4, kSerialMin = 6;
  for (std::size_t code = kCodeMin; code <= kCodeMax; ++code) {
    for (const std::size_t mark :
         {ledger::kLongMarkCharacters, ledger::kShortMarkCharacters, std::size_t{0}}) {
      if (number.size() < code + kYear + kSerialMin + mark + 1) continue;
      const std::size_t serial = number.size() - code - kYear - mark - 1;
      std::string whole = number;
      whole.insert(number.size() - 1, "-");
      if (mark != 0) whole.insert(code + kYear + serial, "-");
      whole.insert(code + kYear, "-");
      whole.insert(code, "-");
      if (!ledger::parse_certificate_number(whole)) continue;
      const SubjectKey key = "trade_certificate/" + whole;
      const auto subject = backend.subject(key);
      if (!subject) return subject.error();
      if (*subject) return FoundKeys{key};
    }
  }
  return {};
}

// What the text names by itself.
ledger::Result<FoundKeys> named_exactly(const Backend& backend, const std::string& text) {
  if (const std::string digits = hex_digits(text); digits.size() == 2 * Digest::kSize)
    return titles_to_data(backend, *crypto::fixed_from_hex<Digest>(digits));
  if (auto keys = objects_with_id(backend, text); !keys || !keys->empty()) return keys;
  return trade_certificate(backend, text);
}

// A record is found by its id, and read by its parties.
ledger::Result<json::array> records_with_id(const Backend& backend, const std::string& text) {
  json::array rows;
  constexpr std::size_t kCharactersMin = 8;  // shorter ones may be words
  const std::string digits = hex_digits(text);
  if (digits.size() < kCharactersMin || digits.size() > 2 * Digest::kSize) return rows;
  const auto prefix = crypto::from_hex(std::string_view(digits).substr(0, digits.size() / 2 * 2));
  const auto found = backend.index().records_with_prefix(*prefix, kPrefixCandidatesMax);
  if (!found) return found.error();
  for (const Digest& record : *found) {
    const std::string id = hex_text(record.view()).c_str();
    if (id.starts_with(digits))
      rows.push_back({{"kind", "record"}, {"id", id}, {"href", "/v1/records/" + id}});
  }
  return rows;
}

// A voucher is found by its number, and shown as the title that it is about.
ledger::Result<SubjectKey> title_of(const Backend& backend, const SubjectKey& key) {
  if (ledger::kind_of(key) != ledger::SubjectKind::kVoucher) return key;
  const auto voucher = stored_fields<ledger::proto::VoucherState>(backend, key);
  if (!voucher) return voucher.error();
  if (!*voucher) return key;
  const ledger::ObjectId id = ledger::short_id((*voucher)->subject());
  const auto product = backend.subject(ledger::product_key(id));
  if (!product) return product.error();
  return *product ? ledger::product_key(id) : ledger::asset_key(id);
}

// The stored status of a title remains "certified" after its certificate expires.
bool has_lapsed(const ledger::Subject& subject, std::uint64_t now_ms) {
  const auto is_expired = [&](auto title) {
    return title.ParseFromString(subject.fields) && title.status() == ledger::proto::ASSET_STATUS_CERTIFIED &&
           ledger::ledger_ms(title.valid_to_s()) <= now_ms;
  };
  return (subject.kind == ledger::SubjectKind::kAsset && is_expired(ledger::proto::AssetState())) ||
         (subject.kind == ledger::SubjectKind::kProduct && is_expired(ledger::proto::ProductState()));
}

ledger::Result<json::object> found_view(const Backend& backend, const SubjectKey& key,
                                        const ledger::Subject& subject) {
  json::object view{{"kind", key.substr(0, key.find('/'))},
                    {"id", display_id(backend, key)},
                    {"subject", key},
                    {"href", "/v1/subjects/" + key}};
  const MessagePtr message = subject_message(key, subject.fields);
  if (!message) return view;
  const json::object fields = message_view(backend, *message);
  const auto put = [&view](std::string_view name, const json::object& from, std::string_view field) {
    const json::value* value = from.if_contains(field);
    if (value != nullptr && !value->is_null()) view[name] = *value;
  };
  put("title", fields, "title");
  if (const auto* description = fields.if_contains("description"); description && description->is_object())
    put("title", description->get_object(), "title");
  if (const auto* profile = fields.if_contains("profile"); profile && profile->is_object())
    put("name", profile->get_object(), "name");
  if (const auto* content = fields.if_contains("content"); content && content->is_object())
    put("title", content->get_object(), "name");
  put("status", fields, "status");
  put("certificate", fields, "certificate");
  put("valid_to_s", fields, "valid_to_s");
  if (has_lapsed(subject, backend.status().ledger_time_ms)) view["status"] = "lapsed";
  if (subject.kind == ledger::SubjectKind::kOrg) {
    CIRCULA_TRY(const auto former, former_names(backend.index(), key, subject));
    if (!former.empty()) view["former_names"] = json::array(former.begin(), former.end());
  }
  if (subject.kind == ledger::SubjectKind::kListing) {
    CIRCULA_TRY(const auto product, listed_product(backend, key));
    view["title"] = product.description.title();
    view["oid"] = product.maker;
    CIRCULA_TRY(view["name"], organisation_name(backend, product.maker));
  }
  for (const char* by : {"applicant", "maker", "provider"}) {
    const json::value* oid = fields.if_contains(by);
    if (oid == nullptr || !oid->is_string()) continue;
    view["oid"] = *oid;
    const auto name = organisation_name(backend, std::string(oid->get_string()));
    if (!name) return name.error();
    view["name"] = *name;
  }
  return view;
}

ledger::Result<json::array> found_rows(const Backend& backend, const FoundKeys& keys) {
  json::array rows;
  for (const SubjectKey& found : keys) {
    const auto key = title_of(backend, found);
    if (!key) return key.error();
    const auto subject = backend.subject(*key);
    if (!subject) return subject.error();
    if (!*subject) continue;
    auto view = found_view(backend, *key, **subject);
    if (!view) return view.error();
    if (*key != found) (*view)["voucher"] = found.substr(found.find('/') + 1);
    rows.push_back(std::move(*view));
  }
  return rows;
}

// Where a page ended. It fits the words that it was made for.
struct PageEnd {
  NamePlace place;
  bool in_pairs = false;
};

std::string question_mark(const std::string& text) {
  constexpr std::size_t kMarkBytes = 8;
  return std::string(crypto::as_text(crypto::sha256(text).view().first(kMarkBytes)));
}

std::string write_cursor(const std::string& text, const NamePlace& place, bool in_pairs) {
  Bytes out;
  crypto::put_bytes(out, question_mark(text));
  crypto::put_u8(out, in_pairs ? 1 : 0);
  crypto::put_u8(out, static_cast<std::uint8_t>(place.how));
  crypto::put_u8(out, place.is_over ? 1 : 0);
  crypto::put_u32be(out, place.length);
  crypto::put_bytes(out, place.key);
  return crypto::to_base64url(out);
}

ledger::Result<std::optional<PageEnd>> read_cursor(const Request& request, const std::string& text) {
  const auto written = request.query_value("cursor");
  if (!written) return std::optional<PageEnd>();
  ledger::Error stale = error(Code::E_CURSOR, "the cursor does not belong to this query", "cursor");
  const auto bytes = crypto::from_base64url(*written);
  const std::string mark = question_mark(text);
  constexpr std::size_t kPlaceBytes = 7;
  if (!bytes || bytes->size() < mark.size() + kPlaceBytes) return stale;
  crypto::Reader in(*bytes);
  if (crypto::as_text(in.bytes(mark.size())) != mark) return stale;
  PageEnd cursor;
  cursor.in_pairs = in.u8() == 1;
  cursor.place.how = static_cast<NamePlace::How>(in.u8());
  cursor.place.is_over = in.u8() == 1;
  cursor.place.length = in.u32be();
  cursor.place.key = crypto::as_text(in.bytes(in.remaining()));
  return std::optional(std::move(cursor));
}

struct Question {
  std::string text;
  std::size_t limit = 0;
  std::optional<PageEnd> cursor;
  std::vector<std::string> kinds;  // empty: all
  std::function<bool(const NamePlace&)> is_withheld;
};

// A match would reveal the words of a withheld former name. The organisation's current name still finds it.
bool may_match_withheld_name(const Backend& backend, const WithheldTexts& texts, const NamePlace& place) {
  if (place.how != NamePlace::How::kDetails || ledger::kind_of(place.key) != ledger::SubjectKind::kOrg)
    return false;
  const auto subject = backend.subject(place.key);
  if (!subject || !*subject) return true;
  const auto former = former_names(backend.index(), place.key, **subject);
  return !former || std::ranges::any_of(*former, [&](const std::string& name) { return texts.has(name); });
}

ledger::Result<std::vector<std::string>> searched_kinds(const Request& request) {
  constexpr std::string_view kKinds[] = {"asset", "product", "listing", "catalogue", "org"};
  std::vector<std::string> kinds;
  std::istringstream list(request.query_value("kind").value_or(""));
  for (std::string kind; std::getline(list, kind, ',');) {
    if (std::ranges::count(kKinds, kind) == 0)
      return error(Code::E_REQUEST, "each kind must be asset, product, listing, catalogue or org", "kind");
    if (std::ranges::count(kinds, kind) == 0) kinds.push_back(kind);
  }
  return kinds;
}

ledger::Result<Question> read_question(const Context& context, const Request& request) {
  Question question;
  if (const auto texts = texts_withheld_from(context, request.caller)) {
    question.is_withheld = [&backend = context.backend, texts,
                            includes =
                                withheld_from_search(context, request).includes](const NamePlace& place) {
      return includes(place.key) || may_match_withheld_name(backend, *texts, place);
    };
  }
  question.text = request.query_value("q").value_or("");
  const std::size_t begin = question.text.find_first_not_of(' ');
  if (begin == std::string::npos) return error(Code::E_REQUEST, "the search text q is required", "q");
  question.text = question.text.substr(begin, question.text.find_last_not_of(' ') + 1 - begin);
  if (question.text.size() > kQuestionBytesMax)
    return error(Code::E_REQUEST, UserMessage("the search text q exceeds {} bytes", kQuestionBytesMax), "q");
  auto limit = limit_parameter(request);
  if (!limit) return limit.error();
  question.limit = *limit;
  auto cursor = read_cursor(request, question.text);
  if (!cursor) return cursor.error();
  question.cursor = std::move(*cursor);
  CIRCULA_TRY(question.kinds, searched_kinds(request));
  return question;
}

// One place more than is wanted says whether there is another page.
Answer by_words(const Backend& backend, const NameIndex& names, const Question& question) {
  const auto& cursor = question.cursor;
  const std::optional<NamePlace> after = cursor ? std::optional(cursor->place) : std::nullopt;
  bool in_pairs = cursor && cursor->in_pairs;
  std::vector<std::string> kinds = question.kinds;
  if (std::ranges::count(kinds, "asset") != 0 && std::ranges::count(kinds, "product") != 0)
    kinds.emplace_back("voucher");  // shown as its title, which can be of either kind
  const auto find = [&] {
    return names.find({question.text, after, question.limit + 1, in_pairs, kinds, question.is_withheld});
  };
  NameIndex::Found found = find();
  if (found.places.empty() && !cursor) {
    in_pairs = true;
    found = find();
  }
  std::vector<NamePlace>& places = found.places;
  const bool more = places.size() > question.limit;
  if (more) places.resize(question.limit);
  FoundKeys keys;
  for (const NamePlace& place : places) keys.push_back(place.key);
  auto rows = found_rows(backend, keys);
  if (!rows) return rows.error();
  json::object answer{{"found", std::move(*rows)}};
  if (found.total) answer["total"] = *found.total;
  if (more) {
    answer["next"] = "/v1/search?q=" + boost::urls::encode(question.text, boost::urls::unreserved_chars) +
                     (question.kinds.empty() ? "" : fmt::format("&kind={}", fmt::join(question.kinds, ","))) +
                     "&limit=" + std::to_string(question.limit) +
                     "&cursor=" + write_cursor(question.text, places.back(), in_pairs);
  }
  return json_answer(answer);
}

ledger::Result<json::array> found_by_itself(const Backend& backend, const Question& question) {
  if (question.cursor) return json::array();
  const auto keys = named_exactly(backend, question.text);
  if (!keys) return keys.error();
  return keys->empty() ? records_with_id(backend, question.text) : found_rows(backend, *keys);
}

}  // namespace

Routes search_routes(const ContextPtr& context) {
  // Whoever looks for one thing does not wait for those who look for words.
  const Handler handler = [&context = *context](const Request& request, const Respond& respond) {
    const auto question = read_question(context, request);
    if (!question) return respond(Response::problem(question.error(), request.trace));
    auto rows = found_by_itself(context.backend, *question);
    if (!rows) return respond(Response::problem(rows.error(), request.trace));
    if (const std::size_t total = rows->size(); total != 0)
      return respond(json_answer(json::object{{"found", std::move(*rows)}, {"total", total}}));
    answer_followed(
        context,
        [&context, question = *question](const Request&, const ledger::WriteBehind& kept) -> Answer {
          const auto names = context.names->index(kept);
          if (!names) return names.error();
          return by_words(context.backend, **names, question);
        },
        request, respond);
  };
  return {{Method::get,
           "/v1/search",
           Visibility::public_,
           {"search", "Search public data by name, number, id or file digest", "Found"},
           later(context, handler, Reads::kFinal),
           {{"q",
             "words from the name of a title or organisation, a certificate or voucher number, an id or id "
             "prefix, or the SHA-256 of a file",
             "", true},
            {"kind", "comma-separated kinds to search by words: asset, product, listing, catalogue, org"},
            {"limit", "the page size", "Limit"},
            {"cursor", "the cursor from the previous page's `next`"}},
           {},
           {Code::E_CURSOR, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
