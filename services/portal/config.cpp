#include "services/portal/config.h"

#include <fmt/format.h>
#include <re2/re2.h>
#include <boost/url/parse.hpp>
#include <sstream>

#include "ledger/values/currency.h"
#include "ledger/values/object_id.h"
#include "ledger/values/text.h"
#include "services/common/config_reader.h"
#include "services/portal/application_form.h"

namespace circula::cli::portal {
namespace {

constexpr node::ConfigKey kPortalKeys[] = {
    service::kNodesKey,
    {"public_node", "string", "",
     "URLs of the nodes that browsers use, separated by commas. Links name the first. The default is "
     "`nodes`."},
    {"site", "boolean", "false",
     "Serve the web UI, and store customers' keys encrypted under their passwords. Those customers trust the "
     "operator with their signatures. Requires mail.url."},
    {"site_scheme", "string", "ed25519",
     "Signature scheme of the keys that the site creates: `ed25519` or `sm2`."},
    {"hosting", "string", "",
     "URL of the operator's connector, if it has hosting.enabled. Sellers can then upload their data in the "
     "browser."},
    {"store", "string", "portal", "Directory for the database and the documents."},
    {"listen.http", "string", "127.0.0.1:8480",
     "Address for members. A non-loopback address requires http.certificate. Alternatively, listen on "
     "loopback and terminate TLS in a reverse proxy on the same machine, which must set `X-Real-IP`."},
    {"listen.operator", "string", "127.0.0.1:8481", "Address for metrics; loopback only."},
    {"http.origin", "string", "", "Public URL of the portal, such as `https://portal.example.org`."},
    service::kCertificateKey,
    service::kPrivateKeyKey,
    {"cache_seconds", "integer", "60",
     "How long access continues while no node answers, from 10 to 3,600. A revoked key can go unnoticed for "
     "that long."},
    {"identity.name", "string", "",
     "Name on pages and in notices. The default is the operator's name on the ledger."},
    {"identity.name_en", "string", "", "The same in English. The default is identity.name."},
    {"identity.logo", "string", "", "PNG, JPEG or SVG file of at most 64 KiB."},
    {"identity.invitation", "string", "", "Invitation to join, in plain text of at most 1,000 bytes."},
    {"identity.invitation_en", "string", "", "The same in English. The default is identity.invitation."},
    {"identity.featured", "list", "",
     "Full ids of up to 6 listings for the front page. The default is products with a compliance "
     "assessment."},
    {"identity.phone", "string", "", "Telephone number for customers."},
    {"identity.email", "string", "", "Mail address for customers."},
    {"identity.address", "string", "", "Postal address."},
    {"identity.links", "list", "",
     "Up to 6 links for the foot of every page, as tables with the keys `text` and `url`. A mainland site "
     "must link its ICP filing number to `https://beian.miit.gov.cn`."},
    {"bank_accounts", "list", "",
     "Public details for deposits, as tables with the keys `currency`, `bank`, `holder` and `number`."},
    {"staff", "table", "",
     "Names of the operator's staff, by public key. Only the operator sees them, and they cannot be changed "
     "in "
     "the web UI."},
    {"mail.url", "string", "",
     "SMTP server: `smtp://HOST:587`, which must offer STARTTLS unless it is on loopback and has no "
     "mail.user, or "
     "`smtps://HOST:465`. Without it, no mail is sent."},
    {"mail.from", "string", "", "Sender's address. Many providers require it to equal mail.user."},
    {"mail.user", "string", "", "User name for SMTP authentication."},
    {"mail.password_file", "string", "", "File with that user's password. A change needs no restart."},
    {"mail.auth", "string", "",
     "Authentication mechanism: `PLAIN`, `LOGIN`, `CRAM-MD5`, `DIGEST-MD5`, `NTLM` or `GSSAPI`. The default "
     "is one of the first two, if the server offers it."},
    {"mail.ca_file", "string", "",
     "PEM file with the authorities that the SMTP server's certificate may come from, instead of the "
     "system's."},
    {"robots.wecom", "list", "",
     "Origins that WeCom webhooks may have, normally `https://qyapi.weixin.qq.com`."},
    {"robots.dingtalk", "list", "",
     "Origins that DingTalk webhooks may have, normally `https://oapi.dingtalk.com`."},
    {"robots.feishu", "list", "",
     "Origins that Feishu webhooks may have, normally `https://open.feishu.cn`."},
    {"robots.ca_file", "string", "", "As mail.ca_file, for webhooks."},
    {"limits.requests_per_minute", "integer", "1200",
     "Requests from one IPv4 address or IPv6 /64 network. One organisation has half as many."},
    {"limits.applications_per_day", "integer", "10",
     "Applications from one such address, or with one confirmed mailbox."},
    {"limits.new_codes_per_day", "integer", "200",
     "Codes for all mail addresses that have no approved account. Keep it well below your mail provider's "
     "daily limit."},
    {"limits.organisation_mib", "integer", "1024", "Documents of one organisation."},
    {"limits.reserve_mib", "integer", "256", "Free disk space that is kept for messages and notices."},
    service::kLogLevelKey,
    service::kLogFormatKey,
};

class PortalConfigReader : service::ConfigReader {
 public:
  PortalConfigReader(const toml::table& table, const std::string& directory, std::vector<Error>& faults)
      : ConfigReader(table, directory, kPortalKeys, faults) {}

