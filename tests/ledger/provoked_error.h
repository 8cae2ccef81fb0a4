// Keeps tests/vectors/errors.jsonl current: one real error for each code, which the tests of the command line and
// the web UI display in Chinese. The test that provokes a code calls one of these. CIRCULA_RENEW=1 rewrites its line.
#pragma once

#include <gtest/gtest.h>
#include <boost/algorithm/string/erase.hpp>
#include <boost/json.hpp>
#include <fstream>
#include <map>

#include "ledger/format/outcome_json.h"
#include "tests/paths.h"

namespace circula::ledger::test {

inline std::string provoked_errors_file() { return paths::source("tests/vectors/errors.jsonl"); }

// By code.
inline std::map<std::string, boost::json::object> provoked_errors() {
  std::map<std::string, boost::json::object> errors;
  std::ifstream file(provoked_errors_file());
  for (std::string line; std::getline(file, line);) {
    const boost::json::object found = boost::json::parse(line).as_object();
    errors[std::string(found.at("code").as_string())] = found;
  }
  return errors;
}

// Of a problem or an outcome. Only the identifier is compared, because arguments contain ports, paths and times.
inline void expect_provoked(const boost::json::value& served) {
  const std::string code(served.at("code").as_string());
  auto errors = provoked_errors();
  if (errors.contains(code) && errors[code].at("message").at("id") == served.at("message").at("id")) return;
  ASSERT_NE(std::getenv("CIRCULA_RENEW"), nullptr)
      << provoked_errors_file() << " is outdated: run this test alone with CIRCULA_RENEW=1. Found " << served;
  errors[code] = {{"code", code}, {"detail", served.at("detail")}, {"message", served.at("message")}};
  std::ofstream file(provoked_errors_file());
  for (const auto& [name, line] : errors)
    file << boost::algorithm::erase_all_copy(boost::json::serialize(line), paths::source("")) << '\n';
}

inline void expect_provoked_error(const Error& found) {
  expect_provoked(boost::json::object{
      {"code", name(found.code)}, {"detail", found.detail.text()}, {"message", message_json(found.detail)}});
}

// Of output that ends with a problem.
inline void expect_provoked_in(const std::string& output) {
  expect_provoked(boost::json::parse(output.substr(output.find('{'))));
}

}  // namespace circula::ledger::test
