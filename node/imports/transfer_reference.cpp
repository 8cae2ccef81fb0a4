#include "node/imports/transfer_reference.h"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>

#include "crypto/encoding.h"
#include "ledger/format/subject_key.h"
#include "node/runtime/text_form.h"

namespace circula::node::imports {
namespace {

// Crockford's alphabet has no O, so references cannot overlap.
constexpr std::string_view kReferenceMark = "PO";
constexpr std::size_t kReferenceCharacters = 16;
constexpr std::size_t kReferenceBytes = kReferenceCharacters * 5 / 8;

}  // namespace

std::string transfer_reference(const ledger::ObjectId& payout) {
  return std::string(kReferenceMark) +
         boost::to_upper_copy(crypto::to_base32(payout).substr(0, kReferenceCharacters),
                              std::locale::classic());
}

std::vector<QuotedPayout> quoted_payouts(std::string_view text) {
  std::string form = one_form(text);
  std::erase(form, '-');
  std::vector<QuotedPayout> found;
  for (auto at = form.find(kReferenceMark); at != std::string::npos; at = form.find(kReferenceMark, at + 1)) {
    const std::string start = form.substr(at + kReferenceMark.size(), kReferenceCharacters);
    const auto id =
        crypto::short_id_from_base32(boost::to_lower_copy(start, std::locale::classic()) +
                                     std::string(crypto::kShortIdCharacters - kReferenceCharacters, '0'));
    if (!id) continue;
    const ledger::SubjectKey key = ledger::payout_key(*id);
    QuotedPayout one{transfer_reference(*id),
                     key.substr(0, key.size() - 2 * (ledger::ObjectId::kSize - kReferenceBytes))};
    if (!std::ranges::contains(found, one)) found.push_back(std::move(one));
  }
  return found;
}

}  // namespace circula::node::imports
