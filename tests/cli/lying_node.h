// A node on a real chain, whose requests and responses a test can alter, and a home that asks it.
#pragma once

#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/home/home.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "ledger/proof/trust_policy.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"

namespace circula::cli::testing {

using node::Request;
using node::Respond;
using node::Response;
using node::testing::ApiServer;

inline boost::json::array& answer_rows(boost::json::object& answer) { return answer.at("rows").as_array(); }

class LyingNode : public ApiServer {
 protected:
  explicit LyingNode(const ledger::testing::TestChain::Options& founded = {}) : ApiServer(founded) {
    std::vector<node::Route> routes = api->routes().value().routes();
    for (node::Route& route : routes) {
      route.handler = [this, honest = route.handler](Request request, const Respond& respond) {
        if (ask_instead_) ask_instead_(request);
        const std::string path = request.path;
        honest(std::move(request), Respond([this, path, respond](Response response) {
                 if (alter_) alter_(path, response);
                 respond(std::move(response));
               }));
      };
    }
    node::HttpOptions options;
    options.authenticate = [this](std::string_view token) { return api->authenticate(token); };
    liar_ = node::HttpServer::start(options, node::RouteTable::make(std::move(routes)).value()).value();
    ledger::test::write_text(policy_, ledger::policy_file(chain.genesis()));
    // The exchange is party to what it registers.
    const crypto::SigningKey& key = chain.key("exchange");
    EXPECT_TRUE(cli::write_text(home_.path("keys/officer.pub"),
                                crypto::to_hex(key.public_key().view()) + " officer\n"));
    EXPECT_TRUE(crypto::write_key_file(home_.path("keys/officer.pem"), key, std::nullopt));
  }
  ~LyingNode() override { liar_->stop(); }

  // The organisation is in genesis; it gets new names, a day apart.
  void rename(const std::string& organisation, unsigned times) {
    for (unsigned n = 1; n <= times; ++n) {
      constexpr std::uint64_t kDayMs = 86'400'000;
      chain.advance_ms(kDayMs);
      ledger::proto::Org body;
      body.mutable_update()->set_oid(chain.oid(organisation));
      body.mutable_update()->mutable_profile()->set_name(organisation + " " + std::to_string(n));
      (void)record(ledger::testing::spec(organisation, node::testing::kOrg, body));
    }
  }

  CommandRun ask(std::vector<std::string> words, bool with_policy = true) {
    words.insert(words.end(), {"--home", home_.directory, "--url", liar_->origin()});
    if (with_policy) words.insert(words.end(), {"--policy", policy_});
    return run(words);
  }

  // Changes the answers of this path, or of all below it when it ends with '/'.
  void alter(const std::string& where, std::function<void(boost::json::object&)> change) {
    alter_ = [where, change = std::move(change)](const std::string& path, Response& response) {
      if (!(where.ends_with('/') ? path.starts_with(where) : path == where) || response.status > 299) return;
      boost::json::object body = boost::json::parse(response.body).as_object();
      change(body);
      response.body = boost::json::serialize(body);
    };
  }

  ledger::test::ScratchDirectory scratch_;
  Home home_{scratch_ / "home", {}, {}, false};
  std::string policy_ = scratch_ / "policy.txt";
  std::function<void(Request&)> ask_instead_;
  std::function<void(const std::string& path, Response&)> alter_;
  std::unique_ptr<node::HttpServer> liar_;
};

}  // namespace circula::cli::testing