  Config read() {
    constexpr int kMibShift = 20;
    Config config;
    read_common(config);
    std::istringstream urls(line_of("public_node"));
    for (std::string url; std::getline(urls >> std::ws, url, ',');)
      config.public_nodes.push_back(origin_of(url, "public_node"));
    config.hosting = origin_of(line_of("hosting"), "hosting");
    read_identity(config);
    read_links(config);
    read_bank_accounts(config);
    if (const toml::table* staff = table_["staff"].as_table()) {
      for (const auto& [key, unused] : *staff)
        config.staff[std::string(key.str())] = line_of(fmt::format("staff.{}", key.str()), kKeyNameBytesMax);
    } else if (table_.contains("staff")) {
      fault(UserMessage("start these settings with the line [{}]", "staff"), "staff");
    }
    read_mail(config.mail);
    config.has_site = value_of("site", false);
    config.site_scheme = one_of("site_scheme", {"ed25519", "sm2"});
    if (config.has_site && config.mail.url.empty())
      fault("the site sends codes by mail; set mail.url and mail.from", "site");
    for (const std::string_view kind : kRobots) {
      if (auto origins = origins_of(fmt::format("robots.{}", kind)); !origins.empty())
        config.robot_origins.emplace(kind, std::move(origins));
    }
    config.robots_ca_file = path_of("robots.ca_file");
    config.requests_per_minute = limit_of("limits.requests_per_minute");
    config.applications_per_day = limit_of("limits.applications_per_day");
    config.new_codes_per_day = limit_of("limits.new_codes_per_day");
    config.organisation_bytes = limit_of("limits.organisation_mib") << kMibShift;
    config.reserve_bytes = limit_of("limits.reserve_mib") << kMibShift;
    return config;
  }

 private:
  std::string line_of(const std::string& key, std::size_t bytes_max = 200) {
    auto text = value_of<std::string>(key, "");
    if (const auto checked = ledger::check_plain_text(text, bytes_max, key); !checked)
      fault(checked.error().detail, key);
    return text;
  }

  std::string origin_of(const std::string& url, const std::string& key) {
    const auto origin = url.empty() ? url : node::secure_origin(url);
    if (!origin) fault(origin.error().detail, key);
    return origin ? *origin : "";
  }

  void read_identity(Config& config) {
    config.name = line_of("identity.name");
    config.name_en = line_of("identity.name_en");
    config.logo_file = path_of("identity.logo");
    config.invitation = line_of("identity.invitation", 1000);
    config.invitation_en = line_of("identity.invitation_en", 1000);
    for (const std::string field : {"phone", "email", "address"})
      config.contact[field] = line_of("identity." + field);
    constexpr std::size_t kFeaturedMax = 6;
    const auto featured = table_.at_path("identity.featured");
    bool is_valid = !featured || featured.is_array();
    for (std::size_t at = 0; featured[at]; ++at) {
      const std::string id = featured[at].value_or(std::string());
      is_valid = is_valid && at < kFeaturedMax && ledger::parse_object_id(ledger::ObjectKind::kListing, id);
      config.featured.emplace_back(id);
    }
    if (!is_valid)
      fault(
          UserMessage("expected a list of up to {} full ids of listings, as in the address of a product page",
                      kFeaturedMax),
          "identity.featured");
  }

