// The asset report: an organisation's titles at the end of a year, computed only from verified bundles
// (docs/reference/proofs.md, "Asset reports"). sdk/js/src/content/asset_report.ts must compute the same report.
#pragma once

#include <functional>
#include <set>
#include <span>

#include "cli/display/known_names.h"
#include "ledger/proof/bundle.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

inline constexpr std::size_t kAssetReportProofsMax = 10'000;

// Fields that do not apply to the item are empty.
struct AssetLine {
  std::string item;  // a name from "asset_items" in words.json
  std::string right = {};
  std::uint64_t ppm = 0;
  std::string party = {};      // oid of the assessor, licensee or lender
  std::string reference = {};  // id of the licence or pledge
  std::string first_day = {};
  std::string last_day = {};
  std::int64_t amount_minor = 0;
  std::string currency = {};
};

struct ReportedTitle {
  std::string id;
  std::string certificate;
  std::string last_day;
  std::vector<AssetLine> lines;
};

struct AssetReport {
  std::string holder;
  ledger::Period year;
  std::uint64_t proven_ms = UINT64_MAX;    // time of the oldest bundle's block
  std::vector<ReportedTitle> titles = {};  // by certificate number
  std::vector<AssetLine> totals = {};
  KnownNames names = {};

  [[nodiscard]] bool is_provisional() const { return proven_ms < ledger::ledger_ms(year.to); }
  // The second at which validity is evaluated.
  [[nodiscard]] ledger::Seconds moment() const {
    return is_provisional() ? static_cast<ledger::Seconds>(proven_ms / 1000) : year.to - 1;
  }
};

// Returns a good verdict that answers the question. It is valid until the next call.
using ProveSubject = std::function<Result<const ledger::BundleVerdict*>(const ledger::SubjectKey&,
                                                                        const ledger::BundleQuestion&)>;

// For months whose income exceeds a bundle. A document's verifiers expect one bundle for each month.
enum class BusyMonths : std::uint8_t { kRefused, kSplit };

// `candidates` contains keys of assets, products, licences and income. Irrelevant keys are ignored.
[[nodiscard]] Result<AssetReport> compute_asset_report(const std::string& holder, const ledger::Period& year,
                                                       const std::set<ledger::SubjectKey>& candidates,
                                                       const ProveSubject& prove, BusyMonths busy_months);

// Most of the subjects that it may request for these candidates, except income.
[[nodiscard]] std::set<ledger::SubjectKey> asset_report_subjects(
    const std::string& holder, const std::set<ledger::SubjectKey>& candidates);

// Recomputes a report from the bundles that it requested, of which the first identifies the holder and the year.
// E_PROOF if one is missing. REQUIRES good verdicts.
[[nodiscard]] Result<AssetReport> asset_report_from(std::span<const ledger::BundleVerdict* const> bundles);

}  // namespace circula::cli
