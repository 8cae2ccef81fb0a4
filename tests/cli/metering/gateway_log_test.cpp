#include <gmock/gmock.h>
#include <zlib.h>
#include <random>
#include <sstream>

#include "cli/metering/key_table.h"
#include "cli/metering/log_file.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli {
namespace {

using ::testing::HasSubstr;

constexpr ledger::Seconds kFirstOfMarch = 1'772'294'400;  // 2026, at UTC+8

std::string combined_line(const std::string& user, const std::string& target = "/now", int status = 200,
                          const std::string& time = "01/Mar/2026:00:00:00 +0800") {
  return "192.0.2.7 - " + user + " [" + time + "] \"GET " + target + " HTTP/1.1\" " + std::to_string(status) +
         R"x( 12 "-" "agent \" (x)" 0.003 "gold plan")x";
}

std::string logged_key(const std::string& line, std::string_view source) {
  return parse_log_line(line, {parse_contract_key(source).value()}).value().key;
}

TEST(LogLines, the_key_comes_from_the_configured_place) {
  const std::string line = combined_line("anna", "/v1/acme/now?monkey=1&key=k7");
  EXPECT_EQ(logged_key(line, ""), "anna");
  EXPECT_EQ(logged_key(line, "query:key"), "k7");
  EXPECT_EQ(logged_key(line, "path:2"), "acme");
  EXPECT_EQ(logged_key(line, "extra:2"), "gold plan");
  EXPECT_EQ(logged_key(line, "extra:3"), "");
  const std::string json =
      R"({"ts":1772294400.5,"status":"200","contract":"c","consumer":{"id":7},"request":{"uri":"/a?k=b"}})";
  EXPECT_EQ(logged_key(json, ""), "c");
  EXPECT_EQ(logged_key(json, "json:consumer.id"), "7");
  EXPECT_EQ(logged_key(json, "query:k"), "b");
  for (const char* bad : {"header:x", "path:0", "extra:65", "query:"})
    EXPECT_FALSE(parse_contract_key(bad)) << bad;
}

TEST(LogLines, a_caller_cannot_shift_its_calls_or_break_the_log) {
  EXPECT_EQ(logged_key(combined_line("a b] [01/Jan/2020:00:00:00 +0000]"), ""),
            "a b] [01/Jan/2020:00:00:00 +0000]");
  EXPECT_EQ(logged_key(combined_line("-", "  /now?key&KEY=own&key=other"), "query:key"), "own");
  EXPECT_EQ(logged_key(combined_line("-", "/other/../own/now"), "path:1"), "");
  EXPECT_EQ(logged_key(combined_line("-", "/other/%2E%2E/own/now"), "path:1"), "");
  EXPECT_EQ(logged_key("{\"ts\":1772294400,\"status\":200,\"agent\":\"\xFF\",\"contract\":\"c\"}", ""), "c");
}

TEST(LogLines, times_need_an_offset) {
  const auto at = [](const std::string& time) {
    return parse_log_line(R"({"status":200.0,"time":)" + time + "}", {});
  };
  for (const char* time :
       {R"("2026-02-28T16:00:00.999Z")", R"("2026-03-01 00:00:00 +0800")", R"("28/Feb/2026:11:00:00 -0500")",
        R"("1772294400.123")", "1772294400999", "1772294400.25"})
    EXPECT_EQ(at(time).value().time, kFirstOfMarch) << time;
  for (const char* time : {R"("2026-03-01 00:00:00")", R"("2026-03-01")", "0.003", "20260301000000", "null"})
    EXPECT_FALSE(at(time)) << time;
}

TEST(LogLines, damaged_lines_are_parsed_or_refused) {
  std::mt19937 random(1);
  std::map<bool, int> results;
  for (int round = 0; round < 20'000; ++round) {
    std::string line = round % 2 == 0 ? combined_line("a", "/b?k=c")
                                      : R"({"time":"2026-03-01T00:00:00+0800","status":200,"uri":"/b?k=c"})";
    line[random() % line.size()] = "\"\\ []/.{9"[random() % 9];
    line.erase(random() % line.size(), random() % 30);
    const auto call =
        parse_log_line(line, {parse_contract_key(round % 3 == 0 ? "extra:2" : "query:k").value()});
    ++results[call.has_value()];
    ASSERT_TRUE(call ? call->status < 1000 : call.error().code == Code::E_FORMAT) << line;
  }
  EXPECT_GT(std::min(results[true], results[false]), 100);
}