  void read_links(Config& config) {
    constexpr std::size_t kLinksMax = 6;
    const auto list = table_.at_path("identity.links");
    bool is_valid = !list || list.is_array();
    for (std::size_t at = 0; list[at]; ++at) {
      const std::string entry = fmt::format("identity.links[{}].", at), text = line_of(entry + "text"),
                        url = line_of(entry + "url", 500);
      is_valid = is_valid && at < kLinksMax && !text.empty() && list[at].as_table()->size() == 2 &&
                 (url.starts_with("https://") || url.starts_with("http://"));
      config.links.push_back(boost::json::object{{"text", text}, {"url", url}});
    }
    if (!is_valid)
      fault(UserMessage(
                "expected a list of up to {} tables, each with a text and a url that starts with https://",
                kLinksMax),
            "identity.links");
  }

  void read_bank_accounts(Config& config) {
    const auto list = table_["bank_accounts"];
    if (list && !list.is_array())
      fault("start each account with the line [[bank_accounts]]", "bank_accounts");
    for (std::size_t at = 0; list[at]; ++at) {
      const std::string entry = fmt::format("bank_accounts[{}]", at);
      boost::json::object account;
      std::string wrong = list[at].is_table() && list[at].as_table()->size() == 4 ? "" : entry;
      for (const std::string_view field : {"currency", "bank", "holder", "number"}) {
        const std::string key = fmt::format("{}.{}", entry, field), text = line_of(key);
        if (text.empty() && wrong.empty()) wrong = key;
        account[field] = text;
      }
      if (!wrong.empty())
        return fault("an account must have the keys currency, bank, holder and number", wrong);
      if (!ledger::currency_decimals(account["currency"].get_string()))
        fault("expected a currency code such as CNY", entry + ".currency");
      config.bank_accounts.push_back(std::move(account));
    }
  }

  void read_mail(MailConfig& mail) {
    mail = {line_of("mail.url"),           line_of("mail.from"),    line_of("mail.user"),
            path_of("mail.password_file"), path_of("mail.ca_file"), line_of("mail.auth")};
    if (!table_.contains("mail")) return;
    const auto url = boost::urls::parse_uri(mail.url);
    if (!url || (url->scheme() != "smtp" && url->scheme() != "smtps") || url->host().empty() ||
        url->has_userinfo())
      return fault("expected smtp://HOST:PORT or smtps://HOST:PORT, without a user name or password",
                   "mail.url");
    mail.is_loopback = url->host() == "127.0.0.1" || url->host() == "localhost";
    if (!is_mail_address(mail.from)) fault("expected one address, such as notices@example.org", "mail.from");
    if (mail.user.empty() != mail.password_file.empty())
      fault("set both mail.user and mail.password_file, or neither", "mail.user");
    constexpr std::string_view kMechanisms[] = {"PLAIN", "LOGIN", "CRAM-MD5", "DIGEST-MD5", "NTLM", "GSSAPI"};
    if (!mail.auth.empty() && std::ranges::count(kMechanisms, mail.auth) == 0)
      fault(UserMessage("{} must be one of {}", "mail.auth", fmt::to_string(fmt::join(kMechanisms, ", "))),
            "mail.auth");
  }
};

}  // namespace

std::vector<std::string> Config::channel_kinds() const {
  std::vector<std::string> kinds;
  if (!mail.url.empty()) kinds.emplace_back(kMail);
  for (const std::string_view kind : kRobots) {
    if (robot_origins.contains(kind)) kinds.emplace_back(kind);
  }
  return kinds;
}

std::span<const node::ConfigKey> config_keys() { return kPortalKeys; }

Result<Config> parse_config(std::string_view text, const std::string& directory) {
  CIRCULA_TRY(const auto table, node::parse_settings(text));
  std::vector<Error> faults;
  Config config = PortalConfigReader(table, directory, faults).read();
  if (!faults.empty()) return faults.front();
  return config;
}

std::vector<Error> config_faults(std::string_view text) {
  return service::faults_of<PortalConfigReader>(text);
}

Result<Config> read_config(const Home& home, const std::string& path) {
  return service::read_config_file(home, path, "portal.toml", &parse_config);
}

bool is_mail_address(std::string_view text) {
  static const RE2 address(R"([\w+'-]+(\.[\w+'-]+)*@[[:alnum:]-]+(\.[[:alnum:]-]+)+)");
  return text.size() <= 254 && RE2::FullMatch(re2::StringPiece(text.data(), text.size()), address);
}

}  // namespace circula::cli::portal
