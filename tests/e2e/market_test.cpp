// A deal on the exchange by hand, as docs/guides/trading.md walks it: each member in a home of its own, from a
// product to the money in the bank; and what is left when it is given back afterwards.
#include <boost/json.hpp>
#include <regex>

#include "tests/e2e/consortium.h"

namespace circula::e2e {
namespace {

using Words = std::vector<std::string>;

class Market : public Consortium {
 protected:
  // One voter is enough: these stories are about the market.
  void SetUp() override { found("1"); }
  void found(const std::string& voters, const Words& more = {}) {
    Words words{"up", "--dir", net(), "--voters", voters, "--learners", "0"};
    words.insert(words.end(), more.begin(), more.end());
    const Ended ended = run(words, variables());
    ASSERT_EQ(ended.exit, 0) << ended.err;
    up_ = true;
    for (const char* name : {"process.md", "offer.txt", "contract.txt", "index.csv", "invoice.txt"})
      write_text(file(name), std::string("this is ") + name);
  }

  // The id of what the record made, empty when it made nothing.
  std::string submit(const std::string& context, const Words& kind) {
    Words words{"submit"};
    words.insert(words.end(), kind.begin(), kind.end());
    words.insert(words.end(), {"--json", "-q"});
    const Ended ended = as(context, words);
    EXPECT_EQ(ended.exit, 0) << context << " " << kind.front() << ": " << ended.err;
    return ended.exit == 0 ? text(boost::json::parse(ended.out).as_object(), "id") : std::string();
  }
  // The first of the parties begins a draft, each signs it at home, the first sends it.
  std::string agree(const Words& parties, const Words& kind) {
    const std::string draft = file("draft.json");
    Words words{"draft"};
    words.insert(words.end(), kind.begin(), kind.end());
    words.insert(words.end(), {"-o", draft, "-q"});
    const Ended begun = as(parties.front(), words);
    EXPECT_EQ(begun.exit, 0) << kind.front() << ": " << begun.err;
    for (const std::string& party : parties) sign(party, draft);
    return submit(parties.front(), {draft});
  }
  std::string refused(const std::string& context, const Words& kind) {
    Words words{"submit"};
    words.insert(words.end(), kind.begin(), kind.end());
    words.insert(words.end(), {"--json", "-q"});
    const Ended ended = as(context, words);
    EXPECT_EQ(ended.exit, 4) << ended.out << ended.err;
    return value_at(ended.err, "/code");
  }
  std::string shown(const std::string& context, const std::string& id, const std::string& field) {
    const Ended ended = as(context, {"show", id, "--json"});
    EXPECT_EQ(ended.exit, 0) << id << ": " << ended.err;
    return value_at(ended.out, "/fields/" + field);
  }
  boost::json::object statement(const std::string& context, const Words& options) {
    Words words{"statement", "--json"};
    words.insert(words.end(), options.begin(), options.end());
    const Ended ended = as(context, words);
    EXPECT_EQ(ended.exit, 0) << context << ": " << ended.err;
    return ended.exit == 0 ? boost::json::parse(ended.out).as_object() : boost::json::object();
  }
  static std::string text(const boost::json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    return value == nullptr || !value->is_string() ? std::string() : std::string(value->get_string());
  }
  std::string closing(const std::string& context, const std::string& kind) {
    const auto account = statement(context, {"--account", "--exchange", "@exchange-a", "--kind", kind});
    EXPECT_FALSE(text(account, "proven_by").empty()) << context << " " << kind;
    return text(account, "closing_minor");
  }

