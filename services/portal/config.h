// portal.toml. Every setting has a default, so a local chain needs no file.
#pragma once

#include <boost/json/object.hpp>
#include <map>
#include <span>

#include "client/home/home.h"
#include "client/result.h"
#include "services/common/config.h"

namespace circula::cli::portal {

inline constexpr std::string_view kMail = "mail";
inline constexpr std::string_view kRobots[] = {"wecom", "dingtalk", "feishu"};

struct MailConfig {
  std::string url;  // empty: no mail
  std::string from, user;
  std::string password_file, ca_file;
  std::string auth;  // a SASL mechanism; empty: automatic
  bool is_loopback = false;
};

struct Config : service::Config {
  std::vector<std::string> public_nodes;  // origins; links name the first
  std::string hosting;                    // the origin of a connector; may be empty
  bool has_site = false;
  std::string site_scheme;
  std::string name, name_en, logo_file, invitation, invitation_en;
  boost::json::object contact;
  boost::json::array bank_accounts;
  boost::json::array links;
  boost::json::array featured;               // ids of listings
  std::map<std::string, std::string> staff;  // names, by public key in hex
  MailConfig mail;
  std::map<std::string, std::vector<std::string>, std::less<>>
      robot_origins;  // by kind, for those that have any
  std::string robots_ca_file;
  std::uint64_t requests_per_minute = 0, applications_per_day = 0, new_codes_per_day = 0,
                organisation_bytes = 0, reserve_bytes = 0;

  [[nodiscard]] std::vector<std::string> channel_kinds() const;
};

[[nodiscard]] std::span<const node::ConfigKey> config_keys();

// Paths are relative to `directory`. E_CONFIG.
[[nodiscard]] Result<Config> parse_config(std::string_view text, const std::string& directory);
[[nodiscard]] std::vector<Error> config_faults(std::string_view text);
// Without a path, reads the home's portal.toml if there is one.
[[nodiscard]] Result<Config> read_config(const Home& home, const std::string& path);

// One plain address in ASCII, which is safe in an SMTP command and a header.
[[nodiscard]] bool is_mail_address(std::string_view text);

}  // namespace circula::cli::portal
