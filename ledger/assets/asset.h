// Record 6 ASSET_REGISTER: an organisation applies for the registration of data.
//
// applied -> notice -> certified -> revoked, or refused before it is certified; record 8 makes these steps
// (certificate.h). Each right that an organisation holds is an open item, until the certificate is revoked.
//
// Invariants: 1. no core data, and no certified personal data without a lawful basis; 2. an unsalted content digest
// belongs to one asset that is neither refused nor revoked, but for derived assets; 3. each source that is
// an asset was certified and in force, and open to the applicant, when it was named.
#pragma once

#include <string>

#include "ledger/assets/asset.pb.h"
#include "ledger/assets/title.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kAssetFamily;

inline constexpr std::uint16_t kEffectAssetRegistered = 601;

inline constexpr std::uint32_t kGradeImportant = 5;
inline constexpr std::uint32_t kGradeCore = 6;

// Accepts the printed code of a standard, such as "GB/T 36344-2018" or "ISO/IEC 25012".
[[nodiscard]] Result<void> check_standard(const std::string& code, const std::string& field);
// What a description alone decides.
[[nodiscard]] Result<void> check_asset_description(std::uint32_t rules,
                                                   const proto::AssetDescription& description);
// The texts of the national application form, which has less room, where they are new. E_FORMAT.
[[nodiscard]] Result<void> check_form_texts(const proto::AssetDescription& before,
                                            const proto::AssetDescription& description);
// Whether any of it was published by others.
[[nodiscard]] bool has_published_source(const proto::AssetDescription& description);
// Refuses core data and, before rules 3, personal data: E_CORE_DATA, E_NO_BASIS.
[[nodiscard]] Result<void> check_registrable(const Execution& execution,
                                             const proto::AssetDescription& description);
// Each source is in force and open to the applicant, and not classified higher: E_SOURCE, E_GRADE_LOWERED.
[[nodiscard]] Result<void> check_sources(Execution& execution, const proto::AssetDescription& description,
                                         const std::string& applicant);
// The author applies for what is described. `title`: what the application says beside it, since rules 2.
// REQUIRES: check_asset_description(), and the signatures.
[[nodiscard]] Result<void> apply_for(Execution& execution, const proto::AssetDescription& description,
                                     const proto::TitleState& title);

// Anonymised data is no personal information any longer; de-identified data still is.
[[nodiscard]] bool is_impersonal(proto::PersonalInformation held);

// What an organisation must sign with to deal with data of this grade: its cdo, for important data also an
// officer; E_POLICY otherwise.
[[nodiscard]] Result<void> require_for_grade(Execution& execution, std::string_view oid, std::uint32_t grade,
                                             std::string_view field);

}  // namespace circula::ledger
