#include "node/api/posted_message.h"

#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "ledger/format/json_text.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Code;
using ledger::error;

UserMessage form_of(std::string_view name) {
  return UserMessage::of(
      "the canonical {} (application/octet-stream), or application/json {\"{}\": base64url, \"chain\": hex, "
      "optional}",
      {std::string(name), std::string(name)});
}

std::optional<std::string> text_member(const json::object& object, std::string_view name) {
  const json::value* member = object.if_contains(name);
  if (member == nullptr || !member->is_string()) return std::nullopt;
  return std::string(member->get_string());
}

ledger::Result<void> check_chain(const Backend& backend, std::string_view name, const std::string& chain) {
  const std::string ours = crypto::to_hex(backend.genesis().chain_id().view());
  if (chain == ours) return {};
  return error(Code::E_CHAIN,
               UserMessage("the {} is for chain {}, but this node serves {}", name, chain, ours), "chain");
}

ledger::Result<Bytes> message_of_json(const Backend& backend, const Request& request,
                                      const std::string& name) {
  const auto parsed = ledger::parse_json(crypto::as_text(request.body));
  if (!parsed) return error(Code::E_REQUEST, parsed.error().detail, parsed.error().field);
  const json::object* object = parsed->if_object();
  const auto message = object == nullptr ? std::nullopt : text_member(*object, name);
  if (!message)
    return error(Code::E_REQUEST, UserMessage("the request body must be {}", form_of(name)), name);
  for (const auto& member : *object) {
    if (member.key() != name && member.key() != "chain") {
      return error(
          Code::E_REQUEST,
          UserMessage("unknown member \"{}\"; expected {}", std::string_view(member.key()), form_of(name)),
          std::string(member.key()));
    }
  }
  if (object->contains("chain")) {
    const auto chain = text_member(*object, "chain");
    if (!chain) return error(Code::E_REQUEST, "chain must be a string", "chain");
    if (auto good = check_chain(backend, name, *chain); !good) return good.error();
  }
  auto bytes = crypto::from_base64url(*message);
  if (!bytes)
    return error(Code::E_REQUEST,
                 UserMessage("{} must be base64url without padding: {}", name, bytes.error().detail), name);
  return std::move(*bytes);
}

}  // namespace

ledger::Result<Bytes> posted_message(const Backend& backend, const Request& request, std::string_view name) {
  if (const auto chain = request.query_value("chain")) {
    if (auto good = check_chain(backend, name, *chain); !good) return good.error();
  }
  const std::string type = request.media_type();
  if (type == "application/json") return message_of_json(backend, request, std::string(name));
  if (type == "application/octet-stream") return request.body;
  return error(Code::E_REQUEST, UserMessage("missing or unsupported Content-Type; send {}", form_of(name)));
}

RequestBody posted_message_body(std::string_view schema, std::string_view name) {
  return {std::string(schema), form_of(name).text(), true};
}

QueryParameter posted_chain_parameter() {
  return {"chain", "the id of the chain for which the client signed, in hex; a mismatch returns E_CHAIN",
          "Hex"};
}

}  // namespace circula::node::api
