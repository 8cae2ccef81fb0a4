// With --lang zh, the read commands print Chinese, keep user text, and write the same data as in English.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <regex>

#include "cli/display/fields_text.h"
#include "client/files/local_file.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/web_files.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/values/object_id.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"

namespace circula::cli::testing {
namespace {

class ChineseOutput : public node::testing::ApiServer {
 protected:
  using Words = std::vector<std::string>;
  // The product's name is also a message, so translating user text would change it.
  static constexpr const char* kProductName = "Opening balance";

  ChineseOutput() {
    ledger::test::write_text(policy_, ledger::policy_file(chain.genesis()));
    const crypto::SigningKey& key = chain.key("provider");
    const std::string keys = scratch_ / "home/keys/";
    EXPECT_TRUE(
        cli::write_text(keys + "officer.pub", crypto::to_hex(key.public_key().view()) + " officer\n"));
    EXPECT_TRUE(crypto::write_key_file(keys + "officer.pem", key, std::nullopt));
    constexpr std::int64_t kPrice = 1'234'567;
    const auto sale = chain.put_on_sale("provider", kProductName, kPrice, ledger::testing::all_to(provider_));
    const auto contract = chain.signed_contract(sale, "provider", "buyer", {kPrice});
    chain.fund("buyer", kPrice);
    (void)chain.settle_whole("provider", "buyer", contract, 1, kPrice);
    backend.finalise();
    product_ = ledger::object_text(ledger::ObjectKind::kProduct, sale.product);
  }

  std::string output(const std::string& language, Words words, const Words& more = {}) {
    words.insert(words.end(), more.begin(), more.end());
    words.insert(words.end(), {"--lang", language, "--home", scratch_ / "home", "--url", server->origin(),
                               "--policy", policy_});
    const CommandRun done = run(words);
    EXPECT_EQ(done.exit, 0) << done.err;
    return done.out;
  }