  // A product of the provider's, whose income goes 2% to the exchange and 7 to 3 to the provider and
  // vendor-b, offered at 1,000,000.
  std::string listed_product() {
    asset_ = certified_asset("roads");
    product_ = submit("provider", {"product", "--title", "Traffic index", "--kind", "index", "--input",
                                   asset_, "--process", file("process.md")});
    EXPECT_TRUE(product_.starts_with("pd-")) << product_;
    (void)submit("registrar", {"certify", "notice", product_});
    (void)submit("registrar",
                 {"certify", "issue", product_, "--through", "2094-12-31", "--holders", "@provider=1000000"});
    write_text(file("agreement.json"), R"({"register": {"version": 1, "product": ")" + product_ +
                                           R"(", "currency": "CNY", "terms": {"rounding": "largest_remainder",
      "steps": [{"percent": {"payee": "@exchange-a", "base": "gross", "rate_ppm": 20000}},
                {"split": {"payees": [{"party": "@provider", "share_ppm": 700000},
                                      {"party": "@vendor-b", "share_ppm": 300000}]}}]}}})");
    const std::string agreement =
        agree({"provider", "vendor-b", "exchange-a"}, {"agreement", file("agreement.json")});
    return agree(
        {"provider", "exchange-a"},
        {"listing", "list", product_, "--exchange", "@exchange-a", "--agreement", agreement, "--price-minor",
         "1000000", "--purposes", "traffic-planning", "--offer", file("offer.txt")});
  }
  // A contract with the buyer in two parts, 600,000 and 400,000.
  std::string signed_contract(const std::string& listing) {
    const std::string order = submit(
        "buyer", {"order", "place", listing, "--purpose", "traffic-planning", "--through", "2088-12-31"});
    EXPECT_TRUE(order.starts_with("or-")) << order;
    EXPECT_EQ(submit("provider", {"order", "accept", order}), "");
    const std::string contract =
        agree({"provider", "buyer", "exchange-a"},
              {"contract", "sign", order, "--acts", "derive,process", "--through", "2089-12-31",
               "--instalment", "6000.00@2088-05-31", "--instalment", "4000.00@2088-11-30",
               "--acceptance-days", "5", "--forum", "@arbitrator", "--text", file("contract.txt")});
    EXPECT_EQ(shown("buyer", order, "status"), "contracted");
    return contract;
  }
  // Its first part, delivered and accepted; the event of its settlement.
  std::string settled_milestone(const std::string& contract) {
    (void)submit("buyer", {"hold", "place", contract, "--milestone", "1", "--through", "2089-05-31"});
    (void)submit("provider", {"delivery", "start", contract, "--provider-process", "out-17",
                              "--consumer-process", "in-204"});
    (void)submit("provider", {"delivery", "complete", contract, "--content", file("index.csv")});
    (void)submit("buyer", {"acceptance", "accept", contract, "--score-ppm", "980000"});
    return submit("exchange-a",
                  {"settle", contract, "--amount-minor", "600000", "--invoice", file("invoice.txt")});
  }

  std::string asset_;
  std::string product_;
};

