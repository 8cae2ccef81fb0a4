// The connector's HTTP interface (docs/reference/connector.md, "Routes").
//
// Thread rule: as for all handlers (node/http/http_message.h).
#pragma once

#include <prometheus/registry.h>

#include "node/http/route_table.h"
#include "services/connector/folder_reader.h"
#include "services/connector/meter.h"
#include "services/connector/sender.h"

namespace circula::cli::connector {

class Routes {
 public:
  // Counts its responses in `metrics`.
  Routes(Site& site, Gate& gate, Meter& meter, Sender& sender, prometheus::Registry& metrics);

  // They refer to this object.
  [[nodiscard]] std::vector<node::Route> table();

 private:
  using Answered = Sender::Answered;
  using Serve = void (Routes::*)(const node::Request&, const Gate::Pass&, const Answered&);

  [[nodiscard]] node::Handler admitting(const char* route, Scope scope, Serve serve);
  // For routes without a token.
  [[nodiscard]] node::Handler visiting(Result<node::Response> (Routes::*answer)(const node::Request&));
  void list_access(const node::Request& request, const Gate::Pass& pass, const Answered& done);
  void send_file(const node::Request& request, const Gate::Pass& pass, const Answered& done);
  void read_folder(const node::Request& request, const Gate::Pass& pass, const Answered& done);
  void authorise(const node::Request& request, const Gate::Pass& pass, const Answered& done);
  void revoke(const node::Request& request, const Gate::Pass& pass, const Answered& done);
  void manage_keys(const node::Request& request, const Gate::Pass& pass, const Answered& done);
  [[nodiscard]] Result<node::Response> keys_after(node::Method method, const std::string& id,
                                                  const Gate::Pass& pass);
  [[nodiscard]] Result<node::Response> confirm_served(const node::Request& request);
  [[nodiscard]] Result<node::Response> confirm_renewals(const node::Request& request);
  [[nodiscard]] Result<node::Response> list_missing(const node::Request& request);
  [[nodiscard]] Result<node::Response> last_update(const node::Request& request);
  [[nodiscard]] Result<boost::json::array> files_of(const Gate::Pass& pass);
  [[nodiscard]] Result<boost::json::object> api_of(const Gate::Pass& pass);
  [[nodiscard]] Result<node::Response> admit_call(const std::string& title, const Gate::Pass& pass);
  [[nodiscard]] Result<Publication> stored(const Gate::Pass& pass, const OfferedFile& file);

  Site& site_;
  Gate& gate_;
  Meter& meter_;
  Sender& sender_;
  prometheus::Family<prometheus::Counter>& responses_;
  FolderReader folders_{site_, gate_, sender_};
  node::Worker revoker_{"revoke"};
  service::Lanes visitors_{4};  // by seller; apart, so that visitors cannot delay buyers
};

}  // namespace circula::cli::connector
