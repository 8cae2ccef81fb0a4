#include "ledger/found_chain.h"

#include "ledger/members/chain_family.h"
#include "ledger/members/genesis_switches.h"
#include "ledger/members/identity.h"
#include "ledger/members/quorum.h"
#include "ledger/members/terms.h"
#include "ledger/money/account.h"

namespace circula::ledger {
void found_chain(Execution& execution, const proto::Genesis& genesis) {
  proto::ChainFounded founded;
  proto::ChainState& chain = *founded.mutable_chain();
  chain.set_format(genesis.format());
  chain.set_rules(genesis.rules());
  chain.set_origin(genesis.origin());
  chain.set_clock(genesis.clock());
  chain.set_profile(genesis.profile());
  for (const proto::RecordVersion& entry : genesis.active()) {
    if (!is_genesis_switch(genesis, entry)) *chain.add_active() = entry;
  }
  for (const proto::GenesisOrganisation& organisation : genesis.organisations()) {
    const proto::OrgProfile& profile = organisation.profile();
    if (may_veto(organisation.kinds(), profile.region(), profile.industry()))
      chain.add_regulators(organisation.oid());
  }
  execution.change(config_key("chain"), kEffectChainFounded, founded, chain);

  proto::ParametersSet parameters;
  *parameters.mutable_parameters() = genesis.parameters();
  execution.change(config_key("parameters"), kEffectParametersSet, parameters, genesis.parameters());

  proto::VotersSet voters;
  *voters.mutable_configuration() = genesis.configuration();
  execution.change(config_key("voters"), kEffectVotersSet, voters, genesis.configuration());

  for (const proto::GenesisOrganisation& organisation : genesis.organisations()) {
    found_organisation(execution, organisation);
  }
  for (const proto::SettlementBank& appointed : genesis.settlement_banks()) {
    appoint_bank(execution, appointed);
  }
  if (execution.rules().has(Feature::kTerms)) write_terms(execution, genesis_terms(genesis));
}

}  // namespace circula::ledger
