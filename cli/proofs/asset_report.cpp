#include "cli/proofs/asset_report.h"

#include <algorithm>
#include <numeric>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/agreements/income.pb.h"
#include "ledger/assets/pledged_shares.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.pb.h"
#include "ledger/attestations/attestation.h"
#include "ledger/families.h"
#include "ledger/pledges/pledge.pb.h"
#include "ledger/proof/title.h"
#include "ledger/trade/contract.pb.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::ObjectKind;
using ledger::ShortId;
using ledger::SubjectKey;
using AssetLines = std::vector<AssetLine>;

// Empty if the effect has another message type.
template <class Message>
std::optional<Message> effect_as(const ledger::HistoryRow& row) {
  const auto effect = ledger::decode_effect(row.effect);
  const ledger::EffectType* type = effect ? ledger::rule_book().find_effect_type(effect->type) : nullptr;
  Message message;
  if (type == nullptr || type->fields() != Message::descriptor() || !message.ParseFromString(effect->fields))
    return std::nullopt;
  return message;
}

// The default message if there is no such effect.
template <class Message>
Message last_effect_as(std::span<const ledger::HistoryRow> rows) {
  return rows.empty() ? Message() : effect_as<Message>(rows.back()).value_or(Message());
}

Error missing_asset_proof(const SubjectKey& key) {
  return error(Code::E_PROOF,
               UserMessage("the asset report lacks a proof of {}; ask for the original file", key));
}

std::optional<ShortId> candidate_id(const SubjectKey& key) {
  const auto id = crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1));
  return id ? std::optional(*id) : std::nullopt;
}

bool is_title_key(const SubjectKey& key) { return key.starts_with("asset/") || key.starts_with("product/"); }

SubjectKey valuation_key(const ShortId& title, const std::string& holder) {
  return ledger::attested_key(proto::ATTESTATION_KIND_VALUATION, ledger::client_scope(title, holder));
}

class AssetReportBuilder {
 public:
  AssetReportBuilder(AssetReport& report, const ProveSubject& prove, BusyMonths busy_months)
      : report_(report),
        prove_(prove),
        busy_months_(busy_months),
        end_ms_(ledger::ledger_ms(report.year.to)) {}

  Result<void> build(const std::set<SubjectKey>& candidates) {
    const std::string income = "income/" + report_.holder + "/";
    CIRCULA_TRY(add_income("CNY"));
    for (const SubjectKey& key : candidates) {
      if (key.starts_with(income) && key != income + "CNY") {
        CIRCULA_TRY(add_income(key.substr(income.size())));
      } else if (key.starts_with("licence/")) {
        CIRCULA_TRY(add_licence(key));
      }
    }
    for (const SubjectKey& key : candidates) {
      if (!is_title_key(key)) continue;
      CIRCULA_TRY(add_title(key));
    }
    std::ranges::sort(report_.titles, {}, &ReportedTitle::certificate);
    for (const auto& [currency, sums] : income_) {
      if (sums.total != sums.attributed)
        report_.totals.push_back(
            {.item = "other_income", .amount_minor = sums.total - sums.attributed, .currency = currency});
      report_.totals.push_back({.item = "total_income", .amount_minor = sums.total, .currency = currency});
    }
    return add_names();
  }

 private:
  struct Income {
    std::map<std::string, std::int64_t> by_title;
    std::int64_t total = 0, attributed = 0;
  };
  using Effects = std::span<const ledger::HistoryRow>;

  Result<Effects> effects(const SubjectKey& key, const ledger::BundleQuestion& question) {
    CIRCULA_TRY(const auto* verdict, prove_(key, question));
    report_.proven_ms = std::min(report_.proven_ms, verdict->bundle->block.entry.time_ms);
    if (verdict->facts->value) report_.names.add_proven(key, verdict->facts->value->fields);
    return Effects(verdict->facts->answer);
  }

  // For subjects whose effects contain the whole state.
  template <class State>
  Result<State> closing_state(const SubjectKey& key) {
    CIRCULA_TRY(const auto rows, effects(key, ledger::AskBefore{end_ms_}));
    return last_effect_as<State>(rows);
  }

  // By month, because a year can exceed the size of a bundle.
  Result<void> add_income(const std::string& currency) {
    for (ledger::Seconds from = report_.year.from; from < report_.year.to;) {
      CIRCULA_TRY(const auto month, ledger::parse_period(ledger::month_key(from)));
      CIRCULA_TRY(add_income(currency, {ledger::ledger_ms(from), ledger::ledger_ms(month.to)}));
      from = month.to;
    }
    return {};
  }