TEST_F(Market, is_walked_by_hand_from_a_product_to_the_money_in_the_bank) {
  const std::string listing = listed_product();
  ASSERT_TRUE(listing.starts_with("ls-")) << listing;
  const std::string contract = signed_contract(listing);
  ASSERT_TRUE(contract.starts_with("ct-")) << contract;
  EXPECT_EQ(shown("buyer", "lc" + contract.substr(2), "status"), "conditional");
  // More than a million yuan: the bank signs with both of its finance keys.
  const Words funds{"funds-in",  "@buyer",      "--exchange", "@exchange-a",  "--amount-minor",
                    "200000000", "--reference", "T-1",        "--value-date", "2020-01-01"};
  const std::string deposit = submit("bank", funds);
  EXPECT_TRUE(deposit.starts_with("de-")) << deposit;
  EXPECT_EQ(refused("bank", funds), "E_BANK_REF");
  const std::string event = settled_milestone(contract);
  ASSERT_TRUE(event.starts_with("ev-")) << event;

  // Any unique prefix names an object.
  EXPECT_EQ(shown("buyer", contract.substr(0, 13), "milestones/0/status"), "settled");
  EXPECT_EQ(shown("buyer", "hold/" + contract + "/1", "status"), "posted");
  const std::string number = shown("buyer", contract, "milestones/0/trade_certificate");
  EXPECT_EQ(shown("merchant", number, "milestone"), "1") << "a trade certificate is public";

  // What came in by settlements is the income, for each payee.
  for (const auto& [payee, minor] :
       {std::pair("exchange-a", "12000"), std::pair("provider", "411600"), std::pair("vendor-b", "176400")}) {
    const auto income = statement(payee, {"--income", "--recompute"});
    const auto account = statement(payee, {"--account", "--exchange", "@exchange-a"});
    EXPECT_EQ(text(income, "closing_minor"), minor) << payee;
    EXPECT_EQ(income.at("recomputed").at("lines").to_number<int>(), 1) << payee;
    EXPECT_EQ(text(account, "closing_minor"), minor) << payee;
    EXPECT_EQ(text(account, "lines_minor"), text(income, "lines_minor"));
    ASSERT_EQ(account.at("lines").as_array().size(), 1u);
    const auto& line = account.at("lines").at(0).as_object();
    EXPECT_EQ(text(line, "cause"), "settle");
    EXPECT_EQ(text(line, "reference"), event);
    EXPECT_EQ(text(line, "counter"), "hold/" + contract + "/1");
    EXPECT_EQ(text(line, "entry"), text(income.at("lines").at(0).as_object(), "entry"));
    EXPECT_FALSE(text(account, "proven_by").empty());
  }

  // The proof is for others, too; a period before the first entry is empty, and proven to be.
  const std::string proof = file("account.bundle.json");
  (void)statement("vendor-b", {"--account", "--exchange", "@exchange-a", "--proof", proof});
  EXPECT_EQ(run({"verify", proof, "--policy", net() + "/policy.txt"}, {}).exit, 0);
  const auto before = statement("vendor-b", {"--account", "--exchange", "@exchange-a", "--month", "2020-01"});
  EXPECT_EQ(text(before, "opening_minor") + text(before, "closing_minor"), "00");
  EXPECT_FALSE(text(before, "proven_by").empty());
  EXPECT_EQ(text(statement("vendor-b", {"--account"}), "closing_minor"),
            text(statement("vendor-b", {"--account", "--exchange", "@exchange-a"}), "closing_minor"))
      << "there is one exchange";

  // Nobody is paid more than it has.
  const auto order = [](const std::string& minor) {
    return Words{"payout",         "order", "--exchange", "@exchange-a",
                 "--amount-minor", minor,   "--account",  "account 7"};
  };
  EXPECT_EQ(refused("vendor-b", order("176401")), "E_FUNDS");
  const std::string payout = submit("vendor-b", order("176400"));
  ASSERT_TRUE(payout.starts_with("po-")) << payout;
  EXPECT_EQ(submit("bank", {"payout", "paid", payout, "--reference", "T-2"}), "");
  EXPECT_EQ(shown("bank", payout, "status"), "paid");
  EXPECT_EQ(closing("vendor-b", "avail"), "0");
  // Money that was not spent goes back the same way, above a million yuan by two keys.
  const std::string large = submit("buyer", order("199400000"));
  EXPECT_EQ(submit("bank", {"payout", "returned", large, "--reference", "T-3"}), "");
  EXPECT_EQ(closing("buyer", "avail"), "199400000");
  EXPECT_EQ(closing("exchange-a", "bank"), "199823600");

  // Whoever was paid out before a refund owes it, and is paid nothing more until that is filled.
  (void)agree({"provider", "exchange-a"}, {"refund", event, "--amount-minor", "100000"});
  EXPECT_EQ(closing("vendor-b", "claw"), "29400");
  const auto claw = statement("vendor-b", {"--account", "--exchange", "@exchange-a", "--kind", "claw"});
  const auto& claim = claw.at("lines").at(0).as_object();
  EXPECT_EQ(as("vendor-b", {"show", text(claim, "reference")}).exit, 0) << "the refund's record";
  EXPECT_EQ(closing("buyer", "due"), "29400");
  EXPECT_EQ(closing("buyer", "avail"), "199470600");
  EXPECT_EQ(text(statement("vendor-b", {"--income"}), "closing_minor"), "147000");
  EXPECT_EQ(refused("vendor-b", order("1")), "E_CLAWBACK");

  // What the exchange tells the tax authority: what was sold, and what was given back apart.
  const std::string sellers = file("sellers.csv");
  const Ended tax = as("exchange-a", {"tax-report", "--from", "2020-01-01", "-o", sellers, "--json"});
  EXPECT_EQ(value_at(tax.out, "/sellers/0/sold_minor"), "600000") << tax.out << tax.err;
  EXPECT_EQ(value_at(tax.out, "/sellers/0/refunded_minor"), "100000");
  EXPECT_NE(read_text(sellers).find(",1,6000.00,1000.00,CNY,unverified"), std::string::npos)
      << read_text(sellers);
  EXPECT_EQ(as("provider", {"tax-report", "--quarter", "last"}).exit, 2) << "it is no exchange";

  ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
  up_ = false;
  const Ended audited = run({"audit", "--dir", net() + "/1", "--json"}, {});
  EXPECT_EQ(audited.exit, 0) << audited.err;
  EXPECT_EQ(value_at(audited.out, "/findings"), "0") << audited.out;
}

