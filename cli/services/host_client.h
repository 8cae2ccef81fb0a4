// A seller's requests to a hosting connector, for one product.
#pragma once

#include "cli/shell/terminal.h"
#include "services/connector/deal.h"
#include "services/connector/token.h"
#include "services/folders/revising.h"

namespace circula::cli::connector {

class HostClient {
 public:
  // E_USAGE unless `address` is a connector's, and the folder is a product's.
  [[nodiscard]] static Result<HostClient> make(const std::string& address, const crypto::Digest& chain_id,
                                               folders::FolderId folder, ledger::KeyHandle key);

  // Resumes after passing failures. `prove` shows that `seller` has signed the revision that the host reports.
  [[nodiscard]] Result<folders::Revised> publish(const folders::Revising& revising, const Prover& prove,
                                                 const std::string& seller, Terminal& terminal);
  [[nodiscard]] Result<boost::json::object> prune(std::uint32_t before, bool is_dry_run);
  [[nodiscard]] Result<boost::json::object> withdraw(const std::string& path, std::uint64_t revision,
                                                     bool is_dry_run);
  [[nodiscard]] Result<boost::json::object> delete_uploads() { return ask("DELETE", "/v1/uploads"); }

 private:
  HostClient(node::HttpClient http, const crypto::Digest& chain_id, folders::FolderId folder,
             ledger::KeyHandle key)
      : http_(std::move(http)), chain_id_(chain_id), folder_(std::move(folder)), key_(std::move(key)) {}

  [[nodiscard]] Result<boost::json::object> ask(std::string_view method, const std::string& target,
                                                std::string_view body = {});
  [[nodiscard]] std::string revisions_target() const;
  [[nodiscard]] Result<folders::Revised> attempt(const folders::Revising& revising, const Prover& prove,
                                                 const std::string& seller, Terminal& terminal);
  [[nodiscard]] Result<void> upload(const folders::Source& source, Terminal& terminal);

  node::HttpClient http_;
  crypto::Digest chain_id_;
  folders::FolderId folder_;
  ledger::KeyHandle key_;
  std::string token_;
  Seconds renew_token_s_ = 0;
  std::uint64_t sent_bytes_ = 0;
  std::optional<crypto::Digest> signed_;  // the last statement sent, whose confirmation may have been lost
};

}  // namespace circula::cli::connector
