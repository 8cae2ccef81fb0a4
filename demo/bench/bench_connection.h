// Sends the load generator's requests. The generator shares its processors with the nodes, so plain HTTP uses a
// blocking socket, which costs less than libcurl. HTTPS uses HttpClient.
#pragma once

#include "node/http/http_client.h"

namespace circula::cli {

class BenchConnection {
 public:
  BenchConnection(node::HttpClient client, std::chrono::seconds timeout)
      : client_(std::move(client)), timeout_(timeout) {}
  BenchConnection(const BenchConnection&) = delete;
  BenchConnection& operator=(const BenchConnection&) = delete;
  ~BenchConnection() { disconnect(); }

  // Returns the status and the body, or nothing if the node did not respond.
  [[nodiscard]] std::optional<node::HttpReply> post(std::string_view target, std::string_view body);

 private:
  void connect();
  void disconnect();

  node::HttpClient client_;
  std::chrono::seconds timeout_;
  int socket_ = -1;
};

}  // namespace circula::cli