TEST_F(Market, has_a_command_for_every_turn_of_the_way) {
  const std::string listing = listed_product();
  (void)submit("provider", {"product", "version", product_, "--title", "Traffic index 2", "--kind", "index",
                            "--input", asset_ + ":900000", "--process", file("process.md"), "--schema",
                            file("offer.txt"), "--latency-ms", "250"});
  EXPECT_EQ(shown("merchant", product_, "versions"), "2");
  for (const char* minor : {"1200000", "1000000"})
    (void)agree({"provider", "exchange-a"}, {"listing", "price", listing, "--price-minor", minor});
  EXPECT_EQ(shown("merchant", listing, "price_version"), "3");
  (void)submit("exchange-a", {"listing", "suspend", listing, "--reason", "audit"});
  EXPECT_EQ(shown("merchant", listing, "status"), "suspended");
  (void)agree({"exchange-a", "provider"}, {"listing", "resume", listing, "--signer", "@provider"});

  const Words place{"order", "place", listing, "--purpose", "traffic-planning", "--through", "2088-12-31"};
  const std::string unwanted = submit("buyer", place), regretted = submit("buyer", place);
  (void)submit("provider", {"order", "reject", unwanted, "--reason", "sold out"});
  EXPECT_EQ(shown("buyer", unwanted, "status"), "rejected");
  (void)submit("buyer", {"order", "cancel", regretted});
  EXPECT_EQ(shown("buyer", regretted, "status"), "cancelled");

  const std::string contract = signed_contract(listing);
  (void)agree({"buyer", "provider", "exchange-a"},
              {"contract", "amend", contract, "--instalment", "5000.00@2088-05-31", "--instalment",
               "5000.00@2088-11-30"});
  EXPECT_EQ(shown("buyer", contract, "milestones/1/amount_minor"), "500000");
  (void)submit("bank", {"funds-in", "@buyer", "--exchange", "@exchange-a", "--amount-minor", "1000000",
                        "--reference", "T-1", "--value-date", "2020-01-01"});
  const Words hold{"hold", "place", contract, "--through", "2089-05-31"};
  (void)submit("buyer", hold);
  (void)submit("buyer", {"hold", "release", contract});
  EXPECT_EQ(shown("buyer", "hold/" + contract + "/1", "status"), "voided");
  (void)submit("buyer", hold);
  const Words start{"delivery",           "start", contract, "--provider-process", "out-1",
                    "--consumer-process", "in-1"};
  (void)submit("provider", start);
  (void)submit("provider", {"delivery", "suspend", contract});
  (void)submit("provider", start);
  (void)submit("provider", {"delivery", "complete", contract, "--endpoint", "https://data.example/index"});
  (void)submit("buyer", {"delivery", "acknowledge", contract});
  (void)submit("buyer", {"acceptance", "reject", contract, "--findings", file("contract.txt")});
  EXPECT_EQ(shown("buyer", contract, "milestones/0/status"), "delivering");
  (void)submit("provider", {"delivery", "terminate", contract});
  EXPECT_EQ(shown("buyer", contract, "milestones/0/status"), "terminated");
  (void)agree({"provider", "buyer"}, {"contract", "terminate", contract});
  EXPECT_EQ(shown("buyer", contract, "status"), "terminated");
  EXPECT_EQ(closing("buyer", "avail"), "1000000") << "all of it is free again";

  const std::string together =
      agree({"merchant", "vendor-b"}, {"title", "apply", "--title", "Roads", "--content", file("offer.txt"),
                                       "--applicants", "@merchant,@vendor-b"});
  EXPECT_EQ(shown("buyer", "title/" + together, "basis"), "own");

  const std::string licence =
      agree({"provider", "vendor-b"},
            {"licence", "grant", asset_, "--licensee", "@vendor-b", "--acts", "derive", "--purposes",
             "research", "--through", shown("merchant", asset_, "valid_to")});
  EXPECT_TRUE(licence.starts_with("gr-")) << licence;
  EXPECT_EQ(shown("merchant", licence, "subject"), asset_);
  (void)submit("vendor-b", {"licence", "revoke", licence, "--reason", "not needed"});

  (void)submit("provider", {"listing", "delist", listing, "--reason", "replaced"});
  EXPECT_EQ(shown("merchant", listing, "status"), "delisted");
  (void)submit("provider", {"product", "retire", product_});
  EXPECT_EQ(shown("merchant", product_, "live_listings"), "0");
}

