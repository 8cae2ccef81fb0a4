// What becomes of an envelope that a node refuses, or says strange things of.
#include "cli/submit/submission.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <sstream>

#include "cli/shell/shell.h"
#include "crypto/ed25519.h"
#include "ledger/format/canonical.h"
#include "node/http/http_server.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::testing {
namespace {

constexpr std::uint64_t kExpiresMs = 1'700'003'600'000;

// It does not know the author's key, perhaps because it is behind the others.
class Submission : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(crypto::init());
    home_.directory = scratch_ / "home";
    std::vector<node::Route> routes;
    routes.push_back({node::Method::post,
                      "/v1/records",
                      node::Visibility::public_,
                      "",
                      [this](const node::Request& request, const node::Respond& respond) {
                        if (retry_after_s_ != 0) {
                          Error quota = error(Code::E_QUOTA, "over budget");
                          quota.retry_after_s = retry_after_s_.exchange(0);
                          return respond(node::Response::problem(quota, request.trace));
                        }
                        if (!answer_.empty()) return respond(node::Response::json(200, answer_));
                        respond(node::Response::problem(error(refusal_, "as the test says"), request.trace));
                      },
                      {{"wait", ""}, {"timeout_ms", ""}}});
    routes.push_back({node::Method::get, "/v1/clock", node::Visibility::public_, "",
                      [this](const node::Request&, const node::Respond& respond) {
                        respond(node::Response::json(
                            200, R"({"ledger_time_ms":")" + std::to_string(ledger_time_ms_) + R"("})"));
                      }});
    auto started = node::HttpServer::start({}, node::RouteTable::make(std::move(routes)).value());
    ASSERT_TRUE(started);
    server_ = std::move(*started);
  }

  // How many envelopes stand in the outbox after one was sent to these nodes and refused.
  std::size_t left_after_sending_to(const std::string& urls,
                                    std::chrono::milliseconds timeout = std::chrono::seconds(1)) {
    Arguments globals;
    globals.set("home", {home_.directory});
    Shell shell(
        terminal_, [](const std::string&) { return std::nullopt; }, globals);
    auto client = NodeClient::make_for(shell, urls);
    EXPECT_TRUE(client);
    const auto key = crypto::SigningKey::generate();
    ledger::proto::Record record;
    record.set_author(std::string(key.public_key().text()));
    record.set_created_at_ms(kExpiresMs - 3'600'000);
    record.set_expires_at_ms(kExpiresMs);
    record.set_nonce(std::string(16, 'n'));
    record.set_type(39);
    record.set_version(1);
    record.set_body(std::string("\x08\x01", 2));
    const auto entry = put_in_outbox(
        home_, ledger::seal_envelope(chain_, {ledger::serialise_canonical(record)}, {&key}), chain_);
    EXPECT_TRUE(entry);
    const auto answer = send_entry(shell, *client, home_, *entry, {"final", timeout});
    EXPECT_EQ(answer.error().code, refusal_);
    return read_outbox(home_, chain_).entries.size();
  }

  ledger::test::ScratchDirectory scratch_;
  std::istringstream in_;
  std::ostringstream out_, err_;
  Terminal terminal_{Streams{in_, out_, err_}};
  Home home_;
  Digest chain_{};
  std::string answer_;  // in the place of a refusal
  std::atomic<Code> refusal_ = Code::E_KEY_UNKNOWN;
  std::atomic<std::uint32_t> retry_after_s_ = 0;  // of a first response
  std::atomic<std::uint64_t> ledger_time_ms_ = kExpiresMs - 1;
  std::unique_ptr<node::HttpServer> server_;
};

// The node, or another one that was asked first, had passed it on, and the user signed anew what was executed
// all the same.
TEST_F(Submission, that_is_refused_stays_in_the_outbox_until_it_expires) {
  EXPECT_EQ(left_after_sending_to(server_->origin()), 1u);
  ledger_time_ms_ = kExpiresMs;
  EXPECT_EQ(left_after_sending_to(server_->origin()), 1u) << "the second one has left";
}

TEST_F(Submission, is_not_repeated_before_retry_after) {
  retry_after_s_ = 2;
  const auto start = std::chrono::steady_clock::now();
  left_after_sending_to(server_->origin(), std::chrono::minutes(10));
  EXPECT_GE(std::chrono::steady_clock::now() - start, std::chrono::seconds(2));
}

// A wrong address says nothing of what another node did with it, however late its own ledger is.
TEST_F(Submission, that_a_node_of_another_chain_refuses_stays_in_the_outbox) {
  refusal_ = Code::E_CHAIN;
  ledger_time_ms_ = kExpiresMs;
  EXPECT_EQ(left_after_sending_to(server_->origin()), 1u);
}

// The answer of some other web server: the envelope was deleted, and "Bad request" sounded like its own
// fault.
TEST_F(Submission, that_gets_no_answer_of_a_node_stays_in_the_outbox) {
  answer_ = "<html>";
  refusal_ = Code::E_UNAVAILABLE;
  EXPECT_EQ(left_after_sending_to(server_->origin()), 1u);
}

// A node that lies: the user was told "final", and the envelope was deleted.
TEST_F(Submission, that_is_called_final_without_a_word_of_its_records_stays_in_the_outbox) {
  answer_ = R"({"status":"final","records":[]})";
  refusal_ = Code::E_UNAVAILABLE;
  EXPECT_EQ(left_after_sending_to(server_->origin()), 1u);
}

}  // namespace
}  // namespace circula::cli::testing
