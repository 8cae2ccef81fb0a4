#include <set>

#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/objection.h"
#include "ledger/assets/title.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_table.h"
#include "ledger/decisions/matter.h"
#include "ledger/members/chain_family.h"
#include "ledger/state/parameters.h"

namespace circula::ledger {
namespace {

// What a registrar has said of an asset or a product.
struct Certification {
  std::int64_t notice_ends_s = 0;  // 0: none was opened
  bool is_certified = false;
  std::int64_t title_ends_s = 0;  // since rules 2

  void remember(AuditMemory& memory) { memory(notice_ends_s, is_certified, title_ends_s); }
};

// A registrar's decision of version 2, which can waive the notice and take over vouchers.
proto::TitleDecision decision_in(const AuditedEntry& entry) {
  constexpr std::uint32_t kCertifyType = 8;
  proto::TitleDecision decision;
  if (entry.record != nullptr && entry.record->fields.type() == kCertifyType &&
      entry.record->fields.version() == 2)
    (void)decision.ParseFromString(entry.record->fields.body());
  return decision;
}

// A certificate comes after the notice, which lasts as long as the parameters ask or was waived with a reason, and while
// nobody objects. There is one for each title, and each number is given once. A title ends when the terms ask for it, or
// earlier.
class Certificates final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    if (entry.height != height_) parameters_ = next_parameters_;
    height_ = entry.height;
    each_effect(entry, {"config/", "asset/", "product/", "certificate/", "title/", "objection/"},
                [&](const SubjectKey& key, const Effect& effect) {
                  if (const std::string wrong = look_at(entry, key, effect); !wrong.empty())
                    findings.add("I28", entry.height, key + ": " + wrong, entry.index);
                });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override {
    memory(height_, parameters_, next_parameters_, terms_, titles_, open_objections_);
  }

 private:
  // What is wrong with it; empty: nothing.
  std::string look_at(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect) {
    if (key.starts_with("title/")) return end_title(entry, key, read_effect<proto::TitleState>(effect));
    switch (effect.type) {
      case kEffectParametersSet:
        next_parameters_ = read_effect<proto::ParametersSet>(effect).parameters();
        return {};
      case kEffectTitleTerms:
        terms_ = read_effect<proto::TitleTerms>(effect);
        return {};
      case kEffectObjection: {
        const auto objection = read_effect<proto::ObjectionState>(effect);
        const std::pair<std::string, SubjectKey> one = {id_in_field(objection.subject()), key};
        objection.status() == proto::OBJECTION_STATUS_OPEN ? (void)open_objections_.insert(one)
                                                           : (void)open_objections_.erase(one);
        return {};
      }
      case effect_number::kNoticeOpened:
        return publish(entry, key, read_effect<proto::AssetNoticeOpened>(effect).notice_ends_s());
      case effect_number::kCertificateIssued:
        if (effect.seq != 0) return "the certificate number was already issued";
        return certify(entry, id_in_field(read_effect<proto::CertificateIssued>(effect).asset()));
      default:
        return {};
    }
  }

  std::string publish(const AuditedEntry& entry, const SubjectKey& key, std::int64_t ends_s) {
    const std::int64_t before_s = std::exchange(titles_[id_in_key(key)].notice_ends_s, ends_s);
    if (entry.record == nullptr && before_s != 0 && ends_s > before_s) return {};  // after an outage
    const std::int64_t least_s =
        work_calendar(parameters_).deadline(seconds_of(entry), parameters_.notice_working_days());
    if (ends_s >= least_s || !decision_in(entry).notice().waived_because().empty()) return {};
    return "the public notice is shorter than the parameters require";
  }

  std::string certify(const AuditedEntry& entry, const std::string& id) {
    Certification& title = titles_[id];
    if (std::exchange(title.is_certified, true)) return "the title already has a certificate";
    const auto objection = open_objections_.lower_bound({id, {}});
    if (objection != open_objections_.end() && objection->first == id)
      return "the certificate was issued while an objection was open";
    const bool is_over = title.notice_ends_s != 0 && title.notice_ends_s <= seconds_of(entry);
    // What another registrar has certified was published there.
    if (is_over || decision_in(entry).has_adopt()) return {};
    return "the certificate was issued before the public notice ended";
  }

  std::string end_title(const AuditedEntry& entry, const SubjectKey& key, const proto::TitleState& next) {
    std::int64_t& ends_s = titles_[id_in_key(key)].title_ends_s;
    const std::int64_t from_s = ends_s == 0 ? seconds_of(entry) : ends_s;
    const std::int64_t last_s = from_s + std::int64_t{terms_.title_days_max()} * kSecondsPerDay;
    const bool is_too_late = next.ends_s() != ends_s && next.ends_s() > last_s;
    ends_s = next.ends_s();
    return is_too_late ? "the title expires later than the terms allow" : "";
  }

  std::uint64_t height_ = 0;
  proto::Parameters parameters_, next_parameters_;  // a block executes by those that it finds
  proto::TitleTerms terms_ = default_title_terms();
  AuditTable<std::string, Certification> titles_;
  std::set<std::pair<std::string, SubjectKey>> open_objections_;  // with the title first
};

}  // namespace

std::unique_ptr<AuditRule> make_certificates_rule() { return std::make_unique<Certificates>(); }

}  // namespace circula::ledger
