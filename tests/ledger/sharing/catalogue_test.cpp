// The catalogue operations of record 31 SHARE.
#include "tests/ledger/control_records.h"
#include "tests/ledger/sharing/sharing_fixture.h"

namespace circula::ledger::testing {
namespace {

class CatalogueEntries : public SharingFixture {
 protected:
  proto::CatalogueState state() { return chain.read<proto::CatalogueState>(key).value(); }
  std::string enter(const std::string& name = "department") { return submit(name, entry_body(content)); }
  std::string change(const std::string& name = "department") {
    return submit(name, entry_body(content, true));
  }
  std::string request() { return submit("tax", share_request_body(id, start_of("2027-01-01"))); }

  proto::CatalogueContent content = entry_content("A", proto::SHARING_ATTRIBUTE_UNCONDITIONAL);
  const ShortId id = catalogue_entry_id(chain.oid("department"), "A");
  const SubjectKey key = catalogue_key(id);
};

TEST(CatalogueContent, has_an_id_from_its_provider_and_code) {
  EXPECT_EQ(crypto::to_hex(catalogue_entry_id("91350100M000100Y43", "婚姻/1").view()),
            "117f712dfa96ab0224ebc4be9907d820");
}

TEST(CatalogueContent, reports_every_fault) {
  const auto faults = [](const std::string& text) {
    proto::CatalogueContent content;
    EXPECT_TRUE(google::protobuf::TextFormat::MergeFromString("code: 'A' name: 'B' " + text, &content));
    std::string found;
    for (const Error& fault : catalogue_content_faults(content))
      found += fmt::format("{} {};", name(fault.code), fault.field);
    return found;
  };
  EXPECT_EQ(faults("landing_page: 'http://example.com/a'"), "");
  EXPECT_EQ(
      faults("code: '' summary: 'Ask li@mail.example' keywords: ['a', 'a'] landing_page: 'javascript:a'"),
      "E_FORMAT code;E_PI_FIELD summary;E_FORMAT keywords[1];E_FORMAT landing_page;");
  EXPECT_EQ(faults("attribute: 2"),
            "E_FORMAT modes;E_FORMAT grade;E_FORMAT personal_information;E_FORMAT conditions;");
  EXPECT_EQ(faults("attribute: 3 grade: 6 personal_information: 1 conditions: 'a'"),
            "E_FORMAT conditions;E_FORMAT legal_basis;");
  EXPECT_EQ(faults("attribute: 1 grade: 6 personal_information: 1 modes: [2, 1]"),
            "E_FORMAT modes;E_CORE_DATA grade;");
  std::string items;
  for (int n = 0; n < 64; ++n) items += fmt::format("data_items: '{}' ", n);
  EXPECT_EQ(faults(items), "");
  EXPECT_EQ(faults(items + "data_items: 'x'"), "E_LIMIT data_items;");
}

TEST(CatalogueContent, can_be_entered_only_from_rules_3) {
  TradeChain chain(TestChain::Options{.rules = 2});
  const RecordSpec record =
      share_spec("provider", entry_body(entry_content("A", proto::SHARING_ATTRIBUTE_UNSPECIFIED)));
  EXPECT_EQ(chain.submit_name(record), "E_TYPE");
  chain.upgrade_to(3);
  EXPECT_EQ(chain.submit_name(record), "E_OK");
}

TEST_F(CatalogueEntries, without_an_attribute_need_no_credential_or_review) {
  EXPECT_EQ(enter("provider"), "E_CRED");
  content.clear_attribute();
  EXPECT_EQ(change("provider"), "E_NOT_FOUND");
  EXPECT_EQ(chain.submit_name(spec("provider.finance", kRecordShare, entry_body(content))), "E_POLICY");
  EXPECT_EQ(enter("provider"), "E_OK");
  EXPECT_EQ(enter("provider"), "E_DUPLICATE");
  EXPECT_EQ(change("provider"), "E_DUPLICATE");
  EXPECT_EQ(enter(), "E_OK");  // each provider has its own codes
  EXPECT_EQ(state().status(), proto::CATALOGUE_STATUS_PUBLISHED);
  EXPECT_EQ(pending(key), "");
  EXPECT_EQ(request(), "E_NOT_SHARED");
  EXPECT_EQ(act("provider", "retire", id), "E_ROLE");
  EXPECT_EQ(act("department", "retire", id), "E_OK");
  EXPECT_EQ(act("department", "retire", id), "E_STATE");
  EXPECT_EQ(change(), "E_OK");
  EXPECT_EQ(state().status(), proto::CATALOGUE_STATUS_PUBLISHED);
}

TEST_F(CatalogueEntries, are_published_exactly_as_reviewed) {
  admit_local_regulators();
  EXPECT_EQ(chain.submit_name(spec("department", kRecordShare, entry_body(content))), "E_POLICY");
  EXPECT_EQ(enter(), "E_OK");
  EXPECT_EQ(change(), "E_DUPLICATE");
  content.set_name("Replaced");
  EXPECT_EQ(change(), "E_OK");
  EXPECT_EQ(pending(key), "review_entry regulator 2026-02-11");
  wait_until("2026-02-12");
  EXPECT_EQ(pending(key), "review_entry regulator 2026-02-11 overdue");
  EXPECT_EQ(request(), "E_NOT_SHARED");
  EXPECT_EQ(act("regulator", "publish", id, 1), "E_CONFLICT");
  EXPECT_EQ(act("department", "publish", id, 2), "E_ROLE");
  EXPECT_EQ(act("exchange", "publish", id, 2), "E_ROLE");
  EXPECT_EQ(act("guangdong", "publish", id, 2), "E_SCOPE");
  EXPECT_EQ(act("fujian", "publish", id, 2), "E_OK");
  EXPECT_EQ(act("regulator", "return", id, 2), "E_STATE");
  EXPECT_EQ(state().content().name(), "Replaced");
  EXPECT_EQ(pending(key), "review_entry regulator 2026-02-11 late");
  EXPECT_EQ(request(), "E_OK");
}

TEST_F(CatalogueEntries, stay_shared_until_a_regulator_approves_a_change_or_retirement) {
  published_entry(chain, "department", content);
  content.clear_attribute();
  EXPECT_EQ(change(), "E_OK");
  EXPECT_EQ(request(), "E_OK");
  EXPECT_EQ(act("regulator", "return", id, 2), "E_OK");
  EXPECT_EQ(act("regulator", "publish", id, 2), "E_STATE");
  EXPECT_EQ(pending(key), "revise_entry department");
  content = state().content();
  EXPECT_EQ(change(), "E_OK");
  EXPECT_EQ(pending(key), "");
  EXPECT_EQ(act("department", "retire", id), "E_OK");
  EXPECT_EQ(act("department", "retire", id), "E_STATE");
  EXPECT_EQ(request(), "E_OK");
  EXPECT_EQ(act("regulator", "publish", id, 4), "E_OK");
  EXPECT_EQ(request(), "E_NOT_SHARED");
  content = entry_content("A", proto::SHARING_ATTRIBUTE_NOT_SHARED);
  EXPECT_EQ(change(), "E_OK");
  EXPECT_EQ(act("regulator", "publish", id, 5), "E_OK");
  EXPECT_EQ(request(), "E_NOT_SHARED");
}

TEST_F(CatalogueEntries, of_a_former_department_can_only_be_withdrawn) {
  published_entry(chain, "department", content);
  content.set_name("Renamed");
  EXPECT_EQ(change(), "E_OK");
  revoke_credential("department");
  EXPECT_EQ(act("regulator", "publish", id, 2), "E_CRED");
  EXPECT_EQ(request(), "E_CRED");
  EXPECT_EQ(act("department", "retire", id), "E_OK");
  EXPECT_EQ(state().status(), proto::CATALOGUE_STATUS_RETIRED);
}

TEST_F(CatalogueEntries, of_the_largest_size_can_have_a_returned_change) {
  for (const char letter : std::string("abcdef")) content.add_data_items(std::string(700, letter));
  while (content.ByteSizeLong() <= kCatalogueContentBytesMax) *content.mutable_summary() += 'x';
  EXPECT_EQ(enter(), "E_LIMIT");
  content.mutable_summary()->pop_back();
  published_entry(chain, "department", content);
  content.set_grade(4);
  EXPECT_EQ(change(), "E_OK");
  proto::Share body = share_body("return", id, 2);
  body.mutable_return_()->set_reason(std::string(500, 'r'));
  EXPECT_EQ(submit("regulator", body), "E_OK");
}

TEST_F(CatalogueEntries, and_requests_are_subject_to_approval_policies_by_grade) {
  for (const char* name : {"department", "tax"})
    chain.must(policy_spec(name, {"record_type: 31 min_grade: 4 officer_keys: 1"}));
  published_entry(chain, "department", content);
  EXPECT_EQ(request(), "E_OK");
  content.set_grade(4);
  EXPECT_EQ(change(), "E_POLICY");
  EXPECT_EQ(submit("department", entry_body(content, true), {"department"}), "E_OK");
  EXPECT_EQ(act("regulator", "publish", id, 2), "E_OK");
  EXPECT_EQ(request(), "E_POLICY");
}

}  // namespace
}  // namespace circula::ledger::testing
