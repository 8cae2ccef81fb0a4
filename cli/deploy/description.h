// The file in which an exchange describes its deployment (docs/reference/deployment.md).
//
// Invariant: a Description is valid as a whole, and contains every file that it names. Nothing after reading it fails
// because of the operator's input.
#pragma once

#include <toml++/toml.h>
#include <map>
#include <optional>

#include "cli/shell/member.h"
#include "cli/shell/staff_file.h"
#include "client/result.h"
#include "node/chain/config.h"

namespace circula::cli::deploy {

inline constexpr std::string_view kNode = "node", kPortal = "portal", kConnector = "connector",
                                  kFeed = "feed";

// A service's address for its users.
struct PublicName {
  std::string origin;  // as a browser writes it
  node::HostPort address;
};

struct Host {
  std::string name;
  node::HostPort address;                                // of its node, for other nodes
  std::map<std::string, PublicName, std::less<>> names;  // by service
  bool has_feed = false;

  [[nodiscard]] std::string key() const { return "hosts." + name; }
  [[nodiscard]] std::vector<std::string> services() const;
};

// Keeps its own keys.
struct Institution {
  std::string name, member_file;
  MemberFile member;
  ledger::proto::MemberRole role = ledger::proto::MEMBER_ROLE_UNSPECIFIED;  // of its node, if it has one
  std::string url;

  [[nodiscard]] std::string key() const { return "institutions." + name; }
};

struct Person {
  std::string id, name;
  std::string role;               // the usage of the person's key
  std::optional<StaffFile> file;  // empty for the operator, whose keys are in the home

  [[nodiscard]] std::string key() const { return "staff." + id; }
  // The start of the public key, as the signing app shows it to its owner.
  [[nodiscard]] std::string code() const;
};

struct ServiceSettings {
  toml::table table;
  std::map<std::string, std::string> files;  // the contents of those that `table` names
};

struct CertificateFiles {
  std::string chain, key;
};

struct Description {
  std::string path;
  toml::table source;  // for line numbers

  std::string email;
  std::string origin, settlement_bank;  // the latter is an oid, or empty
  std::uint32_t notice_days = 0;
  std::vector<std::string> switches;
  ledger::proto::GenesisOrganisation exchange;  // without keys
  crypto::Scheme scheme = crypto::Scheme::kEd25519;
  std::optional<std::uint32_t> fee_ppm;
  std::vector<Host> hosts;
  std::vector<Institution> institutions;
  std::vector<Person> staff;
  bool is_pilot = false;
  [[nodiscard]] bool is_own_bank() const { return settlement_bank == exchange.oid(); }

  std::string acme_server, acme_key_id, acme_key;
  std::map<std::string, CertificateFiles> certificates;  // by host name; empty if certbot obtains them
  std::string backup_repository;
  std::int64_t backup_interval_s = 120;
  // The oldest that the last backup may be.
  [[nodiscard]] std::int64_t backup_age_max_s() const { return backup_interval_s * 5 / 2; }
  std::map<std::string, std::string> backup_environment;
  std::string feed_database, feed_password;
  std::map<std::string, ServiceSettings, std::less<>> settings;  // by service

  // The first host that runs the service.
  [[nodiscard]] const Host* host_of(std::string_view service) const;
  // Empty if no host runs it.
  [[nodiscard]] std::string origin_of(std::string_view service) const;
  // The exchange's voters first.
  [[nodiscard]] std::vector<std::string> node_urls() const;
  // One E_CONFIG that lists the faults by line. The field of each is its key in the file.
  [[nodiscard]] Error refusal(const std::vector<Error>& faults) const;
};

[[nodiscard]] std::span<const node::ConfigKey> description_keys();
[[nodiscard]] Result<Description> read_description(const std::string& path);

// Sets a key such as "listen.http", and creates its table.
template <class Value>
void set_key(toml::table& table, std::string_view key, Value value) {
  const std::size_t dot = key.find('.');
  if (dot == std::string_view::npos) return (void)table.insert_or_assign(key, std::move(value));
  if (auto* inner = table.emplace<toml::table>(key.substr(0, dot)).first->second.as_table())
    set_key(*inner, key.substr(dot + 1), std::move(value));
}
[[nodiscard]] std::string toml_text(const toml::table& table);

}  // namespace circula::cli::deploy
