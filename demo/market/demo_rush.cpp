#include "demo/market/demo_rush.h"

#include "demo/generator/generator_assets.h"
#include "demo/generator/generator_diary.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/certificate.pb.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

constexpr std::size_t kEnvelopes = 200;  // some seconds of four clients that wait for `final`
constexpr std::uint64_t kNonceStep = 1'000'003;

ledger::proto::AssetRegister asset_body(const GeneratorPlan& plan, std::int64_t day_s) {
  const std::string date = ledger::format_time(day_s).substr(0, 10);
  ledger::proto::AssetRegister body;
  *body.mutable_description() =
      plain_description(plan.seed, sample_text(plan.language, {"Car park log", "停车记录"}) + " " + date);
  body.mutable_description()->add_rights_claimed(ledger::proto::RIGHT_KIND_HOLDING);
  return body;
}

// Of the application in the same envelope: else the demo would end with as many that nobody has decided.
ledger::proto::Certify refusal(Language language, const crypto::Digest& application) {
  ledger::proto::Certify body;
  body.mutable_refuse()->set_subject(bytes_of(object_of(application)));
  body.mutable_refuse()->set_reason(ledger::proto::REFUSAL_REASON_DESCRIPTION);
  body.mutable_refuse()->set_note(
      sample_text(language, {"Register the daily files as one asset.", "请将每日文件合并登记。"}));
  return body;
}

}  // namespace

std::vector<GeneratedEnvelope> generate_rush(const GeneratorPlan& plan, const GeneratedWorld& world,
                                             std::int64_t time_s, GeneratorTruth& truth) {
  const GeneratedOrganisation* author = find_named(world, "merchant");
  const GeneratedOrganisation* registrar = find_named(world, "registrar");
  std::vector<GeneratedEnvelope> envelopes;
  for (std::size_t number = 0; number < kEnvelopes && author != nullptr; ++number) {
    // A diary each, so that each record has an envelope of its own; its seed makes the nonce.
    GeneratorDiary diary(plan.chain_id, plan.seed + (number + 1) * kNonceStep, truth);
    diary.begin_day(time_s);
    const std::int64_t day_s =
        time_s - static_cast<std::int64_t>(kEnvelopes - number) * ledger::kSecondsPerDay;
    const crypto::Digest application = diary.write(6, asset_body(plan, day_s), {&author->cdo()});
    if (registrar != nullptr) diary.write(8, refusal(plan.language, application), {&registrar->cdo()});
    envelopes.push_back(std::move(diary.finish().front()));
  }
  truth.counts["rush"] = envelopes.size();
  return envelopes;
}

}  // namespace circula::cli
