// A market that each test prepares under rules 3, where it shows a gap, and then upgrades to rules 4.
#pragma once

#include "ledger/assets/objection.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/duties/duty_market.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/proposals.h"

namespace circula::ledger::testing {

class UpgradedMarket : public DutyMarket {
 protected:
  using Signers = std::vector<std::string>;
  using Probe = std::function<std::string()>;
  static constexpr Seconds kOutageGap = 2 * kDay;

  UpgradedMarket() : DutyMarket(3) {}

  void set_parameter(const std::string& name, std::int64_t before, std::int64_t after) {
    require_ok(chain.decide(parameter(name, before, after)));
  }
  void upgrade() {
    chain.upgrade_to(4);
    set_parameter("outage_after_ms", 1'800'000, kOutageGap * 1'000);
  }
  void jump_to(Seconds time) {
    chain.set_time_ms(ledger_ms(time));
    chain.execute({});
  }
  // Adds enough blocks to avoid an outage.
  void idle_until(Seconds time) {
    while (chain.now_s() < time) jump_to(std::min(time, chain.now_s() + kOutageGap - 1));
  }

  // A trial is undone afterwards.
  std::string trial_at(Seconds time, const Probe& probe) {
    chain.keep();
    if (time != chain.now_s()) jump_to(time);
    std::string result = probe();
    chain.rewind();
    return result;
  }
  Probe submission(const RecordSpec& record) {
    return [this, record] { return submit(record); };
  }
  std::string trial(const RecordSpec& record) { return trial_at(chain.now_s(), submission(record)); }

  void set_parent(const std::string& child, const std::string& parent) {
    proto::Org body;
    body.mutable_update()->set_oid(chain.oid(child));
    proto::OrgProfile& profile = *body.mutable_update()->mutable_profile();
    profile = chain.read<proto::OrgState>(org_key(chain.oid(child)))->profile();
    profile.set_parent(chain.oid(parent));
    chain.must(spec(child, kOrg, body, {parent}));
  }
  // From provider to merchant, for 100 days, and sublicensable.
  RecordSpec licence(const ShortId& title, proto::Exclusivity exclusivity = proto::EXCLUSIVITY_EXCLUSIVE) {
    proto::Licence body = licence_body(chain, title, "merchant");
    proto::LicenceTerms& terms = *body.mutable_grant()->mutable_terms();
    terms.set_exclusivity(exclusivity);
    terms.add_acts(proto::LICENCE_ACT_SUBLICENSE);
    terms.set_onward_depth(1);
    return spec("provider", kLicence, body, {"merchant"});
  }
  // All of right O.
  RecordSpec transfer(const ShortId& title) {
    return spec("provider.cdo", kRights,
                transfer_body(chain, title, "provider", {{"vendor-b", 1'000'000}}, 1'000'000),
                {"vendor-b.cdo", "registrar"});
  }
  static RecordSpec deregistration(const ShortId& title) {
    proto::TitleUpdate body;
    body.mutable_deregister()->set_subject(id_text(title));
    return spec("provider", 7, body);
  }
  static RecordSpec approval(const ShortId& request) {
    proto::TitleDecision body;
    body.mutable_answer()->set_title_request(id_text(request));
    return title_spec("registrar", kCertify, 2, body);
  }
  // Merchant objects to the asset.
  ShortId objection() {
    proto::Objection body;
    body.mutable_open()->set_subject(id_text(asset));
    body.mutable_open()->set_ground(proto::OBJECTION_GROUND_OWNERSHIP);
    body.mutable_open()->set_note("it is ours");
    return chain.made_by(spec("merchant", 9, body));
  }
  static RecordSpec dismissal(const ShortId& id) {
    proto::Objection body;
    body.mutable_resolve()->set_objection(id_text(id));
    body.mutable_resolve()->set_reason("unfounded");
    return spec("registrar", 9, body);
  }
};

}  // namespace circula::ledger::testing