class GatewayLogs : public ::testing::Test {
 protected:
  std::string plain(const std::string& text) {
    std::string path = directory_ / std::to_string(++files_);
    ledger::test::write_text(path, text);
    return path;
  }
  std::string gzipped(const std::string& text) {
    std::string path = plain("");
    gzFile file = gzopen(path.c_str(), "wb");
    gzputs(file, text.c_str());
    gzclose(file);
    return path;
  }
  Result<CallCounts> count(const std::vector<std::string>& paths) { return count_calls(paths, rules_); }
  std::string refusal(const std::vector<std::string>& paths) {
    const auto counts = count(paths);
    return counts ? "" : counts.error().detail;
  }

  ledger::test::ScratchDirectory directory_;
  int files_ = 0;
  std::string call_ = combined_line("anna") + "\n";
  CountingRules rules_{ledger::parse_period("2026-03").value(),
                       parse_statuses(std::vector<std::string>{"2xx", "304"}).value(),
                       {{"anna", "A"}, {"anna-2", "A"}, {"bo", "B"}}};
};

TEST_F(GatewayLogs, each_line_is_counted_or_reported) {
  std::ostringstream extract;
  rules_.selected_contract = "A";
  rules_.extract = &extract;
  std::string log = "\xEF\xBB\xBF";
  const std::string cached = combined_line("anna-2", "/", 304, "31/Mar/2026:15:59:59 +0000");
  for (const std::string& line :
       {cached, combined_line("bo"), std::string(), combined_line("bo", "/", 502), combined_line("-"),
        combined_line("eve"), combined_line("bo", "/", 200, "31/Mar/2026:16:00:00 +0000")})
    log += line + "\r\n";
  CallCounts counts = count({gzipped(call_), plain(log)}).value();
  EXPECT_EQ(counts.by_contract["A"].calls, 2U);
  EXPECT_EQ(counts.by_contract["B"].calls, 1U);
  for (const auto& skipped :
       {counts.not_billable, counts.without_key, counts.unknown_key, counts.other_months})
    EXPECT_EQ(skipped.count, 1U);
  EXPECT_EQ(counts.unknown_key.first, directory_ / "2:6");
  EXPECT_EQ(extract.str(), call_ + cached + "\n");
  EXPECT_EQ(counts.by_contract["A"].lines.finish(), crypto::sha256(extract.str()));
}

TEST_F(GatewayLogs, a_log_can_exceed_the_buffer) {
  std::string log;
  for (int n = 0; n < 30'000; ++n) log += call_;
  ASSERT_GT(log.size(), 2 * kLogLineBytesMax);
  EXPECT_EQ(count({gzipped(log)}).value().by_contract.at("A").calls, 30'000U);
}

TEST_F(GatewayLogs, files_that_would_give_a_wrong_total_are_refused) {
  EXPECT_THAT(refusal({plain(call_), gzipped(call_)}), HasSubstr("the same calls"));
  const std::string cut = gzipped(call_);
  std::filesystem::resize_file(cut, std::filesystem::file_size(cut) - 10);
  EXPECT_THAT(refusal({cut}), HasSubstr("cannot read the whole log"));
  EXPECT_THAT(refusal({directory_.path()}), HasSubstr("cannot read the whole log"));
  EXPECT_THAT(refusal({plain(std::string(kLogLineBytesMax + 1, 'x'))}), HasSubstr("exceeds 1 MiB"));
  EXPECT_THAT(refusal({plain("\xFF\xFE" + call_)}), HasSubstr("UTF-16"));
  EXPECT_THAT(refusal({plain(combined_line("bo") + "\r" + call_)}), HasSubstr("CR alone"));
  EXPECT_THAT(refusal({plain(call_ + "restarted\n")}), HasSubstr(":2: the line is neither"));
}

TEST_F(GatewayLogs, a_half_written_line_stops_only_a_final_count) {
  const std::string path = plain(call_ + call_.substr(0, 30));
  EXPECT_EQ(count({path}).value().unreadable.count, 1U);
  rules_.is_final = true;
  EXPECT_THAT(refusal({path}), HasSubstr("--skip-unreadable"));
  rules_.skips_unreadable = true;
  EXPECT_EQ(count({path}).value().by_contract.at("A").calls, 1U);
}

TEST(KeyTable, each_key_has_one_contract) {
  const std::string one = "ct-" + std::string(26, '0'), other = "ct-1" + std::string(25, '0');
  EXPECT_EQ(read_key_table("客户;合同编号;API key\r\n甲;" + one + ";007\r\n").value(),
            (ContractsByKey{{"007", one}}));
  EXPECT_THAT(read_key_table("key,contract\na," + one + "\na," + other).error().detail, HasSubstr("row 3"));
  EXPECT_THAT(read_key_table("key,contract\na,ct-000000").error().detail, HasSubstr("full contract id"));
  EXPECT_THAT(read_key_table("a," + one).error().detail, HasSubstr("headings"));
}

}  // namespace
}  // namespace circula::cli
