#include "cli/shell/member.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/fingerprint.h"
#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/genesis.h"
#include "ledger/format/json_field.h"
#include "ledger/format/json_view.h"
#include "ledger/values/nearest_name.h"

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

ledger::Result<ledger::proto::OrgKind> kind_from_text(const std::string& text) {
  std::vector<std::string> names;
  const auto* descriptor = ledger::proto::OrgKind_descriptor();
  for (int at = 0; at < descriptor->value_count(); ++at) {
    const auto& value = *descriptor->value(at);
    if (value.number() == 0) continue;
    const std::string name = ledger::enum_text(value);
    if (name == text) return static_cast<ledger::proto::OrgKind>(value.number());
    names.push_back(name);
  }
  std::string all;
  for (const std::string& name : names) all += (all.empty() ? "" : ", ") + name;
  return error(Code::E_USAGE, UserMessage("the kind must be one of {}, not \"{}\"", all, text)
                                  .followed_by(ledger::nearest_name_hint(text, names)));
}

ledger::Result<void> add_founding_key(const ledger::KeyHandle& key, ledger::proto::KeyUsage usage,
                                      ledger::proto::GenesisOrganisation& organisation) {
  CIRCULA_TRY(const auto possession, key.sign(ledger::possession_statement({}, organisation.oid())));
  ledger::proto::GenesisKey& entry = *organisation.add_keys();
  entry.set_public_key(std::string(key.public_key().text()));
  entry.set_usage(usage);
  entry.set_possession(std::string(possession.text()));
  std::ranges::sort(*organisation.mutable_keys(), {}, &ledger::proto::GenesisKey::public_key);
  return {};
}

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
