// Which node a command asks, and with which key.
#include "client/nodes/node_client.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "node/http/http_server.h"
#include "tests/client/test_context.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::testing {
namespace {

using node::Request;
using node::Respond;
using node::Response;
using node::Visibility;

// A node that knows one key, and answers nobody without a session.
class Client : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(crypto::init());
    home_.directory = scratch_ / "home";
    std::vector<node::Route> routes;
    routes.push_back({node::Method::get, "/v1/session/challenge", Visibility::public_, "",
                      [this](const Request&, const Respond& respond) {
                        respond(Response::json(200, R"({"chain_id":")" + std::string(64, '0') +
                                                        R"(","nonce":")" + std::string(64, '1') +
                                                        R"(","expires_ms":"1","origin":")" +
                                                        server_->origin() + R"("})"));
                      }});
    routes.push_back({node::Method::post, "/v1/session", Visibility::public_, "",
                      [this](const Request& request, const Respond& respond) {
                        if (crypto::as_text(request.body).find(known_key_) == std::string::npos)
                          return respond(
                              Response::problem(error(Code::E_KEY_UNKNOWN, "no such key"), request.trace));
                        ++sessions_;
                        respond(Response::json(201, R"({"token":"t"})"));
                      }});
    routes.push_back(
        {node::Method::get, "/v1/clock", Visibility::public_, "",
         [this](const Request& request, const Respond& respond) {
           was_signed_in_ = request.headers.contains("authorization");
           if (checks_session_first_ && !was_signed_in_)
             return respond(Response::problem(error(Code::E_SESSION, ""), request.trace));
           if (++asked_ <= rejections_) {
             Response rejected = Response::problem(error(rejection_, UserMessage(reason_)), request.trace);
             rejected.headers = {{"Retry-After", "0"}};
             return respond(std::move(rejected));
           }
           if ((refuses_first_ && asked_ == 1) || (refuses_second_ && asked_ == 2))
             return respond(Response::problem(error(Code::E_UNAVAILABLE, "not now"), request.trace));
           if (!known_key_.empty() && !is_public_ && !was_signed_in_)
             return respond(Response::problem(error(Code::E_SESSION, "who asks?"), request.trace));
           const bool is_latest = request.header("ledger-min-seq") == "latest";
           confirmations_ += is_latest ? 1 : 0;
           if (asked_ <= stale_answers_ && is_latest)
             return respond(Response::problem(error(Code::E_UNAVAILABLE, "no quorum"), request.trace));
           if (asked_ <= stale_answers_)
             return respond(
                 {200, "application/json", R"({"ledger_time_ms":"3"})", {{"Ledger-Stale", "1"}}, nullptr});
           respond(Response::json(200, R"({"ledger_time_ms":"7"})"));
         }});
    const node::Handler clock = routes.back().handler;
    for (const char* path : {"/v1/dryrun", "/v1/imports/plan", "/v1/records"})
      routes.push_back({node::Method::post, path, Visibility::public_, "", clock});
    auto started = node::HttpServer::start({}, node::RouteTable::make(std::move(routes)).value());
    ASSERT_TRUE(started);
    server_ = std::move(*started);
  }

  Result<boost::json::object> ask(const std::string& urls, const std::string& post_to = {}) {
    if (!known_key_.empty()) {
      EXPECT_TRUE(make_key(context_, home_, "a-replaced", "officer", false));
      const auto key = make_key(context_, home_, "b-in-force", "officer", false);
      known_key_ = crypto::to_hex(key->public_key().view());
    }
    auto client = NodeClient::make_for(context_, urls);
    EXPECT_TRUE(client);
    if (is_public_) {
      EXPECT_TRUE(client->open_session());
    }
    return post_to.empty() ? client->get("/v1/clock") : client->post_bytes(post_to, {});
  }

  ledger::test::ScratchDirectory scratch_;
  TestContext context_;
  Home& home_ = context_.own_home;
  std::string known_key_;
  bool refuses_first_ = false;
  bool refuses_second_ = false;
  std::atomic<int> stale_answers_ = 0;
  std::atomic<int> confirmations_ = 0;
  std::atomic<int> rejections_ = 0;
  std::atomic<Code> rejection_ = Code::E_QUOTA;
  std::string reason_;
  bool checks_session_first_ = false;
  bool is_public_ = false;  // the route asks for no session, so the command opens one itself
  std::atomic<bool> was_signed_in_ = false;
  std::atomic<int> sessions_ = 0;
  std::atomic<int> asked_ = 0;
  std::unique_ptr<node::HttpServer> server_;
};

// After `key rotate` the home has two officer keys, and the first one is not in force any more.
TEST_F(Client, opens_its_session_with_a_key_that_the_ledger_knows) {
  known_key_ = "some";
  const auto answer = ask(server_->origin());
  ASSERT_TRUE(answer) << answer.error().detail;
  EXPECT_EQ(number_at(*answer, "ledger_time_ms"), 7u);
}

TEST_F(Client, opens_a_session_at_the_next_node_when_one_cannot_help_now) {
  known_key_ = "some";
  refuses_second_ = true;
  EXPECT_TRUE(ask(server_->origin() + "," + server_->origin()));
}

