#include "ledger/assets/adoption.h"

#include <algorithm>
#include <set>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/replaced_exchange.h"

namespace circula::ledger {
namespace {

// An ended title still competes if adopting its data again would shed a revocation, an objection or a licence.
bool competes_with_adoption(Execution& execution, const Registered& other) {
  if (!is_title_over(execution, other) || other.status() == proto::ASSET_STATUS_REVOKED) return true;
  const proto::TitleState title = title_of(execution, other);
  return !title.objections().empty() ||
         std::ranges::any_of(title.lent(), [&](const proto::LentRight& licence) {
           return execution.time_s() < licence.to_s();
         });
}

// An adopting exchange could otherwise refuse a renewal, and return the data to an owner that has sold or forfeited it.
bool was_held_by_others(Execution& execution, const ShortId& title, const std::set<std::string>& parties) {
  return std::ranges::any_of(kRightKinds, [&](proto::RightKind right) {
    const proto::RightState table = right_table(execution, title, right);
    return std::ranges::any_of(table.holders(),
                               [&](const proto::Holder& holder) { return !parties.contains(holder.oid()); });
  });
}

SubjectKey objected_key(const std::string& digest) {
  return unique_key("objected", Digest::from(crypto::as_bytes(digest)));
}

Error requires_registrar(const SubjectKey& other) {
  return error(Code::E_DUP_CONTENT,
               UserMessage("{} covers the same data; apply to a registrar with `circula submit title apply`",
                           shown_key(other)),
               "adopt.description.content");
}

}  // namespace

void prevent_adoption(Execution& execution, const Registered& refused) {
  if (!execution.rules().has(Feature::kStrictAdoption) || refused.asset() == nullptr) return;
  const SubjectKey key = objected_key(refused.asset()->description().content().digest());
  if (!execution.exists(key)) take_unique(execution, key, refused.key());
}

Result<void> check_adoption(Execution& execution, const proto::TitleAdoption& body) {
  if (!execution.rules().has(Feature::kStrictAdoption)) return {};
  CIRCULA_TRY(check_not_replaced(execution, execution.author_oid(), "author"));
  std::set<std::string> parties{body.applicant()};
  for (const auto* table : {&body.holding(), &body.use(), &body.operation()}) {
    for (const proto::Holder& holder : *table) parties.insert(holder.oid());
  }
  for (const ShortId& id : listed_titles(execution, body.description().content().digest())) {
    const auto other = read_registered(execution, id);
    if (!other || (!competes_with_adoption(execution, *other) && !was_held_by_others(execution, id, parties)))
      continue;
    return requires_registrar(other->key());
  }
  if (const auto mark =
          execution.read<proto::UniqueState>(objected_key(body.description().content().digest())))
    return requires_registrar(mark->subject());
  for (const std::string& party : parties) {
    CIRCULA_TRY(require_for_grade(execution, party, body.description().grade(), "signers"));
  }
  return {};
}

}  // namespace circula::ledger
