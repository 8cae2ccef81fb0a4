#include "ledger/audit/audit_news.h"

#include <fmt/core.h>

#include "crypto/hash.h"
#include "ledger/values/currency.h"

namespace circula::ledger {

void NewsMemory::Baseline::remember(AuditMemory& memory) {
  auto high = static_cast<std::uint64_t>(minor >> 64), low = static_cast<std::uint64_t>(minor);
  memory(high, low);
  minor = Wide{high} << 64 | low;
}

std::vector<AuditNews> NewsMemory::take(const AuditReport& report, std::int64_t above_hundredths,
                                        bool is_regional) {
  std::vector<AuditNews> news;
  const auto add = [&](AuditNews::Kind kind, const AuditList& list) {
    for (const AuditFinding& one : list.kept) {
      // No height or entry: what an audit notices at its end cites the last block, which changes every night.
      const std::string identity = fmt::format("{}/{}/{}", one.rule, one.time_ms, one.text);
      if (reported_.insert(crypto::sha256(identity))) news.push_back({.kind = kind, .finding = one});
    }
  };
  if (!is_regional) {
    add(AuditNews::Kind::kFinding, report.earlier);
    add(AuditNews::Kind::kFinding, report.findings.broken());
  }
  if (report.turnover) take_rises(*report.turnover, above_hundredths, news);
  if (!is_regional) add(AuditNews::Kind::kObservation, report.findings.observed());
  return news;
}

void NewsMemory::take_rises(const Turnover& turnover, std::int64_t above_hundredths,
                            std::vector<AuditNews>& news) {
  std::erase_if(baselines_, [&](const auto& one) { return !turnover.exchanges.contains(one.first.first); });
  for (const auto& [place, row] : turnover.exchanges) {
    Wide threshold = above_hundredths;
    for (unsigned decimals = currency_decimals(place.first).value_or(2); decimals > 0; --decimals)
      threshold *= 10;
    for (std::size_t at = 0; at < std::to_underlying(TurnoverClass::kRemaining); ++at) {
      const auto kind = static_cast<TurnoverClass>(at);
      // Much ordinary trade returns through the wider market.
      const bool is_ordinary = kind == TurnoverClass::kIndirect && 2 * row.minor[at] <= row.gross_minor;
      const Wide now = is_ordinary ? 0 : row.minor[at];
      Wide& baseline = baselines_[{place, kind}].minor;
      const bool has_risen = now > baseline && (now - baseline) * 100 >= threshold;
      if (has_risen)
        news.push_back({AuditNews::Kind::kTurnover, {}, place.first, place.second, kind, baseline, now});
      if (has_risen || now < baseline) baseline = now;
    }
  }
}

}  // namespace circula::ledger
