// RIGHTS, LICENCE, PRODUCT and REG_ORDER.
#include "ledger/assets/protection.pb.h"
#include "ledger/assets/reg_order.pb.h"
#include "ledger/trade/lending.pb.h"
#include "ledger/trade/purchased_licence.pb.h"
#include "tests/adversary/move.h"

namespace circula::ledger::testing {
namespace {

template <class Operation>
void rights_give(Turn& t, Operation& op) {
  op.set_subject(t.id);
  op.set_right(t.one_of({proto::RIGHT_KIND_HOLDING, proto::RIGHT_KIND_USE, proto::RIGHT_KIND_OPERATION}));
  const Ids holders = t.holders(t.id, "HUO"[op.right() - 1]);
  op.set_from(t.signer(t.among(holders)));
  op.set_ppm(t.one_of({1U, 400'000U, 1'000'000U}));
  proto::Holder& recipient = *op.add_to();
  recipient.set_oid(
      t.signer(std::is_same_v<Operation, proto::RightsSurrender> ? t.among(holders) : t.trader()));
  recipient.set_ppm(op.ppm());
  if (!t.one_in(3)) t.signer(t.registration(t.id).registrar());
}

void licence_grant(Turn& t, proto::LicenceGrant& op) {
  const auto title = t.read<proto::TitleState>("title", t.id);
  proto::LicenceTerms& terms = *op.mutable_terms();
  op.set_royalty_ppm(t.one_of({0U, 50'000U, 200'000U, 200'000U}));
  if (!title.lent().empty() && t.one_in(2)) {
    op.set_grant(title.lent(static_cast<int>(t.world.draw.below(title.lent_size()))).grant());
    const auto parent = t.read<proto::GrantState>("grant", op.grant());
    t.signer(parent.licensee());
    terms = parent.terms();
    terms.mutable_acts()->Truncate(1);
    terms.set_onward_depth(0);
  } else {
    op.set_subject(t.id);
    t.holders_sign(t.id);
    terms = t.licence_terms();
    if (t.one_in(3)) terms.set_exclusivity(t.one_of({proto::EXCLUSIVITY_SOLE, proto::EXCLUSIVITY_EXCLUSIVE}));
    terms.set_onward_depth(t.one_of({0U, 1U}));
    if (terms.onward_depth() != 0) terms.add_acts(proto::LICENCE_ACT_SUBLICENSE);
  }
  op.set_licensee(t.signer(t.trader()));
  t.honest_if(std::ranges::count(t.attempt.signers, op.licensee()) == 1);
  if (t.one_in(3)) t.signer(t.named({"arbitrator"}));
}

void licence_revoke(Turn& t, proto::LicenceRevoke& op) {
  const auto grant = t.read<proto::GrantState>("grant", t.id);
  t.signer(t.one_in(3) ? grant.licensee() : grant.licensor());
  if (!t.cheats() && t.one_in(2)) t.signer(t.one_in(2) ? t.regulator() : t.named({"arbitrator"}));
  op.set_grant(t.id);
  op.set_reason("ended early");
}

template <class Operation>
void by_buyer(Turn& t, Operation& op) {
  t.signer(t.read<proto::LicenceState>("licence", t.id).licensee());
  op.set_contract(t.id);
  if constexpr (requires { op.reason(); }) op.set_reason("ended early");
}

// An honest maker builds on a product or on licensed data only with a licence.
proto::ProductDescription made_of(Turn& t, const std::string& title) {
  proto::ProductDescription made;
  made.set_kind(proto::PRODUCT_KIND_DATASET);
  made.set_title(fmt::format("Product {}", t.world.serial()));
  *made.mutable_process() = t.new_digest();
  made.set_grade(2);
  made.set_personal_information(proto::PERSONAL_INFORMATION_NONE);
  made.set_unit(proto::PRODUCT_UNIT_FILE);
  if (t.world.chain.ledger().rules().has(Feature::kDescribedProducts) && t.one_in(12)) return made;
  std::set<std::string> inputs{title};
  if (t.one_in(4)) inputs.insert(t.world.pick("title"));
  for (const std::string& id : inputs) {
    proto::ProductInput& input = *made.add_inputs();
    input.set_subject(id);
    input.set_weight_ppm(1'000);
    if (const auto protection = t.read<proto::ProtectionState>("protection", id);
        !protection.assets().empty() && !t.one_in(3))
      made.set_personal_information(protection.personal_information());
    if (const std::uint32_t versions = t.registration(id).versions(); versions != 0)
      input.set_version(static_cast<std::uint32_t>(t.world.draw.between(1, versions)));
    const bool holds = std::ranges::count(t.holders(id, 'U'), t.attempt.signers.front()) != 0;
    input.set_basis(holds ? proto::INPUT_BASIS_RIGHT : proto::INPUT_BASIS_LICENCE);
    if (t.one_in(4))
      input.set_basis(
          t.one_of({proto::INPUT_BASIS_RIGHT, proto::INPUT_BASIS_LICENCE, proto::INPUT_BASIS_OWN}));
    t.honest_if(input.basis() == proto::INPUT_BASIS_LICENCE ||
                (input.version() == 0 && t.read<proto::TitleState>("title", id).lent().empty()));
  }
  return made;
}

// Holders of right U, licensees and buyers.
Ids users_of(Turn& t, const std::string& id) {
  Ids users = t.holders(id, 'U');
  const auto title = t.read<proto::TitleState>("title", id);
  for (const proto::LentRight& lent : title.lent()) users.push_back(lent.licensee());
  for (const std::string& contract : t.world.objects("licence")) {
    const auto bought = t.read<proto::LicenceState>("licence", contract);
    if (bought.product() == id) users.push_back(bought.licensee());
  }
  return users;
}

void product_register(Turn& t, proto::ProductRegister& op) {
  t.signer(t.one_in(4) ? t.trader() : t.among(users_of(t, t.id)));
  *op.mutable_description() = made_of(t, t.id);
}

template <class Operation>
void by_maker(Turn& t, Operation& op) {
  t.signer(t.registration(t.id).maker());
  t.holders_sign(t.id);
  t.honest_if(!t.is_contested(t.id));
  op.set_product(t.id);
}

void product_version(Turn& t, proto::ProductVersion& op) {
  by_maker(t, op);
  op.set_version(t.registration(t.id).versions() + 1);
  // A few draws for an input that the maker may use.
  std::string input = t.world.pick("title");
  for (int count = 0;
       count < 4 && (input == t.id || std::ranges::count(users_of(t, input), t.attempt.signers.front()) == 0);
       ++count)
    input = t.world.pick("title");
  *op.mutable_description() = made_of(t, input);
  t.honest_if(t.agreement_of(t.id).empty());  // new inputs would require new terms
}

void freeze_target(Turn& t, proto::RegFreeze& op) {
  t.signer(t.regulator());
  op.set_reason("under investigation");
  *op.mutable_document() = t.new_digest();
  if (t.one_in(2)) {
    op.set_subject(t.id);
    if (t.one_in(4)) op.set_data(t.read<proto::TitleState>("title", t.id).data());
    op.set_with_products(t.one_in(2));
    return;
  }
  const std::string owner = t.one_in(4) ? t.anybody() : t.among(t.world.coalition());
  t.honest_if(t.world.colludes(owner));
  op.set_organisation(owner);
  if (t.one_in(2)) {
    op.mutable_account()->set_oid(owner);
    op.mutable_account()->set_exchange(t.exchange());
    op.mutable_account()->set_currency(t.currency());
  }
}

void freeze_lift(Turn& t, proto::RegUnfreeze& op) {
  t.signer(t.regulator());
  op.set_reg_order(t.id);
  op.set_reason("investigation closed");
}

}  // namespace

Moves rights_moves() {
  return {
      {"RIGHTS 1 transfer", "title", 6, rights_give<proto::RightsTransfer>},
      {"RIGHTS 1 surrender", "title", 6, rights_give<proto::RightsSurrender>},
      {"LICENCE 1 grant", "title", 8, licence_grant},
      {"LICENCE 1 revoke", "grant", 4, licence_revoke},
      {"LICENCE 2 end", "licence", 2, by_buyer<proto::LicenceEnd>},
      {"LICENCE 2 claim", "licence", 2, by_buyer<proto::LicenceClaim>},
      {"PRODUCT 1 register", "title", 3, product_register},
      {"PRODUCT 1 version", "product", 10, product_version},
      {"PRODUCT 1 retire", "product", 2, by_maker<proto::ProductRetire>},
      {"REG_ORDER 1 freeze", "title", 4, freeze_target},
      {"REG_ORDER 1 unfreeze", "reg_order", 4, freeze_lift},

  };
}

}  // namespace circula::ledger::testing
