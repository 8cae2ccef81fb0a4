#include "node/views/organisation_names_view.h"

#include <re2/re2.h>
#include <algorithm>
#include <boost/algorithm/string/join.hpp>

#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/members/organisation.h"
#include "node/imports/plan.h"
#include "node/runtime/text_form.h"

namespace circula::node::views {
namespace {

// A branch's name continues after the legal form.
std::string name_stem(std::string form) {
  static const RE2 punctuation("\\pP"),
      legal_form("(股份|有限|公司).*|(CO|COMPANY)?(LTD|LIMITED|INC|LLC|CORP|CORPORATION)$");
  RE2::GlobalReplace(&form, punctuation, "");
  RE2::Replace(&form, legal_form, "");
  return form;
}

std::string name_rows(const std::string& form) { return 'o' + name_stem(form) + '\0' + form + '\0'; }

}  // namespace

ledger::Result<void> OrganisationNamesView::note(const Change& change, ledger::WriteBehind& rows) {
  const auto add = [&](const ledger::proto::OrgProfile& profile) {
    const std::string row = name_rows(one_form(profile.name())) + change.key.substr(change.key.find('/') + 1);
    rows.publish(crypto::as_bytes(row), {});
  };
  add(change.fields<ledger::proto::OrgState>().profile());
  return change.each_new_effect([&](const ledger::HistoryRow& row) {
    const auto effect = ledger::decode_effect(row.effect);
    if (!effect) return;
    if (ledger::proto::OrgRegistered registered;
        effect->type == ledger::kEffectOrgRegistered && registered.ParseFromString(effect->fields))
      add(registered.profile());
    if (ledger::proto::OrgUpdated updated;
        effect->type == ledger::kEffectOrgUpdated && updated.ParseFromString(effect->fields))
      add(updated.profile());
  });
}

ledger::Result<std::string> named_organisations(const ledger::WriteBehind& rows, std::string_view key) {
  constexpr std::size_t kCodesMax = 3, kRowsMax = 100, kStemBytesMin = 6;
  const std::string form(key.substr(key.find('/') + 1));
  const std::string prefix = key.starts_with(imports::kNamedPrefix) ? name_rows(form) : 'o' + name_stem(form);
  if (key.starts_with(imports::kSimilarPrefix) && prefix.size() <= kStemBytesMin) return std::string();
  std::vector<std::string> codes;
  std::size_t seen = 0;
  const auto add = [&](ledger::ByteView row, ledger::ByteView) {
    const std::string_view text = crypto::as_text(row), oid = text.substr(text.rfind('\0') + 1);
    if (!std::ranges::contains(codes, oid)) codes.emplace_back(oid);
    return codes.size() < kCodesMax && ++seen < kRowsMax;
  };
  CIRCULA_TRY(
      rows.scan(ledger::KeyRange::prefix(crypto::as_bytes(prefix)), ledger::Direction::kForward, add));
  return boost::join(codes, " ");
}

}  // namespace circula::node::views
