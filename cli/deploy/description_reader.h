// Fills a Description from its source, and notes every fault under its key.
#pragma once

#include "cli/deploy/description.h"
#include "node/chain/settings_reader.h"

namespace circula::cli::deploy {

class DescriptionReader : node::SettingsReader {
 public:
  DescriptionReader(Description& description, std::vector<Error>& faults);

  void read();

 private:
  std::string text_of(const std::string& key);
  // `example` can be empty.
  std::string required_text(const std::string& key, std::string_view example);
  // The contents of the file that `key` names, or of `name` in that directory.
  std::string file_of(const std::string& key, const std::string& name = "");
  // The names of the tables below `section`, whose keys are checked.
  std::vector<std::string> entries_of(const std::string& section);
  template <class Value>
  bool check(const Result<Value>& result, const std::string& key) {
    if (!result) fault(result.error().detail, key);
    return result.has_value();
  }

  void refuse_examples(const toml::node& value, const std::string& key);
  void read_chain();
  void read_exchange();
  void read_host(const std::string& name);
  void read_public_name(Host& host, std::string_view service);
  void read_institution(const std::string& name);
  void read_settlement_bank();
  void read_staff();
  void read_person(const std::string& id);
  void read_certificate(const PublicName& name, const std::string& key);
  void read_backup();
  void read_feed();
  // In service_settings.cpp.
  void read_settings(std::string_view service);

  Description& out_;
  std::map<std::string, std::string> users_;  // the key that first used an address, oid or code
  bool is_unused(const std::string& value, const std::string& key);
};

}  // namespace circula::cli::deploy
