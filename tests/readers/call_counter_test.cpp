#include "readers/logs/call_counter.h"

#include <bzlib.h>
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <lzma.h>
#include <zlib.h>
#include <zstd.h>
#include <boost/json.hpp>
#include <random>
#include <sstream>

#include "readers/logs/key_table.h"
#include "readers/logs/log_file.h"
#include "readers/logs/log_overlaps.h"
#include "readers/logs/log_review.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/readers/log_samples.h"

namespace circula::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::string compressed_log(std::string_view format, std::string text) {
  std::string bytes(text.size() + 1024, '\0');
  auto *from = reinterpret_cast<std::uint8_t*>(text.data()),
       *to = reinterpret_cast<std::uint8_t*>(bytes.data());
  std::size_t size = 0;
  if (format == "zstd") size = ZSTD_compress(to, bytes.size(), from, text.size(), 1);
  if (format == "xz" && lzma_easy_buffer_encode(0, LZMA_CHECK_CRC32, nullptr, from, text.size(), to, &size,
                                                bytes.size()) != LZMA_OK)
    return {};
  if (auto length = static_cast<unsigned>(bytes.size()); format == "bzip2") {
    BZ2_bzBuffToBuffCompress(bytes.data(), &length, text.data(), static_cast<unsigned>(text.size()), 1, 0, 0);
    size = length;
  }
  if (format == "gzip") {
    z_stream stream{};
    deflateInit2(&stream, 1, Z_DEFLATED, 16 + MAX_WBITS, 8, Z_DEFAULT_STRATEGY);
    stream.next_in = from;
    stream.avail_in = static_cast<unsigned>(text.size());
    stream.next_out = to;
    stream.avail_out = static_cast<unsigned>(bytes.size());
    deflate(&stream, Z_FINISH);
    size = stream.total_out;
    deflateEnd(&stream);
  }
  return bytes.substr(0, size);
}

// One call a second, which differs from the others only in its time.
std::string calls_between(int from, int to, const std::string& target = "/now") {
  std::string log;
  for (int second = from; second < to; ++second)
    log += combined_line("anna", target, 200, ledger::format_time(kFirstOfMarch + second)) + "\n";
  return log;
}

class GatewayLogs : public ::testing::Test {
 protected:
  std::string plain(const std::string& text) {
    std::string path = directory_ / std::to_string(++files_);
    ledger::test::write_text(path, text);
    return path;
  }
  std::string gzipped(const std::string& text) { return plain(compressed_log("gzip", text)); }
  std::uint64_t calls(const std::string& log) {
    return count({plain(log)}).value().by_contract.at("A").calls;
  }
  std::vector<UserMessage> overlaps(const std::string& one, const std::string& other = "") {
    return count({plain(one), plain(other)}).value().overlaps;
  }
  Result<CallCounts> count(const std::vector<std::string>& paths) { return count_calls(paths, rules_); }
  std::string refusal(const std::vector<std::string>& paths) {
    const auto counts = count(paths);
    return counts ? "" : counts.error().detail.text();
  }

