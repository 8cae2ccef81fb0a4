// Record 6 ASSET_REGISTER, version 2: several apply together, and say what gives them their rights.
#include <algorithm>

#include "crypto/utf8.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/title.h"
#include "ledger/assets/title_records.h"
#include "ledger/members/identity.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

// Of the national application form.
constexpr std::size_t kTitleCharactersMax = 40;
constexpr std::size_t kSummaryCharactersMax = 400;
constexpr std::size_t kRestrictionsBytesMax = 400;
constexpr int kApplicantsMax = 16;

// REQUIRES: UTF-8.
std::size_t characters(std::string_view text) {
  return static_cast<std::size_t>(
      std::ranges::count_if(text, [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }));
}

Result<void> check_list(const google::protobuf::RepeatedPtrField<std::string>& oids,
                        const std::string& field) {
  if (oids.size() > kApplicantsMax)
    return error(Code::E_LIMIT, UserMessage("at most 16 organisations are allowed, not {}", oids.size()),
                 field);
  if (std::ranges::adjacent_find(oids, std::greater_equal<>()) == oids.end()) return {};
  return error(Code::E_FORMAT, "organisations must be in ascending order, without duplicates", field);
}

// Right O is what others earn by: it needs more than having the data.
Result<void> check_source(const proto::TitleApplication& body) {
  const auto& claimed = body.description().rights_claimed();
  const bool operates =
      std::ranges::find(claimed, static_cast<int>(proto::RIGHT_KIND_OPERATION)) != claimed.end();
  switch (body.basis()) {
    case proto::TITLE_BASIS_OWN:
      if (!operates || !has_published_source(body.description())) return {};
      return error(Code::E_RIGHT_SOURCE,
                   "data published by others cannot be claimed as your own; use the basis \"published\" or "
                   "\"derived\"",
                   "basis");
    case proto::TITLE_BASIS_AGREEMENT:
    case proto::TITLE_BASIS_DERIVED:
      return {};
    case proto::TITLE_BASIS_PUBLISHED:
      if (!operates || body.replaces_nothing()) return {};
      return error(
          Code::E_RIGHT_SOURCE,
          "right O to published data requires a declaration that its products do not replace the source's",
          "replaces_nothing");
    case proto::TITLE_BASIS_FUSED:
      if (!operates || !body.partners().empty()) return {};
      return error(Code::E_RIGHT_SOURCE,
                   "right O to fused data requires the other contributors to sign as partners", "partners");
    case proto::TITLE_BASIS_ENTRUSTED:
      return error(Code::E_RIGHT_SOURCE,
                   "storing or processing data for another party confers no rights to it", "basis");
    default:
      return error(Code::E_FORMAT, "the application requires a basis for the rights", "basis");
  }
}

Result<void> check_form(const Execution& execution, const proto::TitleApplication& body) {
  if (auto good = check_asset_description(execution.rules().number(), body.description()); !good) return good;
  if (auto good = check_form_texts({}, body.description()); !good) return good;
  if (auto good = check_list(body.applicants(), "applicants"); !good) return good;
  if (std::ranges::find(body.applicants(), execution.author_oid()) == body.applicants().end())
    return error(Code::E_FORMAT, "the author must be one of the applicants", "applicants");
  if (auto good = check_list(body.partners(), "partners"); !good) return good;
  if (!body.partners().empty() && body.basis() != proto::TITLE_BASIS_FUSED)
    return error(Code::E_FORMAT, "partners are allowed only for fused data", "partners");
  for (const std::string& partner : body.partners()) {
    if (std::ranges::find(body.applicants(), partner) != body.applicants().end())
      return error(Code::E_FORMAT, UserMessage("{} cannot be both an applicant and a partner", partner),
                   "partners");
  }
  return check_text(execution.rules().number(), body.restrictions(), kRestrictionsBytesMax, "restrictions");
}

Result<void> require_all(Execution& execution, const proto::TitleApplication& body) {
  for (const std::string& applicant : body.applicants()) {
    if (auto active = active_organisation(execution, applicant, "applicants"); !active) return active.error();
  }
  for (const std::string& applicant : body.applicants()) {
    if (auto signed_by = require_for_grade(execution, applicant, body.description().grade(), "applicants");
        !signed_by)
      return signed_by;
  }
  return require_each(execution, {body.partners().begin(), body.partners().end()}, kExecutive, "partners",
                      Code::E_POLICY);
}

}  // namespace

Result<void> check_form_texts(const proto::AssetDescription& before,
                              const proto::AssetDescription& description) {
  if (description.title() != before.title() && characters(description.title()) > kTitleCharactersMax)
    return error(
        Code::E_FORMAT,
        UserMessage("the name must be at most 40 characters, not {}", characters(description.title())),
        "description.title");
  if (description.summary() != before.summary() && characters(description.summary()) > kSummaryCharactersMax)
    return error(
        Code::E_FORMAT,
        UserMessage("the summary must be at most 400 characters, not {}", characters(description.summary())),
        "description.summary");
  return {};
}

Result<void> apply_for_title(Execution& execution, const proto::TitleApplication& body) {
  if (auto good = check_form(execution, body); !good) return good;
  if (auto signed_by = require_all(execution, body); !signed_by) return signed_by;
  if (auto good = check_source(body); !good) return good;
  proto::TitleState title = applied_title(execution, execution.author_oid());
  *title.mutable_applicants() = body.applicants();
  title.set_basis(body.basis());
  title.set_restrictions(body.restrictions());
  return apply_for(execution, body.description(), title);
}

}  // namespace circula::ledger
