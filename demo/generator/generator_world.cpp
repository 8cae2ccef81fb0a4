#include "demo/generator/generator_world.h"

#include <algorithm>
#include <map>

#include "cli/consortium/institutions.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "demo/generator/generator_vocabulary.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::size_t kFirstTraderNumber = 1000;  // after the organisations of genesis

}  // namespace

crypto::SigningKey seeded_key(std::uint64_t seed, std::string_view oid, std::string_view name) {
  crypto::Bytes seed_bytes;
  crypto::put_u64be(seed_bytes, seed);
  const crypto::Digest secret = crypto::Sha256()
                                    .update("circula generated key\n")
                                    .update(seed_bytes)
                                    .update(oid)
                                    .update("\n")
                                    .update(name)
                                    .finish();
  return crypto::SigningKey::from_seed(
      std::span<const std::uint8_t, crypto::SigningKey::kSeedBytes>(secret.data(), crypto::Digest::kSize));
}

bool GeneratedOrganisation::is(proto::OrgKind kind) const {
  return std::ranges::find(kinds, kind) != kinds.end();
}

GeneratedOrganisation seeded_trader(std::uint64_t seed, Language language, std::size_t number,
                                    proto::OrgKind kind) {
  GeneratedOrganisation trader;
  const Bilingual& business = kind == proto::ORG_KIND_BUYER
                                  ? buyer_business(number)
                                  : sector_of(kFirstTraderPortfolio + number - 1).business;
  trader.name = fictional_name(language, kFirstTraderNumber + number, business);
  trader.oid = made_up_oid(kFirstTraderNumber + number);
  trader.kinds = {kind};
  for (const std::string_view name : kGeneratedKeyNames)
    trader.keys.push_back(seeded_key(seed, trader.oid, name));
  return trader;
}

const GeneratedOrganisation& portfolio_owner(const GeneratedWorld& world, std::size_t portfolio) {
  if (portfolio == kVendorPortfolio) return *find_named(world, "vendor-b");
  if (portfolio == kProviderPortfolio) return *find_named(world, "provider");
  return *find_oid(world, made_up_oid(kFirstTraderNumber + portfolio - kFirstTraderPortfolio + 1));
}

const GeneratedOrganisation& settlement_bank(const GeneratedWorld& world,
                                             const GeneratedOrganisation& exchange) {
  const auto exchanges = all_of_kind(world, proto::ORG_KIND_EXCHANGE);
  const auto banks = all_of_kind(world, proto::ORG_KIND_BANK);
  const auto at = std::ranges::find(exchanges, &exchange) - exchanges.begin();
  return *banks[settlement_bank_at(static_cast<std::size_t>(at), banks.size())];
}

const GeneratedOrganisation& registrar_of(const GeneratedWorld& world) {
  return *all_of_kind(world, proto::ORG_KIND_REGISTRAR).front();
}

std::vector<proto::SettlementBank> settlement_banks(const GeneratedWorld& world) {
  std::map<std::string, proto::SettlementBank> ordered;
  for (const GeneratedOrganisation* exchange : all_of_kind(world, proto::ORG_KIND_EXCHANGE)) {
    proto::SettlementBank& appointed = ordered[exchange->oid];
    appointed.set_exchange(exchange->oid);
    appointed.set_currency("CNY");
    appointed.set_bank(settlement_bank(world, *exchange).oid);
  }
  std::vector<proto::SettlementBank> list;
  for (const auto& [exchange, appointed] : ordered) list.push_back(appointed);
  return list;
}

const GeneratedOrganisation* find_named(const GeneratedWorld& world, std::string_view name) {
  const auto found = std::ranges::find(world, name, &GeneratedOrganisation::name);
  return found == world.end() ? nullptr : &*found;
}

const GeneratedOrganisation* find_oid(const GeneratedWorld& world, std::string_view oid) {
  const auto found = std::ranges::find(world, oid, &GeneratedOrganisation::oid);
  return found == world.end() ? nullptr : &*found;
}

std::vector<const GeneratedOrganisation*> all_of_kind(const GeneratedWorld& world, proto::OrgKind kind) {
  std::vector<const GeneratedOrganisation*> found;
  for (const GeneratedOrganisation& organisation : world) {
    if (organisation.is(kind)) found.push_back(&organisation);
  }
  return found;
}

}  // namespace circula::cli