  Result<void> add_income(const std::string& currency, const ledger::AskPeriod& period) {
    const auto rows = effects("income/" + report_.holder + "/" + currency, period);
    if (!rows) {
      const std::uint64_t middle = std::midpoint(period.from_ms, period.to_ms);
      if (rows.error().code != Code::E_LIMIT || busy_months_ != BusyMonths::kSplit ||
          middle == period.from_ms)
        return rows.error();
      CIRCULA_TRY(add_income(currency, {period.from_ms, middle}));
      return add_income(currency, {middle, period.to_ms});
    }
    Income& sums = income_[currency];
    for (const ledger::HistoryRow& row : *rows) {
      const auto booked = effect_as<proto::IncomeBooked>(row).value_or(proto::IncomeBooked());
      for (const proto::IncomeLine& line : booked.lines()) {
        sums.by_title[line.product()] += line.amount_minor();
        sums.total += line.amount_minor();
      }
    }
    return {};
  }

  Result<void> add_licence(const SubjectKey& key) {
    const auto id = candidate_id(key);
    CIRCULA_TRY(const auto rows, effects(key, ledger::AskPeriod{0, end_ms_}));
    if (!id || rows.empty()) return {};
    const proto::LicenceState licence = last_effect_as<proto::LicenceGranted>(rows.first(1)).licence();
    if (licence.licensor() != report_.holder || licence.terms().to_s() <= report_.moment() ||
        last_effect_as<proto::LicenceChanged>(rows).status() == proto::LICENCE_STATUS_TERMINATED)
      return {};
    licences_[licence.product()].push_back({.item = "licence",
                                            .party = licence.licensee(),
                                            .reference = ledger::object_text(ObjectKind::kLicence, *id),
                                            .first_day = ledger::day_key(licence.terms().from_s()),
                                            .last_day = ledger::day_key(licence.terms().to_s() - 1)});
    return {};
  }

  Result<void> add_rights(const ShortId& id, ReportedTitle& title) {
    for (const char right : {'H', 'U', 'O'}) {
      CIRCULA_TRY(const auto rows, effects(ledger::right_key(id, right), ledger::AskPeriod{0, end_ms_}));
      CIRCULA_TRY(const auto changes, ledger::chain_of_title(rows));
      if (changes.empty() || !changes.back().after.contains(report_.holder)) continue;
      title.certificate = changes.front().certificate;
      title.lines.push_back(
          {.item = "right", .right = {right}, .ppm = changes.back().after.at(report_.holder)});
    }
    return {};
  }

  // A year-end valuation is usually issued in the next year, so its base date decides.
  Result<void> add_valuation(const ShortId& id, AssetLines& lines) {
    CIRCULA_TRY(const auto rows, effects(valuation_key(id, report_.holder), ledger::AskHistory{}));
    for (std::size_t count = rows.size(); count > 0; --count) {
      const auto state = last_effect_as<proto::AttestationState>(rows.first(count));
      if (state.from_s() > report_.moment() || state.to_s() <= report_.moment()) continue;
      lines.push_back({.item = state.revoked_at_s() == 0 ? "valuation" : "revoked_valuation",
                       .party = state.issuer(),
                       .first_day = ledger::day_key(state.from_s()),
                       .last_day = ledger::day_key(state.to_s() - 1)});
      if (state.revoked_at_s() == 0) {
        lines.back().amount_minor = state.valuation().value_minor();
        lines.back().currency = state.valuation().currency();
      }
      break;
    }
    return {};
  }

  Result<void> add_grants(const ShortId& id, AssetLines& lines) {
    CIRCULA_TRY(const auto title, closing_state<proto::TitleState>(ledger::title_key(id)));
    for (const proto::LentRight& lent : title.lent()) {
      if (lent.to_s() <= report_.moment()) continue;
      lines.push_back({.item = "grant",
                       .party = lent.licensee(),
                       .reference = ledger::object_text(ObjectKind::kGrant, ledger::short_id(lent.grant())),
                       .first_day = ledger::day_key(lent.from_s()),
                       .last_day = ledger::day_key(lent.to_s() - 1)});
    }
    return {};
  }

  Result<void> add_pledges(const ShortId& id, AssetLines& lines) {
    CIRCULA_TRY(const auto open, closing_state<proto::PledgedState>(ledger::pledged_key(id)));
    for (const proto::PledgedShare& share : open.pledges()) {
      if (share.holder() != report_.holder) continue;
      const ShortId pledge = ledger::short_id(share.pledge());
      CIRCULA_TRY(const auto debt, closing_state<proto::PledgeState>(ledger::pledge_key(pledge)));
      if (debt.currency().empty()) return missing_asset_proof(ledger::pledge_key(pledge));
      lines.push_back({.item = "pledge",
                       .right = {ledger::right_letter(share.right())},
                       .ppm = share.ppm(),
                       .party = share.lender(),
                       .reference = ledger::object_text(ObjectKind::kPledge, pledge),
                       .first_day = ledger::day_key(debt.opened_at_s()),
                       .last_day = ledger::day_key(debt.maturity_s()),
                       .amount_minor = debt.secured_minor(),
                       .currency = debt.currency()});
    }
    return {};
  }

