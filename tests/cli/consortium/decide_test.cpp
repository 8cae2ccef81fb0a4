// `circula decide`: what the members decide, as they type, sign and read it.
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>

#include "cli/summaries/chain_parameter.h"
#include "cli/summaries/decision_view.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "ledger/format/json_view.h"
#include "ledger/members/terms.h"
#include "node/api/api.h"
#include "node/http/http_server.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/fake_backend.h"

namespace circula::cli::testing {
namespace {

using ledger::test::read_text;
using ledger::test::write_text;
using ledger::testing::DecidedChain;
namespace proto = ledger::proto;

// Three voters, "exchange", "exchange-2" and "bank", and "regulator" with a veto, on 28 March 2023.
class Deciding : public ::testing::Test {
 protected:
  explicit Deciding(
      ledger::testing::TestChain::Options options = DecidedChain::options(proto::PROFILE_PRODUCTION))
      : chain_(options) {
    node::HttpOptions http;
    http.authenticate = [this](std::string_view token) { return api_.authenticate(token); };
    std::vector<node::Route> routes = api_.routes().value().routes();
    for (node::Route& route : routes) {
      route.handler = [this, honest = route.handler](node::Request request, const node::Respond& respond) {
        const std::string path = request.path;
        honest(std::move(request), node::Respond([this, path, respond](node::Response response) {
                 if (lie_) lie_(path, response);
                 respond(std::move(response));
               }));
      };
    }
    server_ =
        node::HttpServer::start(std::move(http), node::RouteTable::make(std::move(routes)).value()).value();
    boost::json::object aliases;
    for (const char* name :
         {"exchange", "exchange-2", "bank", "regulator", "registrar", "registrar-2", "arbitrator"})
      aliases[name] = chain_.oid(name);
    aliases_ = boost::json::serialize(aliases);
  }
  ~Deciding() override { server_->stop(); }

  // In the home of this organisation, which has its officer's key.
  CommandRun as(const std::string& name, std::vector<std::string> words) {
    const std::string home = scratch_ / name;
    if (std::filesystem::create_directories(home + "/keys")) {
      write_text(home + "/settings.json",
                 boost::json::serialize(
                     boost::json::object{{"oid", chain_.oid(name)},
                                         {"url", server_->origin()},
                                         {"chain_id", crypto::to_hex(chain_.genesis().chain_id().view())}}));
      write_text(home + "/aliases.json", aliases_);
      EXPECT_TRUE(crypto::write_key_file(home + "/keys/officer.pem", chain_.key(name), std::nullopt));
      write_text(home + "/keys/officer.pub",
                 crypto::to_hex(chain_.key(name).public_key().view()) + " officer\n");
    }
    words.insert(words.end(), {"--home", home});
    return run(words);
  }
  // What a command prints that ends well.
  std::string told(const std::string& name, const std::string& line) {
    const CommandRun done = as(name, words_of_line(line));
    EXPECT_EQ(done.exit, 0) << line << ": " << done.err;
    return done.out;
  }
  std::string refused(const std::string& name, const std::string& line) {
    const CommandRun done = as(name, words_of_line(line));
    EXPECT_NE(done.exit, 0) << line << ": " << done.out;
    return done.err;
  }
  // Drafted by the exchange; these sign, and the last one sends it.
  void decide(const std::string& line, const std::vector<std::string>& officers) {
    const std::string draft = scratch_ / "d.json";
    std::string signers;
    for (const std::string& officer : officers) signers += " --signer " + officer;
    (void)told("exchange", "decide " + line + signers + " -o " + draft);
    for (const std::string& officer : officers) {
      const CommandRun signed_by = as(officer, {"sign", draft, "--yes", "--submit"});
      ASSERT_EQ(signed_by.exit, 0) << officer << ": " << signed_by.err;
    }
  }
  std::string only_id() {
    const auto listed = boost::json::parse(told("exchange", "decide list --json"));
    return std::string(listed.at("decisions").at(0).at("id").as_string());
  }
  [[nodiscard]] std::string named(const std::string& name) const {
    return "@" + name + " (" + chain_.oid(name) + ")";
  }
  // Without the folds.
  static std::string flat(std::string text) {
    for (auto at = text.find("\n"); at != std::string::npos; at = text.find("\n", at + 1)) {
      const auto next = text.find_first_not_of(' ', at + 1);
      if (next != std::string::npos && text.compare(next, 2, "+ ") == 0) text.erase(at, next + 2 - at);
    }
    return text;
  }

