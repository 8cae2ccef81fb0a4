#include "client/drafts/signature_list.h"

#include <boost/json.hpp>

#include "client/text/json_fields.h"
#include "crypto/encoding.h"

namespace circula::cli {
namespace {

Error malformed_list(UserMessage detail) { return error(Code::E_DRAFT, std::move(detail), "signatures"); }

}  // namespace

boost::json::array write_signatures(const Signatures& signatures) {
  boost::json::array list;
  for (const auto& [key, signature] : signatures) {
    list.push_back(boost::json::object{{"key", crypto::to_hex(key.view())},
                                       {"signature", crypto::to_base64(signature.view())}});
  }
  return list;
}

Result<Signatures> read_signatures(const boost::json::object& file) {
  Signatures signatures;
  const boost::json::value* list = file.if_contains("signatures");
  if (list == nullptr) return signatures;
  if (!list->is_array()) return malformed_list("expected a list");
  for (const boost::json::value& item : list->get_array()) {
    if (!item.is_object())
      return malformed_list("a signature must be an object with \"key\" and \"signature\"");
    auto key = crypto::fixed_from_hex<crypto::PublicKey>(text_at(item.get_object(), "key"), "key");
    auto signature =
        crypto::to_member_signature(crypto::from_base64(text_at(item.get_object(), "signature")));
    if (!key) return malformed_list(key.error().detail);
    if (!signature) return malformed_list(signature.error().detail);
    signatures[*key] = *signature;
  }
  return signatures;
}

}  // namespace circula::cli