TEST_F(Client, asks_the_next_node_when_one_cannot_help_now) {
  refuses_first_ = true;
  EXPECT_TRUE(ask(server_->origin() + "," + server_->origin()));
  asked_ = 0;
  EXPECT_EQ(ask(server_->origin()).error().code, Code::E_UNAVAILABLE) << "there is no other";
}

TEST_F(Client, asks_the_next_node_when_one_has_no_views) {
  rejections_ = 1;
  rejection_ = Code::E_NO_VIEWS;
  EXPECT_TRUE(ask(server_->origin() + "," + server_->origin()));
  asked_ = 0;
  rejections_ = 2;
  EXPECT_EQ(ask(server_->origin() + "," + server_->origin()).error().code, Code::E_NO_VIEWS);
}

TEST_F(Client, leaves_a_node_that_becomes_stale_after_a_confirmed_read) {
  auto client = NodeClient::make_for(context_, server_->origin() + "," + server_->origin()).value();
  ASSERT_TRUE(client.get("/v1/clock"));
  EXPECT_EQ(confirmations_, 1);
  stale_answers_ = 3;
  EXPECT_EQ(number_at(client.get("/v1/clock").value(), "ledger_time_ms"), 7U);
}

TEST_F(Client, takes_a_stale_answer_only_if_the_user_allows_it) {
  const std::string two = server_->origin() + "," + server_->origin();
  stale_answers_ = 1;
  EXPECT_EQ(number_at(ask(two).value(), "ledger_time_ms"), 7U);
  stale_answers_ = 100;
  EXPECT_EQ(ask(two).error().code, Code::E_UNAVAILABLE);
  context_.is_stale_allowed = true;
  EXPECT_EQ(number_at(ask(two).value(), "ledger_time_ms"), 3U);
  context_.is_stale_allowed = false;
  asked_ = 0;
  EXPECT_TRUE(ask(two, "/v1/records"));
  EXPECT_EQ(asked_, 1) << "a submission is not repeated";
}

TEST_F(Client, signs_in_again_when_a_new_session_ends_at_once) {
  known_key_ = "some";
  rejections_ = 2;
  rejection_ = Code::E_SESSION;
  EXPECT_TRUE(ask(server_->origin()));
  EXPECT_EQ(sessions_, 2);
}

TEST_F(Client, quotes_only_the_title_of_a_proxys_page) {
  EXPECT_EQ(error_of_problem(502, "<html>\r\n<head><title>Bad Gateway</title></head>").detail.text(),
            "the node returned HTTP 502: Bad Gateway");
}

TEST_F(Client, tries_a_read_10_times_while_the_queue_is_full) {
  rejections_ = 9;
  EXPECT_TRUE(ask(server_->origin()));
  asked_ = 0;
  rejections_ = 10;
  EXPECT_EQ(ask(server_->origin()).error().code, Code::E_QUOTA);
}

TEST_F(Client, repeats_only_the_posts_that_change_nothing) {
  rejections_ = 1;
  for (const std::string path : {"/v1/dryrun", "/v1/imports/plan", "/v1/records"}) {
    asked_ = 0;
    EXPECT_EQ(ask(server_->origin(), path).has_value(), path != "/v1/records") << path;
  }
}

TEST_F(Client, reports_the_cause_when_every_node_is_busy) {
  known_key_ = "some";
  checks_session_first_ = true;
  rejections_ = 100;
  rejection_ = Code::E_UNAVAILABLE;
  EXPECT_EQ(ask(server_->origin() + "," + server_->origin()).error().code, Code::E_UNAVAILABLE);
}

TEST_F(Client, waits_for_views_with_one_session_on_each_node) {
  known_key_ = "some";
  checks_session_first_ = true;
  rejections_ = 30;
  rejection_ = Code::E_UNAVAILABLE;
  reason_ = "this node is still building its views; retry later";
  EXPECT_TRUE(ask(server_->origin() + "," + server_->origin()));
  EXPECT_EQ(sessions_, 2);
  EXPECT_TRUE(context_.reported.ends_with("Waiting for the node to update its views\n")) << context_.reported;
}

TEST_F(Client, stops_waiting_for_views) {
  rejections_ = 1000;
  rejection_ = Code::E_UNAVAILABLE;
  reason_ = "this node is still building its views; retry later";
  EXPECT_EQ(ask(server_->origin()).error().detail.text(), reason_);
  EXPECT_EQ(asked_, 120);
}

TEST_F(Client, stays_signed_in_on_the_next_node) {
  known_key_ = "some";
  is_public_ = refuses_first_ = true;
  EXPECT_TRUE(ask(server_->origin() + "," + server_->origin()));
  EXPECT_TRUE(was_signed_in_);
}

TEST_F(Client, reads_from_the_next_node_after_a_storage_error) {
  rejections_ = 1;
  rejection_ = Code::E_STORAGE_CORRUPT;
  EXPECT_TRUE(ask(server_->origin() + "," + server_->origin()));
}

}  // namespace
}  // namespace circula::cli::testing
