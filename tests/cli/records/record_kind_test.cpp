// Options that fill a body: each form with what it takes and what it refuses, and the rows of all kinds.
#include "cli/records/record_kind.h"

#include <google/protobuf/descriptor.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <filesystem>
#include <sstream>

#include "node/http/http_server.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::testing {
namespace {

const std::string kAssetId = "as-" + std::string(26, '0');
const std::string kContractId = "ct-" + std::string(26, '0');
// What sha256sum says of `T-17`.
const std::string kT17Digest = "d819b809e35033007b02f75f869e6e7c9cab3edc65ed4877181cb4c95812bf73";

class BodyFields : public ::testing::Test {
 protected:
  void SetUp() override {
    ledger::test::write_text(home_ / "settings.json", R"({"oid": ")" + test_oid(1) + R"("})");
    ledger::test::write_text(home_ / "aliases.json",
                             R"({"a": ")" + test_oid(2) + R"(", "b": ")" + test_oid(3) + R"("})");
    ledger::test::write_text(home_ / "T-17.txt", "T-17");
    auto started = node::HttpServer::start({}, node::RouteTable::make({}).value());
    ASSERT_TRUE(started);
    node_ = std::move(*started);
  }

  // The body that the options make, or the error.
  std::string made(const RecordKind& kind, const Arguments& arguments) {
    Arguments globals;
    globals.set("home", {home_.path().string()});
    Shell shell(
        terminal_, [](const std::string&) { return std::nullopt; }, globals);
    auto client = NodeClient::make_for(shell, node_->origin());
    EXPECT_TRUE(client);
    Names names(*client, *shell.home());
    const auto record = make_record(shell, names, kind, arguments);
    if (!record) return std::string(ledger::name(record.error().code)) + " " + record.error().detail.text();
    return boost::json::serialize(record->body);
  }
  std::string made(const Field& field, const std::vector<std::string>& typed,
                   const RecordKind& like = kSign) {
    RecordKind kind = like;
    const Field fields[] = {field};
    kind.fields = fields;
    Arguments arguments;
    if (!typed.empty()) arguments.set(std::string(argument_name(field)), typed);
    return made(kind, arguments);
  }

