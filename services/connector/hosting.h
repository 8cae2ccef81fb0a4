// The routes by which sellers upload to a hosting connector (docs/reference/folders.md, "Routes for sellers").
//
// Thread rule: as for all handlers. One thread admits new keys, so that strangers cannot delay an upload. Each seller's
// requests then run in order, in a lane of its own.
#pragma once

#include <list>

#include "node/http/http_server.h"
#include "node/runtime/worker.h"
#include "services/common/body_pool.h"
#include "services/common/lanes.h"
#include "services/connector/judge.h"
#include "services/connector/publishers.h"
#include "services/folders/uploads.h"

namespace circula::cli::connector {

class Hosting {
 public:
  using Usage = std::map<std::string, std::uint64_t>;  // bytes by seller

  explicit Hosting(Site& site);

  // Adds its routes and its limits on bodies, which refer to this object.
  void attach(std::vector<node::Route>& routes, node::HttpOptions& options);
  // As of the last revision, pruning or hourly sweep.
  [[nodiscard]] Usage usage() const;

 private:
  struct Call {
    const node::Request& request;
    const Token& token;
    const Publisher& publisher;
    Uplink& uplink;
  };
  using Serve = Result<boost::json::object> (Hosting::*)(const Call&);
  struct Admission {
    Publisher publisher;
    std::uint64_t asked_ms = 0;
  };

  [[nodiscard]] node::Handler admitting(Serve serve);
  [[nodiscard]] Result<Token> token_of(const node::Request& request) const;
  [[nodiscard]] std::optional<Admission> admission_of(const Token& token) const;
  [[nodiscard]] Result<Publisher> admit(NodeClient& client, const Token& token);
  // Null if `who` has too many requests waiting. Otherwise the request counts until the pointer is destroyed.
  [[nodiscard]] std::shared_ptr<void> take_turn(const std::string& who);
  [[nodiscard]] Result<boost::json::object> answer(Serve serve, const node::Request& request,
                                                   const Token& token);
  // These two run in the seller's lane.
  [[nodiscard]] folders::Uploads& uploads_of(const std::string& seller);
  [[nodiscard]] Result<folders::Usage> measure(const std::string& seller);
  void sweep();

  [[nodiscard]] Result<boost::json::object> describe(const Call& call);
  [[nodiscard]] Result<boost::json::object> plan_uploads(const Call& call);
  [[nodiscard]] Result<boost::json::object> append_part(const Call& call);
  [[nodiscard]] Result<boost::json::object> publish(const Call& call);
  [[nodiscard]] Result<boost::json::object> prune(const Call& call);
  [[nodiscard]] Result<boost::json::object> withdraw(const Call& call);
  [[nodiscard]] Result<boost::json::object> delete_uploads(const Call& call);

  Site& site_;
  service::BodyPool bodies_;
  mutable node::Mutex mutex_;
  std::map<Claimant, Admission> admissions_ CIRCULA_GUARDED_BY(mutex_);
  std::map<std::string, std::size_t> turns_ CIRCULA_GUARDED_BY(mutex_);  // by seller or address
  Usage usage_ CIRCULA_GUARDED_BY(mutex_);
  std::map<std::string, folders::Uploads> uploads_ CIRCULA_GUARDED_BY(mutex_);  // by seller
  std::list<Uplink> idle_uplinks_ CIRCULA_GUARDED_BY(mutex_);
  service::Lanes lanes_{8};
  Uplink door_uplink_{site_, kDecisionTimeout};
  node::Worker door_{"publishers"};
  node::Worker sweeper_{"sweep", [this] { sweep(); }, std::chrono::hours(1)};
};

}  // namespace circula::cli::connector
