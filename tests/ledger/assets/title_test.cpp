// Titles since rules 2: several to the same data, rights by their source, an end, and what waits for the registrar.
#include "ledger/assets/title.h"

#include <gtest/gtest.h>

#include "ledger/members/clock.pb.h"
#include "ledger/values/calendar.h"
#include "tests/ledger/title_records.h"

namespace circula::ledger {
namespace {

using namespace testing;

using Shares = std::map<std::string, std::uint32_t>;

class Titles : public ::testing::Test {
 protected:
  ShortId applied(const std::string& by, const std::string& title) {
    return registered(chain, by, asset_body(title));
  }
  std::string notice(const ShortId& id) {
    return outcome(chain, spec("registrar", kCertify, notice_body(id)));
  }
  std::string issue(const ShortId& id, const std::string& owner) {
    return outcome(chain,
                   spec("registrar", kCertify, issue_body(chain, id, all(owner), all(owner), all(owner))));
  }
  std::string decide(const proto::TitleDecision& body, const std::string& by = "registrar") {
    return outcome(chain, title_spec(by, kCertify, 2, body));
  }
  std::string answer(const ShortId& request, const std::string& refused_because = {}) {
    proto::TitleDecision body;
    body.mutable_answer()->set_title_request(id_text(request));
    body.mutable_answer()->set_refused(!refused_because.empty());
    body.mutable_answer()->set_reason(refused_because);
    return decide(body);
  }
  // What holders ask for; throws unless it is agreed.
  ShortId ask(const RecordSpec& record) {
    Error said;
    const Digest id = chain.submit_for_id(record, &said);
    require_ok(said);
    return ShortId::from(id.view().first(ShortId::kSize));
  }
  RecordSpec transfer(const ShortId& asset, std::uint32_t ppm, std::vector<std::string> more = {}) {
    more.push_back("vendor-b.cdo");
    return spec("provider.cdo", kRights, transfer_body(chain, asset, "provider", {{"vendor-b", ppm}}, ppm),
                more);
  }
  proto::TitleState title(const ShortId& id) {
    return chain.read<proto::TitleState>(title_key(id)).value_or(proto::TitleState());
  }
  std::string status(const ShortId& request) {
    const auto state = chain.read<proto::TitleRequestState>(title_request_key(request));
    return state ? proto::TitleRequestStatus_Name(state->status()).substr(sizeof("TITLE_REQUEST_STATUS"))
                 : "";
  }
  static NamedShares all(const std::string& owner) { return {{owner, 1'000'000}}; }
  int listed_with(const ShortId& id) {
    const auto data =
        chain.read<proto::DataState>(data_key(Digest::from(crypto::as_bytes(title(id).data()))));
    return data ? data->assets_size() : 0;
  }
  static RecordSpec renewal_of(const ShortId& id, std::int64_t to_s) {
    proto::TitleUpdate body;
    body.mutable_renew()->set_subject(id_text(id));
    body.mutable_renew()->set_to_s(to_s);
    return title_spec("provider.cdo", 7, 1, body);
  }
  void tick() {
    proto::ClockMove body;
    body.set_to_ms(chain.time_ms());
    ASSERT_EQ(outcome(chain, spec("exchange", 39, body)), "E_OK");
  }
  void pass(std::int64_t days) {
    chain.advance_ms(static_cast<std::uint64_t>(days) * kDayMs);
    tick();
  }