  static constexpr RecordKind kSign{"contract sign", "", 17, "sign", kCdoFirst, {}, ""};
  static constexpr RecordKind kAsset{"asset", "", 6, "description", kCdoFirst, {}, ""};
  ledger::test::ScratchDirectory home_;
  std::unique_ptr<node::HttpServer> node_;  // knows nothing: whole ids and names of the home do without it
  std::istringstream in_;
  std::ostringstream out_, err_;
  Terminal terminal_{Streams{in_, out_, err_}};
};

TEST_F(BodyFields, have_the_form_that_their_rows_say) {
  const std::string file = home_ / "T-17.txt";
  const std::string digest = R"({"suite":1,"digest":")" + kT17Digest + R"("})";
  const auto quoted = [](const std::string& text) { return "\"" + text + "\""; };
  const auto share = [](unsigned number, const std::string& ppm) {
    return R"({"oid":")" + test_oid(number) + R"(","ppm":)" + ppm + "}";
  };
  struct Row {
    Form form;
    std::vector<std::string> typed;
    std::string value;
  };
  for (const auto& [form, typed, value] : {
           Row{Form::kText, {"a b"}, R"("a b")"},
           Row{Form::kNumber, {"7"}, "7"},
           Row{Form::kFlag, {""}, "true"},
           Row{Form::kTime, {"2030-01-01"}, R"("2030-01-01")"},
           Row{Form::kSeconds, {"1970-01-02T00:00:00Z"}, "86400"},
           Row{Form::kSeconds, {"1969-12-31T00:00:00Z"}, "-86400"},
           Row{Form::kRight, {"U"}, R"("use")"},
           Row{Form::kOrganisation, {"@a"}, quoted(test_oid(2))},
           Row{Form::kOrganisation, {test_oid(9)}, quoted(test_oid(9))},
           Row{Form::kObject, {kContractId}, quoted(kContractId)},
           Row{Form::kAnyObject, {kAssetId}, quoted(kAssetId)},
           Row{Form::kFile, {file}, digest},
           Row{Form::kReference, {" t-17"}, digest},
           Row{Form::kReference, {"file:" + file}, digest},
           Row{Form::kAddress, {"T-1 7"}, digest},
           Row{Form::kTexts, {"b", "a"}, R"(["b","a"])"},
           Row{Form::kNumbers, {"7", "5"}, "[5,7]"},
           Row{Form::kCodes, {"b", "a"}, R"(["a","b"])"},
           Row{Form::kOrganisations,
               {"@b", "@a"},
               "[" + quoted(test_oid(2)) + "," + quoted(test_oid(3)) + "]"},
           Row{Form::kShares, {"@b=1", "@a=2"}, "[" + share(2, "2") + "," + share(3, "1") + "]"},
       }) {
    EXPECT_EQ(made({"--x", "X", "", "contract", form}, typed), R"({"sign":{"contract":)" + value + "}}")
        << typed.front();
  }
  // Values of an enum stand in the order of their numbers, each once.
  EXPECT_EQ(made({"--x", "X", "", "licence.acts", Form::kEnums}, {"derive", "view", "derive"}),
            R"({"sign":{"licence":{"acts":["view","derive"]}}})");
  EXPECT_EQ(made({"--x", "X", "", "rights_claimed", Form::kRights}, {"O", "holding"}, kAsset),
            R"({"description":{"rights_claimed":["holding","operation"]}})");
}

TEST_F(BodyFields, refuse_what_has_another_form) {
  struct Row {
    Form form;
    std::string typed, problem;
  };
  for (const auto& [form, typed, problem] : {
           Row{Form::kNumber, "many", R"(--x must be a whole number, not "many")"},
           Row{Form::kNumbers, "-1", R"(--x must be a whole number, not "-1")"},
           Row{Form::kTime, "soon",
               R"(invalid --x "soon"; expected a date (2023-05-01) or a time (2023-05-01T08:00:00+08:00))"},
           Row{Form::kSeconds, "7",
               R"(invalid --x "7"; expected a date (2023-05-01) or a time (2023-05-01T08:00:00+08:00))"},
           Row{Form::kRight, "R", R"(the right must be H (holding), U (use) or O (operation), not "R")"},
           Row{Form::kObject, kAssetId,
               "\"" + kAssetId + "\" is the wrong kind of id: expected contract, found asset"},
           Row{Form::kReference, " ", "the text is empty"},
           Row{Form::kAddress, "", "the text is empty"},
           Row{Form::kShares, "@a", R"(--x must have the form @org=PPM (1000000 is 100%), not "@a")"},
       }) {
    EXPECT_EQ(made({"--x", "X", "", "contract", form}, {typed}), "E_USAGE " + problem);
  }
  EXPECT_EQ(made({"--x", "X", "", "licence.acts", Form::kEnums}, {"view", "proces"}),
            R"(E_USAGE unknown value "proces" for --x; did you mean "process"?)");
  EXPECT_EQ(made({"--x", "X", "", "asset_class"}, {"publc"}, kAsset),
            R"(E_FORMAT --x must be one of public, enterprise, personal, mixed, not "publc")");
  EXPECT_TRUE(made({"--x", "X", "", "contract", Form::kOrganisation}, {"7"}).starts_with("E_"));
  EXPECT_TRUE(made({"--x", "X", "", "contract", Form::kAnyObject}, {"xx-7"}).starts_with("E_USAGE "));
  EXPECT_TRUE(made({"--x", "X", "", "contract", Form::kFile}, {home_ / "none"}).starts_with("E_FILE "));
}

TEST_F(BodyFields, name_the_codes_if_a_label_is_typed) {
  const Field purposes{"--purposes", "X", "", "licence.purposes", Form::kCodes};
  EXPECT_EQ(
      made(purposes, {"公共治理"}),
      R"(E_FORMAT --purposes requires a lower-case code, not "公共治理"; use one such as public-governance)");
  EXPECT_NE(made(purposes, {"科研"}).find("Scientific research (research), "), std::string::npos);
  EXPECT_EQ(made(purposes, {"own-code"}), R"({"sign":{"licence":{"purposes":["own-code"]}}})");
  EXPECT_NE(made({"--x", "X", "", "licence.modes", Form::kEnums}, {"接口"}).find("one of file, api"),
            std::string::npos);
}

TEST_F(BodyFields, have_a_default_or_are_left_out) {
  EXPECT_EQ(made({"--x", "N", "", "order", Form::kNumber, "1"}, {}), R"({"sign":{"order":1}})");
  EXPECT_EQ(made({"--x", "N", "", "order", Form::kNumber, "1"}, {"2"}), R"({"sign":{"order":2}})");
  EXPECT_EQ(made({"--x", "X", "", "rights_claimed", Form::kRights, "H,U,O"}, {}, kAsset),
            R"({"description":{"rights_claimed":["holding","use","operation"]}})");
  EXPECT_EQ(made({"--x", "X", "", "forum", Form::kOrganisation, kOwnOrganisation}, {}),
            R"({"sign":{"forum":")" + test_oid(1) + R"("}})");
  EXPECT_EQ(made({"--x", "N", "", "order", Form::kNumber}, {}), R"({"sign":{}})");
  EXPECT_EQ(made({"--x", "N", "", "/contract", Form::kNumber}, {"2"}), R"({"contract":2,"sign":{}})");
}

TEST_F(BodyFields, give_way_to_a_whole_body_from_a_file) {
  const std::string file = home_ / "body.json";
  ledger::test::write_text(file, R"({"report": {"seller": "@a"}})");
  constexpr Field kFields[] = {{"FILE", "", "", "", Form::kBody},
                               {"--x", "N", "", "order", Form::kText, "1"}};
  RecordKind kind = kSign;
  kind.fields = kFields;
  Arguments arguments;
  arguments.set("FILE", {file});
  EXPECT_EQ(made(kind, arguments), R"({"report":{"seller":")" + test_oid(2) + R"("}})");
  arguments.set("x", {"2"});
  EXPECT_EQ(made(kind, arguments), "E_USAGE use either FILE or --x, not both");
}

// A file that is not there left its salt behind.
TEST_F(BodyFields, leave_no_salt_of_nothing) {
  const RecordKind& asset = record_kinds().front().kinds.front();
  ASSERT_EQ(asset.path, "asset");
  Arguments arguments;
  arguments.set("title", {"Patients"});
  arguments.set("personal", {"deidentified"});
  arguments.set("content", {home_ / "none.csv"});
  EXPECT_TRUE(made(asset, arguments).starts_with("E_FILE "));
  EXPECT_FALSE(std::filesystem::exists(home_ / "none.csv.salt"));
}

TEST(BodyField, makes_an_option_that_must_be_given_or_not) {
  EXPECT_TRUE(option_of({"--x", "N", "", "order", Form::kNumber, kNeeded}).required);
  EXPECT_FALSE(option_of({"--x", "N", "", "order", Form::kNumber, "1"}).required);
  const CommandRun without = run({"submit", "refund", "ev-1"});
  EXPECT_NE(without.err.find("--amount is required"), std::string::npos) << without.err;
}

// A typing error in a row would be found only by whoever uses the option.
TEST(RecordKinds, fill_fields_that_their_records_have) {
  std::size_t checked = 0;
  for (const KindGroup& group : record_kinds()) {
    for (const RecordKind& kind : group.kinds) {
      for (const Field& field : kind.fields) {
        if (field.fills.empty()) continue;
        const auto* filled = find_field(kind, field.fills);
        ASSERT_NE(filled, nullptr) << kind.path << " " << field.name;
        const bool names_values = field.form == Form::kEnums || field.form == Form::kRights;
        EXPECT_TRUE(!names_values || filled->enum_type() != nullptr) << kind.path << " " << field.name;
        ++checked;
      }
    }
  }
  EXPECT_GT(checked, 100u);
}

}  // namespace
}  // namespace circula::cli::testing
