// The licences that a title has given (record 12), as title/<id> lists them, and what products are made of by one.
//
// A licence that ends in its time ends nothing that was made by it. When it is taken back, what its licensee has made of the
// data is sold no more, until there is another licence. From rules 3, that licence must come from the holders.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "ledger/assets/registered.h"
#include "ledger/assets/title.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

inline constexpr int kLicensedMax = 64;  // licensed inputs of a product, over all its versions

// Adds a licence, and drops those that are over: E_LICENCE_INACTIVE, E_LIMIT.
[[nodiscard]] Result<void> lend(const Execution& execution, proto::TitleState& title,
                                const proto::LentRight& lent, const std::string& field);
// Whether products depend on this current licence, or on one of its expired sublicences.
[[nodiscard]] bool is_licence_used(Execution& execution, const Registered& subject, const std::string& grant);
// Takes a licence back, and all that was passed on from it; their ids, ascending.
[[nodiscard]] std::vector<std::string> take_back(const Execution& execution, proto::TitleState& title,
                                                 const std::string& grant);

// By which the maker may use an input, the cheapest first: E_INPUT_BASIS.
[[nodiscard]] Result<proto::LicensedInput> licensed_input(Execution& execution, const Registered& input,
                                                          const std::string& maker, const std::string& field);
// Records that the maker derives from the input under a purchased licence: E_LICENCE_INACTIVE if it is barred.
[[nodiscard]] Result<proto::LicensedInput> use_purchased_input(Execution& execution, const Registered& input,
                                                               const std::string& maker,
                                                               const std::string& field);
// Bars a buyer that has done so, like a licensee after a revocation. Other buyers stay private.
void bar_buyer(Execution& execution, const ShortId& product, const std::string& buyer);
// Notes with the titles of the inputs that the maker has made something by its licences.
void note_use(Execution& execution, const std::vector<proto::LicensedInput>& inputs,
              const std::string& maker);
// Notes what a version of a product is made of by licence: E_LIMIT.
[[nodiscard]] Result<void> note_licensed(proto::TitleState& title,
                                         const std::vector<proto::LicensedInput>& inputs,
                                         const std::string& field);
// What check_licences_stand() has found about one sale, by input and maker. Upstream products share their licensed inputs.
enum class BarOnInput : std::uint8_t { kUnknown, kNone, kOnUnsoldVersions };
using BarsOnInputs = std::map<std::pair<std::string, std::string>, BarOnInput>;
// Of what is sold, `below` has all that it is made of (16 bytes each): no licence that the product was made by has been taken
// back, unless its maker has some of right U or, from rules 3, its holders can derive from the input. E_LICENCE_INACTIVE.
[[nodiscard]] Result<void> check_licences_stand(Execution& execution, const Registered& product,
                                                const Target& sold, const std::set<std::string>& below,
                                                BarsOnInputs& known, const std::string& field);

}  // namespace circula::ledger
