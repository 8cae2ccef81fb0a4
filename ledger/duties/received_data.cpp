#include "ledger/duties/received_data.h"

#include <algorithm>

#include "ledger/assets/custody.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/protection.h"
#include "ledger/trade/lending.pb.h"
#include "ledger/trade/reported_version.pb.h"

namespace circula::ledger {
namespace {

std::optional<ReceivedData> received_by_purchase(Execution& execution, const ShortId& id) {
  const auto licence = execution.read<proto::LicenceState>(licence_key(id));
  const auto contract = execution.read<proto::ContractState>(contract_key(id));
  // Starting a delivery sets its mode, which survives rejection and termination.
  const auto has_started = [](const auto& milestone) {
    return milestone.mode() != proto::DELIVERY_MODE_UNSPECIFIED;
  };
  if (!licence || !contract || std::ranges::none_of(contract->milestones(), has_started)) return std::nullopt;
  const proto::CustodyState custody = custody_of(execution, id, licence->licensee());
  const Seconds to_s = licence->terms().to_s();
  return ReceivedData{
      .subject = licence_key(id),
      .provider = licence->licensor(),
      .recipient = licence->licensee(),
      .title = short_id(licence->product()),
      .version = licence->product_version(),
      .received_s = std::max({custody.received_at_s(), contract->signed_at_s(), licence->terms().from_s()}),
      .ends_s =
          licence->status() == proto::LICENCE_STATUS_TERMINATED ? std::min(custody.ended_at_s(), to_s) : to_s,
      .retention_days = licence->terms().retention_days()};
}

std::optional<ReceivedData> received_by_report(Execution& execution, const ShortId& id) {
  const auto contract = execution.read<proto::ContractState>(contract_key(id));
  if (!contract || !contract->exchange().empty()) return std::nullopt;
  const auto pinned = execution.read<proto::ReportedVersionState>(reported_version_key(id));
  return ReceivedData{.subject = contract_key(id),
                      .provider = contract->seller(),
                      .recipient = contract->buyer(),
                      .title = short_id(contract->product()),
                      .version = pinned ? pinned->product_version() : 0,
                      .received_s = contract->signed_at_s()};
}

std::optional<ReceivedData> received_by_grant(Execution& execution, const ShortId& id) {
  const auto grant = execution.read<proto::GrantState>(grant_key(id));
  if (!grant) return std::nullopt;
  const proto::LicenceTerms& terms = grant->terms();
  const Seconds ends_s =
      grant->ended_at_s() != 0 ? std::min(grant->ended_at_s(), terms.to_s()) : terms.to_s();
  if (std::min(ends_s, execution.time_s()) < terms.from_s()) return std::nullopt;
  const proto::CustodyState custody = custody_of(execution, id, grant->licensee());
  return ReceivedData{.subject = grant_key(id),
                      .provider = grant->licensor(),
                      .recipient = grant->licensee(),
                      .title = short_id(grant->subject()),
                      .received_s = std::max(custody.received_at_s(), terms.from_s()),
                      .ends_s = ends_s,
                      .retention_days = terms.retention_days()};
}

}  // namespace

Target ReceivedData::target() const {
  if (version != 0) return Target::at_version(title, version);
  return kind_of(subject) == SubjectKind::kGrant ? Target::title(title) : Target::newest(title);
}

std::optional<ReceivedData> received_under(Execution& execution, const SubjectKey& key) {
  const auto id = crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1));
  if (!id) return std::nullopt;
  switch (kind_of(key)) {
    case SubjectKind::kLicence:
      return received_by_purchase(execution, *id);
    case SubjectKind::kContract:
      return received_by_report(execution, *id);
    case SubjectKind::kGrant:
      return received_by_grant(execution, *id);
    default:
      return std::nullopt;
  }
}

bool includes_title(Execution& execution, const ReceivedData& data, const ShortId& title) {
  return data.title == title || std::ranges::count(upstream_titles(execution, data.target()), title) != 0 ||
         std::ranges::count(protection_of(execution, data.title, data.version).assets(), title.text()) != 0;
}

std::string received_title(Execution& execution, const ReceivedData& data) {
  return object_text(execution.exists(product_key(data.title)) ? ObjectKind::kProduct : ObjectKind::kAsset,
                     data.title);
}

}  // namespace circula::ledger
