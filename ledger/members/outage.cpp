#include "ledger/members/outage.h"

#include <algorithm>

#include "ledger/state/parameters.h"

namespace circula::ledger {
namespace {

constexpr std::uint64_t kOutageGapDefaultMs = 30ULL * 60 * 1000;
constexpr Seconds kLostTimeMax = 10 * kSecondsPerDay;

constexpr EffectType kOutageEffects[] = {effect_type<proto::Outage>(kEffectOutage, "outage")};
constexpr SubjectFields kOutageSubjects[] = {
    subject_fields<proto::Outage>(SubjectKind::kConfig, "config/outage", nothing_at_stake)};
constexpr DueRule kOutageDueRules[] = {{kRuleOutage, "outage", nullptr}};

}  // namespace

const Family kOutageFamily = {"outage", {}, kOutageEffects, kOutageSubjects, kOutageDueRules};

std::uint64_t outage_gap_ms(const proto::Parameters& parameters) {
  return parameters.has_outage_after_ms() ? parameters.outage_after_ms() : kOutageGapDefaultMs;
}

std::optional<std::uint64_t> outage_gap_ms(const ChainContext& chain) {
  if (!chain.rules.has(Feature::kOutageGrace) || chain.chain.clock() != proto::CLOCK_WALL)
    return std::nullopt;
  return outage_gap_ms(chain.parameters);
}

void record_outage(Execution& execution, Seconds from_s, Seconds to_s) {
  const SubjectKey key = config_key("outage");
  auto outage = execution.read<proto::Outage>(key).value_or(proto::Outage());
  if (from_s >= outage.grace_until_s()) outage.set_from_s(from_s);
  outage.set_to_s(std::max<Seconds>(outage.to_s(), to_s));
  outage.set_grace_until_s(
      std::max<Seconds>({outage.grace_until_s(), to_s + std::min(to_s - from_s, kLostTimeMax),
                         work_calendar(execution.parameters()).deadline(to_s, 1)}));
  execution.change(key, kEffectOutage, outage, outage);
}

Seconds response_deadline(const Execution& execution, Seconds deadline_s, Seconds began_s) {
  const proto::Outage& outage = execution.chain().outage;
  const bool was_running =
      began_s < outage.to_s() && deadline_s > std::max<Seconds>(began_s, outage.from_s());
  return was_running ? std::max<Seconds>(deadline_s, outage.grace_until_s()) : deadline_s;
}

Seconds end_of_wait(const Execution& execution, Seconds end_s, std::uint64_t length_ms) {
  return response_deadline(execution, end_s, end_s - static_cast<Seconds>(length_ms / 1000));
}

}  // namespace circula::ledger
