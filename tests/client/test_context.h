// A context with one home, which collects what the client reports.
#pragma once

#include "client/home/client_context.h"

namespace circula::cli::testing {

struct TestContext final : ClientContext {
  Result<Home> home() override { return own_home; }
  Result<std::string> url() override { return error(Code::E_USAGE, "no node"); }
  Result<std::string> policy_path() override { return error(Code::E_USAGE, "no policy"); }
  bool allows_stale() const override { return is_stale_allowed; }
  Result<std::string> passphrase() override { return error(Code::E_USAGE, "no passphrase"); }
  std::string next_command(std::vector<std::string>) const override { return {}; }
  void note(std::string_view line) override { reported += std::string(line) + "\n"; }
  void warn(std::string_view text) override { reported += text; }
  void report_new_voters(const std::string&, bool, std::span<const std::uint64_t>) override {}

  Home own_home;
  std::string reported;
  bool is_stale_allowed = false;
};

}  // namespace circula::cli::testing
