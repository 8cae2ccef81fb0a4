#include "ledger/chain_context.h"

#include "crypto/try.h"
#include "ledger/format/membership.h"

namespace circula::ledger {
namespace {

// What a decision of the members has made; none has yet, when it is not there.
template <class Fields>
Result<Fields> read_if_there(BlockState& state, std::string_view name) {
  return state.subject(config_key(name)) ? read_config<Fields>(state, name) : Result<Fields>(Fields());
}

}  // namespace

Result<ChainContext> read_chain_context(BlockState& state, const Genesis& genesis, const Rules& rules) {
  auto chain = read_config<proto::ChainState>(state, "chain");
  if (!chain) return chain.error();
  auto parameters = read_config<proto::Parameters>(state, "parameters");
  if (!parameters) return parameters.error();
  auto codes = read_if_there<proto::AddedCodes>(state, "codes");
  if (!codes) return codes.error();
  auto stops = read_if_there<proto::Stops>(state, "stops");
  if (!stops) return stops.error();
  CIRCULA_TRY(auto outage, read_if_there<proto::Outage>(state, "outage"));
  return ChainContext{.rules = rules,
                      .chain_id = genesis.chain_id(),
                      .chain = std::move(*chain),
                      .parameters = std::move(*parameters),
                      .genesis = genesis.message(),
                      .codes = CodeBook(rules.number(), std::move(*codes)),
                      .stops = std::move(*stops),
                      .outage = std::move(outage)};
}

Result<ChainContext> read_current_context(BlockState& state, const Genesis& genesis, const RuleBook& book,
                                          std::uint64_t time_ms) {
  CIRCULA_TRY(const auto voters, read_config<proto::Configuration>(state, "voters"));
  const Rules* rules = book.find(rules_of(voters));
  if (rules == nullptr)
    return error(Code::E_FORMAT_VERSION, UserMessage("unknown rules version {}", rules_of(voters)));
  CIRCULA_TRY(auto chain, read_chain_context(state, genesis, *rules));
  chain.time_ms = time_ms;
  return chain;
}

}  // namespace circula::ledger
