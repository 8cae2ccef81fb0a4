#include "ledger/sharing/share_bar.h"

#include "crypto/try.h"
#include "ledger/attestations/overruling.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/precedence.h"
#include "ledger/sharing/share.h"

namespace circula::ledger {
namespace {

SubjectKey bar_key_of(const proto::ShareState& share) {
  return share_bar_key(short_id(share.catalogue()), share.receiver());
}

std::set<std::string> barring_regulators(Execution& execution, const proto::ShareState& share) {
  const auto bar = execution.read<proto::ShareBarState>(bar_key_of(share)).value_or(proto::ShareBarState());
  return {bar.regulators().begin(), bar.regulators().end()};
}

void write_share_bar(Execution& execution, const proto::ShareState& share,
                     const std::set<std::string>& regulators) {
  proto::ShareBarState bar;
  bar.set_provider(share.provider());
  bar.set_receiver(share.receiver());
  for (const std::string& oid : regulators) bar.add_regulators(oid);
  execution.change(bar_key_of(share), kEffectShareBar, bar, bar);
}

}  // namespace

bool is_share_barred(Execution& execution, const proto::ShareState& share) {
  return !barring_regulators(execution, share).empty();
}

Result<bool> bar_share(Execution& execution, const proto::ShareState& share) {
  const std::string& author = execution.author_oid();
  if (author == share.provider() || author == share.receiver()) return false;
  CIRCULA_TRY(check_not_reversed(execution, bar_key_of(share)));
  auto regulators = barring_regulators(execution, share);
  if (!regulators.insert(author).second) return false;
  write_share_bar(execution, share, regulators);
  return true;
}

std::set<std::string> bars_on_grant(Execution& execution, const proto::ShareState& share) {
  auto regulators = barring_regulators(execution, share);
  std::erase_if(regulators, [&](const std::string& oid) {
    return oid != share.decided_by() &&
           can_overrule_for(execution, share.decided_by(), oid, {share.provider(), share.receiver()});
  });
  return regulators;
}

Result<void> require_barring_regulators(Execution& execution, const proto::ShareState& share) {
  const std::string& author = execution.author_oid();
  for (const std::string& oid : bars_on_grant(execution, share)) {
    if (author != share.provider() && !outranks(execution, oid, author)) continue;
    CIRCULA_TRY(require_overruling(execution, oid, {share.provider(), share.receiver()}));
  }
  return {};
}

void lift_share_bars(Execution& execution, const proto::ShareState& share) {
  auto regulators = barring_regulators(execution, share);
  const auto is_overruled = [&](const std::string& oid) {
    return can_overrule_for(execution, execution.author_oid(), oid, {share.provider(), share.receiver()});
  };
  if (std::erase_if(regulators, is_overruled) != 0) write_share_bar(execution, share, regulators);
}

Result<void> lift_all_share_bars(Execution& execution, const proto::ShareState& share) {
  const auto regulators = barring_regulators(execution, share);
  for (const std::string& oid : regulators) {
    CIRCULA_TRY(require_overruling(execution, oid, {share.provider(), share.receiver()}));
    mark_reversal(execution, oid, bar_key_of(share));
  }
  if (!regulators.empty()) write_share_bar(execution, share, {});
  return {};
}

}  // namespace circula::ledger
