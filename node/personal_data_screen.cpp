#include "node/personal_data_screen.h"

#include "crypto/try.h"
#include "ledger/approvals/approval.pb.h"
#include "ledger/assets/asset.h"
#include "ledger/attestations/attestation.pb.h"
#include "ledger/values/pi_scan.h"
#include "node/api/fields.h"

namespace circula::node {
namespace {

struct PersonalDataSigns {
  std::string field;  // the first that matches a pattern; empty: none
  ledger::PersonalData pattern{};
  bool lacks_salt = false;  // a plain digest of personal data can be reversed by guessing
  std::string draft;        // the record that it sends to the approval inbox

  [[nodiscard]] bool any() const { return !field.empty() || lacks_salt; }
};

bool lacks_salt(const google::protobuf::Message& message) {
  namespace proto = ledger::proto;
  if (const auto* asset = dynamic_cast<const proto::AssetDescription*>(&message))
    return asset->personal_information() != proto::PERSONAL_INFORMATION_UNSPECIFIED && asset->has_content() &&
           !ledger::is_impersonal(asset->personal_information()) && !asset->content().salted();
  if (const auto* profile = dynamic_cast<const proto::OrgProfile*>(&message))
    return profile->has_contact() && !profile->contact().salted();
  const auto* attest = dynamic_cast<const proto::Attest*>(&message);
  return attest != nullptr && attest->has_basis() && !attest->document().salted();
}

PersonalDataSigns personal_data_signs(const ledger::proto::Record& record,
                                      std::uint32_t rules = ledger::kNewestRules) {
  using google::protobuf::FieldDescriptor;
  PersonalDataSigns signs;
  const api::MessagePtr body = api::body_message(record.type(), record.version(), record.body());
  if (!body) return signs;
  const auto scan = [&](const FieldDescriptor& field, const std::string& value) {
    if (field.type() != FieldDescriptor::TYPE_STRING || !signs.field.empty()) return;
    const auto found = field.name() == "business_contact" ? ledger::find_card_number(value)
                                                          : ledger::find_personal_data(rules, value);
    if (!found || api::is_organisation(field, value)) return;
    signs.field = field.name();
    signs.pattern = found->pattern;
  };
  api::each_string(*body, scan, [&signs](const auto& part) { signs.lacks_salt |= lacks_salt(part); });
  if (const auto* approval = dynamic_cast<const ledger::proto::Approval*>(body.get()))
    signs.draft = approval->ask().draft();
  return signs;
}

PersonalDataSigns signs_in_draft(const std::string& draft) {
  if (draft.empty()) return {};
  ledger::proto::Record record;
  return record.ParseFromString(draft) ? personal_data_signs(record) : PersonalDataSigns();
}

ledger::Error not_stored(std::size_t position, const UserMessage& cause, const std::string& field) {
  return ledger::error(ledger::Code::E_PI_FIELD,
                       UserMessage("record {} was not stored: {}", position + 1, cause), field);
}

ledger::Error not_stored(std::size_t position, const PersonalDataSigns& signs) {
  return not_stored(position,
                    signs.field.empty() ? "a digest of personal information is not salted"
                                        : UserMessage("the text appears to contain personal information ({})",
                                                      to_string(signs.pattern)),
                    signs.field);
}

}  // namespace

bool may_contain_personal_data(const ledger::Envelope& envelope) {
  return std::ranges::any_of(envelope.records(), [](const ledger::SignedRecord& record) {
    // The chain may have rules with the first scan, which finds the most.
    const PersonalDataSigns signs = personal_data_signs(record.fields, 1);
    return signs.any() || signs_in_draft(signs.draft).any();
  });
}

ledger::Result<void> screen_personal_data(const ledger::Ledger& ledger, const ledger::Envelope& envelope,
                                          std::uint64_t time_ms) {
  CIRCULA_TRY(const auto runs, ledger.dry_run(envelope, time_ms));
  for (std::size_t position = 0; position < runs.size(); ++position) {
    const ledger::Error& outcome = runs[position].error;
    if (outcome.code == ledger::Code::E_PI_FIELD) return not_stored(position, outcome.detail, outcome.field);
    const PersonalDataSigns signs = personal_data_signs(envelope.records()[position].fields);
    if (signs.any() && outcome.code != ledger::Code::E_OK) return not_stored(position, signs);
    // A draft gets no dry run: it lacks signatures, so its outcome could reveal other members' subjects.
    if (const auto drafted = signs_in_draft(signs.draft); drafted.any()) return not_stored(position, drafted);
  }
  return {};
}

}  // namespace circula::node
