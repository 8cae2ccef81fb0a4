// Commands that ask a node which answers what a test wants, out of a real chain with real proofs.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <sstream>

#include "cli/submit/submission.h"
#include "client/files/local_file.h"
#include "client/nodes/names.h"
#include "crypto/encoding.h"
#include "ledger/format/genesis_file.h"
#include "ledger/proof/bundle.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/values/calendar.h"
#include "tests/cli/lying_node.h"
#include "tests/ledger/asset_records.h"
#include "tests/ledger/usage_records.h"

namespace circula::cli::testing {
namespace {

TEST_F(LyingNode, market_works_although_a_block_precedes_every_request) {
  chain.fund("buyer", 700);
  unsigned members = 600;
  ask_instead_ = [&](Request&) {
    ++members;
    (void)record(registration("member-" + std::to_string(members), members));
  };
  const CommandRun market = ask({"market", "--json"}, false);
  EXPECT_EQ(market.exit, 0) << market.err;
  EXPECT_NE(market.out.find(R"("bank_minor":"700")"), std::string::npos) << market.out;
}

TEST_F(LyingNode, cannot_mix_two_states_in_one_report) {
  const std::vector<std::string> report{"report", "assets", "--year", "this", "--org", chain.oid("exchange"),
                                        "--json"};
  unsigned changes = 1, members = 600;
  ask_instead_ = [&](Request& request) {
    if (!request.path.starts_with("/v1/proofs/org/") || request.query.contains("height")) return;
    if (changes == 0) return (void)record(registration("member", ++members));
    --changes;
    rename("exchange", 1);
  };
  const CommandRun repeated = ask(report);
  ASSERT_EQ(repeated.exit, 0) << repeated.err;
  const auto answer = boost::json::parse(repeated.out).as_object();
  EXPECT_EQ(text_at(answer, "holder_name"), "exchange 1");
  EXPECT_EQ(number_at(object_at(answer, "checkpoint"), "height"), backend.status().executed_height - 1)
      << "the block of the new name, which the unrelated one follows";

  changes = 100;
  EXPECT_EQ(ask(report).exit, 6);
}

TEST_F(LyingNode, cannot_change_a_report_through_its_batches_of_proofs) {
  const crypto::SigningKey& key = chain.key("provider");
  ASSERT_TRUE(cli::write_text(home_.path("keys/officer.pub"),
                              crypto::to_hex(key.public_key().view()) + " officer\n"));
  std::filesystem::remove(home_.path("keys/officer.pem"));
  ASSERT_TRUE(crypto::write_key_file(home_.path("keys/officer.pem"), key, std::nullopt));
  const auto sale =
      chain.put_on_sale("provider", "Index", 500, ledger::testing::all_to(chain.oid("provider")));
  const auto sell = [&](int times) {
    chain.fund("buyer", 500 * times);
    for (; times > 0; --times)
      (void)chain.settle_whole("provider", "buyer", chain.signed_contract(sale, "provider", "buyer", {500}),
                               1, 500);
    backend.finalise();
  };
  std::atomic<int> requests = 0;
  ask_instead_ = [&](Request& request) { requests += request.path.starts_with("/v1/proofs") ? 1 : 0; };
  const auto report = [&] {
    requests = 0;
    const CommandRun ran = ask({"report", "assets", "--year", "this", "--org", chain.oid("provider")});
    return ran.out + ran.err;
  };
  sell(1);
  (void)report();
  const int for_one = requests;
  sell(30);
  const std::string honest = report();
  ASSERT_NE(honest.find("155.00"), std::string::npos) << honest;
  EXPECT_LE(requests, for_one);

  alter("/v1/proofs",
        [](boost::json::object& answer) { std::ranges::reverse(answer["bundles"].as_array()); });
  EXPECT_EQ(report(), honest);
  alter("/v1/proofs", [](boost::json::object& answer) { answer["bundles"].as_array().pop_back(); });
  EXPECT_EQ(report(), honest);
}

TEST_F(LyingNode, cannot_move_the_decimal_point_of_a_whole_amount) {
  const auto sale =
      chain.put_on_sale("provider", "Index", 500, ledger::testing::all_to(chain.oid("provider")));
  backend.finalise();
  const std::string listing = ledger::object_text(ledger::ObjectKind::kListing, sale.listing);
  const auto draft = [&] {
    return ask({"draft", "listing", "price", listing, "--price", "6000", "-o", scratch_ / "price.json"});
  };
  EXPECT_NE(draft().out.find("6,000.00 CNY"), std::string::npos);
  alter("/v1/subjects/listing/",
        [](boost::json::object& answer) { answer["fields"].as_object()["currency"] = "BHD"; });
  const CommandRun refused = draft();
  EXPECT_EQ(refused.exit, 2);
  EXPECT_NE(refused.err.find("the node did not prove"), std::string::npos) << refused.err;
}

TEST_F(LyingNode, history_includes_the_day_of_through_and_names_it_in_place_of_to) {
  rename("buyer", 2);
  const auto today = static_cast<ledger::Seconds>(chain.time_ms() / 1000);
  const auto history = [&](const std::string& option) {
    return ask({"history", chain.oid("buyer"), option, ledger::day_key(today)});
  };
  EXPECT_NE(history("--through").out.find("buyer 2"), std::string::npos);
  EXPECT_NE(history("--to").err.find("--through"), std::string::npos);
}

TEST_F(LyingNode, reports_advise_an_upgrade_of_an_old_node) {
  alter_ = [](const std::string& path, Response& response) {
    if (path == "/v1/status") response = Response::json(200, R"({"version":"0.4.0"})");
    if (path.starts_with("/v1/reports/"))
      response = Response::problem(error(Code::E_NO_ROUTE, "there is no such path"), {});
  };
  for (const std::string& line :
       {std::string("market"), "tax-report --quarter this --exchange " + chain.oid("exchange")}) {
    const CommandRun old = ask(words_of_line(line), false);
    EXPECT_NE(old.exit, 0);
    EXPECT_NE(old.err.find("upgrade it"), std::string::npos) << old.err;
  }
}

// It was shown as the node gave it, with exit 0: the last transfer of a right could be left out.
TEST_F(LyingNode, cannot_leave_out_or_alter_an_event_of_a_history) {
  rename("buyer", 3);
  const std::vector<std::string> history{"history", chain.oid("buyer")};
  const CommandRun honest = ask(history);
  EXPECT_EQ(honest.exit, 0) << honest.err;
  EXPECT_NE(honest.out.find("buyer 3"), std::string::npos) << honest.out;
  EXPECT_NE(honest.out.find("proven against the checkpoint"), std::string::npos) << honest.out;

  alter("/v1/history/", [](boost::json::object& answer) { answer_rows(answer).pop_back(); });
  EXPECT_EQ(ask(history).out, honest.out);
  const CommandRun believed = ask(history, false);
  EXPECT_EQ(believed.exit, 0);
  EXPECT_NE(believed.out.find("Not proven"), std::string::npos) << believed.out;

  alter("/v1/receipts", [](boost::json::object& answer) { answer["entries"].as_array().pop_back(); });
  EXPECT_EQ(ask(history).exit, 7);
}

// The provider sells right O of its asset to the exchange, a millionth at a time for 1.00 CNY.
class LyingAboutTransfers : public LyingNode {
 protected:
  void transfer(unsigned count) {
    using namespace ledger::testing;
    ledger::proto::Rights body = transfer_body(chain, asset_, "provider", {{"exchange", 1}}, 1);
    body.mutable_transfer()->set_price_minor(100);
    body.mutable_transfer()->set_currency("CNY");
    for (unsigned n = 0; n < count; ++n)
      chain.must(with_registrar(chain, spec("provider.cdo", kRights, body, {"exchange.cdo"})));
    backend.finalise();
  }
  CommandRun title() { return ask({"title", ledger::object_text(ledger::ObjectKind::kAsset, asset_)}); }

