#include "readers/logs/log_line.h"

#include <fmt/core.h>
#include <gmock/gmock.h>
#include <random>

#include "readers/logs/log_time.h"
#include "tests/readers/log_samples.h"

namespace circula::cli {
namespace {

using ::testing::HasSubstr;

// The seconds since 1 March, the method, the status, the key and the request id; or why there is no call.
std::string parsed_call(const std::string& line, std::string_view source = "", std::string_view format = "") {
  LogLayout layout{parse_contract_key(source).value()};
  if (!format.empty()) layout.format = LogFormat::parse(format).value();
  const auto parsed = parse_log_line(line, layout);
  if (!parsed) return parsed.error().detail.text();
  if (!*parsed) return "diagnostic";
  const LoggedCall& call = **parsed;
  return fmt::format("{}|{}|{}|{}|{}", call.time - kFirstOfMarch, call.method, call.status, call.key,
                     call.request_id);
}

std::string logged_key(const std::string& line, std::string_view source) {
  return parse_log_line(line, {parse_contract_key(source).value()}).value().value().key;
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
    EXPECT_EQ(at(time).value()->time, kFirstOfMarch) << time;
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
    ASSERT_TRUE(call ? call->value().status < 1000 : call.error().code == Code::E_FORMAT) << line;
  }
  EXPECT_GT(std::min(results[true], results[false]), 100);
}

TEST(LogLines, local_times_take_the_zone_of_the_option) {
  const ledger::Seconds zone = parse_time_zone("+08:00").value();
  for (const char* time :
       {"2026-03-01 00:00:00", "2026/03/01 00:00:00,250", "01/Mar/2026:00:00:00", "2026-03-01 00:00:00 CST",
        "2026-02-28T16:00:00Z", "2026-02-28 21:30:00 +0530 IST", "2026-02-28 16:00:00 UTC"})
    EXPECT_EQ(parse_log_time(time, zone).value(), kFirstOfMarch) << time;
  for (const char* time :
       {"2026-03-01 10:00:00 PM", "2026-03-01T00:00:00+25:00", "03/01/2026 00:00:00", "2026-02-30 00:00:00"})
    EXPECT_THAT(parse_log_time(time, zone).error().detail, HasSubstr(time));
  EXPECT_THAT(parse_log_time("2026-03-01 10:00:00", {}).error().detail,
              ::testing::AllOf(HasSubstr("\"2026-03-01 10:00:00\""), HasSubstr("--time-zone")));
  EXPECT_EQ(parse_time_zone("UTC-5").value(), -5 * 3600);
  for (const char* bad : {"", "CST", "8", "+530", "+08:60"}) EXPECT_FALSE(parse_time_zone(bad)) << bad;
}

TEST(LogLines, default_text_formats_are_read) {
  const std::string apisix =
      R"(10.1.0.4 - anna [01/Mar/2026:00:00:01 +0800] [::1]:9080 "POST /a?k=b HTTP/1.1" 201 9 0.010 "-" "curl" 10.1.0.9:80 201 0.009 "http://api")";
  EXPECT_EQ(parsed_call(apisix), "1|POST|201|anna|");
  EXPECT_EQ(logged_key(apisix, "extra:1"), "10.1.0.9:80");
  EXPECT_EQ(
      parsed_call(
          R"(10.1.0.4 - - [28/Feb/2026:16:00:02 +0000] "GET /a?k=b HTTP/2.0" 200 9 "-" "curl" kong_request_id: "5f1e")",
          "query:k"),
      "2|GET|200|b|5f1e");
  EXPECT_EQ(
      parsed_call(
          R"(10.1.0.4 - anna [28/Feb/2026:16:00:03 +0000] "GET /a HTTP/1.1" - - "-" "-" 7 "api@file" "http://10.1.0.9" 2ms)"),
      "3|GET|0|anna|");
  const std::string id = "0c7d1e52-9b3a-4c11-8e0f-5a6b7c8d9e0f",
                    start = R"([2026-02-28T16:00:04.120Z] "GET /a?k=b HTTP/1.1" 200 - )";
  const std::string envoy = start + R"(0 9 3 2 "-" "curl" ")" + id + R"(" "api" "10.1.0.9:80")";
  const std::string istio =
      start + R"(via_upstream - "-" 0 9 3 2 "-" "curl" ")" + id + R"(" "api" "10.1.0.9:80" inbound|80||)";
  for (const std::string& line : {envoy, istio}) EXPECT_EQ(parsed_call(line, "query:k"), "4|GET|200|b|" + id);
  const std::string older_istio = start + R"("-" "-" 0 9 3 2 "-" "curl" "-" "api")";
  for (const std::string& line : {envoy, istio, older_istio}) EXPECT_EQ(logged_key(line, "extra:2"), "api");
}

TEST(LogLines, default_json_formats_are_read) {
  const std::string kong =
      R"({"started_at":1772294401500,"request":{"id":"5f1e","method":"GET","uri":"/a?k=b","headers":{"x-plan":"gold"}},"response":{"status":200},"consumer":{"username":"anna"}})";
  EXPECT_EQ(parsed_call(kong), "1|GET|200|anna|5f1e");
  EXPECT_EQ(logged_key(kong, "json:request.headers.X-Plan"), "gold");
  const std::string caddy =
      R"("request":{"method":"GET","uri":"/a","headers":{"K":["b"],"Two":["b","c"]}},"user_id":"anna","status":200})";
  const std::string caddy_json =
      R"({"level":"info","ts":1772294402.5,"logger":"http.log.access","msg":"handled request",)" + caddy;
  EXPECT_EQ(parsed_call(caddy_json), "2|GET|200|anna|");
  EXPECT_EQ(logged_key(caddy_json, "json:request.headers.K"), "b");
  EXPECT_EQ(logged_key(caddy_json, "json:request.headers.Two"), "b,c");
  EXPECT_EQ(parsed_call("2026/02/28 16:00:02.500\tinfo\thttp.log.access.log0\thandled request\t{" + caddy),
            "2|GET|200|anna|");
  EXPECT_EQ(
      parsed_call(
          R"({"ClientUsername":"anna","DownstreamStatus":204,"OriginStatus":0,"RequestMethod":"PUT","RequestPath":"/a","StartUTC":"2026-02-28T16:00:03.1Z","level":"info","msg":""})"),
      "3|PUT|204|anna|");
  EXPECT_EQ(parsed_call(R"({"time":"2026-02-28T16:00:03Z","httpMethod":"OPTIONS","statusCode":204})"),
            "3|OPTIONS|204||");
  EXPECT_EQ(
      parsed_call(
          R"({"start_time":"2026-02-28T16:00:04.120Z","method":"GET","x-envoy-origin-path":"/a?k=b","response_code":200,"x-request-id":"7"})",
          "query:k"),
      "4|GET|200|b|7");
  EXPECT_EQ(parsed_call(R"({"msec":"1772294405.1","status":"200","uri":"/a","args":"k=b","agent":"\x22"})",
                        "query:k"),
            "5||200|b|");
  EXPECT_EQ(logged_key(R"({"ts":1772294400,"status":200,"remote_user":"\xE6\xB8\xAF"})", ""), "港");
  EXPECT_EQ(logged_key(R"({"ts":1772294400,"status":200,"contract":"","user":"unauthenticated"})", ""), "");
}

TEST(LogLines, ambiguous_fields_are_refused) {
  const auto with = [](const std::string& fields) { return R"({"ts":1772294400,)" + fields + "}"; };
  EXPECT_THAT(parsed_call(with(R"("status":200,"count":50)")), HasSubstr("count is 50"));
  EXPECT_EQ(parsed_call(with(R"("status":200,"count":1)")), "0||200||");
  EXPECT_EQ(parsed_call(with(R"("status":200,"count":50,"request_id":"r")")), "0||200||r");
  const std::string two_statuses = with(R"("status":0,"http_status":200)");
  EXPECT_THAT(parsed_call(two_statuses), HasSubstr("http_status is 200"));
  EXPECT_EQ(parse_log_line(two_statuses, {.status_field = "http_status"}).value().value().status, 200U);
  EXPECT_THAT(parsed_call(R"({"time":2926031010,"status":200})"), HasSubstr("not a Unix time"));
  EXPECT_TRUE(parse_log_line(R"({"time":2926139999,"status":200})", {}));
}

TEST(LogLines, a_prefix_is_not_part_of_the_user) {
  for (const std::string prefix :
       {"api.example:443 ", "Mar  1 00:00:00 gw nginx[71]: ", "web-1  | ", "2026-02-28T16:00:00.1Z ",
        "<190>1 2026-03-01T00:00:00+08:00 gw nginx 71 - - "}) {
    EXPECT_EQ(parsed_call(prefix + combined_line("anna")), "0|GET|200|anna|") << prefix;
    EXPECT_EQ(logged_key(prefix + combined_line("1.2.3.4 - bo"), ""), "1.2.3.4 - bo") << prefix;
    EXPECT_EQ(parsed_call(prefix + R"({"ts":1772294400,"status":200,"contract":"c"})"), "0||200|c|")
        << prefix;
  }
}

TEST(LogLines, diagnostics_are_not_requests) {
  for (
      const std::string& line : std::vector<std::string>{
          "2026/03/01 00:00:00 [error] 7#7: *1 no upstream, referrer: " + combined_line("bo"),
          "/docker-entrypoint.sh: starting", "web-1  | 10-listen.sh: info: done",
          "[2026-03-01 00:00:00.120][1][info][main] starting",
          "\x1b[90m2026-03-01T00:00:00Z\x1b[0m \x1b[32mINF\x1b[0m starting",
          "2026/03/01 00:00:00.120\tinfo\ttls\tstarting\t{\"n\":1}",
          R"({"level":"info","ts":1772294400,"msg":"starting"})",
          R"({"level":"error","ts":1772294400,"logger":"http.log.error.log0","msg":"no upstream","status":502})"})
    EXPECT_EQ(parsed_call(line), "diagnostic") << line;
  EXPECT_THAT(parsed_call(R"({"level":"info","ts":1772294400,"msg":"request","method":"GET","code":200})"),
              HasSubstr("--status-field"));
}

TEST(LogLines, a_format_names_the_fields) {
  const std::string line =
      R"(01/Mar/2026:00:00:01 +0800 10.1.0.9:80, 10.1.0.8:80 "a \" 500 b" 200 GET /a?k=b HTTP/1.1|gold plan)";
  const std::string format =
      R"($time_local $upstream_addr "$http_user_agent" ${status} $request|$http_x_plan)";
  EXPECT_EQ(parsed_call(line, "query:k", format), "1|GET|200|b|");
  EXPECT_EQ(parsed_call(line, "var:http_x_plan", format), "1|GET|200|gold plan|");
  EXPECT_THAT(parsed_call(combined_line("anna"), "", format), HasSubstr("does not match --log-format"));

  const std::string directive =
      "log_format calls escape=json '$msec\\t$status\\t'\n  \"$request_id\\t$contract\";";
  EXPECT_EQ(parsed_call("1772294402.5\t200\t7\tc", "", directive), "2||200|c|7");
  EXPECT_EQ(parsed_call("1772294402.5\t401\t7", "", directive), "2||401||7");
  EXPECT_THAT(parsed_call("1772294402.5 200 0.0011772294403.5 200 0.001", "", "$msec $status $request_time"),
              HasSubstr("does not match"));
  EXPECT_THAT(LogFormat::parse(" - [] ").error().detail, HasSubstr("single quotes"));
}

}  // namespace
}  // namespace circula::cli
