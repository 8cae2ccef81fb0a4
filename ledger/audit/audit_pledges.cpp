#include "ledger/audit/audit_pledges.h"

#include <fmt/core.h>
#include <set>
#include <tuple>

#include "ledger/assets/rights.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/pledges/pledge.h"

namespace circula::ledger {
namespace {

class PledgeAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    Faults faults;
    each_effect(entry, {"right/"}, [&](const SubjectKey& key, const Effect& effect) {
      if (effect.type == kEffectRightEnforced &&
          !is_due_sale(entry, key, read_effect<proto::RightEnforced>(effect)))
        faults.push_back(fmt::format("{} was sold without ending a matching, overdue pledge", key));
    });
    std::set<std::string> titles;
    each_effect(entry, {"pledge/", "pledged/", "right/"}, [&](const SubjectKey& key, const Effect& effect) {
      if (effect.type == kEffectPledge) {
        const auto pledge = read_effect<proto::PledgeState>(effect);
        auto& open = titles_[id_in_field(pledge.subject())].open;
        open.erase(id_in_key(key));
        if (pledge.status() == proto::PLEDGE_STATUS_OPEN) open[id_in_key(key)] = pledge;
        titles.insert(id_in_field(pledge.subject()));
      } else if (effect.type == kEffectPledgesListed) {
        titles_[id_in_key(key)].listed = read_effect<proto::PledgedState>(effect);
      }
      if (titles_.contains(id_in_key(key))) titles.insert(id_in_key(key));
    });
    for (const std::string& title : titles) {
      if (!titles_[title].is_listed_exactly())
        faults.push_back(fmt::format("{} differs from the title's open pledges", pledged_key(title)));
      check_cover(entry, title, faults);
      if (titles_[title].open.empty()) titles_.erase(title);
    }
    for (std::string& text : faults) findings.add("I20", entry.height, std::move(text), entry.index);
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(titles_); }
  [[nodiscard]] std::string memory_name() const override { return "pledges"; }

 private:
  using Faults = std::vector<std::string>;

  struct Title {
    std::map<std::string, proto::PledgeState> open;  // by id
    proto::PledgedState listed;

    void remember(AuditMemory& memory) { memory(open, listed); }
    [[nodiscard]] bool is_listed_exactly() const {
      std::multiset<std::tuple<std::string, int, std::string, std::string, std::uint32_t>> expected, found;
      for (const auto& [id, one] : open)
        expected.emplace(id, one.right(), one.holder(), one.lender(), one.ppm());
      for (const proto::PledgedShare& one : listed.pledges())
        found.emplace(id_in_field(one.pledge()), one.right(), one.holder(), one.lender(), one.ppm());
      return expected == found;
    }
  };

  [[nodiscard]] bool is_due_sale(const AuditedEntry& entry, const SubjectKey& table,
                                 const proto::RightEnforced& sale) const {
    const std::string id = id_in_field(sale.pledge());
    const auto title = titles_.find(id_in_key(table));
    if (title == titles_.end() || !title->second.open.contains(id)) return false;
    const proto::PledgeState& pledge = title->second.open.at(id);
    bool ends = false;
    each_effect(entry, {pledge_key(id)}, [&](const SubjectKey&, const Effect& effect) {
      ends = read_effect<proto::PledgeState>(effect).status() == proto::PLEDGE_STATUS_ENFORCED;
    });
    return ends && table.back() == right_letter(pledge.right()) && sale.from() == pledge.holder() &&
           sale.ppm() <= pledge.ppm() && day_of(seconds_of(entry)) > day_of(pledge.maturity_s());
  }

  void check_cover(const AuditedEntry& entry, const std::string& title, Faults& faults) const {
    std::map<std::pair<SubjectKey, std::string>, std::uint64_t> pledged;
    for (const auto& [id, pledge] : titles_.at(title).open)
      pledged[{right_key(title, right_letter(pledge.right())), pledge.holder()}] += pledge.ppm();
    for (const auto& [holding, ppm] : pledged) {
      const auto subject = entry.state->subject(holding.first);
      proto::RightState table;
      if (subject && *subject) {
        if ((*subject)->newest_entry > entry.index) continue;
        (void)table.ParseFromString((*subject)->fields);
      }
      if (held_ppm(table, holding.second) < ppm)
        faults.push_back(fmt::format("{} holds less of {} than the {} ppm that it has pledged",
                                     holding.second, holding.first, ppm));
    }
  }

  std::map<std::string, Title> titles_;  // with open pledges
};

}  // namespace

std::unique_ptr<AuditRule> make_pledges_rule() { return std::make_unique<PledgeAudit>(); }

}  // namespace circula::ledger