  void attribute_sales(const std::string& title, AssetLines& lines) {
    std::ranges::copy(licences_[title], std::back_inserter(lines));
    for (auto& [currency, sums] : income_) {
      if (!sums.by_title.contains(title)) continue;
      lines.push_back({.item = "income", .amount_minor = sums.by_title[title], .currency = currency});
      sums.attributed += sums.by_title[title];
    }
  }

  Result<void> add_title(const SubjectKey& key) {
    const auto id = candidate_id(key);
    // An id under the wrong kind has no effects, and must not list its title twice.
    CIRCULA_TRY(const auto registration, effects(key, ledger::AskBefore{end_ms_}));
    if (!id || registration.empty()) return {};
    ReportedTitle title;
    title.id =
        ledger::object_text(key.starts_with("asset/") ? ObjectKind::kAsset : ObjectKind::kProduct, *id);
    CIRCULA_TRY(add_rights(*id, title));
    if (title.lines.empty()) return {};
    CIRCULA_TRY(const auto rows, effects("certificate/" + title.certificate, ledger::AskBefore{end_ms_}));
    // The last effect is an issue, a renewal, or a revocation, which gives 0.
    const ledger::Seconds end = std::max(last_effect_as<proto::CertificateIssued>(rows).valid_to_s(),
                                         last_effect_as<proto::CertificateState>(rows).valid_to_s());
    if (end <= report_.moment()) return {};
    title.last_day = ledger::day_key(end - 1);
    CIRCULA_TRY(add_valuation(*id, title.lines));
    CIRCULA_TRY(add_pledges(*id, title.lines));
    CIRCULA_TRY(add_grants(*id, title.lines));
    attribute_sales(std::string(id->text()), title.lines);
    report_.titles.push_back(std::move(title));
    return {};
  }

  Result<void> add_names() {
    std::set<std::string> oids{report_.holder};
    for (const ReportedTitle& title : report_.titles) {
      for (const AssetLine& line : title.lines) oids.insert(line.party);
    }
    oids.erase("");
    for (const std::string& oid : oids) {
      CIRCULA_TRY(effects(ledger::org_key(oid), ledger::AskState{}));
    }
    return {};
  }

  AssetReport& report_;
  const ProveSubject& prove_;
  BusyMonths busy_months_;
  std::uint64_t end_ms_;
  std::map<std::string, Income> income_;        // by currency
  std::map<std::string, AssetLines> licences_;  // by title
};

}  // namespace

Result<AssetReport> compute_asset_report(const std::string& holder, const ledger::Period& year,
                                         const std::set<SubjectKey>& candidates, const ProveSubject& prove,
                                         BusyMonths busy_months) {
  AssetReport report{holder, year};
  CIRCULA_TRY(AssetReportBuilder(report, prove, busy_months).build(candidates));
  return report;
}

std::set<SubjectKey> asset_report_subjects(const std::string& holder,
                                           const std::set<SubjectKey>& candidates) {
  std::set<SubjectKey> keys;
  for (const SubjectKey& key : candidates) {
    if (key.starts_with("licence/")) keys.insert(key);
    const auto id = candidate_id(key);
    if (!id || !is_title_key(key)) continue;
    keys.insert({key, valuation_key(*id, holder), ledger::pledged_key(*id), ledger::title_key(*id)});
    for (const char right : {'H', 'U', 'O'}) keys.insert(ledger::right_key(*id, right));
  }
  return keys;
}

Result<AssetReport> asset_report_from(std::span<const ledger::BundleVerdict* const> bundles) {
  constexpr std::string_view kIncome = "income/";
  const ledger::Bundle* first = bundles.empty() ? nullptr : &*bundles.front()->bundle;
  const auto* january = first != nullptr ? std::get_if<ledger::AskPeriod>(&first->question) : nullptr;
  if (january == nullptr || !first->subject.starts_with(kIncome) ||
      january->from_ms > first->block.entry.time_ms)
    return error(Code::E_PROOF, "an asset report must start with a proof of the holder's income");
  CIRCULA_TRY(const auto year,
              ledger::parse_period(ledger::year_key(static_cast<ledger::Seconds>(january->from_ms / 1000))));
  std::set<SubjectKey> candidates;
  std::multimap<SubjectKey, const ledger::BundleVerdict*> by_subject;
  for (const ledger::BundleVerdict* verdict : bundles) {
    candidates.insert(verdict->bundle->subject);
    by_subject.emplace(verdict->bundle->subject, verdict);
  }
  const ProveSubject find =
      [&](const SubjectKey& key,
          const ledger::BundleQuestion& question) -> Result<const ledger::BundleVerdict*> {
    for (auto [at, end] = by_subject.equal_range(key); at != end; ++at) {
      if (at->second->bundle->question == question) return at->second;
    }
    return missing_asset_proof(key);
  };
  const std::string holder =
      first->subject.substr(kIncome.size(), first->subject.rfind('/') - kIncome.size());
  return compute_asset_report(holder, year, candidates, find, BusyMonths::kRefused);
}

}  // namespace circula::cli