  ledger::ShortId asset_ =
      ledger::testing::certified(chain, "provider", ledger::testing::asset_body("Roads"));
};

TEST_F(LyingAboutTransfers, title_needs_one_request_for_400_transfers) {
  std::atomic<int> requests = 0;
  ask_instead_ = [&](Request&) { ++requests; };
  const auto count = [&] {
    (void)title();  // remembers the checkpoint
    requests = 0;
    EXPECT_NE(title().out.find("Price: 1.00 CNY"), std::string::npos);
    return requests.load();
  };
  transfer(1);
  const int few = count();
  transfer(450);
  EXPECT_EQ(count(), few + 1);
}

TEST_F(LyingAboutTransfers, a_response_that_ends_early_does_not_change_the_title) {
  transfer(450);
  const CommandRun whole = title();
  ASSERT_EQ(whole.exit, 0) << whole.err;
  std::atomic<int> requests = 0;
  ask_instead_ = [&](Request& request) {
    if (request.path != "/v1/receipts") return;
    ++requests;
    std::string& entries = request.query.find("entries")->second;
    if (entries.size() > 300) entries.resize(entries.rfind(',', 300));
  };
  EXPECT_EQ(title().out, whole.out);
  EXPECT_GT(requests, 4);
}

TEST_F(LyingAboutTransfers, a_hidden_record_is_never_taken_for_a_transfer_without_a_price) {
  transfer(1);
  alter("/v1/receipts",
        [](boost::json::object& answer) { answer["entries"].as_array().back().as_object()["record"] = ""; });
  EXPECT_NE(title().out.find("not readable by this reader"), std::string::npos);
  Settings party;
  party.oid = chain.oid("exchange");
  ASSERT_TRUE(write_settings(home_.directory, party));
  EXPECT_NE(title().err.find("hides the record of your transfer"), std::string::npos);
}

TEST_F(LyingAboutTransfers, not_found_is_never_taken_for_absence) {
  transfer(1);
  for (const std::string kind : {"title", "pledged", "data", "right", "certificate"}) {
    alter_ = [&](const std::string& path, Response& response) {
      if (path.starts_with("/v1/proofs/" + kind + "/"))
        response = Response::problem(error(Code::E_NOT_FOUND, "none"), {});
    };
    EXPECT_NE(title().exit, 0) << kind;
  }
}

TEST_F(LyingNode, cannot_move_the_end_of_a_part_of_a_history) {
  rename("buyer", 5);
  const auto count = [this](std::vector<std::string> part) {
    part.insert(part.begin(), {"history", chain.oid("buyer"), "--json"});
    const CommandRun told = ask(part);
    EXPECT_EQ(told.exit, 0) << told.err;
    return told.exit == 0 ? boost::json::parse(told.out).at("count").to_number<int>() : -1;
  };
  // Genesis is height 0; a block a day from 2023-03-29 18:40 on.
  EXPECT_EQ(count({"--as-of", "2"}), 3);
  EXPECT_EQ(count({"--as-of", "0"}), 1);
  EXPECT_EQ(count({"--as-of", "2023-03-31"}), 4) << "a day that is named counts whole";
  EXPECT_EQ(count({"--as-of", "2023-03-31T00:00:00+08:00"}), 3);
  EXPECT_EQ(count({"--from", "2"}), 4);
  EXPECT_EQ(count({"--through", "1"}), 2);
  EXPECT_EQ(count({"--from", "1", "--through", "2"}), 2);
  EXPECT_EQ(count({"--from", "3", "--through", "0"}), 0);
  EXPECT_EQ(count({"--from", "0"}), 6);
  EXPECT_EQ(count({"--through", "9999"}), 6);
  EXPECT_EQ(count({"--from", "2023-03-30", "--through", "2023-03-31"}), 2);
  EXPECT_EQ(count({"--from", "2024-01"}), 0);
}

// It is true, and long over, that there was no such organisation: everything seemed to come after the point.
TEST_F(LyingNode, cannot_end_a_history_by_a_proof_of_before_it_began) {
  const std::string oid = ledger::testing::test_oid(500);
  const std::string before = get("/v1/proofs/org/" + oid).body;
  (void)record(registration("late", 500));
  rename("buyer", 2);
  const std::vector<std::string> history{"history", oid, "--through", "2"};
  EXPECT_EQ(ask(history).exit, 0);
  bool is_cut = false;
  ask_instead_ = [&](const Request& request) { is_cut = request.query.contains("height"); };
  alter_ = [&](const std::string&, Response& response) {
    if (is_cut) response.body = before;
  };
  const CommandRun told = ask(history);
  EXPECT_EQ(told.exit, 6) << told.out << told.err;
}

TEST_F(LyingNode, cannot_pass_old_state_under_the_newest_checkpoint) {
  ASSERT_EQ(ask({"context", "set", "--trust", policy_}, false).exit, 0);
  (void)record(registration("member", 600));
  const std::string buyer = "org/" + chain.oid("buyer");
  const ledger::StateAnswer old_state = chain.ledger().prove(buyer).value();
  rename("buyer", 1);
  ASSERT_EQ(ask({"proof", buyer}).exit, 0);

  const crypto::Policy policy = ledger::make_policy(chain.genesis());
  const std::string note = backend.final_checkpoint().note;
  const std::string old_bundle =
      ledger::make_bundle({old_state, backend.index(), note, policy}, ledger::AskState{}).value();
  alter_ = [&](const std::string& path, Response& response) {
    if (path == "/v1/proofs/" + buyer) response.body = old_bundle;
  };
  const CommandRun refused = ask({"proof", buyer});
  EXPECT_EQ(refused.exit, 6) << refused.out << refused.err;
  EXPECT_EQ(ask({"proof", buyer, "--allow-stale"}).exit, 0) << "the bundle is valid";
}

// `verify` accepted the file: it proves something, but not what was asked.
TEST_F(LyingNode, cannot_pass_the_proof_of_something_else) {
  rename("buyer", 2);
  const std::string file = scratch_ / "proof.json";
  const std::vector<std::string> proof{"proof", chain.oid("buyer"), "--history", "-o", file};
  EXPECT_EQ(ask(proof).exit, 0);
  ask_instead_ = [this](Request& request) {
    if (request.path.starts_with("/v1/proofs/")) request.params["id"] = chain.oid("provider");
  };
  const CommandRun told = ask(proof);
  EXPECT_EQ(told.exit, 7) << told.out;
  EXPECT_NE(told.err.find("E_PROOF"), std::string::npos) << told.err;
  EXPECT_EQ(run({"verify", file, "--policy", policy_}).exit, 0) << "the file is kept, and good for itself";
}

TEST_F(LyingNode, cannot_pass_the_receipt_of_another_record) {
  const std::string one = record(registration("one", 500)), other = record(registration("two", 501));
  const std::string file = scratch_ / "receipt.json";
  EXPECT_EQ(ask({"proof", one.substr(0, 12), "-o", file}).exit, 0);
  ask_instead_ = [&other](Request& request) { request.params["id"] = other; };
  EXPECT_EQ(ask({"proof", one, "-o", file}).exit, 7);
}

// Whoever signed by such a name gave its rights to an organisation of the node's choice.
TEST_F(LyingNode, says_no_names_by_which_something_is_signed) {
  rename("buyer", 1);
  std::istringstream in;
  std::ostringstream out, err;
  Terminal terminal{Streams{in, out, err}};
  Arguments globals;
  globals.set("home", {home_.directory});
  Shell shell(
      terminal, [](const std::string&) { return std::nullopt; }, globals);
  auto client = NodeClient::make_for(shell, liar_->origin()).value();
  EXPECT_EQ(Names(client, home_, NamesFrom::kLedgerToo).oid("@buyer 1").value(), chain.oid("buyer"));
  const auto refused = Names(client, home_).oid("@buyer 1");
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::E_USAGE);
  EXPECT_NE(refused.error().detail.text().find(chain.oid("buyer")), std::string::npos)
      << refused.error().detail;
  EXPECT_TRUE(
      cli::write_text(home_.path("aliases.json"), R"({"buyer 1": ")" + chain.oid("provider") + "\"}"));
  EXPECT_EQ(Names(client, home_).oid("@buyer 1").value(), chain.oid("provider"));
}