  ledger::test::ScratchDirectory directory_;
  int files_ = 0;
  std::string call_ = combined_line("anna") + "\n";
  CountingRules rules_{kMarch,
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

TEST_F(GatewayLogs, compression_is_recognised_by_its_signature) {
  const std::string log = calls_between(0, 3000);
  for (const char* format : {"gzip", "bzip2", "xz", "zstd"}) {
    SCOPED_TRACE(format);
    const std::string bytes = compressed_log(format, log);
    rules_.skips_unreadable = true;
    EXPECT_EQ(calls(bytes), 3000U);
    EXPECT_EQ(calls(bytes + compressed_log("gzip", call_) + call_), 3002U);
    EXPECT_THAT(refusal({plain(bytes.substr(0, bytes.size() - 3))}), HasSubstr("truncated or damaged"));
    EXPECT_THAT(refusal({plain(call_ + bytes)}), HasSubstr(fmt::format(":2: {} data follows", format)));
    EXPECT_THAT(refusal({gzipped(bytes)}), HasSubstr(fmt::format("({}); unpack it", format)));
  }
}

TEST_F(GatewayLogs, no_option_skips_a_whole_file) {
  rules_.skips_unreadable = rules_.is_final = true;
  const auto beside_a_log = [&](const std::string& text) { return refusal({plain(call_), plain(text)}); };
  EXPECT_THAT(beside_a_log("PK\x03\x04\n" + call_), HasSubstr("(ZIP)"));
  EXPECT_THAT(beside_a_log(compressed_log("gzip", std::string(257, '\0') + "ustar" + '\0' + call_)),
              HasSubstr("(tar)"));
  EXPECT_THAT(beside_a_log("time,status\n1772294400,200\n"), HasSubstr("no readable request"));
  EXPECT_THAT(beside_a_log(combined_line("bo") + combined_line("bo")), HasSubstr("no readable request"));
  EXPECT_THAT(beside_a_log("2026/03/01 00:00:00 [notice] 1#1: started\n"), HasSubstr("only diagnostic"));
  EXPECT_THAT(beside_a_log(compressed_log("gzip", call_)), HasSubstr("the same calls"));
  EXPECT_THAT(beside_a_log(std::string(kLogLineBytesMax + 1, 'x')), HasSubstr("exceeds 1 MiB"));
  EXPECT_THAT(beside_a_log(combined_line("bo") + "\r" + call_), HasSubstr("CR alone"));
  EXPECT_THAT(refusal({directory_.path()}), HasSubstr("cannot read"));
  EXPECT_THAT(beside_a_log(R"([{"ts":1772294400,"status":200}])"), HasSubstr("JSON array"));
  EXPECT_THAT(beside_a_log(std::string(4096, '\0')), HasSubstr("only NUL bytes"));
  EXPECT_EQ(beside_a_log(""), "");
  rules_.layout.key = parse_contract_key("json:name").value();
  EXPECT_THAT(beside_a_log(R"({"ts":1772294400,"status":200,"name":"anna"})"), HasSubstr("format differs"));
}

TEST_F(GatewayLogs, utf16_is_read_with_or_without_a_byte_order_mark) {
  rules_.contracts = {{"港𠮷", "A"}};
  std::u16string text;
  for (int n = 0; n < 2; ++n) text += u"{\"ts\":1772294400,\"status\":200,\"user\":\"港𠮷\"}\r\n";
  // The padding makes a surrogate pair span two chunks.
  const std::size_t pair = text.find(u"𠮷");
  text.insert(1, (std::size_t{64} << 10) - pair - 1, u' ');
  for (const std::u16string& units : {text, u"\uFEFF" + text}) {
    std::string little, big;
    for (const char16_t unit : units) {
      little += {static_cast<char>(unit & 0xFF), static_cast<char>(unit >> 8)};
      big += {static_cast<char>(unit >> 8), static_cast<char>(unit & 0xFF)};
    }
    EXPECT_EQ(calls(little), 2U);
    EXPECT_EQ(calls(big), 2U);
  }
}

TEST_F(GatewayLogs, holes_are_skipped_and_reported) {
  const std::string hole(2 * kLogLineBytesMax, '\0');
  const CallCounts counts = count({plain(hole + call_ + hole + call_ + hole)}).value();
  EXPECT_EQ(counts.by_contract.at("A").calls, 2U);
  EXPECT_EQ(counts.holes.count, 2U);
  EXPECT_THAT(refusal({plain(call_ + call_.substr(0, 30) + hole + call_)}),
              HasSubstr(":2: the line is in no"));
}

TEST_F(GatewayLogs, container_logs_are_unwrapped_and_joined) {
  const auto docker = [](const std::string& text, const char* stream = "stdout") {
    return boost::json::serialize(boost::json::object{{"log", text}, {"stream", stream}}) + "\n";
  };
  const std::string start = call_.substr(0, 10), end = call_.substr(10), message = "nginx: [warn] slow\n";
  const std::string time = "2026-02-28T16:00:00.5Z ";
  ASSERT_TRUE(start.ends_with(' '));
  for (const std::string& log :
       {docker(start) + docker(message, "stderr") + docker(end),
        time + "stdout P " + start + "\n" + time + "stderr F " + message + time + "stdout F " + end}) {
    CallCounts counts = count({plain(log)}).value();
    EXPECT_EQ(counts.by_contract.at("A").lines.finish(), crypto::sha256(call_));
    EXPECT_EQ(counts.diagnostics.count, 1U);
  }
  // The digests of earlier releases include this prefix.
  const std::string whole = time + "stdout F " + call_;
  EXPECT_EQ(count({plain(whole)}).value().by_contract.at("A").lines.finish(), crypto::sha256(whole));
  rules_.is_final = true;
  EXPECT_THAT(refusal({plain(docker(call_) + docker(start))}), HasSubstr("no known log format"));
}

TEST_F(GatewayLogs, a_diagnostic_can_have_several_lines) {
  const std::string message = "2026-03-01T00:00:00Z INF\nStarting.\n";
  EXPECT_EQ(calls(message + call_), 1U);
  EXPECT_THAT(refusal({plain(call_ + message + call_.substr(0, 30) + "\n")}), HasSubstr(":4: "));
  EXPECT_THAT(refusal({plain(call_ + "Starting.\n")}), HasSubstr(":2: "));
}

TEST_F(GatewayLogs, a_diagnostic_can_contain_yaml) {
  for (const std::string prefix : {"", "2026-03-01T00:00:00.5Z ", "proxy-1  | "}) {
    std::string message;
    for (const char* line : {"2026-03-01T00:00:00.1Z\tinfo\tEffective config: binaryPath: /bin/envoy",
                             "statusPort: 1500", "tracing:", "  address: traces.example:9411",
                             "  LABELS: '{\"version\":\"v2\"}'", "- 10.0.0.0/8", ""})
      message += prefix + line + "\n";
    EXPECT_EQ(calls(message + call_), 1U) << prefix;
    for (const std::string& damaged : {call_.substr(0, 9), call_.substr(30), "nginx: " + call_.substr(0, 24)})
      EXPECT_THAT(refusal({plain(call_ + message + damaged + "\n")}), HasSubstr(":9: "));
  }
}

TEST_F(GatewayLogs, a_position_that_includes_the_fields_of_istio_still_works) {
  for (const char* key : {"extra:2", "extra:5"}) {
    rules_.layout.key = parse_contract_key(key).value();
    EXPECT_EQ(
        calls(
            R"([2026-03-02T00:00:00.120Z] "GET /a HTTP/1.1" 200 - via_upstream - "-" 0 9 3 2 "-" "curl" "-" )"
            R"("anna" "10.1.0.9:80" inbound|80|| 10.1.0.8:4000)"),
        1U);
  }
}

TEST_F(GatewayLogs, a_second_request_on_a_line_is_neither_lost_nor_billed) {
  const std::string log = call_ + call_.substr(0, call_.find("agent")) + combined_line("bo") + "\n";
  EXPECT_THAT(refusal({plain(log)}), HasSubstr(":2: the line contains a second request"));
  rules_.skips_unreadable = true;
  const CallCounts counts = count({plain(log)}).value();
  EXPECT_EQ(counts.by_contract.at("A").calls, 2U);
  EXPECT_EQ(counts.by_contract.size(), 1U);
  EXPECT_EQ(counts.unreadable.count, 1U);
  rules_.skips_unreadable = false;
  EXPECT_EQ(
      calls(
          R"(::1 - anna [01/Mar/2026:00:00:00 +0800] "GET / HTTP/1.1" 200 1 "[01/Mar/2026:00:00:00 +0800]" "GET / HTTP/1.1" 200)"),
      1U);
}

TEST_F(GatewayLogs, preflights_count_only_on_request) {
  const std::string log = call_ + std::string(call_).replace(call_.find("GET"), 3, "OPTIONS");
  EXPECT_EQ(calls(log), 1U);
  rules_.methods = parse_methods({"get", "OPTIONS"}).value();
  EXPECT_EQ(calls(log), 2U);
  EXPECT_THAT(refusal({plain(R"({"ts":1772294400,"status":200})")}), HasSubstr("no HTTP method"));
  EXPECT_FALSE(parse_methods({"GTE"}));
}

TEST_F(GatewayLogs, copied_lines_are_an_overlap) {
  EXPECT_THAT(overlaps(calls_between(0, 10), calls_between(8, 20)),
              ElementsAre(UserMessage("a run of at least 2 calls at {}:1 repeats the run at {}:9",
                                      directory_ / "2", directory_ / "1")));
  EXPECT_THAT(overlaps(calls_between(4, 9), calls_between(0, 20)), ElementsAre(HasSubstr("5 calls")));
  EXPECT_THAT(overlaps(calls_between(0, 10) + calls_between(5, 20)), ElementsAre(HasSubstr("5 calls")));
  const auto with_id = [](int second, int id) {
    return fmt::format(R"({{"ts":{},"status":200,"user":"anna","request_id":{}}})"
                       "\n",
                       kFirstOfMarch + second, id);
  };
  EXPECT_THAT(overlaps(with_id(0, 1) + with_id(0, 2), with_id(1, 2)),
              ElementsAre(HasSubstr(":1 repeats the request id")));
  EXPECT_THAT(overlaps(with_id(0, 1) + with_id(0, 1)), ElementsAre(HasSubstr(":2 repeats the request id")));
  EXPECT_THAT(overlaps(with_id(0, 1) + with_id(2, 1), with_id(900, 1)), IsEmpty());
  EXPECT_THAT(overlaps(with_id(0, 1) + with_id(1, 2), calls_between(0, 2)),
              ElementsAre(HasSubstr("in two formats")));
  EXPECT_THAT(overlaps(with_id(0, 1) + with_id(60, 2), calls_between(0, 2)), IsEmpty());
}

TEST_F(GatewayLogs, identical_requests_are_no_overlap) {
  const std::string burst = calls_between(5, 6, "/a") + calls_between(5, 6, "/b") + calls_between(5, 6, "/c");
  EXPECT_THAT(overlaps(burst + burst + burst), IsEmpty());
  EXPECT_THAT(overlaps(calls_between(0, 6), calls_between(5, 10)), IsEmpty());
  // A load balancer spreads one client's identical requests over two gateways.
  std::mt19937 random(1);
  std::string gateways[2];
  for (int call = 0; call < 6000; ++call) gateways[random() % 2] += calls_between(call / 3, call / 3 + 1);
  EXPECT_THAT(overlaps(gateways[0], gateways[1]), IsEmpty());
  EXPECT_THAT(overlaps(gateways[0], gateways[0].substr(0, 200 * calls_between(0, 1).size())),
              ::testing::SizeIs(1));
}

TEST(LogOverlaps, a_sample_finds_an_overlap_in_long_logs) {
  for (const int shared : {0, 2000}) {
    OverlapFinder finder(1000);
    for (const std::uint32_t file : {0U, 1U}) {
      for (int line = 0; line < 20'000; ++line) {
        const int second = line + (file == 0 ? 0 : 20'000 - shared);
        finder.add(file, static_cast<std::uint64_t>(line), std::hash<std::string>()(std::to_string(second)),
                   {second});
      }
    }
    EXPECT_EQ(finder.finish(std::vector<std::string>{"a", "b"}).size(), shared == 0 ? 0U : 1U);
  }
}

TEST_F(GatewayLogs, a_running_total_proves_earlier_calls) {
  rules_.is_final = true;
  const CallCounts counts =
      count({plain(call_ + combined_line("anna", "/", 200, "20/Mar/2026:10:00:00 +0800"))}).value();
  const auto review = [&](std::uint64_t total, int day, bool allows_gaps) {
    LogReview logs(counts, rules_, kMarch);
    logs.compare_total("A", counts.by_contract.at("A"), total,
                       kFirstOfMarch + (day - 1) * ledger::kSecondsPerDay);
    const auto checked = logs.check_complete(allows_gaps);
    return checked ? "" : checked.error().detail.text();
  };
  EXPECT_EQ(review(1, 10, false), "");
  EXPECT_EQ(review(2, 40, false), "");
  EXPECT_THAT(review(2, 10, false), HasSubstr("was 2 on 2026-03-10, but the logs contain 1 calls"));
  EXPECT_EQ(review(2, 10, true), "");
}

TEST(ContractKeys, other_spellings_match_if_they_are_unambiguous) {
  const ContractKeys keys(
      {{"k-harbour", "A"}, {"港务", "B"}, {"Twin", "C"}, {"twin", "D"}, {"Old", ""}, {"old", "E"}});
  for (const char* key : {"K-HARBOUR", "k%2Dharbour", "K%2dharbour"})
    EXPECT_EQ(keys.find(key).contract, "A") << key;
  EXPECT_EQ(keys.find(R"(\xE6\xB8\xAF\xE5\x8A\xA1)").contract, "B");
  EXPECT_EQ(keys.find("twin").contract, "D");
  for (const char* key : {"TWIN", "Old", "OLD", "%", ""}) EXPECT_EQ(keys.find(key).contract, "") << key;
  EXPECT_EQ(quoted_log_key("0123456789abcdef0123456789abcdef"), "\"0123456789ab…\"");
}

TEST_F(GatewayLogs, a_half_written_line_stops_only_a_final_count) {
  const std::string path = plain(call_ + call_.substr(0, 30));
  EXPECT_EQ(count({path}).value().unreadable.count, 1U);
  rules_.is_final = true;
  EXPECT_THAT(refusal({path}), HasSubstr("--skip-unreadable"));
  rules_.skips_unreadable = true;
  EXPECT_EQ(count({path}).value().by_contract.at("A").calls, 1U);
}

TEST_F(GatewayLogs, report_the_first_fault_although_later_lines_are_read_ahead) {
  const std::string overlong(kLogLineBytesMax + 200'000, 'x');
  for (const int before : {3, 30'000}) {
    const std::string path =
        plain(calls_between(0, before) + "broken\n" + calls_between(before, 60'000) + overlong);
    rules_.skips_unreadable = false;
    EXPECT_THAT(refusal({path}), HasSubstr(fmt::format("{}:{}: ", path, before + 1)));
    rules_.skips_unreadable = true;
    EXPECT_THAT(refusal({path}), HasSubstr("line 60002 "));
  }
  EXPECT_EQ(calls(calls_between(0, 60'000)), 60'000U);
}

TEST(KeyTable, each_key_has_one_contract) {
  const std::string one = "ct-" + std::string(26, '0'), other = "ct-1" + std::string(25, '0');
  EXPECT_EQ(read_key_table("客户;合同编号;API key\r\n甲;" + one + ";007\r\n").value(),
            (ContractsByKey{{"007", one}}));
  for (const std::string& table :
       {"key,合同,合同编号\na,路况," + one, "key,合同,合同编号\na," + one + ",HT-7"})
    EXPECT_EQ(read_key_table(table).value(), (ContractsByKey{{"a", one}})) << table;
  EXPECT_THAT(read_key_table("key,contract\na," + one + "\na," + other).error().detail.text(),
              HasSubstr("row 3"));
  EXPECT_THAT(read_key_table("key,contract\na,ct-000000").error().detail, HasSubstr("full contract id"));
  EXPECT_THAT(read_key_table("a," + one).error().detail.text(), HasSubstr("headings"));
}

}  // namespace
}  // namespace circula::cli
