#include "cli/statements/statement_names.h"

#include <set>

#include "cli/display/known_names.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/chain/withheld_list.h"

namespace circula::cli {

using ledger::ObjectKind;

Result<std::optional<std::string>> StatementNames::look_up(const ProvenStatement& statement,
                                                           const ledger::SubjectKey& key,
                                                           const std::string& id) {
  using Name = std::optional<std::string>;
  if (policy_ == nullptr) {
    const std::string name = names_.recorded(id);
    return name.empty() ? Name() : Name(name);
  }
  const ledger::AskHeight question{statement.proven.proof->height};
  const auto answer = proven_answer(names_.client(), key, question, *policy_);
  if (!answer && answer.error().code == Code::E_WITHHELD) return Name(node::kWithheldMark);
  if (!answer) return answer.error();
  if (!answer->facts.value) return Name();
  // A value that has changed since the statement's checkpoint may have had another name.
  KnownNames known;
  if (!answer->facts.after) known.add_proven(key, answer->facts.value->fields);
  return Name(known.recorded(id));
}

Result<void> StatementNames::add_product(const ProvenStatement& statement, const ledger::ObjectId& id) {
  const std::string hex = crypto::to_hex(id.view());
  const std::string product = ledger::object_text(ObjectKind::kProduct, id);
  const std::string asset = ledger::object_text(ObjectKind::kAsset, id);
  CIRCULA_TRY(const auto of_product, look_up(statement, "product/" + hex, product));
  kinds_[id] = ObjectKind::kProduct;
  recorded_[product] = of_product.value_or("");
  // A refusal does not prove that the product exists.
  if (of_product && *of_product != node::kWithheldMark) return {};
  CIRCULA_TRY(const auto of_asset, look_up(statement, "asset/" + hex, asset));
  if (!of_asset) return {};
  kinds_[id] = ObjectKind::kAsset;
  recorded_[asset] = *of_asset;
  return {};
}

Result<void> StatementNames::add_products(ProvenStatement& statement) {
  for (SheetLine& line : statement.sheet.lines) {
    const auto product = ledger::parse_object_name(line.product);
    if (!product) continue;
    if (!kinds_.contains(product->id)) {
      CIRCULA_TRY(add_product(statement, product->id));
    }
    line.product = ledger::object_text(kind_of(product->id), product->id);
  }
  return {};
}

Result<void> StatementNames::add_organisations(const ProvenStatement& statement) {
  std::set<std::string> oids{statement.sheet.owner, statement.sheet.exchange};
  for (const SheetLine& line : statement.sheet.lines) oids.insert({line.party, line.exchange});
  for (const std::string& oid : oids) {
    if (oid.empty() || recorded_.contains(oid)) continue;
    CIRCULA_TRY(const auto name, look_up(statement, "org/" + oid, oid));
    recorded_[oid] = name.value_or("");
  }
  return {};
}

std::string StatementNames::recorded(const std::string& id) const {
  const auto found = recorded_.find(id);
  return found == recorded_.end() ? std::string() : found->second;
}

std::string StatementNames::described(const std::string& id) const {
  if (std::string alias = names_.display(id); alias != id) return alias;
  const std::string name = recorded(id);
  return name.empty() ? short_id(id) : quoted_text(name) + " (" + short_id(id) + ")";
}

ObjectKind StatementNames::kind_of(const ledger::ObjectId& id) const {
  const auto found = kinds_.find(id);
  return found == kinds_.end() ? ObjectKind::kProduct : found->second;
}

}  // namespace circula::cli