TEST_F(LyingNode, cannot_name_the_voters_of_a_renewed_policy) {
  rename("buyer", 1);
  const std::string genesis = scratch_ / "genesis.json", before = ledger::test::read_text(policy_);
  ledger::test::write_text(genesis, ledger::write_genesis_file({chain.genesis().bytes(), {}}));
  const std::vector<std::string> renew{"policy", "renew", "--genesis", genesis};
  const CommandRun renewed = ask(renew);
  EXPECT_EQ(renewed.exit, 0) << renewed.err;
  const std::string policy = ledger::test::read_text(policy_);
  EXPECT_TRUE(policy.ends_with(before)) << "nobody else votes";

  alter("/v1/voters", [](boost::json::object& answer) { answer["voters"] = ""; });
  EXPECT_EQ(ask(renew).exit, 7);

  alter_ = nullptr;
  ledger::test::write_text(policy_, "# as of log size 999\n" + before);
  EXPECT_EQ(ask(renew).exit, 7) << "the node is behind";
  // Of later voters than this node proves, as far as anybody can tell.
  const ledger::testing::TestChain another({.voters = 4});
  const std::string later = ledger::policy_file(another.genesis());
  ledger::test::write_text(policy_, later);
  EXPECT_EQ(ask(renew).exit, 7);
  EXPECT_EQ(ledger::test::read_text(policy_), later);
}

