// A payout was sent without a question, and again by whoever typed the command twice; an order that the
// ledger refuses stayed in the log for ever.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <filesystem>
#include <sstream>

#include "cli/shell/program.h"
#include "client/drafts/draft_file.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "ledger/assets/reg_order.pb.h"
#include "ledger/format/canonical.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"
#include "node/api/api.h"
#include "node/http/http_server.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/ledger/trade_chain.h"
#include "tests/node/fake_backend.h"

namespace circula::cli::testing {
namespace {

using ledger::test::read_text;
using ledger::test::write_text;

// "buyer" has 900,000.00 CNY at "exchange", whose money "bank" keeps.
class Paying : public ::testing::Test {
 protected:
  Paying() {
    chain_.fund("buyer", 90'000'000);
    node::HttpOptions http;
    http.authenticate = [this](std::string_view token) { return api_.authenticate(token); };
    std::vector<node::Route> routes = api_.routes().value().routes();
    for (node::Route& route : routes) {
      route.handler = [this, route](const node::Request& request, const node::Respond& respond) {
        const bool fails = (history_fails_ && route.pattern.starts_with("/v1/history/")) ||
                           (dry_run_fails_ && route.pattern == "/v1/dryrun");
        if (fails)
          return respond(
              node::Response::problem(ledger::error(ledger::Code::E_UNAVAILABLE, ""), request.trace));
        const auto pass_on = [this, respond](node::Response response) {
          const std::size_t at = response.body.find("\"irreversible\"");
          if (is_unusual_ && at != std::string::npos) response.body.replace(at, 14, "\"unusual\"");
          respond(std::move(response));
        };
        route.handler(request, node::Respond(pass_on));
      };
    }
    server_ =
        node::HttpServer::start(std::move(http), node::RouteTable::make(std::move(routes)).value()).value();
    boost::json::object aliases;
    for (const char* name : {"exchange", "bank", "buyer", "provider", "vendor-b"})
      aliases[name] = chain_.oid(name);
    for (const std::string name : {"buyer", "bank"}) {
      const std::string home = scratch_ / name;
      std::filesystem::create_directories(home + "/keys");
      write_text(home + "/aliases.json", boost::json::serialize(aliases));
      write_text(home + "/settings.json",
                 boost::json::serialize(
                     boost::json::object{{"oid", chain_.oid(name)},
                                         {"url", server_->origin()},
                                         {"chain_id", crypto::to_hex(chain_.genesis().chain_id().view())}}));
      const crypto::SigningKey& key = chain_.key(name + ".finance");
      EXPECT_TRUE(crypto::write_key_file(home + "/keys/finance.pem", key, std::nullopt));
      write_text(home + "/keys/finance.pub", crypto::to_hex(key.public_key().view()) + " finance\n");
    }
  }
  ~Paying() override { server_->stop(); }

  CommandRun as(const std::string& name, const std::string& line) {
    std::vector<std::string> words = words_of_line(line);
    words.insert(words.end(), {"--home", scratch_ / name});
    return run(words);
  }
  // At a terminal.
  CommandRun asked(const std::string& name, const std::string& line, const std::string& answer,
                   bool on_screen = false) {
    std::vector<std::string> words = words_of_line(line);
    words.insert(words.end(), {"--home", scratch_ / name});
    std::istringstream in(answer + "\n");
    std::ostringstream out, err;
    const int exit = run_program(words, Streams{in, out, err, true, on_screen, on_screen},
                                 [](const std::string&) { return std::nullopt; });
    return {exit, out.str(), err.str()};
  }
  std::string order(const std::string& amount) const {
    return "submit payout order --exchange @exchange --account 'account 7' " + amount;
  }
  [[nodiscard]] std::uint64_t log_size() { return backend_.status().log_size; }

