// Walks the tables of commands and fields: a whole amount is in major units, --through includes its day, and a
// released spelling with another meaning reports that meaning.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <google/protobuf/descriptor.h>

#include <boost/json.hpp>
#include <regex>
#include <set>
#include <sstream>

#include "cli/records/record_kind.h"
#include "cli/shell/command_line.h"
#include "cli/summaries/chain_parameter.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"
#include "node/http/http_server.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::testing {
namespace {

using ::testing::HasSubstr;

struct BodyRow {
  const RecordKind& kind;
  const Field& field;
  std::string filled;  // the name in the message
};

std::vector<BodyRow> option_rows_filling(std::string_view suffix) {
  std::vector<BodyRow> rows;
  for (const KindGroup& group : record_kinds()) {
    for (const RecordKind& kind : group.kinds) {
      for (const Field& field : kind.fields) {
        if (field.name.empty() || field.fills.empty()) continue;
        const std::string& filled = find_field(kind, field.fills)->name();
        if (filled.ends_with(suffix)) rows.push_back({kind, field, filled});
      }
    }
  }
  return rows;
}

const RecordKind& kind_at(std::string_view path) {
  for (const KindGroup& group : record_kinds()) {
    const auto found = std::ranges::find(group.kinds, path, &RecordKind::path);
    if (found != group.kinds.end()) return *found;
  }
  throw std::invalid_argument(std::string(path));
}

// The node reports every deal in `currency_`, and XTS as an added currency.
class Spellings : public ::testing::Test {
 protected:
  Spellings() {
    ledger::test::write_text(home_ / "settings.json", R"({"oid": ")" + test_oid(1) + R"("})");
    const auto report = [this](const node::Request&, const node::Respond& respond) {
      const std::string fields = R"({"currencies": [{"code": "XTS", "decimals": 2}],
          "price_minor": "0", "total_minor": "0", "amount_minor": "0", "currency": ")";
      respond(node::Response::json(200, R"({"fields": )" + fields + currency_ + R"("}})"));
    };
    const node::Route subjects{node::Method::get, "/v1/subjects/{key*}", node::Visibility::public_, "",
                               report};
    node_ = node::HttpServer::start({}, node::RouteTable::make({subjects}).value()).value();
  }

  // The body as JSON, or the error's detail. Notices go to `err_`.
  std::string body_of(const RecordKind& kind, const std::map<std::string, std::string>& typed) {
    Arguments globals;
    Arguments arguments;
    globals.set("home", {home_.path().string()});
    for (const auto& [name, text] : typed) arguments.set(name.substr(name.find_first_not_of('-')), {text});
    err_.str({});
    Shell shell(
        terminal_, [](const std::string&) { return std::nullopt; }, globals);
    auto client = NodeClient::make_for(shell, node_->origin()).value();
    Names names(client, shell.home().value());
    const auto record = make_record(shell, names, kind, arguments);
    return record ? boost::json::serialize(record->body) : record.error().detail.text();
  }
  // The same for one row, without the others that its kind requires.
  std::string body_of(const BodyRow& row, std::string_view option, const std::string& text) {
    std::vector<Field> fields = {{"DEAL", "", ""}, row.field};
    if (std::ranges::count(row.kind.fields, "--currency", &Field::name) != 0)
      fields.push_back({"--currency", "CCY", ""});
    const RecordKind alone{row.kind.path, "", row.kind.type, row.kind.operation, row.kind.signing,
                           fields,        ""};
    return body_of(alone, {{"DEAL", contract_}, {"--currency", currency_}, {std::string(option), text}});
  }
  std::string schedule(const std::string& option, const std::string& text) {
    return body_of(kind_at("contract amend"), {{"CONTRACT", contract_}, {option, text}});
  }
  std::string agreement(const std::string& members) {
    ledger::test::write_text(home_ / "body.json", R"({"register": {)" + members + "}}");
    return body_of(kind_at("agreement"), {{"FILE", home_ / "body.json"}});
  }

  std::string currency_ = "CNY";
  const std::string contract_ = ledger::object_text(ledger::ObjectKind::kContract, {});
  ledger::test::ScratchDirectory home_;
  std::istringstream in_;
  std::ostringstream out_, err_;
  Terminal terminal_{Streams{in_, out_, err_}};
  std::unique_ptr<node::HttpServer> node_;
};