TEST_F(LyingNode, cannot_make_a_command_follow_voters_to_whom_nobody_handed_over) {
  rename("buyer", 1);
  const ledger::testing::TestChain another({.voters = 7});
  const std::string trusted = ledger::policy_file(chain.genesis(), another.genesis().configuration());
  ledger::test::write_text(policy_, trusted);
  ASSERT_EQ(ask({"context", "set", "--trust", policy_}, false).exit, 0);
  std::atomic<bool> has_asked = false;
  ask_instead_ = [&](Request& request) { has_asked = has_asked || request.path == "/v1/voters"; };
  EXPECT_EQ(ask({"proof", "org/" + chain.oid("buyer")}, false).exit, 7);
  EXPECT_TRUE(has_asked);
  EXPECT_EQ(ledger::test::read_text(policy_), trusted);
}

// The voters who signed the first proof are neither those of the old policy nor those of the renewed one.
TEST_F(LyingNode, is_asked_again_for_a_proof_whose_voters_have_handed_over_meanwhile) {
  const std::string id = record(registration("member", 600));
  const ledger::testing::TestChain earlier({.voters = 7});
  for (const std::string& proven : {id, "org/" + chain.oid("buyer")}) {
    ledger::test::write_text(policy_,
                             ledger::policy_file(chain.genesis(), earlier.genesis().configuration()));
    std::atomic<bool> is_renewed = false;
    alter_ = [&](const std::string& path, Response& response) {
      if (path == "/v1/voters" && !is_renewed.exchange(true))
        ledger::test::write_text(policy_, ledger::policy_file(chain.genesis()));
      if (const auto at = response.body.rfind("/node/1 "); !is_renewed && at != std::string::npos)
        response.body.replace(at, 8, "/node/9 ");
    };
    const CommandRun proof = ask({"proof", proven, "-o", scratch_ / ("proof-" + proven.substr(0, 3))});
    EXPECT_EQ(proof.exit, 0) << proof.err;
    EXPECT_TRUE(is_renewed);
  }
}

