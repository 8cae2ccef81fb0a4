// org init: an organisation begins. Its keys stay in its home; member.json is for the others.
#include <algorithm>
#include <boost/json.hpp>
#include <map>

#include "cli/shell/command.h"
#include "cli/shell/member.h"
#include "cli/shell/scheme_option.h"
#include "cli/shell/shell.h"
#include "cli/shell/typed_address.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/text/language.h"
#include "client/text/typed_text.h"
#include "crypto/try.h"
#include "ledger/format/json_field.h"
#include "ledger/format/organisation_profile.h"
#include "ledger/members/identity.h"
#include "ledger/values/organisation_code.h"
#include "ledger/values/text.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

Result<proto::GenesisOrganisation> organisation_from(const Arguments& arguments) {
  proto::GenesisOrganisation organisation;
  const std::string oid = arguments.id("oid");
  CIRCULA_TRY(ledger::check_oid(oid));
  organisation.set_oid(oid);
  std::map<int, int> kinds;
  for (const std::string& text : arguments.list("kind")) {
    CIRCULA_TRY(auto kind, kind_from_text(text));
    kinds[kind] = 1;
  }
  for (const auto& [kind, unused] : kinds) organisation.add_kinds(static_cast<proto::OrgKind>(kind));
  if (auto good =
          ledger::check_text(typed_name(arguments.text("name")), ledger::kProfileNameBytesMax, "--name");
      !good) {
    return good.error();
  }
  organisation.mutable_profile()->set_name(typed_name(arguments.text("name")));
  organisation.mutable_profile()->set_region(arguments.text("region"));
  organisation.mutable_profile()->set_industry(arguments.text("industry"));
  organisation.set_registrar_code(arguments.text("registrar-code"));
  return organisation;
}

Result<void> make_record_keys(Shell& shell, const Home& home, bool encrypted, crypto::Scheme scheme,
                              proto::GenesisOrganisation& organisation) {
  for (const RecordKey& wanted : kFirstRecordKeys) {
    CIRCULA_TRY(const auto key,
                make_key_once(shell, home, std::string(wanted.name), wanted.usage, encrypted, scheme));
    CIRCULA_TRY(add_founding_key(key, wanted.number, organisation));
  }
  return {};
}

std::string steps_after_init(const Shell& shell, const Home& home, const MemberFile& member) {
  if (!member.address.empty() || std::ranges::any_of(member.organisation.kinds(), ledger::is_institution))
    return tr("Next, send the member file to a founder of the chain.\n");
  return tr(
      "Next, ask your exchange for its node's URL and policy.txt, and save that file in {}. Then run:\n  "
      "{}\n  {}\n",
      home.directory, shell.next_command({"context", "set", "--node", "URL", "--trust", "policy.txt"}),
      shell.next_command({"key", "show", "officer", "--possession", member.organisation.oid()}));
}

Result<int> init(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  if (home.has_settings) {
    return error(Code::E_USAGE, UserMessage("{} is already the home of {}; choose another with --home DIR, "
                                            "or edit its member.json to correct the address",
                                            home.directory, home.settings.name));
  }
  MemberFile member;
  CIRCULA_TRY(auto organisation, organisation_from(arguments));
  member.organisation = std::move(organisation);
  CIRCULA_TRY(auto address, typed_address(shell, arguments, "address"));
  member.address = std::move(address);
  const bool encrypted = arguments.has("encrypt") || shell.has_passphrase_source();
  CIRCULA_TRY(const auto scheme, scheme_option(arguments));
  CIRCULA_TRY(make_record_keys(shell, home, encrypted, scheme, member.organisation));
  CIRCULA_TRY(auto node, make_node_keys(shell, home.path("node")));
  member.node = std::move(node);
  Settings settings;
  warn_if_flattened(shell.terminal(), "--name", arguments.text("name"));
  settings.name = typed_name(arguments.text("name"));
  settings.oid = member.organisation.oid();
  for (const int kind : member.organisation.kinds()) {
    settings.kinds.push_back(ledger::enum_text(*proto::OrgKind_descriptor()->FindValueByNumber(kind)));
  }
  const std::string path = arguments.text("output", home.path("member.json"));
  CIRCULA_TRY(write_text(path, write_member(member)));
  // `node init` reads it here, when a node has to be replaced.
  CIRCULA_TRY(write_text(home.path("member.json"), write_member(member)));
  CIRCULA_TRY(write_settings(home.directory, settings));
  CIRCULA_TRY(auto print, member_fingerprint(path));
  shell.answer("member",
               {{"member", path}, {"oid", settings.oid}, {"fingerprint", print}, {"home", home.directory}},
               tr("{} ({})\n  Keys         {} (back them up; never share them)\n  Member file  {}\n  "
                  "Fingerprint  {} (compare it by telephone)\n",
                  settings.name, settings.oid, home.path("keys"), path, print) +
                   steps_after_init(shell, home, member));
  return 0;
}

constexpr Option kInitOptions[] = {
    {"--name", "NAME", "Set the organisation's name (at most 120 bytes)", Take::kValue, true},
    {"--oid", "OID", "Set its id: a unified social credit code (18 characters), or lei: followed by an LEI",
     Take::kValue, true},
    {"--kind", "KIND",
     "Set its kinds, separated by commas: exchange, registrar, regulator, provider and so on", Take::kList,
     true},
    {"--address", "HOST:PORT", "Set the address at which other nodes reach its node", Take::kValue},
    {"--region", "CODE", "Set its region (GB/T 2260, 2 to 12 digits)"},
    {"--industry", "CODE", "Set its industry (GB/T 4754)"},
    {"--registrar-code", "CODE", "Set the prefix of a registrar's certificate numbers"},
    kSchemeOption,
    {"--encrypt", "", "Protect the record keys with a passphrase", Take::kFlag},
    {"-o,--output", "FILE", "Write the member file to FILE (default: member.json in the home)"},
};

const Command kOrgCommands[] = {
    {"org init", "Create an organisation's keys and member file", kInitOptions, &init,
     "--name \"Data Exchange\" --oid 91310000MA1FL5HN02 --kind exchange --address node.example.org:7400",
     "Creates personal keys (officer, cdo, finance, finance-2) in the home's keys/ and node keys in "
     "node/keys/. An institution sends member.json to a founder, and compares fingerprints by telephone. "
     "Other "
     "members send their exchange the output of `circula key show officer --possession OID`."},
};

}  // namespace

std::span<const Command> org_commands() { return kOrgCommands; }

}  // namespace circula::cli