  // The English words outside quotes, commands, ids and paths.
  static std::string english_in(const std::string& text) {
    const std::string own =
        std::regex_replace(text, std::regex(R"("[^"\n]*"|`circula [^`\n]*`|[\w./@-]*[\d/-][\w./@-]*)"), " ");
    const std::regex word("[A-Za-z][a-z]+");
    std::string found;
    for (std::sregex_iterator at(own.begin(), own.end(), word), end; at != end; ++at)
      found += at->str() + " ";
    return found;
  }

  void expect_chinese(const Words& command, const Words& parts) {
    const std::string text = output("zh", command);
    EXPECT_EQ(english_in(text), "") << text;
    EXPECT_NE(english_in(output("en", command)), "");
    for (const std::string& part : parts)
      EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
    EXPECT_EQ(output("zh", command, {"--json"}), output("en", command, {"--json"}));
  }

  ledger::test::ScratchDirectory scratch_;
  std::string policy_ = scratch_ / "policy.txt";
  std::string provider_ = chain.oid("provider");
  std::string product_;
  std::string name_ = std::string("\"") + kProductName + "\"";
  Words income_{"statement", "--income", "--org", provider_, "--year", "2023"};
  Words account_{"statement",  "--account",           "--org",  provider_,
                 "--exchange", chain.oid("exchange"), "--year", "2023"};
};

TEST_F(ChineseOutput, titles_and_histories_are_translated) {
  expect_chinese({"title", product_}, {name_, "数据经营权（O）", "\"provider\""});
  expect_chinese({"history", product_}, {name_, "核发凭证"});
  expect_chinese({"history", product_, "--right", "U"}, {name_, "的数据使用权"});
  expect_chinese({"show", product_}, {"状态项：", "状态：已登记"});
}

TEST_F(ChineseOutput, tasks_are_filtered_and_translated) {
  const auto sale = chain.put_on_sale("provider", "roads", 100, ledger::testing::all_to(provider_));
  const std::string contract = ledger::object_text(ledger::ObjectKind::kContract,
                                                   chain.signed_contract(sale, "provider", "buyer", {100}));
  const std::string asset =
      ledger::object_text(ledger::ObjectKind::kAsset, chain.made_by(chain.asset_spec("provider", "rivers")));
  backend.finalise();
  expect_chinese({"tasks"}, {"没有待办事项"});
  expect_chinese({"tasks", contract}, {"预留款项", "\"buyer\"", "截止时间", "任何一方均可终止合同"});
  expect_chinese({"tasks", "--for", chain.oid("buyer")}, {"预留款项"});
  expect_chinese({"tasks", "--all"}, {"预留款项", "办理方：登记机构"});
  expect_chinese({"title", asset}, {"办理方：登记机构"});
  EXPECT_EQ(boost::json::parse(output("en", {"tasks", contract, "--json"}))
                .at_pointer("/subjects/0/tasks/0/action"),
            "hold");
}

TEST_F(ChineseOutput, statements_are_translated_and_aligned) {
  expect_chinese(income_, {name_, "（2023年）：12,345.67 CNY", "2023年1月1日至2023年12月31日"});
  expect_chinese(account_, {"  期初余额       0.00 CNY\n"
                            "  收入      12,345.67 CNY\n"
                            "    销售    12,345.67 CNY  1 笔\n"
                            "  期末余额  12,345.67 CNY\n"});
}

TEST_F(ChineseOutput, verified_files_are_translated) {
  const std::string file = scratch_ / "proof.json";
  (void)output("en", {"proof", product_, "--right", "O", "--history", "-o", file});
  expect_chinese({"verify", file}, {name_, "离线验证通过"});
  (void)output("en", income_, {"--proof", file});
  expect_chinese({"verify", file}, {name_, "12,345.67 CNY"});
  ledger::proto::Org body;
  body.mutable_update()->set_oid(provider_);
  body.mutable_update()->mutable_profile()->set_name("Closing balance");
  (void)output("en",
               {"proof", record(ledger::testing::spec("provider", node::testing::kOrg, body)), "-o", file});
  expect_chinese({"verify", file}, {"账本已接受该记录", "名称：\"Closing balance\""});
}

TEST_F(ChineseOutput, exports_and_proofs_do_not_depend_on_the_language) {
  const auto files = [&](const std::string& language) {
    Words contents;
    const auto keep = [&](const std::string& path) {
      contents.push_back(ledger::test::read_text(path));
      EXPECT_NE(contents.back(), "") << path;
    };
    const auto write = [&](const Words& command, const char* option, const std::string& name) {
      std::string path = scratch_ / (language + "-" + name);
      (void)output(language, command, {option, path});
      keep(path);
      return path;
    };
    for (const char* name : {"income.csv", "income.journal"}) write(income_, "-o", name);
    for (const char* name : {"account.csv", "account.journal", "account.xml"}) write(account_, "-o", name);
    for (const std::string& proof : {write(income_, "--proof", "income.json"),
                                     write({"proof", product_, "--history"}, "-o", "title.json")}) {
      keep(proof + ".details");
      write({"verify", proof}, "-o", "verified.csv");
    }
    return contents;
  };
  EXPECT_EQ(files("zh"), files("en"));
}

TEST(ChineseText, user_text_that_looks_like_a_code_is_kept) {
  const LanguageScope chinese(Language::kChinese);
  const boost::json::object fields{
      {"status", "open"}, {"title", "open"}, {"reason", "order"}, {"note", "a\nb"}};
  EXPECT_EQ(fields_text(fields, 80, 0, "", {}),
            "状态：待处理\n名称：\"open\"\n理由：\"order\"（监管命令）\n说明：\"a\\u{A}b\"\n");
}

TEST(ChineseText, a_name_with_several_meanings_is_labelled_by_its_context) {
  const LanguageScope chinese(Language::kChinese);
  const auto text = [](const char* json) {
    return fields_text(boost::json::parse(json).as_object(), 80, 0, "", {});
  };
  EXPECT_EQ(text(R"({"refuse": {"share": ""}, "status": "published"})"),
            "不予共享\n  共享申请：无\n状态：已发布\n");
  EXPECT_EQ(text(R"({"refuse": {"ppm": 10000}, "basis": "published"})"),
            "不予登记\n  份额：1%\n权利依据：公开数据采集\n");
}

TEST(ChineseText, special_values_are_explained) {
  const LanguageScope chinese(Language::kChinese);
  const auto text = [](const boost::json::object& fields) { return fields_text(fields, 80, 0, "", {}); };
  EXPECT_EQ(text({{"grade", 0}, {"update_frequency", "unspecified"}, {"retention_days", 0}}),
            "数据级别：未定级\n更新频率：未指定\n保存天数：未约定（无删除义务）\n");
  EXPECT_EQ(text({{"personal_information", "personal"}, {"retention_days", 30}}),
            "个人信息：一般个人信息\n保存天数：30（自终止或到期起算）\n");
  EXPECT_EQ(text({{"suite", 1}, {"digest", "ab"}}), "摘要算法：SHA-256\n摘要：ab\n");
}

TEST(ChineseText, statuses_and_kinds_in_errors_are_translated) {
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(tr("this operation is not allowed while the request's status is {}", "requested"),
            "申请的状态为“待答复”，不允许此操作");
#define CIRCULA_OBJECT(kind, name, prefix) EXPECT_NE(translated(name), name);
#include "ledger/values/object_kinds.inc"
#undef CIRCULA_OBJECT
}

TEST(ChineseText, a_freeze_without_an_exchange_covers_all_accounts) {
  const LanguageScope chinese(Language::kChinese);
  const auto frozen = boost::json::parse(
      R"({"accounts": [{"reg_order": "ro-1", "exchange": "", "currency": "", "regulator": "r"}]})");
  EXPECT_EQ(fields_text(frozen.as_object(), 80, 0, "", std::identity()),
            "账户：全部交易机构的全部币种（r 的监管命令 ro-1）\n");
}

TEST(ChineseText, dates_follow_chinese_conventions) {
  EXPECT_EQ(date_text("2023-05-01"), "2023-05-01");
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(date_text("2023-Q2"), "2023年第2季度");
  EXPECT_EQ(date_text("2023-10"), "2023年10月");
  EXPECT_EQ(date_text("2023-05-01 24:00"), "2023年5月1日 24:00");
  EXPECT_EQ(date_text("2023-05-10T08:00:00.250+08:00"), "2023年5月10日 08:00:00.250");
  EXPECT_EQ(date_text("2023-05-10T08:00:00Z"), "2023-05-10T08:00:00Z") << "another time zone stays visible";
}

TEST(ChineseText, an_unreadable_bank_statement_is_explained_in_chinese_except_in_json) {
  const ledger::test::ScratchDirectory scratch;
  const std::string file = scratch / "may.csv";
  ledger::test::write_text(file, "Date,Amount,Status\n2026-05-04,1,odd\n");
  const std::string text = run({"reconcile", file, "--lang", "zh"}).err;
  EXPECT_NE(text.find("第 2 行 \"Status\" 列：无法识别入账状态 \"odd\"。请使用 --meaning"), std::string::npos)
      << text;
  EXPECT_NE(run({"reconcile", file, "--lang", "zh", "--json"}).err.find("is not a known booking status"),
            std::string::npos);
  const auto problems = boost::json::parse(web_file("reconciliation/problems.json").value());
  for (const auto& [name, texts] : problems.as_object())
    EXPECT_EQ(texts.as_object().contains("command"), texts.as_object().contains("command_zh")) << name;
}

}  // namespace
}  // namespace circula::cli::testing