// A feed stopped for good with E_TRUST, although the node was honest and a retry would have succeeded.
TEST_F(LyingNode, that_cannot_prove_its_voters_yet_is_unavailable_rather_than_untrusted) {
  rename("buyer", 1);
  const std::string earlier_voters = get("/v1/voters").body;
  const std::string id = record(registration("member", 600));
  std::optional<Response> voters;
  alter_ = [&](const std::string& path, Response& response) {
    if (path == "/v1/voters" && voters) response = *voters;
    if (const auto at = response.body.rfind("/node/1 "); at != std::string::npos)
      response.body.replace(at, 8, "/node/9 ");
  };
  const std::string buyer = "org/" + chain.oid("buyer");
  const auto exit_of = [&](const std::string& proven) { return ask({"proof", proven}).exit; };
  EXPECT_EQ(exit_of(buyer), 7) << "nobody handed over to the signer";

  voters = Response::problem(error(Code::E_UNAVAILABLE, "the disk is busy"), "");
  EXPECT_EQ(exit_of(buyer), 6);
  EXPECT_EQ(exit_of(id), 6);
  voters = Response::json(200, earlier_voters);
  EXPECT_EQ(exit_of(buyer), 6);
}

TEST_F(LyingNode, is_behind_only_a_policy_of_its_own_chain) {
  rename("buyer", 1);
  const ledger::testing::TestChain another({.voters = 4});
  const auto exit_with = [&](const ledger::Genesis& named) {
    ledger::test::write_text(policy_, "# as of log size 999\n# chain " +
                                          crypto::to_hex(named.chain_id().view()) + "\n" +
                                          ledger::policy_file(another.genesis()));
    return ask({"proof", "org/" + chain.oid("buyer")}).exit;
  };
  EXPECT_EQ(exit_with(chain.genesis()), 6);
  EXPECT_EQ(exit_with(another.genesis()), 7) << "no retry can help";
}