TEST_F(Spellings, of_every_amount_read_a_whole_number_in_major_units) {
  const auto rows = option_rows_filling("_minor");
  ASSERT_FALSE(rows.empty());
  for (const BodyRow& row : rows) {
    SCOPED_TRACE(fmt::format("{} {}", row.kind.path, row.field.name));
    if (row.kind.path == "deposit correct")
      continue;  // its function reads the option, which has one spelling
    ASSERT_TRUE(row.field.name.ends_with("-minor"));
    for (const auto& [currency, minor] : {std::pair("JPY", 6000), {"BHD", 6'000'000}, {"CNY", 600'000}}) {
      currency_ = currency;
      EXPECT_THAT(body_of(row, preferred_spelling(row.field), "6000"),
                  HasSubstr(fmt::format(R"("{}":{}}})", row.filled, minor)));
      EXPECT_EQ(err_.str(), "");
    }
    EXPECT_THAT(body_of(row, row.field.name, "6000"), HasSubstr(fmt::format(R"("{}":6000}})", row.filled)));
    EXPECT_THAT(err_.str(), HasSubstr("6000 is 60.00 CNY"));
  }
  for (const ChainParameter& parameter : chain_parameters()) {
    if (!parameter.field.ends_with("_minor")) continue;
    EXPECT_EQ(value_of_text(parameter, "6000").value(), 600'000) << parameter.field;
  }
}

TEST_F(Spellings, of_every_end_include_the_day_of_through) {
  // Starts and instants. A new time field belongs either here or to "ends" in definitions/documents/words.json.
  const std::set<std::string> others = {"from_s",        "not_before_s",        "value_date_s",
                                        "accepted_at_s", "compromised_since_s", "maturity_s"};
  const auto rows = option_rows_filling("_s");
  ASSERT_FALSE(rows.empty());
  for (const BodyRow& row : rows) {
    if (others.contains(row.filled)) continue;
    SCOPED_TRACE(fmt::format("{} {}", row.kind.path, row.field.name));
    ASSERT_EQ(row.field.name, "--through");
    EXPECT_THAT(std::string(row.field.help), ::testing::StartsWith("Last day"));
    const std::string exclusive = body_of(row, row.field.name, "2031-01-01T00:00:00+08:00");
    EXPECT_EQ(body_of(row, "--through", "2030-12-31"), exclusive);
    EXPECT_EQ(body_of(row, "--through", "2030-12"), exclusive);
    EXPECT_EQ(err_.str(), "");
  }
}

TEST(SpellingsOfCommands, offer_the_preferred_one_and_use_it_in_examples) {
  const std::regex end_name("--(.*-)?(to|until|after|expires|end|deadline)");
  const std::regex time_value("TIME|DATE|DAY|POINT");
  const std::regex money_name("--(.*-)?(amount|price|total|fee|cost|budget)");
  for (const Command& command : all_commands()) {
    if (command.path == "clock advance") continue;  // its --to is an instant
    const auto offers = [&](const std::string& name) {
      return std::ranges::count(command.options, name, &Option::name) != 0;
    };
    const std::vector<std::string> example = words_of_line(command.example);
    for (const Option& option : command.options) {
      const std::string name(option.name);
      const std::string value(option.value);
      SCOPED_TRACE(fmt::format("{} {}", command.path, name));
      std::string preferred;
      if (name.ends_with("-minor")) preferred = name.substr(0, name.rfind('-'));
      EXPECT_TRUE(name.starts_with("--through") || !std::regex_match(name, end_name) ||
                  !std::regex_match(value, time_value));
      EXPECT_TRUE(!std::regex_match(name, money_name) || value == "AMOUNT" || value == "PRICE");
      if (preferred.empty()) continue;
      EXPECT_TRUE(offers(preferred));
      EXPECT_THAT(example, ::testing::Not(::testing::Contains(name)));
    }
  }
}

TEST_F(Spellings, of_an_instalment_is_in_major_units_and_includes_its_day) {
  const std::string wanted = schedule("--instalment", "6000@2027-02-28");
  EXPECT_THAT(wanted,
              HasSubstr(R"("amount_minor":600000,"trigger":"delivery","due":"2027-03-01T00:00:00+08)"));
  EXPECT_EQ(err_.str(), "");
  EXPECT_THAT(schedule("--monthly", "6000@2027-02"), HasSubstr(R"("total_minor":600000})"));
  EXPECT_THAT(schedule("--instalment", "6"), HasSubstr("a comma separates milestones"));
}

TEST_F(Spellings, in_an_added_currency_are_in_major_units) {
  currency_ = "XTS";
  EXPECT_THAT(schedule("--instalment", "6000.00@2027-02-28"), HasSubstr(R"("total_minor":600000})"));
  EXPECT_THAT(schedule("--instalment", "6000@2027-02-28"), HasSubstr(R"("total_minor":600000})"));
  currency_ = "RMB";
  EXPECT_THAT(schedule("--instalment", "6000@2027-02-28"), HasSubstr("expected an ISO 4217 code"));
}

TEST_F(Spellings, in_a_json_body_are_converted_at_any_depth) {
  const auto guarantee = [&](const std::string& members) {
    return agreement(R"("currency": "CNY", "terms": {"guarantees": [{)" + members + "}]}");
  };
  for (const char* amount : {R"("6000.1")", R"("6,000.10 CNY")", "6000.10"})
    EXPECT_THAT(guarantee(fmt::format(R"("amount": {})", amount)), HasSubstr(R"({"amount_minor":600010})"));
  EXPECT_THAT(guarantee(R"("amount": 6000)"), HasSubstr(R"({"amount_minor":600000})"));
  EXPECT_THAT(guarantee(R"("amount_minor": 6000)"), HasSubstr(R"({"amount_minor":6000})"));
  EXPECT_THAT(guarantee(R"("amount": 6000.005)"), HasSubstr("CNY has 2 decimal places"));
  EXPECT_THAT(guarantee(R"("amount": 90000000000000.01)"), HasSubstr("put the amount in quotes"));
  EXPECT_THAT(guarantee(R"("amount": 1, "amount_minor": 100)"), HasSubstr("not both"));
  EXPECT_THAT(agreement(R"("terms": {"guarantees": [{"amount": 1}]})"), HasSubstr("has no currency"));
  EXPECT_EQ(agreement(R"("through": "2030-12-31")"),
            R"({"register":{"effective_to":"2031-01-01T00:00:00+08:00"}})");
  EXPECT_THAT(agreement(R"("through": "2030-12-31", "effective_to_s": 1)"), HasSubstr("not both"));
  EXPECT_THAT(agreement(R"("through": 2030)"), HasSubstr("expected a day"));
}

}  // namespace
}  // namespace circula::cli::testing
