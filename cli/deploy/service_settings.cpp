// The tables of a description that become a service's own configuration. That service's reader checks them.
#include "cli/deploy/description_reader.h"
#include "services/connector/config.h"
#include "services/portal/identity.h"

namespace circula::cli::deploy {
namespace {

// host_files.cpp sets these, or relies on their defaults.
constexpr std::string_view kReservedKeys[] = {"node_id",
                                              "genesis",
                                              "data_dir",
                                              "keys_dir",
                                              "invite",
                                              "peers",
                                              "views",
                                              "fees",
                                              "listen",
                                              "nodes",
                                              "store",
                                              "public_node",
                                              "staff",
                                              "log.access",
                                              "http.origin",
                                              "http.hosts",
                                              "http.certificate",
                                              "http.private_key",
                                              "http.address_header",
                                              "hosting.enabled"};
// Their files are copied into the service's home.
constexpr std::string_view kFileKeys[] = {"identity.logo", "mail.password_file", "mail.ca_file",
                                          "robots.ca_file", "s3.credentials_file"};

}  // namespace

void DescriptionReader::read_settings(std::string_view service) {
  const std::string section(service), prefix = section + ".";
  ServiceSettings& settings = out_.settings[section];
  if (const toml::table* given = table_[section].as_table())
    settings.table = *given;
  else if (table_.contains(section))
    fault(UserMessage("start these settings with the line [{}]", section), section);
  if (out_.host_of(service) == nullptr) {
    // An exchange can hand over its nodes, and keep their settings.
    if (service != kNode && table_.contains(section))
      fault(UserMessage("no host runs the {}; add it to one, or remove these settings", service), section);
    return;
  }
  toml::table& table = settings.table;
  for (const std::string_view key : kReservedKeys) {
    if (table.at_path(key))
      fault("`circula deploy` chooses this value; remove the line", prefix + std::string(key));
  }
  for (const std::string_view key : kFileKeys) {
    const std::string place = prefix + std::string(key);
    if (text_of(place).empty()) continue;
    settings.files[std::string(key)] = file_of(place);
    set_key(table, key, std::string(key));
  }
  if (service == kPortal) {
    table.insert("site", true);
    check(portal::logo_url(path_of("portal.identity.logo")), "portal.identity.logo");
    if (toml::table* mail = table["mail"].as_table(); mail != nullptr && mail->erase("password") != 0) {
      const std::string key = "portal.mail.password";
      if (!settings.files.emplace("mail.password_file", required_text(key, "")).second)
        fault("set either password or password_file, not both", key);
      mail->insert_or_assign("password_file", "mail.password_file");
    }
  }
  toml::table trial = table;
  if (service == kNode) trial.insert_or_assign("node_id", 1);
  const auto faults_in = service == kNode     ? &node::config_faults
                         : service == kPortal ? &portal::config_faults
                                              : &connector::config_faults;
  for (const Error& found : faults_in(toml_text(trial))) fault(found.detail, prefix + found.field);
}

}  // namespace circula::cli::deploy
