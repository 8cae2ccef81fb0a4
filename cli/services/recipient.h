// A recipient's side of one deal: its tokens, and its requests to the connector.
#pragma once

#include <boost/json/object.hpp>

#include "cli/shell/command.h"
#include "client/nodes/names.h"
#include "services/connector/deal.h"
#include "services/connector/token.h"

namespace circula::cli::connector {

inline constexpr Option kDealOption = {"ID", "",
                                       "Contract, standalone licence or sharing request; or a product or "
                                       "listing of which you have one contract or subscription",
                                       Take::kValue, true};
inline constexpr Option kConnectorOption = {"--connector", "URL",
                                            "Use this connector (default: the one that the ledger names)"};
inline constexpr Option kTokenKeyOption = {"--key", "KEY",
                                           "Sign with this key from the home (name or public key)"};
inline constexpr Option kFileMilestoneOption = {
    "--milestone", "N", "Choose the file of this milestone (default: the last one delivered)"};

// The key that --key names, or else the first of the home's keys with these usages that the ledger accepts.
[[nodiscard]] Result<ledger::KeyHandle> active_key(NodeClient& client, const Home& home,
                                                   const Arguments& arguments,
                                                   const std::vector<std::string>& usages);

// The deal that kDealOption names.
[[nodiscard]] Result<std::string> named_deal(Names& names, const Arguments& arguments);

// Waits while a funded contract awaits its delivery. Returns its entitlement, or the ledger's refusal.
[[nodiscard]] Result<boost::json::object> await_files(NodeClient& client, const std::string& id,
                                                      std::chrono::seconds patience);

class Recipient {
 public:
  // E_ROLE unless the home's organisation is the deal's recipient.
  [[nodiscard]] static Result<Recipient> make(NodeClient& client, const std::string& id,
                                              const Arguments& arguments);

  [[nodiscard]] const Deal& deal() const { return deal_; }
  [[nodiscard]] const crypto::Digest& chain_id() const { return chain_id_; }
  [[nodiscard]] crypto::PublicKey key() const { return key_.public_key(); }
  [[nodiscard]] Result<std::string> token(Scope scope, Seconds lifetime_s, Seconds before_s = 0) const;

  // These find the connector at their first use.
  [[nodiscard]] Result<node::HttpClient*> connector();
  [[nodiscard]] Result<node::HttpHeaders> authorisation();
  // The answer to GET /v1/access.
  [[nodiscard]] Result<boost::json::object> access();
  // Returns whether that affected only the tokens of key(), because it is a system key.
  [[nodiscard]] Result<bool> revoke(Seconds before_s);

  // Whether `access` offers a folder, and the options select no single file.
  [[nodiscard]] bool wants_folder(const boost::json::object& access) const;
  // The entry of `access` that kFileMilestoneOption selects. E_NOT_DELIVERED, E_FORMAT.
  [[nodiscard]] Result<boost::json::object> chosen_file(const boost::json::object& access) const;

 private:
  Recipient(NodeClient& client, const Arguments& arguments, Deal deal, const crypto::Digest& chain_id,
            ledger::KeyHandle key)
      : client_(&client),
        arguments_(&arguments),
        deal_(std::move(deal)),
        chain_id_(chain_id),
        key_(std::move(key)) {}

  NodeClient* client_;
  const Arguments* arguments_;
  Deal deal_;
  crypto::Digest chain_id_;
  ledger::KeyHandle key_;
  std::optional<node::HttpClient> connector_;
  std::string access_token_;
  Seconds renew_token_s_ = 0;
};

// "1/buses.csv", for the paths of files and links.
[[nodiscard]] std::string file_path_of(const boost::json::object& file);
// The refusal in a connector's reply, with advice that fits a recipient.
[[nodiscard]] Error connector_refusal(const node::HttpReply& reply);
// The same for a connector that cannot be reached.
[[nodiscard]] Error connector_failure(const Error& failure);

}  // namespace circula::cli::connector