TEST_F(Market, is_private_to_its_parties) {
  const std::string listing = listed_product();
  const std::string contract = signed_contract(listing);
  (void)submit("bank", {"funds-in", "@buyer", "--exchange", "@exchange-a", "--amount-minor", "1000000",
                        "--reference", "T-1", "--value-date", "2020-01-01"});
  for (const char* reader : {"buyer", "provider", "exchange-a", "regulator"})
    EXPECT_EQ(as(reader, {"show", contract}).exit, 0) << reader;
  for (const char* reader : {"merchant", "bank", "vendor-b"})
    EXPECT_EQ(as(reader, {"show", contract}).exit, 5) << reader;
  EXPECT_EQ(as("merchant", {"show", listing}).exit, 0) << "an offer is public";
  const std::string buyer = value_at(read_text(net() + "/homes/buyer/settings.json"), "/oid");
  const std::string exchange = value_at(read_text(net() + "/homes/exchange-a/settings.json"), "/oid");
  const std::string account = "account/avail/" + buyer + "@" + exchange + "/CNY";
  for (const char* reader : {"buyer", "exchange-a", "bank", "regulator"})
    EXPECT_EQ(as(reader, {"show", account}).exit, 0) << reader;
  for (const char* reader : {"merchant", "provider"})
    EXPECT_EQ(as(reader, {"show", account}).exit, 5) << reader;

  // Whoever looks at money that a regulator stops is told by which order.
  const std::string order =
      submit("regulator", {"freeze", "@buyer", "--reason", "an inquiry", "--document", file("contract.txt")});
  const Ended stopped = as("buyer", {"statement", "--account"});
  EXPECT_NE(stopped.err.find(order), std::string::npos) << stopped.out << stopped.err;
  const Ended shown_to_all = as("merchant", {"show", "@buyer"});
  EXPECT_NE(shown_to_all.out.find(order), std::string::npos) << shown_to_all.out;
}

// What a regulator, a vendor and an operator ask, on a chain whose clock records move: an April and a May.
class Readers : public Market {
 protected:
  void SetUp() override { found("3", {"--clock", "scripted", "--time", "2023-04-03T08:00:00+08:00"}); }
  void wait_a_month() { EXPECT_EQ(as("exchange-a", {"clock", "advance", "--by", "30d"}).exit, 0); }
  static Words transfer_of(const std::string& asset) {
    return {"transfer", asset, "--to", "@vendor-b", "--right", "O", "--ppm", "250000"};
  }
  std::string oid_of(const std::string& member) {
    return value_at(read_text(net() + "/homes/" + member + "/settings.json"), "/oid");
  }

  struct Sale {
    std::string agreement, event;
  };
  // Off the exchange, for 1,000,000: two steps, of which the second gives vendor-b 40%.
  Sale reported_sale() {
    write_text(file("agreement.json"), R"({"register": {"version": 1, "product": ")" + asset_ +
                                           R"(", "currency": "CNY", "terms": {"rounding": "largest_remainder",
      "steps": [{"percent": {"payee": "@provider", "base": "gross", "rate_ppm": 20000}},
                {"split": {"payees": [{"party": "@provider", "share_ppm": 600000},
                                      {"party": "@vendor-b", "share_ppm": 400000}]}}]}}})");
    Sale sale;
    sale.agreement = agree({"provider", "vendor-b"}, {"agreement", file("agreement.json")});
    const std::string digest = run({"digest", "make", file("contract.txt")}, {}).out.substr(0, 64);
    write_text(file("contract.json"),
               R"({"report": {"seller": "@provider", "buyer": "@buyer", "product": ")" + asset_ +
                   R"(", "signed_at": "2023-05-03T08:00:00+08:00",
      "currency": "CNY", "total_minor": "1000000", "follows_versions": true, "agreement": ")" +
                   sale.agreement + R"(",
      "milestones": [{"n": 1, "amount_minor": "1000000", "trigger": "delivery"}],
      "text": {"suite": 1, "digest": ")" +
                   digest + R"("}}})");
    const std::string contract = agree({"provider", "buyer"}, {"contract", file("contract.json")});
    sale.event =
        agree({"provider", "buyer"}, {"settle", contract, "--amount-minor", "1000000", "--accepted-at",
                                      "2023-05-03T08:00:00+08:00", "--invoice", file("invoice.txt")});
    return sale;
  }
};

