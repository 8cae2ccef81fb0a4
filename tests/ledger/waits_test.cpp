// The census: every kind of subject, status and end date is a wait in definitions/waits.json, or has a reason in at_rest.json.
#include <fmt/format.h>
#include <google/protobuf/descriptor.h>
#include <gtest/gtest.h>

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/json.hpp>
#include <regex>

#include "ledger/families.h"
#include "tests/ledger/kept_text.h"
#include "tests/paths.h"

namespace circula::ledger::test {
namespace {

using Names = std::set<std::string>;

// Stored in the portal's database, where a status is a text.
const Names kPortalStates{"thread.assessment",
                          "thread.enquiry",
                          "thread.offer",
                          "thread.refund",
                          "lost_record.unanswered",
                          "document.missing",
                          "transfer.announced",
                          "enquiry.open",
                          "saved_sale.data_certified",
                          "saved_sale.unassessed",
                          "saved_sale.unlisted",
                          "hosted_files.missing",
                          "connector.reported",
                          "import.sent"};

void add_states(const std::string& kind, const google::protobuf::Descriptor& message, Names& names,
                int depth = 0) {
  static const std::regex end_date(
      "(.*_)?(to|until|by|due|ends|expires|expires_at|after|maturity|not_before|pending_from)_m?s");
  for (int at = 0; at < message.field_count(); ++at) {
    const auto& field = *message.field(at);
    if (field.message_type() != nullptr && depth < 3)
      add_states(kind, *field.message_type(), names, depth + 1);
    if (std::regex_match(field.name(), end_date)) names.insert(kind + "." + field.name());
    if (field.enum_type() == nullptr || !field.enum_type()->name().ends_with("Status")) continue;
    for (int value = 1; value < field.enum_type()->value_count(); ++value) {
      const std::string& name = field.enum_type()->value(value)->name();
      names.insert(kind + "." + boost::to_lower_copy(name.substr(name.find("STATUS_") + 7)));
    }
  }
}

Names all_states() {
  Names names = kPortalStates;
  for (const Family* family : rule_book().newest().families()) {
    for (const SubjectFields& subject : family->subjects) {
      const std::string kind(subject.key_prefix.substr(0, subject.key_prefix.find('/')));
      names.insert(kind);
      if (kind != "config") add_states(kind, *subject.fields(), names);
    }
  }
  const std::string routes = read_text(paths::source("services/portal/applications.cpp"));
  const std::regex status("status (?:=|!=|IN \\()\\s*'(\\w+)'");
  for (std::sregex_iterator found(routes.begin(), routes.end(), status), end; found != end; ++found)
    names.insert("application." + found->str(1));
  return names;
}

boost::json::object table(const char* path) {
  return boost::json::parse(read_text(paths::source(path))).as_object();
}

TEST(Waits, cover_every_kind_status_and_end_date) {
  Names explained;
  for (const auto& row : table("definitions/waits.json"))
    explained.merge(boost::json::value_to<Names>(row.value().at("states")));
  for (const auto& reason : table("tests/ledger/at_rest.json")) {
    for (const std::string& name : boost::json::value_to<Names>(reason.value()))
      EXPECT_TRUE(explained.insert(name).second) << name << " is explained twice";
  }
  const Names states = all_states();
  Names unexplained, unknown;
  for (const std::string& name : states) {
    const auto next = explained.lower_bound(name);  // a kind is explained by any of its states
    if (next == explained.end() || (*next != name && !next->starts_with(name + ".")))
      unexplained.insert(name);
  }
  std::ranges::set_difference(explained, states, std::inserter(unknown, unknown.end()));
  EXPECT_EQ(fmt::format("{}", fmt::join(unexplained, " ")), "");
  EXPECT_EQ(fmt::format("{}", fmt::join(unknown, " ")), "");
}

}  // namespace
}  // namespace circula::ledger::test
