#include "cli/deploy/description_reader.h"

#include <re2/re2.h>
#include <boost/asio/ip/address.hpp>
#include <set>

#include "cli/consortium/founding_switches.h"
#include "client/files/local_file.h"
#include "client/text/quoted_text.h"
#include "crypto/note.h"
#include "ledger/format/genesis.h"
#include "ledger/format/membership.h"
#include "ledger/format/organisation_profile.h"
#include "ledger/members/identity.h"
#include "ledger/members/quorum.h"
#include "ledger/values/certificate_number.h"
#include "ledger/values/organisation_code.h"
#include "ledger/values/text.h"
#include "services/common/certificate.h"
#include "services/portal/application_form.h"
#include "services/portal/config.h"

namespace circula::cli::deploy {
namespace {

namespace proto = ledger::proto;

constexpr node::ConfigKey kDescriptionKeys[] = {
    {"email", "string", "",
     "The operator's mail address, for the certificate authority's warnings and the test mail. Required."},
    {"one_person_pilot", "boolean", "false",
     "Let one person record deposits and payouts. Without `staff`, the operator's home gets the finance "
     "keys."},
    {"chain.origin", "string", "", "The chain's name, as a URL without a scheme. Required."},
    {"chain.notice_days", "integer", "5",
     "Working days of public notice before a title is certified, up to 250."},
    {"chain.switches", "list", "",
     "[Compliance switches](../operations/membership.md#compliance-switches) to turn on, `all` or `none`. "
     "Without it, a new chain gets all."},
    {"chain.settlement_bank", "string", "",
     "The institution that keeps the exchange's CNY, or `exchange`. Required if several are banks."},
    {"exchange.name", "string", "", "The exchange's registered name. Required."},
    {"exchange.oid", "string", "", "Its unified social credit code. Required."},
    {"exchange.kinds", "list", "",
     "Its kinds beside `exchange`, such as `registrar`, `bank` and `arbitrator`."},
    {"exchange.registrar_code", "string", "",
     "The prefix of its certificate numbers. Required for a registrar."},
    {"exchange.region", "string", "", "Its region, as a code of GB/T 2260."},
    {"exchange.fee", "string", "",
     "Its share of each sale, such as `2%`. A change applies to later listings. Without it, sellers type a "
     "fee."},
    {"exchange.scheme", "string", "ed25519", "Signature scheme of its staff's keys: `ed25519` or `sm2`."},
    {"staff", "table", "", "A table for each of up to 30 [people](deployment.md#staff), named like a host."},
    {"staff.NAME.name", "string", "", "The person's name, of up to 60 bytes. Required."},
    {"staff.NAME.role", "string", "",
     "`officer`, `cdo` or `finance`: the usage of the person's key. Required."},
    {"staff.NAME.key", "string", "",
     "The person's staff file. Required, except for the one officer who runs `circula deploy`."},
    {"hosts", "table", "",
     "A table for each machine, whose name has up to 32 lower-case letters, digits and hyphens."},
    {"hosts.NAME.node", "string", "", "Public name of a voter on this host, as `HOST` or `HOST:PORT`."},
    {"hosts.NAME.address", "string", "",
     "Address at which other nodes reach that voter, with the port 7400 by default. Required with `node`."},
    {"hosts.NAME.portal", "string", "", "Public name of the portal and its site. At most one host has it."},
    {"hosts.NAME.connector", "string", "", "Public name of the hosting connector. At most one host has it."},
    {"hosts.NAME.feed", "boolean", "false", "Whether this host runs the feed. At most one does."},
    {"institutions", "table", "", "A table for each institution that keeps its own keys, named like a host."},
    {"institutions.NAME.member", "string", "", "Its `member.json` from `circula org init`. Required."},
    {"institutions.NAME.node", "string", "", "`voter` or `learner`, to invite the node of that file."},
    {"institutions.NAME.url", "string", "",
     "Public URL of its voter, for the exchange's services and commands."},
    {"certificates.directory", "string", "",
     "Directory with `NAME/fullchain.pem` and `NAME/privkey.pem` for each public name. Without it, certbot "
     "obtains the certificates, and you accept the authority's terms."},
    {"certificates.server", "string", "", "ACME directory URL for certbot. The default is Let's Encrypt."},
    {"certificates.eab_kid", "string", "", "Key id, if that authority requires an external account binding."},
    {"certificates.eab_hmac_key", "string", "", "The binding's HMAC key."},
    {"backup.repository", "string", "",
     "Where restic stores the backups: a directory on a network volume, or a URL that starts with `s3:`, "
     "`sftp:` or `rest:`. Required."},
    {"backup.environment", "table", "", "Variables for restic, such as `AWS_ACCESS_KEY_ID`."},
    {"backup.hours", "integer", "",
     "Hours between backups, from 1 to 24. By default, they run every 2 minutes."},
    {"feed.database", "string", "", "PostgreSQL URL for the feed, without a password."},
    {"feed.password", "string", "", "That database's password."},
    {"node", "table", "", "Settings for every `node.toml`."},
    {"portal", "table", "",
     "Settings for `portal.toml`. `site` is `true` by default, and `mail.password` can replace "
     "`mail.password_file`."},
    {"connector", "table", "", "Settings for `connector.toml`."},
};

bool is_ip_address(const std::string& host) {
  boost::system::error_code failed;
  boost::asio::ip::make_address(host, failed);
  return !failed;
}

bool is_bank(const proto::GenesisOrganisation& organisation) {
  return std::ranges::count(organisation.kinds(), proto::ORG_KIND_BANK) != 0;
}

}  // namespace

std::span<const node::ConfigKey> description_keys() { return kDescriptionKeys; }

DescriptionReader::DescriptionReader(Description& description, std::vector<Error>& faults)
    : SettingsReader(description.source, std::filesystem::path(description.path).parent_path(),
                     kDescriptionKeys, faults),
      out_(description) {}

void DescriptionReader::read() {
  refuse_examples(table_, "");
  check_keys(table_, "");
  out_.email = required_text("email", "ops@example.org");
  if (!portal::is_mail_address(out_.email))
    fault("expected one address, such as notices@example.org", "email");
  read_chain();
  read_exchange();
  for (const std::string& name : entries_of("hosts")) read_host(name);
  for (const std::string& name : entries_of("institutions")) read_institution(name);
  const auto voters =
      std::ranges::count_if(out_.hosts, [](const Host& host) { return host.names.contains(kNode); }) +
      std::ranges::count(out_.institutions, proto::MEMBER_ROLE_VOTER, &Institution::role);
  if (out_.node_urls().empty())
    fault("no host runs a node; add a table such as [hosts.a], with node and address", "hosts");
  if (std::cmp_greater(voters, ledger::kVotersMax)) fault("a chain must have 1 to 9 voters", "hosts");
  read_settlement_bank();
  read_staff();
  out_.acme_server = text_of("certificates.server");
  if (!out_.acme_server.empty() && (!out_.acme_server.starts_with("https://") || !out_.certificates.empty()))
    fault("expected a URL that starts with https://, and no certificates.directory", "certificates.server");
  out_.acme_key_id = text_of("certificates.eab_kid");
  out_.acme_key = text_of("certificates.eab_hmac_key");
  if (out_.acme_key_id.empty() != out_.acme_key.empty() ||
      (!out_.acme_key.empty() && out_.acme_server.empty()))
    fault("set both eab_kid and eab_hmac_key, with certificates.server", "certificates.eab_kid");
  read_backup();
  read_feed();
  for (const std::string_view service : {kNode, kPortal, kConnector}) read_settings(service);
}

std::string DescriptionReader::text_of(const std::string& key) {
  constexpr std::size_t kValueBytesMax = 1000;
  auto text = value_of<std::string>(key, "");
  check(ledger::check_plain_text(text, kValueBytesMax, key), key);
  return text;
}

std::string DescriptionReader::required_text(const std::string& key, std::string_view example) {
  std::string text = text_of(key);
  if (text.empty())
    fault(
        example.empty() ? "a value is required" : UserMessage("a value is required, such as \"{}\"", example),
        key);
  return text;
}

std::string DescriptionReader::file_of(const std::string& key, const std::string& name) {
  constexpr std::size_t kNamedFileBytesMax = 1 << 20;
  const auto text = read_text(name.empty() ? path_of(key) : path_of(key) / name, kNamedFileBytesMax);
  return check(text, key) ? *text : "";
}

bool DescriptionReader::is_unused(const std::string& value, const std::string& key) {
  const auto [first, is_new] = users_.emplace(value, key);
  if (!is_new) fault(UserMessage("{} has the same value; change or remove one of them", first->second), key);
  return is_new;
}

std::vector<std::string> DescriptionReader::entries_of(const std::string& section) {
  static const RE2 kEntryName("[a-z0-9][a-z0-9-]{0,31}");
  const toml::table* table = table_[section].as_table();
  if (table == nullptr && table_.contains(section))
    fault(UserMessage("start each entry with a line such as [{}.a]", section), section);
  std::vector<std::string> names;
  if (table == nullptr) return names;
  const std::string pattern = section + ".NAME.";
  std::vector<std::string> known;
  for (const node::ConfigKey& row : keys_) {
    if (row.name.starts_with(pattern)) known.emplace_back(row.name.substr(pattern.size()));
  }
  for (const auto& [key, value] : *table) {
    const std::string name(key.str()), place = fmt::format("{}.{}", section, name);
    if (!value.is_table() || !RE2::FullMatch(name, kEntryName)) {
      fault(UserMessage("start each entry with a line such as [{}.a]", section)
                .followed_by("its name can have up to 32 lower-case letters, digits and hyphens"),
            place);
      continue;
    }
    names.push_back(name);
    for (const auto& [setting, unused] : *value.as_table()) {
      if (std::ranges::count(known, setting.str()) != 0) continue;
      fault(UserMessage("unknown setting {}", setting.str())
                .followed_by(ledger::nearest_name_hint(setting.str(), known)),
            fmt::format("{}.{}", place, setting.str()));
    }
  }
  return names;
}

// The sample's values are valid, and a forgotten one could end in the genesis or on the site.
void DescriptionReader::refuse_examples(const toml::node& value, const std::string& key) {
  const std::string text = value.value_or(std::string());
  if (text.find("example.org") != std::string::npos || text.find("示例") != std::string::npos)
    fault("this is the sample's value; replace it with your own", key);
  if (const toml::table* table = value.as_table()) {
    for (const auto& [name, inner] : *table)
      refuse_examples(inner, fmt::format("{}{}{}", key, key.empty() ? "" : ".", name.str()));
  }
  const toml::array* list = value.as_array();
  for (std::size_t at = 0; list != nullptr && at < list->size(); ++at)
    refuse_examples((*list)[at], fmt::format("{}[{}]", key, at));
}

void DescriptionReader::read_chain() {
  constexpr std::uint64_t kNoticeDaysMax = 250;
  out_.origin = required_text("chain.origin", "ledger.example.org/main");
  check(ledger::check_origin(out_.origin), "chain.origin");
  const std::uint64_t days = count_of(
      "chain.notice_days", ledger::default_parameters(proto::PROFILE_PRODUCTION).notice_working_days());
  if (days > kNoticeDaysMax)
    fault(UserMessage("the value must be {} to {}", 0, kNoticeDaysMax), "chain.notice_days");
  out_.notice_days = static_cast<std::uint32_t>(days);
  out_.switches = strings_of("chain.switches");
  check(check_switch_names(out_.switches), "chain.switches");
}

void DescriptionReader::read_exchange() {
  proto::GenesisOrganisation& exchange = out_.exchange;
  exchange.set_oid(required_text("exchange.oid", "91310000MA1FL5HN02"));
  check(ledger::check_oid(exchange.oid()), "exchange.oid");
  is_unused(exchange.oid(), "exchange.oid");
  proto::OrgProfile& profile = *exchange.mutable_profile();
  profile.set_name(required_text("exchange.name", "Harbour Data Exchange"));
  if (check(ledger::check_profile(ledger::kProductionRules, profile, "exchange"), "exchange.name")) {
    profile.set_region(text_of("exchange.region"));
    check(ledger::check_profile(ledger::kProductionRules, profile, "exchange"), "exchange.region");
  }
  std::set kinds{proto::ORG_KIND_EXCHANGE};
  for (const std::string& name : strings_of("exchange.kinds")) {
    if (const auto kind = kind_from_text(name); check(kind, "exchange.kinds")) kinds.insert(*kind);
  }
  exchange.mutable_kinds()->Assign(kinds.begin(), kinds.end());
  const std::string code_key = "exchange.registrar_code";
  if (kinds.contains(proto::ORG_KIND_REGISTRAR)) {
    exchange.set_registrar_code(required_text(code_key, "HDE"));
    check(ledger::check_registrar_code(exchange.registrar_code(), code_key), code_key);
    is_unused(exchange.registrar_code(), code_key);
  } else if (!text_of(code_key).empty()) {
    fault("only a registrar has a code; add \"registrar\" to exchange.kinds, or remove this line", code_key);
  }
  if (table_.at_path("exchange.fee")) out_.fee_ppm = fee_of("exchange.fee");
  if (one_of("exchange.scheme", {"ed25519", "sm2"}) == "sm2") out_.scheme = crypto::Scheme::kSm2;
}

void DescriptionReader::read_host(const std::string& name) {
  Host host{.name = name, .address = {}, .names = {}};
  for (const std::string_view service : {kNode, kPortal, kConnector}) read_public_name(host, service);
  host.has_feed = value_of(host.key() + ".feed", false);
  for (const std::string& service : host.services()) {
    const Host* other = service == kNode ? nullptr : out_.host_of(service);
    if (other != nullptr)
      fault(UserMessage("{} already runs the {}, and only one host can", other->key(), service),
            fmt::format("{}.{}", host.key(), service));
  }
  if (const std::string key = host.key() + ".address"; host.names.contains(kNode)) {
    const std::string text = required_text(key, "10.0.0.1");
    const bool has_port = text.find(':') != std::string::npos && !text.ends_with(']');
    const auto address = node::parse_host_port(has_port ? text : text + ":7400", key);
    if (check(address, key) && is_unused(address->text(), key)) host.address = *address;
  }
  out_.hosts.push_back(std::move(host));
}

void DescriptionReader::read_public_name(Host& host, std::string_view service) {
  static const RE2 kName(R"((?:https://)?([a-z0-9](?:[a-z0-9.-]*[a-z0-9])?)(?::([1-9]\d{0,4}))?/?)");
  constexpr int kHttpsPort = 443, kHttpPort = 80;
  const std::string key = fmt::format("{}.{}", host.key(), service), text = text_of(key);
  if (!table_.at_path(key)) return;
  PublicName& name = host.names[std::string(service)];
  std::string digits;
  const bool is_name = RE2::FullMatch(text, kName, &name.address.host, &digits);
  const int port = digits.empty() ? kHttpsPort : std::stoi(digits);
  if (!is_name || port > UINT16_MAX || port == kHttpPort)
    return fault(
        "expected a host name in lower case, with an optional port for HTTPS, such as www.example.org", key);
  name.address.port = static_cast<std::uint16_t>(port);
  name.origin = "https://" + (port == kHttpsPort ? name.address.host : name.address.text());
  is_unused(name.origin, key);
  // nginx tells services on one port apart by their names, which clients do not send for an IP address.
  if (is_ip_address(name.address.host)) is_unused(fmt::format("{} port {}", host.name, port), key);
  read_certificate(name, key);
}

void DescriptionReader::read_certificate(const PublicName& name, const std::string& key) {
  const std::string directory = "certificates.directory", &host = name.address.host;
  if (text_of(directory).empty()) {
    if (is_ip_address(host)) fault("certbot needs a host name; use one, or set certificates.directory", key);
    return;
  }
  const auto files = path_of(directory) / host;
  if (!exists(files / "fullchain.pem") || !exists(files / "privkey.pem"))
    return fault(UserMessage("{} must contain this name's fullchain.pem and privkey.pem", files.string()),
                 key);
  const CertificateFiles& found = out_.certificates[host] = {file_of(directory, host + "/fullchain.pem"),
                                                             file_of(directory, host + "/privkey.pem")};
  const service::Certificate certificate(found.chain, name.origin);
  if (!certificate.check_name())
    fault(UserMessage("{} has no certificate in PEM for this name; replace it",
                      (files / "fullchain.pem").string()),
          key);
  check(certificate.check_period(), key);
}

void DescriptionReader::read_institution(const std::string& name) {
  Institution institution;
  institution.name = name;
  const std::string member_key = institution.key() + ".member", node_key = institution.key() + ".node",
                    url_key = institution.key() + ".url";
  if (const std::string url = text_of(url_key); !url.empty()) {
    const auto origin = node::PublicOrigin::parse(url);
    if (check(origin, url_key) && is_unused(origin->text(), url_key)) institution.url = origin->text();
  }
  if (table_.at_path(node_key))
    institution.role = one_of(node_key, {"voter", "learner"}) == "voter" ? proto::MEMBER_ROLE_VOTER
                                                                         : proto::MEMBER_ROLE_LEARNER;
  if (!institution.url.empty() && institution.role != proto::MEMBER_ROLE_VOTER)
    fault("only a voter has a URL here; remove this line, or add node = \"voter\"", url_key);
  if (required_text(member_key, "bank.member.json").empty()) return;
  institution.member_file = path_of(member_key);
  const auto member = read_member(institution.member_file);
  if (!check(member, member_key)) return;
  institution.member = *member;
  const proto::GenesisOrganisation& organisation = member->organisation;
  std::set<std::string> keys;
  check(ledger::check_organisation(ledger::kProductionRules, organisation, member_key, keys), member_key);
  if (std::ranges::none_of(organisation.kinds(), ledger::is_institution))
    fault("this member is not an institution; it joins through the portal instead", member_key);
  is_unused(organisation.oid(), member_key);
  if (!organisation.registrar_code().empty()) is_unused(organisation.registrar_code(), member_key);
  if (institution.role != proto::MEMBER_ROLE_UNSPECIFIED) {
    proto::Member node;
    node.set_role(institution.role);
    if (!ledger::may_run(node, organisation.kinds()))
      fault(
          "only exchanges, banks and node operators can run a voter; regulators and auditors can run a "
          "learner",
          node_key);
    if (!node::parse_host_port(member->address, node_key))
      fault(UserMessage("{} has no node address; ask its owner to set \"address\" there",
                        institution.member_file),
            node_key);
    is_unused(member->address, node_key);
  }
  out_.institutions.push_back(std::move(institution));
}

// Institutions can be added later, so an exchange that is a bank needs no setting.
void DescriptionReader::read_settlement_bank() {
  const std::string key = "chain.settlement_bank";
  std::map<std::string, std::string> banks;
  if (is_bank(out_.exchange)) banks["exchange"] = out_.exchange.oid();
  for (const Institution& institution : out_.institutions) {
    if (is_bank(institution.member.organisation))
      banks[institution.name] = institution.member.organisation.oid();
  }
  const std::string wanted = text_of(key);
  if (const auto found = banks.find(wanted.empty() ? "exchange" : wanted); found != banks.end())
    out_.settlement_bank = found->second;
  else if (wanted.empty() && banks.size() == 1)
    out_.settlement_bank = banks.begin()->second;
  else
    fault("no money could be paid in; name an institution that is a bank, or add \"bank\" to exchange.kinds",
          key);
}

void DescriptionReader::read_staff() {
  constexpr std::size_t kStaffMax = 30;
  out_.is_pilot = value_of("one_person_pilot", false);
  for (const std::string& id : entries_of("staff")) read_person(id);
  if (out_.staff.size() > kStaffMax) fault(UserMessage("list at most {} people", kStaffMax), "staff");
  if (!out_.staff.empty() && !users_.contains("operator"))
    fault("list the person who runs this command, with role = \"officer\" and without a key", "staff");
}

void DescriptionReader::read_person(const std::string& id) {
  Person& person = out_.staff.emplace_back();
  person.id = id;
  const std::string name_key = person.key() + ".name", role_key = person.key() + ".role",
                    file_key = person.key() + ".key";
  person.name = required_text(name_key, "");
  check(ledger::check_plain_text(person.name, portal::kKeyNameBytesMax, name_key), name_key);
  if (!users_.emplace("staff.name=" + person.name, name_key).second)
    fault("this person is listed twice, but can have only one role and one key", name_key);
  required_text(role_key, "finance");
  person.role = one_of(role_key, {"finance", "cdo", "officer"});
  if (!table_.at_path(file_key) && person.role == "officer" && users_.emplace("operator", file_key).second)
    return;
  if (required_text(file_key, id + ".json").empty()) return;
  const auto file = read_staff_file(path_of(file_key));
  if (!check(file, file_key)) return;
  if (file->oid != out_.exchange.oid())
    fault("this key was created for another credit code than exchange.oid; its owner must create a new one",
          file_key);
  is_unused(std::string(file->key.text()), file_key);
  person.file = *file;
}

void DescriptionReader::read_backup() {
  static const RE2 kRepository("(/|s3:|sftp:|rest:).+"), kVariable("[A-Z][A-Z0-9_]*");
  constexpr std::uint64_t kBackupHoursMax = 24;
  out_.backup_repository = required_text("backup.repository", "/mnt/backup");
  if (!RE2::FullMatch(out_.backup_repository, kRepository))
    fault("expected an absolute path, or a URL that starts with s3:, sftp: or rest:", "backup.repository");
  const std::uint64_t hours = count_of("backup.hours", 1);
  if (table_.at_path("backup.hours")) out_.backup_interval_s = static_cast<std::int64_t>(hours * 3600);
  if (hours == 0 || hours > kBackupHoursMax)
    fault(UserMessage("the value must be {} to {}", 1, kBackupHoursMax), "backup.hours");
  const auto variables = table_.at_path("backup.environment");
  const UserMessage form = "expected variables in capital letters, such as {AWS_ACCESS_KEY_ID = \"…\"}";
  if (variables && !variables.is_table()) fault(form, "backup.environment");
  if (!variables.is_table()) return;
  for (const auto& [name, unused] : *variables.as_table()) {
    const std::string variable(name.str()), key = "backup.environment." + variable;
    if (!RE2::FullMatch(variable, kVariable)) fault(form, key);
    if ((out_.backup_environment[variable] = text_of(key)).empty())
      fault("the value is empty; fill it in, or remove the line if the repository is a directory", key);
  }
}

void DescriptionReader::read_feed() {
  static const RE2 kDatabase("postgres(ql)?://([^:@/]*@)?[^@]*");
  if (out_.host_of(kFeed) == nullptr) {
    if (table_.contains(kFeed))
      fault(UserMessage("no host runs the {}; add it to one, or remove these settings", kFeed), kFeed);
    return;
  }
  out_.feed_database = required_text("feed.database", "postgresql://analyst@db.example.org/market");
  out_.feed_password = text_of("feed.password");
  if (!RE2::FullMatch(out_.feed_database, kDatabase))
    fault("expected postgresql://USER@HOST/DATABASE, with any password in feed.password", "feed.database");
}

}  // namespace circula::cli::deploy