  ledger::testing::TradeChain chain_{{.clock = ledger::proto::CLOCK_SCRIPTED}};
  node::testing::FakeBackend backend_{chain_};
  node::api::Api api_{backend_,
                      {"1.2.3",
                       {},
                       [this] { return chain_.time_ms(); },
                       [](std::span<std::uint8_t> out) { crypto::random_bytes(out); }}};
  std::atomic<bool> history_fails_ = false, dry_run_fails_ = false, is_unusual_ = false;
  std::unique_ptr<node::HttpServer> server_;
  ledger::test::ScratchDirectory scratch_;
};

constexpr std::string_view kSentence =
    "Pay out 9,000.00 CNY from the account of @buyer at @exchange. Bank account: \"account 7\"";

TEST_F(Paying, says_who_is_paid_how_much_and_what_remains) {
  const CommandRun paid = as("buyer", order("--amount 9000.00 --json"));
  ASSERT_EQ(paid.exit, 0) << paid.err;
  EXPECT_EQ(boost::json::parse(paid.out).at("says").as_string(), kSentence);
  EXPECT_EQ(paid.err, "") << "a program reads that, too";
  EXPECT_EQ(chain_.available("buyer"), 89'100'000);
  const CommandRun next = as("buyer", order("--amount 1.00"));
  for (const char* told : {"891,000.00", "890,999.00", "A payout cannot be cancelled"})
    EXPECT_NE(next.err.find(told), std::string::npos) << next.err;
}

TEST_F(Paying, asks_a_person_before_anything_is_signed) {
  const CommandRun no = asked("buyer", order("--amount 9000.00"), "n");
  EXPECT_EQ(no.exit, 4) << no.err;
  EXPECT_NE(no.err.find("Send this? [y/N]"), std::string::npos) << no.err;
  EXPECT_EQ(chain_.available("buyer"), 90'000'000);
  EXPECT_EQ(asked("buyer", order("--amount 9000.00"), "y").exit, 0);
  EXPECT_EQ(chain_.available("buyer"), 89'100'000);
  EXPECT_EQ(asked("buyer", order("--amount 1.00 --yes"), "").exit, 0);
}

TEST_F(Paying, asks_separately_about_an_unusual_value) {
  is_unusual_ = true;
  for (const char* answers : {"n\ny", "y\nn"}) {
    const CommandRun no = asked("buyer", order("--amount 9000.00"), answers);
    EXPECT_EQ(no.exit, 4) << no.err;
    EXPECT_NE(no.err.find("unusual value. Have you checked it?"), std::string::npos) << no.err;
  }
  EXPECT_EQ(chain_.available("buyer"), 90'000'000);
  EXPECT_EQ(asked("buyer", order("--amount 9000.00"), "y\ny").exit, 0);
}

TEST_F(Paying, says_when_a_review_lacks_its_consequences) {
  const std::string draft = scratch_ / "p.json";
  ASSERT_EQ(as("buyer", "draft payout order --exchange @exchange --account 7 --amount 1 -o " + draft).exit,
            0);
  const auto warns = [&] {
    return asked("buyer", "sign " + draft, "n").err.find("did not predict") != std::string::npos;
  };
  EXPECT_FALSE(warns());
  dry_run_fails_ = true;
  EXPECT_TRUE(warns());
}

TEST_F(Paying, is_not_done_twice_within_a_day) {
  const std::string line = order("--amount 9000.00 --json");
  const CommandRun first = as("buyer", line);
  ASSERT_EQ(first.exit, 0) << first.err;
  const CommandRun second = as("buyer", line);
  EXPECT_EQ(second.exit, 2);
  const std::string id(boost::json::parse(first.out).at("id").as_string());
  EXPECT_NE(second.err.find("is awaiting payment (`circula show " + id.substr(0, 9) + "`); use --again"),
            std::string::npos)
      << second.err;
  EXPECT_EQ(chain_.available("buyer"), 89'100'000);
  EXPECT_EQ(as("buyer", order("--amount 9000.01")).exit, 0) << "another amount is another payout";
  EXPECT_EQ(as("buyer", line + " --again").exit, 0);
  chain_.advance_ms(ledger::testing::kDayMs + 1);
  chain_.fund("buyer", 1);  // a block of that time
  backend_.finalise();
  EXPECT_EQ(as("buyer", line).exit, 0) << "a day later it is another one";
}

TEST_F(Paying, is_not_sent_when_the_duplicate_check_fails) {
  history_fails_ = true;
  EXPECT_EQ(as("buyer", order("--amount 9000.00")).exit, 6);
  EXPECT_EQ(chain_.available("buyer"), 90'000'000);
  EXPECT_EQ(as("buyer", order("--amount 9000.00 --again")).exit, 0);
}

TEST_F(Paying, can_be_repeated_when_the_money_came_back) {
  const std::string line = order("--amount 9000.00 --json");
  const CommandRun first = as("buyer", line);
  const std::string id(boost::json::parse(first.out).at("id").as_string());
  const CommandRun returned = as("bank", "submit payout returned " + id + " --reference T-9");
  ASSERT_EQ(returned.exit, 0) << returned.err;
  EXPECT_NE(returned.err.find("The payout is 9,000.00 CNY to @buyer"), std::string::npos) << returned.err;
  EXPECT_EQ(as("buyer", line).exit, 0);
}

TEST_F(Paying, warns_the_bank_when_the_account_was_frozen_after_the_order) {
  if (chain_.ledger().rules().number() == 1) (void)chain_.step_to_rules_2();
  const std::string id = ledger::object_text(ledger::ObjectKind::kPayout, chain_.order_payout("buyer", 100));
  const auto freeze_at = [this](const std::string& exchange) {
    constexpr std::uint16_t kRegOrder = 33;
    ledger::proto::RegOrder body;
    ledger::proto::RegFreeze& freeze = *body.mutable_freeze();
    freeze.mutable_account()->set_oid(chain_.oid("buyer"));
    freeze.mutable_account()->set_exchange(chain_.oid(exchange));
    freeze.mutable_account()->set_currency("CNY");
    freeze.set_reason("inquiry");
    *freeze.mutable_document() = ledger::testing::data_digest("order");
    const ledger::ShortId made = chain_.made_by(ledger::testing::spec("regulator", kRegOrder, body));
    backend_.finalise();
    return ledger::object_text(ledger::ObjectKind::kRegOrder, made);
  };
  const auto shown = [&] { return boost::json::parse(as("bank", "show --json " + id).out).as_object(); };
  const auto warns = [](const std::string& text) { return text.find("FROZEN") != std::string::npos; };

  (void)freeze_at("exchange-2");
  EXPECT_FALSE(shown().contains("frozen_by"));
  EXPECT_FALSE(warns(as("bank", "show " + id).out));

  const std::string reg_order = freeze_at("exchange");
  EXPECT_EQ(shown().at("frozen_by").at("reg_order").as_string(), reg_order);
  EXPECT_TRUE(warns(as("bank", "show " + id).out));
  const CommandRun paid = as("bank", "submit payout paid " + id + " --reference T-9");
  EXPECT_EQ(paid.exit, 0) << paid.err;
  EXPECT_TRUE(warns(paid.err)) << paid.err;
  EXPECT_FALSE(shown().contains("frozen_by"));
}

// The code is that of the outcome, as when it was sent.
TEST_F(Paying, that_the_ledger_would_refuse_is_not_sent) {
  const std::uint64_t before = log_size();
  const CommandRun refused = as("buyer", order("--amount 900000.01 --json"));
  EXPECT_EQ(refused.exit, 4);
  EXPECT_EQ(boost::json::parse(refused.err.substr(refused.err.rfind("{\"type\""))).at("code").as_string(),
            "E_FUNDS");
  EXPECT_EQ(log_size(), before);
  const CommandRun sent = as("buyer", order("--amount 900000.01 --anyway"));
  EXPECT_EQ(sent.exit, 4) << sent.err;
  EXPECT_NE(sent.out.find("Not executed: Pay out 900,000.01 CNY"), std::string::npos) << sent.out;
  EXPECT_GT(log_size(), before);
}

TEST_F(Paying, is_reviewed_in_chinese) {
  const std::string file = scratch_ / "payout.json";
  ASSERT_EQ(as("buyer", "draft payout order --exchange @exchange --account 7 --amount 90元 -o " + file).exit,
            0);
  const CommandRun review = asked("buyer", "sign --lang zh " + file, "是");
  EXPECT_EQ(review.exit, 0) << review.err;
  for (const char* shown : {"签名涵盖的全部字段", "记录类型：出金", "金额：90.00", "随机数："})
    EXPECT_NE(review.err.find(shown), std::string::npos) << review.err;
  EXPECT_EQ(review.err.find("+08:00"), std::string::npos) << review.err;
  EXPECT_EQ(asked("buyer", "sign --lang zh " + file, "否\ny").exit, 4);
}

TEST_F(Paying, shows_one_summary_and_no_code_on_success) {
  const CommandRun ordered = asked("buyer", order("--amount 90"), "y", /*on_screen=*/true);
  EXPECT_NE(ordered.err.find("Pay out"), std::string::npos) << ordered.err;
  EXPECT_EQ(ordered.out.find("Pay out"), std::string::npos) << ordered.out;
  const std::string id = ordered.out.substr(ordered.out.find("po-"), 29);
  const CommandRun paid = as("bank", "submit payout paid " + id + " --reference T-9");
  EXPECT_NE(paid.out.find("final  succeeded"), std::string::npos) << paid.out;
}

TEST_F(Paying, with_another_signer_does_not_blame_a_draft) {
  const CommandRun refused = as("buyer", order("--amount 90 --signer @bank:finance"));
  EXPECT_NE(refused.err.find("More signatures required"), std::string::npos) << refused.err;
}

TEST_F(Paying, takes_an_amount_in_one_way) {
  const auto problem = [&](const std::string& amount) { return as("buyer", order(amount)).err; };
  EXPECT_NE(problem("--currency CNY").find("--amount is required"), std::string::npos);
  EXPECT_NE(problem("--amount 1.00 --amount-minor 100").find("either --amount or --amount-minor"),
            std::string::npos);
  EXPECT_NE(problem("--amount 1.505").find("CNY has 2 decimal places"), std::string::npos);
  EXPECT_EQ(as("buyer", order("--amount-minor 100")).exit, 0);
  EXPECT_EQ(chain_.available("buyer"), 89'999'900);
}

TEST_F(Paying, a_draft_that_would_be_refused_is_not_offered_for_signing) {
  const std::string draft =
      "draft payout order --exchange @exchange --account 7 -o " + std::string(scratch_ / "p.json");
  EXPECT_NE(as("buyer", draft + " --amount 900000").out.find("Next: circula sign"), std::string::npos);
  const CommandRun refused = as("buyer", draft + " --amount 900001");
  EXPECT_EQ(refused.exit, 0);
  EXPECT_NE(refused.out.find("Reduce the amount"), std::string::npos) << refused.out;
  EXPECT_EQ(refused.out.find("circula sign"), std::string::npos) << refused.out;
}

TEST_F(Paying, an_account_without_postings_does_not_blame_the_chain) {
  for (const std::string command : {"show", "history"}) {
    const CommandRun empty = as("buyer", command + " account/avail/@buyer@exchange/USD");
    EXPECT_EQ(empty.exit, 3) << empty.out;
    EXPECT_NE(empty.err.find("has no postings, so its balance is 0"), std::string::npos) << empty.err;
    EXPECT_EQ(empty.err.find("chain"), std::string::npos) << empty.err;
  }
}

// Subjects are named as `circula show` takes them, and the record has their keys.
TEST_F(Paying, expects_what_people_name) {
  const ledger::ShortId payout = chain_.order_payout("buyer", 100);
  backend_.finalise();
  const std::string id = ledger::object_text(ledger::ObjectKind::kPayout, payout),
                    draft = scratch_ / "p.json";
  for (const std::string& subject :
       {id, id.substr(0, 9), "payout/" + id, "payout/" + crypto::to_hex(payout.view())}) {
    const CommandRun drafted =
        as("buyer", "draft" + order("--amount 1.00 --expect " + subject + "=1 -o " + draft).substr(6));
    ASSERT_EQ(drafted.exit, 0) << subject << drafted.err;
    const auto record = boost::json::parse(read_text(draft)).at("view").at(0);
    EXPECT_EQ(record.at("expects").at(0).at("subject").as_string(),
              "payout/" + crypto::to_hex(payout.view()));
  }
}

TEST_F(Paying, warns_of_a_postdated_draft) {
  const std::string path = scratch_ / "p.json";
  ASSERT_EQ(as("buyer", "draft" + order("--amount 1.00 -o " + path).substr(6)).exit, 0);
  const auto warns = [&] {
    return asked("buyer", "sign " + path, "n").err.find("in the future") != std::string::npos;
  };
  EXPECT_FALSE(warns());
  DraftFile draft = read_draft(read_text(path)).value();
  ledger::proto::Record record = draft.decode().value().front();
  record.set_created_at_ms(ledger::ledger_ms(ledger::parse_time("2200-01-01").value()));
  draft.records = {ledger::serialise_canonical(record)};
  write_text(path, write_draft(draft));
  EXPECT_TRUE(warns());
}

// Somebody read what the file says, and signed something else.
TEST_F(Paying, is_not_signed_by_a_view_that_was_edited) {
  const std::string draft = scratch_ / "p.json";
  ASSERT_EQ(as("buyer", "draft" + order("--amount 9000.00 -o " + draft).substr(6)).exit, 0);
  std::string text = read_text(draft);
  const std::string amount = "\"amount_minor\": \"900000\"";
  ASSERT_NE(text.find(amount), std::string::npos) << text;
  write_text(draft, text.replace(text.find(amount), amount.size(), "\"amount_minor\": \"900\""));
  const CommandRun script = as("buyer", "sign " + draft + " -y");
  EXPECT_EQ(script.exit, 4);
  EXPECT_NE(script.err.find("was edited"), std::string::npos) << script.err;
  const CommandRun no = asked("buyer", "sign " + draft + " -y", "n");
  EXPECT_EQ(no.exit, 4);
  EXPECT_NE(no.err.find("Sign the contents shown above anyway?"), std::string::npos) << no.err;
  EXPECT_EQ(as("buyer", "draft merge " + draft).exit, 0);
  EXPECT_EQ(as("buyer", "sign " + draft + " -y").exit, 0) << "with a view of its own bytes";
}

}  // namespace
}  // namespace circula::cli::testing
