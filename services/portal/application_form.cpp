#include "services/portal/application_form.h"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/json.hpp>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "ledger/format/genesis.h"
#include "ledger/format/organisation_profile.h"
#include "ledger/format/signing.h"
#include "ledger/members/identity.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"
#include "services/portal/token.h"

namespace circula::cli::portal {
namespace {

Result<boost::json::object> parse_key(const boost::json::value& item, const crypto::Bytes& statement) {
  CIRCULA_TRY(auto key, object_with(&item, {"public_key", "usage", "name", "possession"}, "keys"));
  CIRCULA_TRY(choice_of(key, "usage", {std::begin(kRecordUsages), std::end(kRecordUsages)}));
  CIRCULA_TRY(key["name"], text_of(key, "name", kKeyNameBytesMax, Text::kOptional));
  const auto public_key = crypto::fixed_from_hex<crypto::PublicKey>(text_at(key, "public_key"));
  const auto possession = crypto::to_member_signature(crypto::from_hex(text_at(key, "possession")));
  if (!public_key || !possession)
    return error(Code::E_REQUEST, "each key needs its public_key and possession in lower-case hexadecimal",
                 "keys");
  const crypto::VerifyJob job{*public_key, statement, *possession};
  if (crypto::verify_batch({&job, 1}).front()) return key;
  return error(Code::E_SIG, "a key's proof of possession is not valid for this chain and organisation",
               "keys");
}

Result<boost::json::array> parse_keys(const boost::json::object& body, const ApplicationForm& form,
                                      const std::string& token_key, const crypto::Digest& chain_id) {
  const boost::json::array& items = array_at(body, "keys");
  if (items.empty() || items.size() > (form.kind == "join" ? 8U : form.kind == "key" ? 3U : 1U))
    return error(Code::E_REQUEST,
                 "an application to join has 1 to 8 keys, a request for keys 1 to 3, and a recovery one",
                 "keys");
  boost::json::array keys;
  std::set<std::string> seen;
  for (const boost::json::value& item : items) {
    CIRCULA_TRY(auto key, parse_key(item, ledger::possession_statement(chain_id, form.oid)));
    if (!seen.insert(text_at(key, "public_key")).second)
      return error(Code::E_REQUEST, "a key is listed twice", "keys");
    keys.push_back(std::move(key));
  }
  const boost::json::object& first = keys.front().get_object();
  if (text_at(first, "public_key") != token_key)
    return error(Code::E_REQUEST, "the first key must be the token's", "keys");
  if (form.kind != "key" && text_at(first, "usage") != "officer")
    return error(Code::E_REQUEST, "the first key must be an officer key", "keys");
  return keys;
}

bool has_further_tokens(const Call& call, const boost::json::object& body) {
  const boost::json::array &keys = array_at(body, "keys"), &tokens = array_at(body, "tokens");
  const auto has_signed = [&](const boost::json::value& key, const boost::json::value& token) {
    if (!token.is_string()) return false;
    const auto signer = verify_token(token.get_string(), call.request.origin, service::wall_seconds());
    return signer && crypto::to_hex(signer->key.view()) == text_at(object_in(key), "public_key");
  };
  return std::equal(keys.begin() + 1, keys.end(), tokens.begin(), tokens.end(), has_signed);
}

Result<boost::json::object> parse_profile(const boost::json::object& body) {
  namespace proto = ledger::proto;
  CIRCULA_TRY(auto profile,
              object_with(member_of(body, "profile"), {"name", "region", "industry", "kinds"}, "profile"));
  CIRCULA_TRY(profile["name"], text_of(profile, "name", ledger::kProfileNameBytesMax));
  for (const std::string_view code : {"region", "industry"}) {
    CIRCULA_TRY(const auto text, text_of(profile, code, 16, Text::kOptional));
    profile[code] = text;
  }
  proto::OrgProfile message;
  message.set_name(text_at(profile, "name"));
  message.set_region(text_at(profile, "region"));
  message.set_industry(text_at(profile, "industry"));
  CIRCULA_TRY(ledger::check_profile(ledger::kNewestRules, message, "profile"));
  std::set<proto::OrgKind> kinds;
  for (const boost::json::value& name : array_at(profile, "kinds")) {
    const std::string text = name.is_string() ? std::string(name.get_string()) : "";
    proto::OrgKind kind{};
    if (text == boost::to_lower_copy(text) &&
        proto::OrgKind_Parse("ORG_KIND_" + boost::to_upper_copy(text), &kind) &&
        !ledger::is_institution(kind))
      kinds.insert(kind);
  }
  if (!kinds.empty() && kinds.size() == array_at(profile, "kinds").size()) return profile;
  return error(Code::E_REQUEST,
               "kinds must list different roles of ordinary members, such as provider and buyer",
               "profile.kinds");
}

Result<boost::json::object> parse_contact(const boost::json::object& body) {
  CIRCULA_TRY(const auto contact,
              object_with(member_of(body, "contact"), {"name", "email", "phone"}, "contact"));
  CIRCULA_TRY(const auto name, text_of(contact, "name", 60));
  CIRCULA_TRY(const auto email, text_of(contact, "email", 254));
  CIRCULA_TRY(const auto phone, text_of(contact, "phone", 32, Text::kOptional));
  if (!is_mail_address(email))
    return error(Code::E_REQUEST, "expected one address, such as name@example.org", "contact.email");
  return boost::json::object{{"name", name}, {"email", email}, {"phone", phone}};
}

Result<void> parse_licence(const boost::json::object& body, ApplicationForm& form) {
  CIRCULA_TRY(const auto licence, object_with(member_of(body, "licence"), {"name", "data"}, "licence"));
  form.licence_name = text_at(licence, "name");
  CIRCULA_TRY(service::check_file_name(form.licence_name));
  auto data = crypto::from_base64url(text_at(licence, "data"));
  if (!data || data->empty())
    return error(Code::E_REQUEST, "the licence's data must be a file in base64url, without padding",
                 "licence.data");
  if (data->size() > kLicenceBytesMax)
    return error(Code::E_SIZE,
                 UserMessage("a business licence can have at most {} MiB; scan it at a lower resolution",
                             kLicenceBytesMax >> 20),
                 "licence.data");
  form.licence = std::move(*data);
  return {};
}

}  // namespace

Result<ApplicationForm> parse_application(const Call& call, const boost::json::object& body) {
  ApplicationForm form{"", text_at(body, "oid"), {}};
  CIRCULA_TRY(form.kind, choice_of(body, "kind", {"join", "key", "recovery"}));
  CIRCULA_TRY(ledger::check_oid(form.oid));
  for (const auto& [member, belongs] : {std::pair{"profile", form.kind == "join"},
                                        {"licence", form.kind != "key"},
                                        {"replaces", form.kind == "key"},
                                        {"account", form.kind != "recovery"}}) {
    if (!belongs && member_of(body, member) != nullptr)
      return error(Code::E_REQUEST, UserMessage("an application of the kind {} has no {}", form.kind, member),
                   member);
  }
  CIRCULA_TRY(form.details["keys"], parse_keys(body, form, call.caller.key, call.site.chain_id));
  form.holds_keys = has_further_tokens(call, body);
  CIRCULA_TRY(form.details["contact"], parse_contact(body));
  CIRCULA_TRY(form.details["language"], choice_of(body, "language", {"zh", "en"}));
  if (member_of(body, "replaces") != nullptr) {
    CIRCULA_TRY(check_hex(text_at(body, "replaces"), 32, "replaces"));
    form.details["replaces"] = text_at(body, "replaces");
  }
  CIRCULA_TRY(const auto listing, text_of(body, "listing", 64, Text::kOptional));
  if (!listing.empty()) {
    if (!ledger::parse_object_id(ledger::ObjectKind::kListing, listing))
      return error(Code::E_REQUEST, "expected the full id of a listing", "listing");
    form.details["listing"] = listing;
  }
  if (form.kind == "join") {
    CIRCULA_TRY(form.details["profile"], parse_profile(body));
  }
  if (form.kind != "key") {
    CIRCULA_TRY(parse_licence(body, form));
  }
  return form;
}

}  // namespace circula::cli::portal