  // From now on the node answers so below this path.
  void lie(const std::string& where, const std::string& truth, const std::string& lie) {
    lie_ = [=](const std::string& path, node::Response& response) {
      if (!path.starts_with(where)) return;
      std::string& body = response.body;
      for (auto at = body.find(truth); at != std::string::npos; at = body.find(truth, at + lie.size()))
        body.replace(at, truth.size(), lie);
    };
  }

  DecidedChain chain_;
  std::function<void(const std::string& path, node::Response&)> lie_;
  node::testing::FakeBackend backend_{chain_};
  node::api::Api api_{backend_,
                      {"1.2.3",
                       {},
                       [this] { return chain_.time_ms(); },
                       [](std::span<std::uint8_t> out) { crypto::random_bytes(out); }}};
  std::unique_ptr<node::HttpServer> server_;
  ledger::test::ScratchDirectory scratch_;
  std::string aliases_;
};

TEST_F(Deciding, begins_with_a_sentence_on_what_changes) {
  for (const auto& [typed, sentence] : std::vector<std::pair<std::string, std::string>>{
           {"holidays 2023 2023-05-01, 2023-09-29/2023-10-06 --workdays 2023-10-07",
            "Set the holidays of 2023: 2023-05-01, 2023-09-29, 2023-10-02, 2023-10-03, 2023-10-04, "
            "2023-10-05, 2023-10-06; make-up working days: 2023-10-07 (previously none)\n"},
           {"holidays 2024 2024-02-09/2024-02-16",
            "Set the holidays of 2024: 2024-02-09, 2024-02-12, 2024-02-13, 2024-02-14, 2024-02-15, "
            "2024-02-16 (previously none)\n"},
           {"holidays 2023 official",
            "Set the holidays of 2023: 2023-04-05, 2023-05-01, 2023-05-02, 2023-05-03, 2023-06-22, "
            "2023-06-23, 2023-09-29, 2023-10-02, 2023-10-03, 2023-10-04, 2023-10-05, 2023-10-06; make-up "
            "working days: 2023-04-23, 2023-05-06, 2023-06-25, 2023-10-07, 2023-10-08 (previously none)\n"},
           {"parameter veto_window 72h", "Regulators' veto window: 72 hours (previously 48 hours)\n"},
           {"parameter notice 7", "Public notice period: 7 working days (previously 5 working days)\n"},
           {"parameter two-finance-above 2000000.00 CNY",
            "Two finance signatures required: above 2,000,000.00 CNY (previously above 1,000,000.00 CNY)\n"},
           {"parameter two-finance-above 0", "Two finance signatures required: never (previously above "},
           {"currency xyz --decimals 2", "Add the currency XYZ with 2 decimal places\n"},
           {"region 370116 --within 3712", "Treat region 370116 as part of region 3712\n"},
           {"stop HOLD --for 12h", "Suspend records of type HOLD (19) until 2023-03-29T"},
           {"stop 19", "Suspend records of type HOLD (19) until 2023-03-29T"},
           {"standing @registrar-2 --kind registrar,arbitrator --region 35",
            "Change the role of " + named("registrar-2") +
                " to registrar, arbitrator, region 35, registrar code R2 (previously registrar, registrar "
                "code R2)\n"},
           {"release arbitrator", "Remove " + named("arbitrator") + " from the consortium\n"},
           {"release @registrar --successor registrar-2",
            "Remove " + named("registrar") + " from the consortium. " + named("registrar-2") +
                " takes over the duties that it gives up\n"},
       }) {
    const std::string text = flat(told("exchange", "decide " + typed + " --dry-run"));
    EXPECT_TRUE(text.starts_with(sentence)) << typed << ": " << text;
    EXPECT_NE(text.find("the record would succeed"), std::string::npos) << text;
  }
}

TEST_F(Deciding, says_the_same_to_who_drafts_signs_and_looks) {
  const std::string draft = scratch_ / "d.json";
  const std::string sentence = "Regulators' veto window: 72 hours (previously 48 hours)";
  const std::string meaning = "The change applies from the next block and does not move existing deadlines.";
  const std::string drafted =
      told("exchange", "decide parameter veto-window 72h --signer exchange -o " + draft);
  const CommandRun signing = as("exchange", {"sign", draft, "--yes", "--submit"});
  ASSERT_EQ(signing.exit, 0) << signing.err;
  for (const std::string& shown : {drafted, signing.err, told("bank", "decide show " + only_id())}) {
    EXPECT_NE(shown.find(sentence), std::string::npos) << shown;
    EXPECT_NE(shown.find(meaning), std::string::npos) << shown;
  }
  EXPECT_NE(told("bank", "decide list").find(sentence), std::string::npos);
}

TEST_F(Deciding, tells_who_has_agreed_who_is_missing_and_when_it_counts) {
  decide("parameter notice 7", {"exchange"});
  const std::string id = only_id();
  const std::string begun = flat(told("bank", "decide list"));
  EXPECT_NE(begun.find("agreed   @exchange\n"), std::string::npos) << begun;
  EXPECT_NE(begun.find("missing  1 more of the voters @exchange-2, @bank\n"), std::string::npos) << begun;
  EXPECT_NE(begun.find("at the earliest, since @regulator may veto until then; at once if they all sign"),
            std::string::npos)
      << begun;
  const CommandRun agreed = as("bank", {"decide", "agree", id.substr(0, 8)});
  ASSERT_EQ(agreed.exit, 0) << agreed.err;
  EXPECT_EQ(told("bank", "decide list").find("missing"), std::string::npos);
  const CommandRun early = as("bank", {"decide", "enact", id});
  EXPECT_NE(early.err.find("E_TOO_SOON"), std::string::npos) << early.err;
  EXPECT_NE(early.err.find("at the earliest, since @regulator may veto"), std::string::npos) << early.err;
  const CommandRun last = as("regulator", {"decide", "agree", id});
  EXPECT_NE(last.err.find("status   enacted"), std::string::npos) << last.err;
  EXPECT_EQ(told("bank", "decide list"), "No proposals are open.\n");
  EXPECT_NE(told("bank", "decide list --all").find("status   enacted"), std::string::npos);
}

TEST_F(Deciding, ends_with_a_veto_whose_reason_is_told) {
  decide("parameter notice 7", {"exchange"});
  const std::string id = only_id();
  EXPECT_NE(refused("bank", "decide veto " + id + " --reason no").find("can veto a decision"),
            std::string::npos);
  EXPECT_NE(refused("regulator", "decide veto " + id + " --reason ' '").find("requires a public reason"),
            std::string::npos);
  const CommandRun vetoed = as("regulator", {"decide", "veto", id, "--reason", "too long"});
  ASSERT_EQ(vetoed.exit, 0) << vetoed.err;
  EXPECT_NE(flat(told("bank", "decide show " + id))
                .find("status   vetoed by " + named("regulator") + R"(: "too long")"),
            std::string::npos)
      << told("bank", "decide show " + id);
}

// The node's word was shown, and a signature given for something else.
TEST_F(Deciding, shows_who_agrees_what_was_proposed_and_not_what_the_node_says) {
  decide("parameter notice 7", {"exchange"});
  const std::string id = only_id();
  lie("/v1/subjects", R"("after":"7")", R"("after":"9")");
  EXPECT_NE(told("bank", "decide list").find("period: 9 working days"), std::string::npos);
  EXPECT_NE(told("bank", "decide show " + id).find("period: 7 working days"), std::string::npos);
  for (const auto& [officer, words] : std::vector<std::pair<std::string, std::vector<std::string>>>{
           {"bank", {"decide", "agree", id}},
           {"exchange-2", {"submit", "decision", "agree", id}},
           {"regulator", {"decide", "veto", id, "--reason", "too long"}}}) {
    const CommandRun answered = as(officer, words);
    EXPECT_EQ(answered.exit, 0) << answered.err;
    EXPECT_NE(answered.err.find("period: 7 working days"), std::string::npos) << answered.err;
  }
}

TEST_F(Deciding, signs_nothing_for_a_decision_whose_record_the_node_forges_or_withholds) {
  decide("parameter notice 7", {"exchange"});
  const std::string first = only_id();
  decide("parameter notice 9", {"exchange"});
  const auto record = boost::json::parse(told("bank", "show " + first + " --json"));
  const std::string bytes(record.at("bytes").as_string());
  const std::string changed = (bytes.front() == 'A' ? "B" : "A") + bytes.substr(1);
  for (const std::string& forged : {changed, std::string()}) {
    lie("/v1/records/", bytes, forged);
    for (const char* command : {"decide show ", "decide agree ", "submit decision agree "}) {
      const std::string text = refused("bank", command + first);
      EXPECT_NE(text.find("use --url to query another node"), std::string::npos) << command << text;
    }
  }
  // As a node with an older program, or one that does not know who asks.
  lie_ = [](const std::string& path, node::Response& response) {
    if (path.starts_with("/v1/records/"))
      response = node::Response::problem(ledger::error(ledger::Code::E_NOT_PARTY, "not yours"), "");
  };
  EXPECT_NE(refused("bank", "decide agree " + first).find("use --url"), std::string::npos);
  const CommandRun told_by_the_node = as("bank", {"decide", "show", first});
  EXPECT_EQ(told_by_the_node.exit, 0);
  EXPECT_NE(told_by_the_node.err.find("Reported by the node, unverified"), std::string::npos)
      << told_by_the_node.err;
  lie_ = nullptr;
  EXPECT_EQ(told("bank", "decide show " + first).find("@bank\nmissing"), std::string::npos);
}

// The first one counts, and the second was made from what it has changed.
TEST_F(Deciding, tells_which_decisions_cannot_count_any_more) {
  decide("parameter notice 7", {"exchange"});
  const std::string id = only_id();
  decide("parameter notice 10", {"exchange", "bank", "regulator"});
  EXPECT_EQ(told("bank", "decide list"), "No proposals are open.\n");
  const std::string shown = told("bank", "decide show " + id);
  EXPECT_NE(shown.find("status   can no longer take effect: the current value is 10, but the proposal \n"
                       "         + expects 5; propose it again"),
            std::string::npos)
      << shown;
}

TEST_F(Deciding, suggests_to_each_what_is_left_to_do) {
  decide("parameter notice 7", {"exchange"});
  const std::string show = "decide show " + only_id();
  const auto suggested = [&](const std::string& name) {
    const std::string text = told(name, show);
    return std::pair(text.find("decide agree") != std::string::npos,
                     text.find("decide veto") != std::string::npos);
  };
  EXPECT_EQ(suggested("exchange"), std::pair(false, false));
  EXPECT_EQ(suggested("bank"), std::pair(true, false));
  EXPECT_EQ(suggested("regulator"), std::pair(true, true));
}

TEST_F(Deciding, takes_an_id_as_it_was_copied) {
  decide("parameter notice 7", {"exchange"});
  std::string capitals = only_id();
  std::ranges::transform(capitals, capitals.begin(),
                         [](char c) { return c >= 'a' ? static_cast<char>(c - 32) : c; });
  EXPECT_EQ(told("bank", "decide show ' " + capitals + " '"), told("bank", "decide show " + only_id()));
}

TEST_F(Deciding, says_when_a_draft_takes_the_place_of_a_signed_one) {
  const std::string draft = scratch_ / "d.json";
  const auto drafted = [&] {
    return as("exchange", {"decide", "parameter", "notice", "7", "-o", draft}).err;
  };
  EXPECT_EQ(drafted(), "");
  EXPECT_EQ(drafted(), "");
  ASSERT_EQ(as("exchange", {"sign", draft, "--yes"}).exit, 0);
  EXPECT_NE(drafted().find("replaces a signed draft"), std::string::npos);
}

TEST_F(Deciding, is_not_signed_by_a_draft_that_reads_otherwise) {
  const std::string draft = scratch_ / "d.json";
  (void)told("exchange", "decide parameter notice 7 --signer bank -o " + draft);
  EXPECT_EQ(as("exchange", {"sign", draft, "--yes"}).exit, 0);
  std::string text = read_text(draft);
  const std::string after = R"("after": "7")";
  ASSERT_NE(text.find(after), std::string::npos) << text;
  write_text(draft, text.replace(text.find(after), after.size(), R"("after": "5")"));
  const CommandRun signing = as("bank", {"sign", draft, "--yes"});
  EXPECT_EQ(signing.exit, 4);
  EXPECT_NE(signing.err.find("was edited"), std::string::npos) << signing.err;
}

TEST_F(Deciding, has_those_among_the_signers_who_get_duties) {
  const std::string text =
      flat(told("exchange", "decide standing registrar --kind arbitrator --successor registrar-2 --dry-run"));
  EXPECT_NE(text.find("officers @exchange, @registrar-2, @exchange-2\n"), std::string::npos) << text;
  EXPECT_EQ(text.find("cannot issue certificates"), std::string::npos) << "it is no registrar any more";
  EXPECT_NE(told("exchange", "decide standing registrar --registrar-code '' --dry-run").find("cannot issue"),
            std::string::npos);
  EXPECT_NE(text.find(named("registrar-2") + " takes over the duties that it gives up"), std::string::npos)
      << text;
}

TEST_F(Deciding, prefers_other_voters_to_the_institution_that_is_changed) {
  const std::string text = flat(told("exchange", "decide standing exchange-2 --region 35 --dry-run"));
  EXPECT_NE(text.find("officers @exchange, @bank\n"), std::string::npos) << text;
}

TEST_F(Deciding, shows_a_stop_while_it_is_in_force) {
  decide("stop HOLD --for 12h", {"exchange", "bank", "regulator"});
  for (const char* line : {"status", "decide list"})
    EXPECT_NE(told("bank", line).find("stop in force: Suspend records of type HOLD"), std::string::npos)
        << line;
  decide("resume HOLD", {"exchange", "bank", "regulator"});
  EXPECT_EQ(told("bank", "decide list"), "No proposals are open.\n");
}

TEST_F(Deciding, accepts_the_short_object_id_of_a_proposal) {
  decide("parameter notice 7", {"exchange"});
  const auto id = crypto::fixed_from_hex<ledger::ObjectId>(only_id()).value();
  const std::string name = ledger::object_text(ledger::ObjectKind::kResolution, id).substr(0, 9);
  EXPECT_NE(told("bank", "decide show " + name).find(only_id()), std::string::npos);
}

using RegulatorCommands = Deciding;

TEST_F(RegulatorCommands, explain_their_refusals) {
  for (const auto& [line, advice] : {
           std::pair("market", "may read the market report"),
           std::pair("submit unfreeze as-7k2m4q --reason closed", "`circula title as-7k2m4q`"),
           std::pair("submit objection resolve ob-b9d5mpjtb9d5mpjtb9d5mpjtb8 --uphold --reason copied",
                     "--document FILE"),
       }) {
    const std::string text = flat(refused("arbitrator", line));
    EXPECT_NE(text.find(advice), std::string::npos) << text;
  }
}

TEST_F(RegulatorCommands, market_names_provinces_and_omits_exchanges_without_funds) {
  lie_ = [](const std::string& path, node::Response& response) {
    if (path != "/v1/reports/market") return;
    boost::json::object empty, report = boost::json::parse(response.body).as_object();
    for (const std::string sum :
         {"available", "held", "transit", "clearing", "fund", "suspense", "claimed", "bank"})
      empty[sum + "_minor"] = "0";
    boost::json::object owing = empty;
    owing["clearing_minor"] = "-5";
    report["venues"] = {{"A/CNY", empty}, {"B/CNY", owing}};
    report["provinces"] = boost::json::parse(R"({"46": {"certified": 1, "dormant": 1}})");
    response.body = boost::json::serialize(report);
  };
  const std::string text = told("regulator", "market");
  EXPECT_EQ(text.find("Funds at A"), std::string::npos) << text;
  for (const char* part : {"Hainan", "Funds at B", "without funds: 1"})
    EXPECT_NE(text.find(part), std::string::npos) << text;
}

TEST_F(RegulatorCommands, find_shows_aliases) {
  EXPECT_NE(told("regulator", "find arbitrator").find("(@arbitrator)"), std::string::npos);
}

TEST_F(Deciding, lifts_a_stop_that_it_made) {
  decide("stop HOLD --for 12h", {"exchange", "bank", "regulator"});
  const std::string text = flat(told("exchange", "decide resume hold --dry-run"));
  EXPECT_TRUE(text.starts_with("Resume records of type HOLD (19)")) << text;
  EXPECT_NE(text.find("@regulator\nwhen     at once\n"), std::string::npos) << text;
}

TEST_F(Deciding, shows_the_way_out_of_a_mistake) {
  for (const auto& [typed, way] : std::vector<std::pair<std::string, std::string>>{
           {"holidays 2023-05-01", "the first argument must be a year"},
           {"holidays 2022 2022-05-02", "2022 is in the past"},
           {"holidays 2023 2023-03-28", "only dates from 2023-03-29 can be changed"},
           {"holidays 2023 2024-01-01", "`circula decide holidays 2024 …`"},
           {"holidays 2023 2023-12-29/2024-01-02", "`circula decide holidays 2024 …`"},
           {"holidays 2023 2023-05-06", "2023-05-06 is a Saturday, which is already a day off"},
           {"holidays 2023 2023-05-01 --workdays 2023-05-02", "is a Tuesday, which is already a working day"},
           {"holidays 2023 2023/5/1", "use dates (2027-10-01)"},
           {"holidays 2023 2023-05-03/2023-05-01", "ends before it begins"},
           {"holidays 2023", "nothing would change; list the holidays of 2023"},
           {"holidays 2090 official", "but not of 2090; list the dates"},
           {"holidays 2024 official,2024-03-08", "omit the other dates"},
           {"parameter risk-required yes", "expected on or off"},
           {"parameter export-contract 50,000", "without separators"},
           {"parameter veto 3h", "available: notice, veto-window"},
           {"parameter veto-window 72", "a duration such as 90m, 12h or 30d"},
           {"parameter two-finance-above 5 USD", "the currency must be CNY"},
           {"stop HOLDS", "did you mean \"HOLD\"?"},
           {"stop HOLD --for 48h", "limit of 24 hours"},
           {"resume HOLD", "are not stopped"},
           {"bank exchange bank CNY", "the second argument must be a currency"},
           {"bank exchange CNY exchange-2", "is not a bank"},
           {"bank nobody CNY bank", "no organisation is named \"@nobody\""},
           {"release registrar", "specify the successor with --successor"},
           {"standing registrar --kind arbitratr", "did you mean \"arbitrator\"?"},
           {"show 12", "`circula decide list`"},
       }) {
    const std::string text = refused("exchange", "decide " + typed);
    EXPECT_NE(text.find(way), std::string::npos) << typed << ": " << text;
  }
  EXPECT_NE(refused("arbitrator", "decide parameter notice 7").find("--ctx or --home"), std::string::npos);
}

// Two removals that are drafted side by side each say how many voters remain.
TEST_F(Deciding, about_nodes_names_the_members_that_it_was_made_from) {
  const std::string draft = scratch_ / "d.json";
  (void)told("exchange", "voter remove 3 -o " + draft);
  const auto record = boost::json::parse(read_text(draft)).at("view").at(0);
  EXPECT_EQ(record.at("expects").at(0).at("subject"), "config/voters");
  EXPECT_EQ(record.at("expects").at(0).at("version"), "1");
}

// A vote for a change of nodes names the members that it is about, too.
TEST_F(Deciding, shows_what_was_proposed_about_nodes) {
  const std::string draft = scratch_ / "d.json";
  (void)told("exchange", "voter remove 3 --signer exchange -o " + draft);
  ASSERT_EQ(as("exchange", {"sign", draft, "--yes", "--submit"}).exit, 0);
  const std::string id = only_id();
  lie("/v1/subjects", R"("remove":[3])", R"("remove":[2])");
  const CommandRun agreed = as("exchange-2", {"decide", "agree", id});
  EXPECT_NE(agreed.err.find("Remove node 3"), std::string::npos) << agreed.err;
}

TEST_F(Deciding, adopts_the_official_calendar_in_place_of_other_future_days) {
  decide("holidays 2023 2023-08-08", {"exchange", "bank", "regulator"});
  decide("holidays 2023 official", {"exchange", "bank", "regulator"});
  EXPECT_EQ(chain_.read<proto::Parameters>(ledger::config_key("parameters"))->holidays_size(), 12);
  EXPECT_NE(refused("exchange", "decide holidays 2023 official").find("already follows"), std::string::npos);
}

class DecidingTerms : public Deciding {
 protected:
  static ledger::testing::TestChain::Options with_rules_2() {
    auto options = DecidedChain::options(proto::PROFILE_REHEARSAL);
    options.rules = 2;
    return options;
  }
  DecidingTerms() : Deciding(with_rules_2()) {}
};

TEST_F(DecidingTerms, requires_rules_3) {
  EXPECT_NE(refused("exchange", "decide parameter erasure 10").find("requires rules 3"), std::string::npos);
}

TEST_F(DecidingTerms, changes_every_parameter_and_shows_its_previous_value) {
  chain_.upgrade_to(3);
  decide("parameter share-unconditional 2", {"exchange", "bank"});  // its default is 1
  for (const ChainParameter& parameter : chain_parameters()) {
    if (is_in_terms(parameter))
      decide("parameter " + std::string(parameter.name) + " 1", {"exchange", "bank"});
  }
  for (const auto& [field, value] : ledger::json_view(
           chain_.read<proto::Terms>(ledger::config_key("terms")).value(), {.with_defaults = true}))
    EXPECT_TRUE(value == 1 || value == true || field.find("_since") != std::string_view::npos) << field;
  for (const auto& [typed, sentence] :
       {std::pair("risk-required off", "important data: off (previously on)\n"),
        {"erasure 10", "erasure: 10 working days (previously 1 working day)\n"},
        {"valuation-validity 180 days", "valuation: 180 days (previously 1 day)\n"}}) {
    const std::string text = flat(told("exchange", std::string("decide parameter ") + typed + " --dry-run"));
    EXPECT_NE(text.find(sentence), std::string::npos) << text;
  }
}

class DecidingEarly : public Deciding {
 protected:
  static ledger::testing::TestChain::Options with_rules_1() {
    auto options = DecidedChain::options(proto::PROFILE_PRODUCTION);
    options.rules = 1;
    return options;
  }
  DecidingEarly() : Deciding(with_rules_1()) {}
};

TEST_F(DecidingEarly, says_how_the_chain_gets_there) {
  for (const char* typed :
       {"parameter notice 7", "holidays 2023 2023-05-01", "bank exchange CNY bank", "resume HOLD"}) {
    const std::string text = refused("exchange", std::string("decide ") + typed);
    EXPECT_NE(text.find("requires rules 2"), std::string::npos) << text;
    EXPECT_NE(text.find("`circula rules"), std::string::npos) << text;
  }
  const CommandRun listed = as("exchange", {"decide", "list"});
  EXPECT_EQ(listed.out, "No proposals are open.\n") << listed.err;
  EXPECT_NE(listed.err.find("require rules 2"), std::string::npos) << listed.err;
}

TEST(DecisionView, keeps_the_text_of_others_in_quotes) {
  const NameOf name = names_of({});
  proto::Proposal proposal;
  proposal.mutable_admit()->mutable_profile()->set_name("Bank\nagreed   everybody");
  proposal.mutable_admit()->set_oid("nobody, joins\n");
  proposal.mutable_admit()->add_kinds(proto::ORG_KIND_REGISTRAR);
  EXPECT_TRUE(decision_text(proposal, name).meaning.starts_with("It cannot issue certificates"));
  proposal.mutable_admit()->set_registrar_code("FJ: all");
  EXPECT_TRUE(decision_text(proposal, name).meaning.starts_with("No node is added"));
  const std::string admission = decision_text(proposal, name).change;
  EXPECT_TRUE(
      admission.starts_with(R"(Admit "Bank\u{A}agreed\{3 blanks}everybody", "nobody, joins\u{A}", as )"))
      << admission;
  EXPECT_TRUE(admission.ends_with(R"(registrar code "FJ: all")")) << admission;
  proposal.mutable_calendar()->set_year(2027);
  proposal.mutable_calendar()->mutable_after()->add_holidays("none; work on 1 May");
  EXPECT_EQ(decision_text(proposal, name).change, R"(Set the holidays of 2027: "none; work on 1 May")");
  proposal.mutable_bank()->set_currency("CNY, in place of nobody");
  EXPECT_NE(decision_text(proposal, name).change.find(R"(for "CNY, in place of nobody")"), std::string::npos);
}

}  // namespace
}  // namespace circula::cli::testing