TEST_F(Readers, get_an_answer_to_every_question) {
  asset_ = certified_asset("roads");
  wait_a_month();
  const std::string clock = run({"clock", "--json"}, variables()).out;
  EXPECT_EQ(value_at(clock, "/ledger_time"), "2023-05-03T08:00:00+08:00");
  EXPECT_EQ(value_at(clock, "/clock"), "scripted");

  // Who held it before it was moved: by a date, and by the last height before.
  (void)submit("registrar", {"certify", "answer", agree({"provider", "vendor-b"}, transfer_of(asset_))});
  const auto holders = [&](const std::string& as_of) {
    const Ended told = as("regulator", {"history", asset_, "--right", "O", "--as-of", as_of, "--json"});
    EXPECT_EQ(told.exit, 0) << told.err;
    EXPECT_GT(std::stoull(value_at(told.out, "/lines/0/entry")), 0U) << told.out;
    return value_at(told.out, "/holders/0/oid") + " " + value_at(told.out, "/holders/0/ppm");
  };
  EXPECT_EQ(holders("2023-05-01"), oid_of("provider") + " 1000000");
  EXPECT_EQ(holders(value_at(clock, "/height")), oid_of("provider") + " 1000000");
  EXPECT_EQ(holders("2023-05-04"), oid_of("provider") + " 750000");
  const std::string title = file("title.bundle.json");
  EXPECT_EQ(as("regulator", {"proof", asset_, "--right", "O", "--history", "-o", title}).exit, 0);
  EXPECT_EQ(run({"verify", title, "--policy", net() + "/policy.txt"}, {}).exit, 0);

  const Sale sale = reported_sale();
  const auto income = statement("provider", {"--income", "--org", "@vendor-b", "--month", "2023-05"});
  EXPECT_EQ(text(income, "from"), "2023-05-01T00:00:00+08:00");
  EXPECT_EQ(text(income, "to"), "2023-06-01T00:00:00+08:00");
  EXPECT_EQ(text(income, "opening_minor") + " + " + text(income, "lines_minor"), "0 + 392000");
  EXPECT_EQ(text(income, "closing_minor"), "392000");
  ASSERT_EQ(income.at("count").to_number<int>(), 1);
  const auto& line = income.at("lines").at(0).as_object();
  EXPECT_EQ(text(line, "settle"), sale.event);
  EXPECT_EQ(text(line, "path"), "0");
  EXPECT_EQ(text(line, "agreement"), sale.agreement + "@1");
  EXPECT_EQ(line.at("step").to_number<int>(), 1);

  // An operator sees what its node refused: here a draft that was signed a month ago.
  const std::string checked = run({"config", "check", net() + "/1/node.toml", "--json"}, {}).out;
  EXPECT_EQ(value_at(checked, "/valid") + value_at(checked, "/node_id"), "true1");
  const std::string late = file("late.json");
  Words draft{"draft"};
  const Words kind = transfer_of(asset_);
  draft.insert(draft.end(), kind.begin(), kind.end());
  draft.insert(draft.end(), {"-o", late});
  EXPECT_EQ(as("provider", draft).exit, 0);
  for (const char* party : {"provider", "vendor-b"}) sign(party, late);
  wait_a_month();
  const std::string port = value_at(read_text(net() + "/cluster.json"), "/nodes/0/http_port");
  EXPECT_EQ(refused("provider", {late, "--url", "http://127.0.0.1:" + port}), "E_EXPIRED");
  const Ended rejections = as("exchange-a", {"rejections", "--json"});
  EXPECT_EQ(value_at(rejections.out, "/rejections/0/code"), "E_EXPIRED") << rejections.err;

  const Ended bench = run({"bench", "--rate", "100", "--seconds", "4", "--kill-leader"}, variables());
  EXPECT_EQ(bench.exit, 0) << bench.err << bench.out;
  const std::string last = bench.out.substr(bench.out.rfind('\n', bench.out.size() - 2) + 1);
  std::smatch counts;
  ASSERT_TRUE(std::regex_match(last, counts,
                               std::regex("acknowledged ([1-9][0-9]*), found ([0-9]+), lost 0; ordered again "
                                          "after [0-9]+ ms\n")))
      << bench.out;
  EXPECT_EQ(counts[1], counts[2]);
}

}  // namespace
}  // namespace circula::e2e
