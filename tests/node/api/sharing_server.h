// An API server on which "tax" can request the entries of "department". It starts on Tuesday 28 March 2023.
#pragma once

#include "tests/ledger/share_records.h"
#include "tests/node/api_server.h"

namespace circula::node::testing {

class SharingServer : public ApiServer {
 protected:
  SharingServer()
      : ApiServer(
            {.rules = ledger::testing::TestChain::rules_from(3),
             .scopes = {{"department", {"1201", ""}}, {"regulator", {"12", ""}}, {"tax", {"12", ""}}}}) {
    for (const char* name : {"department", "tax"})
      chain.must(ledger::testing::department_credential_spec(chain.oid(name)));
  }

  ledger::ShortId publish(const std::string& code, ledger::proto::SharingAttribute attribute =
                                                       ledger::proto::SHARING_ATTRIBUTE_CONDITIONAL) {
    return ledger::testing::published_entry(chain, "department",
                                            ledger::testing::entry_content(code, attribute));
  }
  ledger::ShortId request(const ledger::ShortId& entry) {
    const std::int64_t to_s = chain.now_s() + 700 * ledger::testing::kDay_s;
    return chain.made_by(
        ledger::testing::share_spec("tax", ledger::testing::share_request_body(entry, to_s)));
  }
  void act(const std::string& by, const std::string& operation, const ledger::ShortId& id,
           std::uint32_t number = 1) {
    chain.must(ledger::testing::share_spec(by, ledger::testing::share_body(operation, id, number)));
  }
  void pass_days(std::uint64_t days) {
    chain.advance_ms(days * 86'400'000);
    chain.fund("buyer", 1);
  }

  // The values at the JSON pointers `members`, for each row of `list` on all pages.
  std::string table(const std::string& target, const char* list, const std::vector<const char*>& members,
                    const std::string& as = {}) {
    backend.finalise();
    std::string rows;
    for (std::string next = target; !next.empty();) {
      const auto page = get(next, as).json();
      for (const auto& row : page.at(list).as_array()) {
        for (const char* member : members) {
          const auto& value = row.at_pointer(member);
          rows +=
              (value.is_string() ? chain.name_of(std::string(value.as_string())) : serialize(value)) + " ";
        }
        rows.back() = ';';
      }
      next = text(page, "next");
    }
    return rows;
  }
};

}  // namespace circula::node::testing