  TestChain chain{{.clock = proto::CLOCK_SCRIPTED, .rules = TestChain::rules_from(2)}};
};

TEST_F(Titles, to_the_same_data_stand_beside_each_other) {
  const ShortId first = certified(chain, "provider", asset_body("a"));
  const ShortId second = applied("vendor-b", "a");
  EXPECT_EQ(title(second).data(), title(first).data());
  EXPECT_EQ(listed_with(first), 1) << "nobody fills the list with applications";
  EXPECT_EQ(notice(second), "E_OK");
  EXPECT_EQ(listed_with(first), 2);
  EXPECT_EQ(issue(second, "vendor-b"), "E_DUP_CONTENT") << "the registrar says why there is one more";
  proto::TitleDecision body;
  *body.mutable_issue()->mutable_issue() =
      issue_body(chain, second, all("vendor-b"), all("vendor-b"), all("vendor-b")).issue();
  body.mutable_issue()->set_beside_because("both collect it themselves");
  EXPECT_EQ(decide(body), "E_OK");
  EXPECT_EQ(title(second).beside_because(), "both collect it themselves");
  EXPECT_EQ(table(chain, first, 'O'), (Shares{{"provider", 1'000'000}})) << "none excludes the other";
}

// A file that differs a little is about the same data all the same.
TEST_F(Titles, are_listed_with_others_by_the_registrar) {
  const ShortId first = certified(chain, "provider", asset_body("a")), second = applied("vendor-b", "b");
  proto::TitleDecision body;
  body.mutable_group()->set_subject(id_text(second));
  body.mutable_group()->set_data(title(first).data());
  EXPECT_EQ(decide(body), "E_OK");
  EXPECT_EQ(title(second).grouped(), title(first).data());
  EXPECT_EQ(decide(body), "E_DUPLICATE");
  EXPECT_EQ(notice(second), "E_OK");
  EXPECT_EQ(issue(second, "vendor-b"), "E_DUP_CONTENT");

  // Back to those of its own file.
  body.mutable_group()->set_data(title(second).data());
  EXPECT_EQ(decide(body), "E_OK");
  EXPECT_EQ(listed_with(first), 1);
  EXPECT_EQ(issue(second, "vendor-b"), "E_OK");
}

TEST_F(Titles, have_the_rights_that_were_applied_for) {
  proto::AssetRegister body = asset_body("a");
  body.mutable_description()->clear_rights_claimed();
  body.mutable_description()->add_rights_claimed(proto::RIGHT_KIND_HOLDING);
  const ShortId asset = registered(chain, "provider", body);
  EXPECT_EQ(notice(asset), "E_OK");
  EXPECT_EQ(issue(asset, "provider"), "E_RIGHT_SOURCE");
  EXPECT_EQ(outcome(chain, spec("registrar", kCertify, issue_body(chain, asset, all("provider"), {}, {}))),
            "E_OK");
  EXPECT_EQ(table(chain, asset, 'H'), (Shares{{"provider", 1'000'000}}));
  EXPECT_FALSE(chain.read<proto::RightState>(right_key(asset, 'O')));
  EXPECT_EQ(chain.open_items("provider"), 1U);
}

TEST_F(Titles, have_no_right_that_their_source_does_not_give) {
  const auto apply = [this](proto::TitleBasis basis, bool operates, bool replaces_nothing = false,
                            const std::vector<std::string>& partners = {}) {
    proto::TitleApplication body = application_body(chain, "a", {"provider"}, basis);
    if (!operates) body.mutable_description()->mutable_rights_claimed()->RemoveLast();
    body.set_replaces_nothing(replaces_nothing);
    for (const std::string& partner : partners) body.add_partners(chain.oid(partner));
    return outcome(chain, title_spec("provider.cdo", kAssetRegister, 2, body, partners));
  };
  EXPECT_EQ(apply(proto::TITLE_BASIS_OWN, true), "E_OK");
  EXPECT_EQ(apply(proto::TITLE_BASIS_DERIVED, true), "E_OK");
  EXPECT_EQ(apply(proto::TITLE_BASIS_PUBLISHED, true), "E_RIGHT_SOURCE");
  EXPECT_EQ(apply(proto::TITLE_BASIS_PUBLISHED, false), "E_OK");
  EXPECT_EQ(apply(proto::TITLE_BASIS_PUBLISHED, true, true), "E_OK");
  EXPECT_EQ(apply(proto::TITLE_BASIS_FUSED, true), "E_RIGHT_SOURCE");
  EXPECT_EQ(apply(proto::TITLE_BASIS_FUSED, true, false, {"merchant"}), "E_OK");
  EXPECT_EQ(apply(proto::TITLE_BASIS_ENTRUSTED, false), "E_RIGHT_SOURCE");
  EXPECT_EQ(apply(proto::TITLE_BASIS_UNSPECIFIED, false), "E_FORMAT");
}

TEST_F(Titles, are_applied_for_together) {
  const proto::TitleApplication body =
      application_body(chain, "a", {"provider", "vendor-b"}, proto::TITLE_BASIS_AGREEMENT);
  EXPECT_EQ(outcome(chain, title_spec("provider.cdo", kAssetRegister, 2, body)), "E_POLICY");
  const ShortId asset = ask(title_spec("provider.cdo", kAssetRegister, 2, body, {"vendor-b.cdo"}));
  EXPECT_EQ(title(asset).applicants_size(), 2);
  proto::TitleApplication of_others = application_body(chain, "b", {"vendor-b"}, proto::TITLE_BASIS_OWN);
  EXPECT_EQ(outcome(chain, title_spec("provider.cdo", kAssetRegister, 2, of_others, {"vendor-b.cdo"})),
            "E_FORMAT");
  of_others = application_body(chain, std::string(41, 'x'), {"provider"}, proto::TITLE_BASIS_OWN);
  EXPECT_EQ(outcome(chain, title_spec("provider.cdo", kAssetRegister, 2, of_others)), "E_FORMAT");
}

TEST_F(Titles, end_after_five_years_unless_they_are_renewed) {
  const ShortId asset = applied("provider", "a");
  EXPECT_EQ(notice(asset), "E_OK");
  proto::TitleDecision body;
  proto::CertifyIssue& issue = *body.mutable_issue()->mutable_issue();
  issue = issue_body(chain, asset, all("provider"), all("provider"), all("provider")).issue();
  const std::int64_t now_s = static_cast<std::int64_t>(chain.time_ms() / 1000);
  issue.set_valid_to_s(now_s + 1827 * kDay + 1);
  EXPECT_EQ(decide(body), "E_TIME");
  const std::int64_t ends_s = now_s + 1826 * kDay;
  issue.set_valid_to_s(ends_s);
  EXPECT_EQ(decide(body), "E_OK");

  const auto renewal = [&](std::int64_t to_s) { return renewal_of(asset, to_s); };
  EXPECT_EQ(outcome(chain, renewal(ends_s + 1000 * kDay)), "E_TOO_SOON");
  pass(1826 - 100);
  EXPECT_EQ(outcome(chain, renewal(ends_s)), "E_TIME");
  EXPECT_EQ(outcome(chain, renewal(ends_s + 1900 * kDay)), "E_TIME");
  const ShortId asked = ask(renewal(ends_s + 1000 * kDay));
  EXPECT_EQ(asset_state(chain, asset).valid_to_s(), ends_s) << "the registrar has not answered";
  EXPECT_EQ(answer(asked), "E_OK");
  EXPECT_EQ(asset_state(chain, asset).valid_to_s(), ends_s + 1000 * kDay);
  const auto certificate =
      chain.read<proto::CertificateState>(certificate_key(asset_state(chain, asset).certificate()));
  EXPECT_EQ(certificate->valid_to_s(), ends_s + 1000 * kDay);

  EXPECT_EQ(chain.open_items("provider"), 3U);
  pass(100 + 999);
  EXPECT_FALSE(title(asset).lapsed());
  pass(1);
  EXPECT_TRUE(title(asset).lapsed());
  EXPECT_EQ(chain.open_items("provider"), 0U) << "its holders may leave";
  EXPECT_EQ(outcome(chain, transfer(asset, 1)), "E_STATE");
  EXPECT_EQ(outcome(chain, spec("registrar", kCertify, revoke_body(asset))), "E_OK");
  EXPECT_EQ(chain.open_items("provider"), 0U) << "and are not counted off twice";
}

TEST_F(Titles, can_be_renewed_from_one_second_on) {
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  const std::int64_t ends_s = asset_state(chain, asset).valid_to_s();
  const auto now_s = static_cast<std::int64_t>(chain.time_ms() / 1000);
  chain.advance_ms(static_cast<std::uint64_t>(ends_s - 184 * kDay - 1 - now_s) * 1000);
  EXPECT_EQ(outcome(chain, renewal_of(asset, ends_s + kDay)), "E_TOO_SOON");
  chain.advance_ms(1000);
  EXPECT_EQ(outcome(chain, renewal_of(asset, ends_s + kDay)), "E_OK");
  chain.advance_ms(static_cast<std::uint64_t>(184 * kDay) * 1000);
  EXPECT_EQ(outcome(chain, transfer(asset, 1)), "E_OK") << "it was renewed by silence in this second";
  chain.advance_ms(static_cast<std::uint64_t>(kDay) * 1000);
  EXPECT_EQ(outcome(chain, transfer(asset, 1)), "E_STATE") << "and has ended in this one";
}

// What programs of rules 1 send goes on, and ends in time.
TEST_F(Titles, of_version_1_end_in_time_whatever_they_name) {
  const ShortId asset = applied("provider", "a");
  EXPECT_EQ(notice(asset), "E_OK");
  proto::Certify far = issue_body(chain, asset, all("provider"), all("provider"), all("provider"));
  far.mutable_issue()->set_valid_to_s(kTimeMax);
  EXPECT_EQ(outcome(chain, spec("registrar", kCertify, far)), "E_OK");
  EXPECT_EQ(asset_state(chain, asset).valid_to_s(),
            static_cast<std::int64_t>(chain.time_ms() / 1000) + 1827 * kDay);
}

// A registrar that says nothing ends no title, if it was asked early enough to answer.
TEST_F(Titles, are_renewed_by_silence) {
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  const std::int64_t ends_s = asset_state(chain, asset).valid_to_s();
  pass(330);
  const ShortId early = ask(renewal_of(asset, ends_s + 90 * kDay));
  EXPECT_EQ(outcome(chain, renewal_of(asset, ends_s + 91 * kDay)), "E_DUPLICATE");
  pass(36);
  EXPECT_EQ(status(early), "COUNTED");
  EXPECT_EQ(asset_state(chain, asset).valid_to_s(), ends_s + 90 * kDay);
  EXPECT_FALSE(title(asset).lapsed());
  pass(87);
  const ShortId late = ask(renewal_of(asset, ends_s + 400 * kDay));
  pass(3);
  EXPECT_EQ(status(late), "ENDED");
  EXPECT_TRUE(title(asset).lapsed());
  EXPECT_EQ(chain.open_items("provider"), 0U);
}

TEST_F(Titles, move_when_the_registrar_has_signed) {
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  const ShortId asked = ask(transfer(asset, 250'000));
  EXPECT_EQ(table(chain, asset, 'O'), (Shares{{"provider", 1'000'000}})) << "agreed, and no more";
  EXPECT_EQ(title(asset).title_requests_size(), 1);
  EXPECT_EQ(status(asked), "AGREED");
  EXPECT_EQ(decide({}, "registrar-2"), "E_FORMAT");
  EXPECT_EQ(answer(asked), "E_OK");
  EXPECT_EQ(table(chain, asset, 'O'), (Shares{{"provider", 750'000}, {"vendor-b", 250'000}}));
  EXPECT_EQ(title(asset).title_requests_size(), 0);
  EXPECT_EQ(status(asked), "COUNTED");
  EXPECT_EQ(answer(asked), "E_STATE");

  EXPECT_EQ(outcome(chain, transfer(asset, 250'000, {"registrar"})), "E_OK");
  EXPECT_EQ(table(chain, asset, 'O'), (Shares{{"provider", 500'000}, {"vendor-b", 500'000}}))
      << "it signed with them";

  EXPECT_EQ(outcome(chain, spec("provider.cdo", kRights,
                                transfer_body(chain, asset, "provider", {{"registrar", 1}}, 1),
                                {"registrar.cdo", "registrar"})),
            "E_RELATED")
      << "a registrar registers nothing that it gains by";

  const ShortId too = ask(transfer(asset, 400'000));
  if (chain.ledger().rules().has(Feature::kStrictRequests)) {
    EXPECT_EQ(outcome(chain, transfer(asset, 400'000)), "E_PPM") << "the shares are reserved";
  } else {
    const ShortId most = ask(transfer(asset, 400'000));
    EXPECT_EQ(answer(most), "E_OK");
    EXPECT_EQ(answer(too), "E_PPM") << "what must hold is asked again";
  }
  EXPECT_EQ(answer(too, "given to others meanwhile"), "E_OK");
  EXPECT_EQ(status(too), "REFUSED");
  for (int more = 0; more < 3; ++more) (void)ask(transfer(asset, 1));
  const ShortId last = ask(transfer(asset, 1));
  EXPECT_EQ(outcome(chain, transfer(asset, 1)), "E_LIMIT") << "nobody fills the list";
  proto::TitleUpdate withdrawal;
  withdrawal.mutable_withdraw()->set_title_request(id_text(last));
  EXPECT_EQ(outcome(chain, title_spec("vendor-b.cdo", 7, 1, withdrawal)), "E_POLICY");
  EXPECT_EQ(outcome(chain, title_spec("provider.cdo", 7, 1, withdrawal)), "E_OK");
  EXPECT_EQ(status(last), "WITHDRAWN");
}

TEST_F(Titles, change_what_is_said_and_not_what_they_are_of) {
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  proto::TitleUpdate body;
  body.mutable_change()->set_subject(id_text(asset));
  *body.mutable_change()->mutable_description() = asset_body("a").description();
  EXPECT_EQ(outcome(chain, title_spec("provider.cdo", 7, 1, body)), "E_DUPLICATE");
  body.mutable_change()->mutable_description()->set_title("b");
  const ShortId asked = ask(title_spec("provider.cdo", 7, 1, body));
  EXPECT_EQ(asset_state(chain, asset).description().title(), "a");
  EXPECT_EQ(answer(asked), "E_OK");
  EXPECT_EQ(asset_state(chain, asset).description().title(), "b");
  *body.mutable_change()->mutable_description()->mutable_content() = data_digest("c");
  EXPECT_EQ(outcome(chain, title_spec("provider.cdo", 7, 1, body)), "E_REF");
  EXPECT_EQ(outcome(chain, title_spec("vendor-b.cdo", 7, 1, body)), "E_NO_RIGHT");
}

TEST_F(Titles, are_given_up_by_all_their_holders) {
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  EXPECT_EQ(outcome(chain, transfer(asset, 1, {"registrar"})), "E_OK");
  proto::TitleUpdate body;
  body.mutable_deregister()->set_subject(id_text(asset));
  EXPECT_EQ(outcome(chain, title_spec("provider.cdo", 7, 1, body)), "E_NO_RIGHT");
  EXPECT_EQ(answer(ask(title_spec("provider.cdo", 7, 1, body, {"vendor-b.cdo"}))), "E_OK");
  EXPECT_EQ(asset_state(chain, asset).status(), proto::ASSET_STATUS_CANCELLED);
  EXPECT_EQ(chain.open_items("provider"), 0U);
}

TEST_F(Titles, carry_remarks_and_the_number_of_the_national_register) {
  const ShortId asset = certified(chain, "provider", asset_body("a")),
                other = certified(chain, "provider", asset_body("b"));
  const auto note = [this](const ShortId& id, const std::string& number) {
    proto::TitleDecision body;
    body.mutable_note()->set_subject(id_text(id));
    body.mutable_note()->set_national_no(number);
    body.mutable_note()->add_remarks("seized by a court");
    return decide(body);
  };
  EXPECT_EQ(note(asset, "SJ3512026130042"), "E_FORMAT") << "there is no month 13";
  EXPECT_EQ(note(asset, "SJ3512026070042"), "E_OK");
  EXPECT_EQ(note(other, "SJ3512026070042"), "E_DUPLICATE");
  EXPECT_EQ(title(asset).remarks(0), "seized by a court");
  const auto named = [this] {
    return chain.read<proto::VoucherState>(voucher_key("SJ3512026070042"))->subject();
  };
  EXPECT_EQ(named(), id_text(asset));
  EXPECT_EQ(note(asset, ""), "E_OK") << "its number stays";
  EXPECT_EQ(title(asset).national_no(), "SJ3512026070042");
  EXPECT_EQ(note(asset, "SJ3512026070043"), "E_OK") << "it was mistyped";
  EXPECT_EQ(note(other, "SJ3512026070042"), "E_OK");
  EXPECT_EQ(named(), id_text(other));
}

TEST_F(Titles, of_registrars_outside_are_taken_over) {
  proto::TitleDecision body;
  proto::TitleAdoption& adopt = *body.mutable_adopt();
  *adopt.mutable_description() = asset_body("a").description();
  adopt.set_applicant(chain.oid("provider"));
  adopt.set_national_no("SJ3512026070042");
  adopt.set_valid_to_s(static_cast<std::int64_t>(chain.time_ms() / 1000) + kYearSeconds);
  proto::Holder& holder = *adopt.add_holding();
  holder.set_oid(chain.oid("provider"));
  holder.set_ppm(1'000'000);
  *adopt.mutable_extract() = data_digest("extract");
  EXPECT_EQ(decide(body, "buyer"), "E_ROLE");
  proto::TitleDecision personal = body;
  personal.mutable_adopt()->mutable_description()->set_personal_information(
      proto::PERSONAL_INFORMATION_SENSITIVE);
  personal.mutable_adopt()->mutable_description()->mutable_content()->set_salted(true);
  EXPECT_EQ(decide(personal, "exchange"), "E_NO_BASIS");
  const ShortId asset = ask(title_spec("exchange", kCertify, 2, body, {"provider.cdo"}));
  EXPECT_EQ(asset_state(chain, asset).status(), proto::ASSET_STATUS_CERTIFIED);
  EXPECT_EQ(table(chain, asset, 'H'), (Shares{{"provider", 1'000'000}}));
  EXPECT_FALSE(chain.read<proto::RightState>(right_key(asset, 'O')));
  EXPECT_EQ(decide(body, "exchange"), "E_DUPLICATE") << "its number counts once";
}

// The first one counts, whichever comes first.
TEST_F(Titles, conflicts_in_one_block_are_decided_in_its_order) {
  const auto codes = [this](const std::vector<RecordSpec>& records) {
    std::string text;
    for (const RecordOutcome& one : chain.execute({chain.envelope(records)}).outcomes)
      text += std::string(name(one.error.code)) + " ";
    return text;
  };
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  EXPECT_EQ(codes({transfer(asset, 600'000, {"registrar"}), transfer(asset, 600'000, {"registrar"})}),
            "E_OK E_PPM ");
  proto::Objection objection;
  objection.mutable_open()->set_subject(id_text(asset));
  objection.mutable_open()->set_ground(proto::OBJECTION_GROUND_SOURCE);
  objection.mutable_open()->set_note("it is ours");
  EXPECT_EQ(codes({spec("merchant", 9, objection), transfer(asset, 1, {"registrar"})}),
            "E_OK E_OBJECTION_OPEN ");
  const ShortId other = certified(chain, "provider", asset_body("b"));
  objection.mutable_open()->set_subject(id_text(other));
  EXPECT_EQ(codes({transfer(other, 1, {"registrar"}), spec("merchant", 9, objection)}), "E_OK E_OK ");
}

// Everybody sees how long the registrar takes.
TEST(TitleClocks, run_in_working_days) {
  TestChain chain({.clock = proto::CLOCK_SCRIPTED,
                   .profile = proto::PROFILE_PRODUCTION,
                   .rules = TestChain::rules_from(2)});
  const ShortId asset = registered(chain, "provider", asset_body("a"));  // on Tuesday, 28 March 2023
  const auto title = [&] { return *chain.read<proto::TitleState>(title_key(asset)); };
  EXPECT_EQ(format_date(day_of(title().accept_by_s() - 1)), "2023-03-31");
  EXPECT_EQ(format_date(day_of(title().examine_by_s() - 1)), "2023-04-14") << "silence accepts";
  proto::TitleDecision accept;
  accept.mutable_accept()->set_subject(id_text(asset));
  EXPECT_EQ(outcome(chain, title_spec("registrar", kCertify, 2, accept)), "E_OK");
  EXPECT_EQ(format_date(day_of(title().examine_by_s() - 1)), "2023-04-11");
  EXPECT_EQ(outcome(chain, title_spec("registrar", kCertify, 2, accept)), "E_STATE");
  proto::TitleDecision extend;
  extend.mutable_extend()->set_subject(id_text(asset));
  extend.mutable_extend()->set_reason("papers are missing");
  EXPECT_EQ(outcome(chain, title_spec("registrar", kCertify, 2, extend)), "E_OK");
  EXPECT_EQ(format_date(day_of(title().examine_by_s() - 1)), "2023-04-25");
  EXPECT_EQ(outcome(chain, title_spec("registrar", kCertify, 2, extend)), "E_STATE");
  proto::TitleDecision notice;
  notice.mutable_notice()->set_subject(id_text(asset));
  notice.mutable_notice()->set_waived_because("published before");
  EXPECT_EQ(outcome(chain, title_spec("registrar", kCertify, 2, notice)), "E_OK");
  EXPECT_TRUE(asset_state(chain, asset).notice_over());
}

}  // namespace
}  // namespace circula::ledger
