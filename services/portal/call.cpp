#include "services/portal/call.h"

#include <fmt/format.h>
#include <boost/algorithm/string.hpp>
#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "ledger/format/json_text.h"
#include "ledger/values/text.h"
#include "node/runtime/clock.h"
#include "services/portal/token.h"

namespace circula::cli::portal {
namespace {

std::set<std::string> set_of(const std::vector<std::string>& oids) { return {oids.begin(), oids.end()}; }

Error bad_field(UserMessage detail, std::string_view field) {
  return error(Code::E_REQUEST, std::move(detail), std::string(field));
}

}  // namespace

api::ReadersKeysItem only_key(api::Readers readers) {
  static const boost::json::object none;
  const auto keys = readers.keys();
  return keys.empty() ? api::ReadersKeysItem(none) : keys.front();
}

std::string recent_member(const Site& site, std::string_view authorization) {
  const auto key = signer_of_token(authorization.substr(authorization.find(' ') + 1));
  const auto answer =
      key ? site.nodes.recent("/v1/readers?keys=" + crypto::to_hex(key->view())) : std::nullopt;
  return answer && only_key(*answer).active() ? only_key(*answer).oid() : "";
}

Result<void> Call::admit(Need need) {
  if (const auto token = request.bearer_token()) {
    CIRCULA_TRY(const auto jwt, verify_token(*token, request.origin, service::wall_seconds()));
    caller.key = crypto::to_hex(jwt.key.view());
    CIRCULA_TRY(site.store.read([&](Sql& sql) -> Result<void> {
      if (jwt.issued_s >= sql.number("SELECT before_s FROM ended_tokens WHERE public_key = ?", caller.key))
        return {};
      return error(Code::E_SESSION,
                   "a device of this account was signed out since the token was made; sign a new token");
    }));
    CIRCULA_TRY(const auto answer, site.nodes.get_or_recent("/v1/readers?keys=" + caller.key));
    const api::ReadersKeysItem state = only_key(answer);
    caller.registered_for = state.oid();
    if (state.active()) {
      caller.oid = state.oid();
      caller.usage = state.usage();
      caller.can_write = caller.usage != "audit" && state.status() != "exited";
      caller.is_suspended = state.status() == "suspended";
      CIRCULA_TRY(site.organisation_quota.take(caller.oid, node::mono_ms()));
    }
  }
  return require(need);
}

Result<void> Call::require(Need need) const {
  if (need >= Need::kKey && caller.key.empty())
    return error(Code::E_SESSION, "the request has no token; send it as `Authorization: Bearer TOKEN`");
  if (need >= Need::kMember && caller.oid.empty())
    return error(Code::E_SESSION, "the token's key is not an active key of a member");
  if (need == Need::kWriter && !caller.can_write)
    return error(Code::E_ROLE, "an audit key, or a key of an organisation that has exited, can only read");
  return {};
}

Result<Readers> Call::readers(const std::string& subject, const std::string& with,
                              bool with_documents) const {
  if (caller.oid.empty()) {
    CIRCULA_TRY(site.visitor_quota.take(request.remote, node::mono_ms()));
    CIRCULA_TRY(site.public_quota.take("", node::mono_ms()));
  }
  if (subject.size() > 200) return not_party();
  std::string target = fmt::format("/v1/readers?of={}&keys={}", percent_encoded(subject), caller.key);
  if (!with.empty()) target += "&with=" + percent_encoded(with);
  if (with_documents) target += "&documents=1";
  // The operator may be no party.
  if (const auto pass = request.headers.find("circula-pass");
      pass != request.headers.end() && !caller.oid.empty()) {
    CIRCULA_TRY(check_hex(pass->second, 32, "Circula-Pass"));
    target += "&pass=" + pass->second;
  }
  const auto answer = api::as<api::Readers>(site.nodes.get_or_recent(target));
  if (!answer && answer.error().code != Code::E_NOT_PARTY) return answer.error();
  std::string access = "none";
  if (answer && !caller.key.empty()) access = only_key(*answer).access().text;
  if (answer && caller.key.empty() && answer->public_() && with.empty()) access = "public";
  if (access != "party" && access != "supervisor" && access != "public") {
    CIRCULA_TRY(require(Need::kMember));
    return not_party();
  }
  return Readers{access, set_of(answer->parties()), set_of(answer->agents()), array_at(*answer, "documents")};
}

Result<boost::json::object> Call::body(std::initializer_list<std::string_view> members, std::size_t bytes_max,
                                       std::size_t values_max) const {
  if (request.body.size() > bytes_max)
    return error(Code::E_SIZE, UserMessage("the body of this request can have at most {} bytes", bytes_max));
  const auto parsed = ledger::parse_json(crypto::as_text(request.body), {}, values_max);
  if (!parsed) return bad_field(parsed.error().detail, parsed.error().field);
  return object_with(&*parsed, members, "body");
}

node::Response json_response(const boost::json::object& body, std::uint16_t status) {
  return node::Response::json(status, boost::json::serialize(body));
}

node::Response no_content() { return {204, {}, {}, {}, nullptr}; }

node::Response download_response(std::string_view name, std::uint64_t size_bytes, ReadPiece read) {
  static constexpr std::uint64_t kPieceBytes = 65'536;
  node::ChunkSource pieces = [read = std::move(read), size_bytes,
                              next = std::make_shared<std::uint64_t>()](const node::Deliver& deliver) {
    const std::uint64_t size = std::min(kPieceBytes, size_bytes - *next);
    size == 0 ? deliver(std::nullopt) : read(std::exchange(*next, *next + size), size, deliver);
  };
  return {200,
          "application/octet-stream",
          {},
          {{"Content-Disposition", service::attachment_named(name)}},
          std::move(pieces),
          size_bytes};
}

std::int64_t now_ms() { return static_cast<std::int64_t>(node::wall_ms()); }

void put_time(boost::json::object& view, const std::string& name, std::int64_t time_ms) {
  view[name] = ledger::format_time(time_ms / 1000);
  view[name + "_ms"] = std::to_string(time_ms);
}

const boost::json::value* member_of(const boost::json::object& object, std::string_view name) {
  const boost::json::value* value = object.if_contains(name);
  return value == nullptr || value->is_null() ? nullptr : value;
}

Result<boost::json::object> object_with(const boost::json::value* value,
                                        std::initializer_list<std::string_view> members,
                                        const std::string& field) {
  if (value == nullptr || !value->is_object())
    return bad_field(UserMessage("{} must be a JSON object", field), field);
  for (const auto& member : value->get_object()) {
    if (std::ranges::count(members, std::string_view(member.key())) == 0)
      return bad_field(
          UserMessage("{} has the unknown member {}; expected {}", field,
                      quoted_text(member.key().substr(0, 40)), fmt::to_string(fmt::join(members, ", "))),
          field);
  }
  return value->get_object();
}

Result<std::string> text_of(const boost::json::object& object, std::string_view name, std::size_t bytes_max,
                            Text kind) {
  const boost::json::value* value = member_of(object, name);
  if (value != nullptr && !value->is_string())
    return bad_field(UserMessage("{} must be a string", name), name);
  std::string text = boost::trim_copy(value == nullptr ? std::string() : std::string(value->get_string()));
  if (text.empty() && kind == Text::kRequired) return bad_field(UserMessage("{} is required", name), name);
  boost::replace_all(text, "\r\n", "\n");
  std::string line = text;
  if (kind == Text::kLines) std::ranges::replace_if(line, boost::is_any_of("\n\t"), ' ');
  if (const auto checked = ledger::check_plain_text(line, bytes_max, name); !checked)
    return bad_field(checked.error().detail, name);
  return text;
}

Result<std::string> choice_of(const boost::json::object& object, std::string_view name,
                              const std::vector<std::string>& choices) {
  std::string text = text_at(object, name);
  if (std::ranges::count(choices, text) != 0) return text;
  return bad_field(UserMessage("{} must be one of {}", name, fmt::to_string(fmt::join(choices, ", "))), name);
}

Result<std::optional<std::int64_t>> integer_of(const boost::json::object& object, std::string_view name,
                                               std::int64_t min, std::int64_t max) {
  const boost::json::value* value = member_of(object, name);
  std::optional<std::int64_t> number;
  if (value == nullptr) return number;
  if (value->is_int64()) number = value->get_int64();
  if (value->is_string()) {
    if (const auto parsed = crypto::u64_from_decimal(value->get_string()))
      number = static_cast<std::int64_t>(*parsed);
  }
  if (number && *number >= min && *number <= max) return number;
  return bad_field(UserMessage("{} must be a whole number from {} to {}", name, min, max), name);
}

Result<void> check_hex(std::string_view text, std::size_t bytes, std::string_view field) {
  if (text.size() == 2 * bytes && text.find_first_not_of("0123456789abcdef") == std::string_view::npos)
    return {};
  return bad_field(UserMessage("{} must be {} lower-case hexadecimal characters", field, 2 * bytes), field);
}

}  // namespace circula::cli::portal
