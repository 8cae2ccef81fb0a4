// Records 1 ORG and 2 KEY.
#include <boost/json.hpp>

#include "cli/records/record_kind.h"
#include "cli/shell/shell.h"
#include "client/home/key_store.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/signing.h"

namespace circula::cli {
namespace {

// The record has the whole profile: what the options do not name stays as it is.
Result<void> keep_profile(Making& making) {
  CIRCULA_TRY(const auto home, making.shell.home());
  CIRCULA_TRY(const auto organisation, making.names.fields("org/" + home.settings.oid));
  boost::json::object profile = object_at(organisation, "profile");
  for (const auto& [name, value] : object_at(making.body, "profile")) profile[name] = value;
  making.body["oid"] = home.settings.oid;
  making.body["profile"] = std::move(profile);
  return {};
}

// A key of the home, with its proof that its holder wants it in this organisation; its usage.
Result<std::string> put_new_key(Making& making) {
  const std::string name = making.arguments.text("NAME");
  CIRCULA_TRY(const auto home, making.shell.home());
  auto chain = crypto::fixed_from_hex<crypto::Digest>(home.settings.chain_id, "chain id");
  if (!chain)
    return error(Code::E_USAGE, "this home has no chain id; set it with `circula context set --chain HEX`");
  CIRCULA_TRY(const auto keys, list_keys(home));
  for (const StoredKey& stored : keys) {
    if (stored.name != name) continue;
    CIRCULA_TRY(const auto key, open_key(making.shell, stored.path));
    CIRCULA_TRY(const auto possession, key.sign(ledger::possession_statement(*chain, home.settings.oid)));
    making.body["public_key"] = crypto::to_hex(stored.key.view());
    making.body["possession"] = crypto::to_hex(possession.view());
    return stored.usage;
  }
  return error(Code::E_KEY_FILE, UserMessage("no key \"{}\" in this home; create it with `circula key new "
                                             "{}`, or add it with `circula key import`",
                                             name, name));
}

Result<void> add_key(Making& making) {
  CIRCULA_TRY(const auto usage, put_new_key(making));
  making.body["usage"] = usage;
  return {};
}

// The new key has the usage of the old one.
Result<void> replace_key(Making& making) {
  CIRCULA_TRY(put_new_key(making));
  return {};
}

constexpr Field kMember = {"ORG", "", "Organisation (@alias or oid)", "oid", Form::kOrganisation, kNeeded};
constexpr Field kOptionalReason = {"--reason", "TEXT", "Give the reason", "reason"};
constexpr Field kRegion = {"--region", "CODE", "Region code (GB/T 2260)", "profile.region"};
constexpr Field kIndustry = {"--industry", "CODE", "Industry code (GB/T 4754)", "profile.industry"};
constexpr Field kParent = {"--parent", "ORG", "Parent organisation; under rules 3, it must also sign",
                           "profile.parent", Form::kOrganisation};

constexpr Field kRegisterFields[] = {
    {"--oid", "OID", "Unified social credit code of the new organisation", "oid", Form::kText, kNeeded},
    {"--name", "NAME", "Name of the organisation", "profile.name", Form::kName, kNeeded},
    {"--kind", "KIND", "Roles, such as provider, buyer, merchant or broker", "kinds", Form::kTexts, kNeeded},
    {"--first-key", "HEX", "New officer key, from `circula key show NAME` in the organisation's home",
     "first_key", Form::kText, kNeeded},
    {"--possession", "HEX",
     "Proof of possession, from `circula key show NAME --possession OID` in the organisation's home",
     "possession", Form::kText, kNeeded},
    kRegion,
    kIndustry,
    kParent,
};
constexpr Field kUpdateFields[] = {
    {"--name", "NAME", "Name of the organisation", "profile.name", Form::kName},
    kRegion,
    kIndustry,
    derived("oid"),
    derived("profile.level"),
    kParent,
    derived("profile.licence"),
    derived("profile.contact")};
constexpr Field kSuspendFields[] = {kMember, kOptionalReason};
constexpr Field kMemberFields[] = {kMember};
constexpr Field kKeyAddFields[] = {
    {"NAME", "", "Name of the new key in this home", "", Form::kText, kNeeded},
    {"--not-before", "TIME", "Start of validity", "not_before_s", Form::kSeconds},
    {"--through", "DAY", "Last day of validity", "not_after_s", Form::kSeconds},
    derived("public_key"),
    derived("possession"),
    derived("usage"),
};
constexpr Field kRotateFields[] = {
    {"NAME", "", "Name of the new key in this home", "", Form::kText, kNeeded},
    {"--replaces", "HEX", "Public key to replace", "replaces", Form::kText, kNeeded},
    {"--through", "DAY", "Last day on which the old key remains valid", "overlap_until_s", Form::kSeconds},
    derived("public_key"),
    derived("possession"),
};
constexpr Field kKeyRevokeFields[] = {
    {"HEX", "", "Public key to revoke", "public_key", Form::kText, kNeeded},
    kOptionalReason,
    {"--compromised-since", "TIME", "Earliest time at which the key may have been compromised",
     "compromised_since_s", Form::kSeconds},
};
constexpr Field kRecoverFields[] = {
    {"ORG", "", "Organisation that lost its officer keys (@alias or oid)", "oid", Form::kOrganisation,
     kNeeded},
    {"--public-key", "HEX", "New officer key, from `circula key show NAME` in the organisation's home",
     "public_key", Form::kText, kNeeded},
    {"--possession", "HEX",
     "Proof of possession, from `circula key show NAME --possession OID` in the organisation's home",
     "possession", Form::kText, kNeeded},
};

constexpr RecordKind kMemberKinds[] = {
    {"org register", "Admit an organisation (exchange)", 1, "register", kOfficerFirst, kRegisterFields,
     "--oid 91310000MA1FL5HN02 --name \"New Data Ltd\" --kind provider --first-key HEX --possession HEX"},
    {"org update", "Update your organisation's profile", 1, "update", kOfficerFirst, kUpdateFields,
     "--name \"New name\"", &keep_profile},
    {"org suspend", "Suspend an organisation", 1, "suspend", kOfficerFirst, kSuspendFields,
     "@broker --reason \"audit of 2023-05\"", nullptr,
     "From rules 4, an exchange suspends its member only at that exchange. A regulator suspends it "
     "everywhere."},
    {"org reinstate", "Reinstate a suspended organisation", 1, "reinstate", kOfficerFirst, kMemberFields,
     "@broker"},
    {"org exit", "End a membership, with the exchange's consent", 1, "exit", kOfficerFirst, kMemberFields,
     "@broker"},
    {"key add", "Register a key from this home", 2, "add", kOfficerFirst, kKeyAddFields,
     "finance2 --through 2025-12-31", &add_key},
    {"key rotate", "Replace a key", 2, "rotate", kOfficerFirst, kRotateFields,
     "officer2 --replaces HEX --through 2023-06-30", &replace_key},
    {"key revoke", "Revoke a key", 2, "revoke", kOfficerFirst, kKeyRevokeFields,
     "HEX --reason \"laptop lost\" --compromised-since 2023-05-01T08:00:00+08:00"},
    {"key recover", "Replace a lost officer key (exchange and approvers)", 2, "recover", kOfficerFirst,
     kRecoverFields, "@vendor-b --public-key HEX --possession HEX"},
};

}  // namespace

KindGroup member_kinds() { return {"Manage members and keys", kMemberKinds}; }

}  // namespace circula::cli
