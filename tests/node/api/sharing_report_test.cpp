// GET /v1/reports/sharing.
#include "tests/node/api/sharing_server.h"

namespace circula::node {
namespace {

class SharingReport : public testing::SharingServer {
 protected:
  std::string figures(std::vector<const char*> members, const std::string& query = {}) {
    members.insert(members.begin(), "/oid");
    return table("/v1/reports/sharing" + query, "departments", members, "regulator");
  }
};

TEST_F(SharingReport, counts_answer_times_in_working_days) {
  const auto refused = request(publish("A")), incomplete = request(publish("B")),
             late = request(publish("C", ledger::proto::SHARING_ATTRIBUTE_UNCONDITIONAL));
  act("tax", "end", request(publish("D")));
  act("department", "ask", incomplete);
  pass_days(2);
  EXPECT_EQ(figures({"/entries", "/sent", "/received", "/pending", "/overdue"}),
            "department 4 0 4 3 1;tax 0 4 0 0 0;");
  act("department", "grant", late);  // Thursday: 2
  pass_days(4);
  act("department", "refuse", refused);  // Monday: 4
  act("tax", "complete", incomplete);
  pass_days(1);
  act("department", "grant", incomplete);  // 1 since the documents arrived
  EXPECT_EQ(figures({"/answered", "/answered_late", "/refused", "/answer_days_total", "/answer_days_max",
                     "/overdue"}),
            "department 3 1 1 7 4 0;tax 0 0 0 0 0 0;");
}

TEST_F(SharingReport, ranks_by_overdue_duties_of_any_period) {
  const auto share = request(publish("A"));
  act("department", "grant", share);
  act("department", "provided", share);
  pass_days(330);
  EXPECT_EQ(figures({"/received", "/overdue"}, "?period=2023"), "tax 0 1;department 1 0;")
      << "the use is unreported";
  EXPECT_EQ(figures({"/received", "/overdue"}, "?period=2024"), "tax 0 1;department 0 0;");
  EXPECT_EQ(get("/v1/reports/sharing?period=last", "regulator").code(), "E_REQUEST");
  EXPECT_EQ(get("/v1/reports/sharing", "department").code(), "E_NOT_PARTY");
}

TEST_F(SharingReport, the_duties_of_one_request_are_for_its_readers) {
  const std::string target = "/v1/duties?of=" + ledger::share_key(request(publish("A")));
  request(publish("B"));
  EXPECT_EQ(table(target, "duties", {"/action"}, "tax"), "answer_share;");
  EXPECT_EQ(get(target, "buyer").body, get("/v1/duties?of=share/" + std::string(32, '1'), "buyer").body);
}

class RegionalSharingReport : public testing::ApiServer {
 protected:
  RegionalSharingReport() : ApiServer({.scopes = {{"department", {"35", ""}}, {"regulator", {"12", ""}}}}) {}
};

TEST_F(RegionalSharingReport, omits_departments_outside_the_scope) {
  EXPECT_EQ(get("/v1/reports/sharing", "auditor").json().at("departments").as_array().size(), 1U);
  EXPECT_EQ(get("/v1/reports/sharing", "regulator").json().at("departments").as_array().size(), 0U);
}

}  // namespace
}  // namespace circula::node
