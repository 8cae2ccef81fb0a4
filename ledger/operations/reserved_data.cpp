#include "ledger/operations/reserved_data.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/pledged_shares.h"
#include "ledger/assets/title.h"
#include "ledger/attestations/overruling.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/precedence.h"
#include "ledger/operations/operation.pb.h"

namespace circula::ledger {
namespace {

SubjectKey reservation_key(const std::string& digest) {
  return reserved_key(Digest::from(crypto::as_bytes(digest)));
}

proto::ReservedState reservation_of(Execution& execution, const std::string& digest) {
  if (digest.empty()) return {};
  return execution.read<proto::ReservedState>(reservation_key(digest)).value_or(proto::ReservedState());
}

Registered reserving_title(Execution& execution, const proto::ReservedState& state) {
  return must(read_registered(execution, short_id(state.asset())));
}

// The unrevoked added title that keeps the data reserved.
std::optional<Registered> unrevoked_resource(Execution& execution, const std::string& digest) {
  const proto::ReservedState state = reservation_of(execution, digest);
  if (state.asset().empty()) return std::nullopt;
  if (auto first = reserving_title(execution, state); first.status() != proto::ASSET_STATUS_REVOKED)
    return first;
  for (const ShortId& id : listed_titles(execution, digest)) {
    if (!operated_title(execution, id)) continue;
    if (auto title = read_registered(execution, id); title->status() != proto::ASSET_STATUS_REVOKED)
      return title;
  }
  return std::nullopt;
}

bool has_reserving_applicant(Execution& execution, const proto::ReservedState& state,
                             const Registered& asset) {
  const proto::TitleState own = title_of(execution, asset);
  const proto::TitleState reserving = title_of(execution, reserving_title(execution, state));
  return std::ranges::find_first_of(own.applicants(), reserving.applicants()) != own.applicants().end();
}

// Adds the applicants of the data's added titles, so that choosing parties elsewhere does not pass a bar to another regulator.
std::set<std::string> with_reserving_applicants(Execution& execution, const std::string& digest,
                                                std::set<std::string> parties) {
  const auto add_applicants = [&](const Registered& added) {
    const proto::TitleState title = title_of(execution, added);
    for (const std::string& oid : title.applicants()) {
      if (!is_regulator(execution, oid)) parties.insert(oid);
    }
  };
  add_applicants(reserving_title(execution, reservation_of(execution, digest)));
  for (const ShortId& id : listed_titles(execution, digest)) {
    if (operated_title(execution, id)) add_applicants(must(read_registered(execution, id)));
  }
  return parties;
}

bool is_closed_to(Execution& execution, const std::string& digest, const Registered* application) {
  const auto resource = unrevoked_resource(execution, digest);
  if (application == nullptr) return resource.has_value();
  if (has_reserving_applicant(execution, reservation_of(execution, digest), *application)) return true;
  const std::int64_t published_s = must(application->asset()).notice_from_s();
  return resource && (published_s == 0 || published_s >= must(resource->asset()).notice_from_s());
}

}  // namespace

std::set<std::string> digest_with_groups(Execution& execution, const std::string& digest) {
  std::set<std::string> digests{digest};
  for (const ShortId& id : listed_titles(execution, digest)) {
    const Registered listed = must(read_registered(execution, id));
    const proto::TitleState title = title_of(execution, listed);
    if (title.data() == digest && listed.status() != proto::ASSET_STATUS_REVOKED)
      digests.insert(title.grouped());
  }
  return digests;
}

std::set<std::string> digest_with_groups(Execution& execution, const Registered& asset) {
  const proto::TitleState title = title_of(execution, asset);
  std::set<std::string> digests = digest_with_groups(execution, title.data());
  digests.insert(title.grouped());
  return digests;
}

bool has_reserved_data(Execution& execution, const Registered& asset) {
  for (const std::string& digest : digest_with_groups(execution, asset)) {
    const proto::ReservedState state = reservation_of(execution, digest);
    if (state.asset().empty()) continue;
    if (!state.regulators().empty() || has_reserving_applicant(execution, state, asset) ||
        unrevoked_resource(execution, digest))
      return true;
  }
  return false;
}

bool has_barred_data(Execution& execution, const Registered& asset) {
  return std::ranges::any_of(digest_with_groups(execution, asset), [&](const std::string& digest) {
    return !reservation_of(execution, digest).regulators().empty();
  });
}

Result<void> check_unpledged(Execution& execution, const Registered& asset, const std::string& field) {
  if (open_pledges(execution, asset.id()).pledges().empty()) return {};
  return error(
      Code::E_ENCUMBERED,
      UserMessage("{} is pledged; its lenders must release their pledges first", shown_key(asset.key())),
      field);
}

Result<void> require_reservation_consent(Execution& execution, const Registered& asset,
                                         const std::string& field) {
  CIRCULA_TRY(check_unpledged(execution, asset, field));
  CIRCULA_TRY(execution.permit(Action::kLicense, Target::title(asset.id()), field));
  const proto::TitleState title = title_of(execution, asset);
  for (const auto right : {proto::RIGHT_KIND_OPERATION, proto::RIGHT_KIND_USE, proto::RIGHT_KIND_HOLDING}) {
    if (has_right(title, right))
      return require_holders(execution, asset.id(), right, asset.grade(), kExecutive, field,
                             kHolderQuorumPpm);
  }
  return {};
}

Result<void> check_private_title(Execution& execution, const std::string& digest,
                                 const Registered* application) {
  const proto::ReservedState state = reservation_of(execution, digest);
  if (state.asset().empty()) return {};
  if (is_closed_to(execution, digest, application))
    return error(Code::E_PUBLIC_ASSET,
                 "the data is reserved for authorised operation; only a department can apply for a title "
                 "to it, with the class public");
  for (const std::string& regulator : state.regulators()) {
    const auto approves = [&](const Signer& signer) {
      return (signer.oid == regulator ? is_regulator(execution, regulator)
                                      : outranks(execution, signer.oid, regulator)) &&
             execution.require(signer.oid, kExecutive, "signers").has_value();
    };
    if (std::ranges::none_of(execution.signers(), approves))
      return error(
          Code::E_PUBLIC_ASSET,
          UserMessage(
              "{} stopped an earlier use of this data; that regulator or a superior one must also sign",
              regulator));
  }
  return {};
}

Result<void> reserve_data(Execution& execution, const Registered& asset, const std::string& operation_id) {
  const proto::OperationState operation = operation_of(execution, operation_id);
  const proto::TitleState title = title_of(execution, asset);
  for (const std::string& digest : digest_with_groups(execution, asset)) {
    proto::ReservedState state = reservation_of(execution, digest);
    const bool is_own = digest == title.data();
    if (!is_own && state.regulators().empty()) continue;
    for (const std::string& regulator : state.regulators()) {
      CIRCULA_TRY(require_overruling(
          execution, regulator,
          with_reserving_applicants(execution, digest, {operation.department(), operation.operator_()})));
      mark_reversal(execution, regulator, reservation_key(digest));
      mark_reversal(execution, regulator, operation_key(short_id(operation_id)));
    }
    state.clear_regulators();
    if (is_own)
      state.set_asset(std::string(unrevoked_resource(execution, digest).value_or(asset).id().text()));
    execution.change(reservation_key(digest), kEffectReserved, state, state);
  }
  return {};
}

bool bar_reserved_data(Execution& execution, const Registered& asset) {
  const std::string digest = title_of(execution, asset).data();
  proto::ReservedState state = reservation_of(execution, digest);
  if (std::ranges::count(state.regulators(), execution.author_oid()) != 0 ||
      !check_not_reversed(execution, reservation_key(digest)))
    return false;
  state.add_regulators(execution.author_oid());
  execution.change(reservation_key(digest), kEffectReserved, state, state);
  return true;
}

}  // namespace circula::ledger
