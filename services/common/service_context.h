// The client's context in a service: it is fixed at the start, asks nobody, and reports to the event log.
//
// Thread rule: any thread.
#pragma once

#include <functional>

#include "client/home/client_context.h"

namespace circula::cli::service {

struct Launch {
  Home home;
  std::string nodes, policy_path;
  Result<std::string> passphrase;
  // Receives the line "ready http=<url> operator=<url>".
  std::function<Result<void>(std::string_view)> announce;
};

class ServiceContext final : public ClientContext {
 public:
  explicit ServiceContext(Launch launch) : launch_(std::move(launch)) {}

  [[nodiscard]] Result<Home> home() override { return launch_.home; }
  [[nodiscard]] Result<std::string> url() override { return launch_.nodes; }
  [[nodiscard]] Result<std::string> policy_path() override { return launch_.policy_path; }
  [[nodiscard]] Result<std::string> passphrase() override { return launch_.passphrase; }
  [[nodiscard]] std::string next_command(std::vector<std::string> words) const override;
  void note(std::string_view line) override;
  void warn(std::string_view text) override;
  void report_new_voters(const std::string& policy_file, bool is_saved,
                         std::span<const std::uint64_t> majority_handovers) override;

 private:
  const Launch launch_;
};

}  // namespace circula::cli::service
