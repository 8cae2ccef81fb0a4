#include "cli/shell/member.h"

#include <boost/json.hpp>

#include "cli/shell/fingerprint.h"
#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/genesis.h"
#include "ledger/format/json_view.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ledger::error;

constexpr std::string_view kMemberFormat = "circula-member-1";
constexpr std::string_view kSm2MemberFormat = "circula-member-2";

std::string hex(const std::string& bytes) { return crypto::to_hex(crypto::as_bytes(bytes)); }

ledger::Result<std::string> key_of(const boost::json::object& node, std::string_view name) {
  const boost::json::value* value = node.if_contains(name);
  auto key = crypto::fixed_from_hex<crypto::PublicKey>(
      value != nullptr && value->is_string() ? std::string_view(value->get_string()) : std::string_view{},
      name);
  if (!key) return error(Code::E_FORMAT, key.error().detail, "node." + std::string(name));
  return std::string(key->text());
}

}  // namespace

std::string write_member(const MemberFile& member) {
  const auto& node = member.node;
  const auto format = ledger::has_sm2_key(member.organisation) ? kSm2MemberFormat : kMemberFormat;
  return pretty(boost::json::object{{"format", format},
                                    {"organisation", ledger::json_view(member.organisation)},
                                    {"node",
                                     {{"address", member.address},
                                      {"node_key", hex(node.node_key())},
                                      {"cosign_key", hex(node.cosign_key())},
                                      {"log_key", hex(node.log_key())},
                                      {"transport_key", hex(node.transport_key())}}}});
}

ledger::Result<MemberFile> read_member(const std::string& path) {
  CIRCULA_TRY(auto value, read_json(path));
  const boost::json::object* object = value.if_object();
  const boost::json::value* format = object == nullptr ? nullptr : object->if_contains("format");
  const boost::json::value* organisation = object == nullptr ? nullptr : object->if_contains("organisation");
  const boost::json::value* node = object == nullptr ? nullptr : object->if_contains("node");
  if (format == nullptr || !format->is_string() ||
      (format->get_string() != kMemberFormat && format->get_string() != kSm2MemberFormat) ||
      organisation == nullptr || node == nullptr || !node->is_object()) {
    return error(Code::E_FORMAT,
                 UserMessage("{} is not a member file; create one with `circula org init`", path));
  }
  MemberFile member;
  if (auto read = ledger::message_from_json(*organisation, member.organisation); !read) {
    return error(read.error().code, UserMessage("{}: {}", path, read.error().detail),
                 "organisation." + read.error().field);
  }
  const boost::json::object& keys = node->get_object();
  const auto* descriptor = ledger::proto::Member::descriptor();
  for (const char* name : {"node_key", "cosign_key", "log_key", "transport_key"}) {
    auto key = key_of(keys, name);
    if (!key)
      return error(key.error().code, UserMessage("{}: {}", path, key.error().detail), key.error().field);
    member.node.GetReflection()->SetString(&member.node, descriptor->FindFieldByName(name), *key);
  }
  if (const auto* address = keys.if_contains("address"); address != nullptr && address->is_string()) {
    member.address = std::string(address->get_string());
  }
  return member;
}

ledger::Result<std::string> member_fingerprint(const std::string& path) {
  CIRCULA_TRY(auto text, read_text(path));
  return fingerprint(crypto::sha256(text));
}

}  // namespace circula::cli
