#include "ledger/members/chain_family.h"

#include "ledger/format/canonical.h"
#include "ledger/members/clock.pb.h"
#include "ledger/members/identity.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

constexpr std::uint64_t kHourMs = 3600ULL * 1000;

// Record 39: moves the ledger time of a scripted chain, by being in a block.
Result<void> move_clock(Execution& execution, const proto::ClockMove& body) {
  if (execution.chain().chain.clock() != proto::CLOCK_SCRIPTED) {
    return error(Code::E_TYPE, "ledger time can be advanced only on a chain with a scripted clock");
  }
  const auto author = execution.read<proto::OrgState>(org_key(execution.author_oid()));
  if (!author || !has_kind(*author, proto::ORG_KIND_EXCHANGE) || !author->admitted_by().empty()) {
    return error(Code::E_ROLE, "only a founding exchange can advance the clock");
  }
  if (auto signed_by = execution.require(execution.author_oid(), kExecutive, "author"); !signed_by)
    return signed_by;
  if (body.to_ms() != execution.created_at_ms()) {
    return error(Code::E_TIME, "to_ms must equal the record's created_at_ms", "to_ms");
  }
  return {};
}

constexpr RecordType kChainFamilyRecords[] = {record_type<proto::ClockMove, move_clock>(39, 1, "CLOCK")};
constexpr EffectType kChainFamilyEffects[] = {
    effect_type<proto::Spent>(kEffectSpent, "spent"),
    effect_type<proto::UniqueState>(kEffectUniqueTaken, "unique taken"),
    effect_type<proto::ChainFounded>(kEffectChainFounded, "chain founded"),
    effect_type<proto::ParametersSet>(kEffectParametersSet, "parameters set"),
    effect_type<proto::VotersSet>(kEffectVotersSet, "voters set"),
};
constexpr SubjectFields kChainFamilySubjects[] = {
    subject_fields<proto::ReplayState>(SubjectKind::kReplay, "replay/", nothing_at_stake),
    subject_fields<proto::UniqueState>(SubjectKind::kUnique, "unique/", nothing_at_stake),
    subject_fields<proto::ChainState>(SubjectKind::kConfig, "config/chain", nothing_at_stake),
    subject_fields<proto::Parameters>(SubjectKind::kConfig, "config/parameters", nothing_at_stake),
    subject_fields<proto::Configuration>(SubjectKind::kConfig, "config/voters", nothing_at_stake, 1),
};

proto::Spent spent(const Digest& record_id) {
  proto::Spent effect;
  effect.set_record_id(std::string(record_id.text()));
  return effect;
}

}  // namespace

const Family kChainFamily = {"chain", kChainFamilyRecords, kChainFamilyEffects, kChainFamilySubjects, {}};

void take_unique(Execution& execution, const SubjectKey& key, const SubjectKey& subject) {
  proto::UniqueState state;
  state.set_subject(subject);
  execution.change(key, kEffectUniqueTaken, state, state);
}

Result<void> check_record_time(const ChainContext& chain, const proto::Record& record,
                               std::uint64_t time_ms) {
  if (record.expires_at_ms() <= record.created_at_ms() ||
      record.expires_at_ms() - record.created_at_ms() > chain.parameters.record_lifetime_max_ms()) {
    return error(
        Code::E_TIME,
        UserMessage("the record's lifetime must be 1 to {} ms", chain.parameters.record_lifetime_max_ms()),
        "expires_at_ms");
  }
  if (record.created_at_ms() > time_ms + chain.rules.limits().early_tolerance_ms) {
    return error(Code::E_EARLY,
                 UserMessage("the record was created at {}, but ledger time is only {}",
                             format_time_ms(record.created_at_ms()), format_time_ms(time_ms)),
                 "created_at_ms");
  }
  if (time_ms >= record.expires_at_ms()) {
    return error(Code::E_EXPIRED,
                 UserMessage("the record expired at {}; ledger time is {}",
                             format_time_ms(record.expires_at_ms()), format_time_ms(time_ms)),
                 "expires_at_ms");
  }
  return {};
}

std::uint32_t expiry_hour(std::uint64_t expires_at_ms) {
  return static_cast<std::uint32_t>(expires_at_ms / kHourMs);
}

void spend(Execution& execution, std::uint64_t expires_at_ms) {
  execution.change(replay_key(expiry_hour(expires_at_ms)), kEffectSpent, spent(execution.record_id()),
                   proto::ReplayState());
}

Bytes spent_effect(const Digest& record_id, std::uint64_t seq) {
  const Bytes fields = serialise_canonical(spent(record_id));
  return encode(Effect{kEffectSpent, seq, std::string(crypto::as_text(fields))});
}

}  // namespace circula::ledger
