// The identity and the content rules of a catalogue entry. Pure functions, which clients can run before signing.
#pragma once

#include "ledger/sharing/catalogue.pb.h"
#include "ledger/values/feature.h"
#include "ledger/values/object_id.h"

namespace circula::ledger {

inline constexpr std::size_t kCatalogueContentBytesMax = 7'500;  // a subject holds two
inline constexpr std::size_t kCatalogueCodeBytesMax = 200;
inline constexpr std::size_t kCatalogueNameBytesMax = 300;
inline constexpr std::size_t kCatalogueSummaryBytesMax = 4'000;
inline constexpr std::size_t kCatalogueItemBytesMax = 700;
inline constexpr std::size_t kCatalogueKeywordBytesMax = 100;
inline constexpr std::size_t kCatalogueLabelBytesMax = 200;      // format and coverage
inline constexpr std::size_t kCatalogueGroundsBytesMax = 1'000;  // conditions and legal basis
inline constexpr int kCatalogueListMax = 64;                     // data items, and keywords

// The first 16 bytes of SHA-256("circula/v1/catalogue/<provider>/<code>").
[[nodiscard]] ObjectId catalogue_entry_id(std::string_view provider, std::string_view code);

// All faults, in field order. Their fields are relative to the content; a fault of its total size has none.
[[nodiscard]] std::vector<Error> catalogue_content_faults(
    const proto::CatalogueContent& content, std::uint32_t rules = first_rules(Feature::kSharing));

[[nodiscard]] inline bool is_shareable(const proto::CatalogueContent& content) {
  return content.attribute() == proto::SHARING_ATTRIBUTE_UNCONDITIONAL ||
         content.attribute() == proto::SHARING_ATTRIBUTE_CONDITIONAL;
}

[[nodiscard]] inline bool awaits_review(const proto::CatalogueState& entry) {
  return entry.has_review() && entry.review().reviewed_at_s() == 0;
}

// At least one, ascending: E_FORMAT.
[[nodiscard]] Result<void> check_sharing_modes(const google::protobuf::RepeatedField<int>& modes,
                                               const std::string& field);

}  // namespace circula::ledger