TEST_F(LyingNode, that_cannot_look_is_not_taken_to_have_found_nothing) {
  rename("buyer", 1);
  alter("/v1/tasks", [](boost::json::object& answer) { answer.erase("subjects"); });
  EXPECT_NE(ask({"tasks"}).err.find("malformed list"), std::string::npos);

  alter_ = [](const std::string& path, Response& response) {
    if (path.starts_with("/v1/subjects/frozen/") || path.starts_with("/v1/subjects/title/"))
      response = Response::problem(error(Code::E_UNAVAILABLE, "the disk is busy"), "");
  };
  EXPECT_NE(ask({"show", "org/" + chain.oid("buyer")}).out.find("Freezes are unknown"), std::string::npos);
  // The draft would have erased the title's remarks.
  const CommandRun noted = ask({"draft", "certify", "note", "as-" + std::string(26, '0'), "--national-no",
                                "1", "-o", scratch_ / "note.json"});
  EXPECT_NE(noted.err.find("the disk is busy"), std::string::npos) << noted.err;
}

// A metered contract whose first month is billed.
class LyingAboutAmounts : public LyingNode {
 protected:
  LyingAboutAmounts() : LyingNode({.rules = ledger::kNewestRules}) {
    using namespace ledger::testing;
    const OnSale sale = metered_sale(chain, all_to(chain.oid("provider")));
    id_ = chain.made_by(chain.sign_spec(monthly_sign_body(chain, sale, {266'500}), "provider", "buyer"));
    contract_ = ledger::object_text(ledger::ObjectKind::kContract, id_);
    listing_ = ledger::object_text(ledger::ObjectKind::kListing, sale.listing);
    chain.fund("buyer", 266'500);
    chain.must(chain.hold_spec("buyer", id_, 1, 266'500));
    const ledger::Seconds end_s = chain.milestone(id_, 1).due_s();
    month_ = ledger::month_key(end_s);
    chain.set_time_ms(ledger::ledger_ms(end_s - 60));
    chain.must(count_spec("provider", id_, 1, 2'000'000));
    chain.set_time_ms(ledger::ledger_ms(end_s + 1));
    for (const char* side : {"provider", "buyer"}) chain.must(count_spec(side, id_, 1, 2'000'000, true));
    backend.finalise();
  }

  void settle() {
    chain.must(chain.exchange_settle_spec("exchange", id_, 1, 116'500));
    backend.finalise();
  }

  // Spoils `key` in the object at the JSON pointer `parent`, in the responses of `path`.
  void expect_refused(const std::string& command, const std::string& path, const std::string& parent,
                      const std::string& key) {
    alter_ = nullptr;
    const CommandRun honest = ask(words_of_line(command), false);
    EXPECT_EQ(honest.exit, 0) << command << ": " << honest.err;
    const auto lies = boost::json::parse(R"(["absent", "", "12.50", "18446744073709551616", 1.5, null, []])");
    for (const boost::json::value& lie : lies.as_array()) {
      alter(path, [=](boost::json::object& answer) {
        boost::json::value whole = answer;
        boost::json::object& object = whole.at_pointer(parent).as_object();
        object[key] = lie;
        if (lie == "absent") object.erase(key);
        answer = whole.as_object();
      });
      const CommandRun refused = ask(words_of_line(command), false);
      EXPECT_NE(refused.exit, 0) << command << ": " << lie;
      EXPECT_NE(refused.err.find("missing or malformed " + key), std::string::npos)
          << command << ": " << lie << refused.err;
    }
  }

  ledger::ShortId id_;
  std::string contract_, listing_, month_;
};

TEST_F(LyingAboutAmounts, in_a_subject_is_an_error) {
  expect_refused("show " + contract_, "/v1/subjects/contract/", "/fields/milestones/0", "amount_minor");
  expect_refused("show " + listing_, "/v1/subjects/tariff/", "/fields/tariff/tiers/1", "price_micros");
  expect_refused("show usage/" + contract_ + "/1", "/v1/subjects/usage/", "/fields/seller_count", "units");
  expect_refused("tasks --json " + contract_, "/v1/tasks", "/subjects/0/fields", "total_minor");
}

TEST_F(LyingAboutAmounts, in_a_report_is_an_error) {
  settle();
  const std::string exchange = chain.oid("exchange");
  expect_refused("market", "/v1/reports/market", "/venues/" + exchange + "~1CNY", "bank_minor");
  for (const char* key : {"paid_minor", "reported_minor", "income_minor"})
    expect_refused("market --json", "/v1/reports/market", "", key);
  expect_refused("tax-report --from " + month_ + " --exchange " + exchange, "/v1/reports/tax", "/sellers/0",
                 "refunded_minor");
  alter("/v1/reports/market", [](boost::json::object& answer) { answer["paid_minor"] = {{"CNY", "1e3"}}; });
  EXPECT_NE(ask({"market"}, false).err.find("malformed paid_minor"), std::string::npos);
}

TEST_F(LyingAboutAmounts, in_an_effect_is_an_error_although_effects_omit_0) {
  const std::vector<std::string> history{
      "history", ledger::account_key("avail", chain.oid("buyer"), chain.oid("exchange"), "CNY")};
  EXPECT_EQ(ask(history, false).exit, 0) << "the hold left a balance of 0";
  alter("/v1/history/", [](boost::json::object& answer) {
    answer_rows(answer).front().at("fields").at("balance_minor") = "many";
  });
  EXPECT_NE(ask(history, false).err.find("malformed balance_minor"), std::string::npos);
}

TEST_F(LyingAboutAmounts, is_not_inferred_from_a_withheld_text) {
  withhold({"266500", "2000000", "amount_minor"});
  for (const std::string& subject : {contract_, "usage/" + contract_ + "/1"}) {
    const CommandRun shown = ask({"show", subject}, false);
    EXPECT_EQ(shown.exit, 0) << shown.err;
  }
}

// A client that sends one envelope to this node.
class LyingAboutSubmissions : public LyingNode {
 protected:
  Result<boost::json::object> send(const std::string& policy) {
    std::istringstream in;
    std::ostringstream out, err;
    Terminal terminal{Streams{in, out, err}};
    Arguments globals;
    globals.set("home", {home_.directory});
    globals.set("policy", {policy});
    Shell shell(
        terminal, [](const std::string&) { return std::nullopt; }, globals);
    auto client = NodeClient::make_for(shell, liar_->origin()).value();
    const auto envelope = chain.envelope({registration("new", 500)});
    const Bytes bytes(envelope->bytes().begin(), envelope->bytes().end());
    const auto entry = put_in_outbox(home_, bytes, chain.genesis().chain_id()).value();
    auto sent = send_entry(shell, client, home_, entry, {"final", std::chrono::milliseconds(1'000)});
    if (!sent) return sent.error();
    close_entry(shell, entry, *sent);
    return std::move(sent->answer);
  }
  std::size_t kept() { return read_outbox(home_, chain.genesis().chain_id()).entries.size(); }
};

// The user took the payment for refused, and made a second one.
TEST_F(LyingAboutSubmissions, cannot_call_a_success_a_repetition) {
  alter("/v1/records", [](boost::json::object& answer) {
    if (auto* records = answer.if_contains("records")) {
      records->at(0).as_object()["outcome"] = static_cast<int>(Code::E_REPLAY);
      records->at(0).as_object()["code"] = "E_REPLAY";
    }
  });
  const auto answer = send(policy_);
  ASSERT_TRUE(answer) << answer.error().detail;
  EXPECT_EQ(text_at(*answer, "code"), "E_OK");
  EXPECT_TRUE(outcome_of(*answer));
  EXPECT_EQ(kept(), 0U);
}

TEST_F(LyingAboutSubmissions, is_not_believed_that_a_record_is_final_when_the_policy_trusts_others) {
  const std::string other = scratch_ / "other.txt";
  const ledger::testing::TestChain another({.voters = 4});
  ledger::test::write_text(other, ledger::policy_file(another.genesis()));
  const auto answer = send(other);
  ASSERT_TRUE(answer) << answer.error().detail;
  EXPECT_EQ(answer->at("verified"), false);
  EXPECT_EQ(kept(), 1U);
}

}  // namespace
}  // namespace circula::cli::testing
