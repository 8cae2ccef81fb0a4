// The organisations of a generated data set and their record keys.
//
// 1. Those of genesis come first: either with keys out of the seed, for a genesis that says so
//    (`generated_keys`), or with the keys of homes that members made themselves.
// 2. Traders are admitted later by records; their keys always come out of the seed, so such a data set is
//    for rehearsal and scripted chains.
// 3. Names are made up; codes have good check characters in a region that no organisation has.
//
// Thread rule: one thread.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/text/language.h"
#include "crypto/ed25519.h"
#include "ledger/format/genesis.pb.h"

namespace circula::cli {

inline constexpr ledger::proto::KeyUsage kGeneratedUsages[] = {
    ledger::proto::KEY_USAGE_OFFICER, ledger::proto::KEY_USAGE_CDO, ledger::proto::KEY_USAGE_FINANCE,
    ledger::proto::KEY_USAGE_FINANCE};
// Of the same keys, as the files of a home are called.
inline constexpr std::string_view kGeneratedKeyNames[] = {"officer", "cdo", "finance", "finance-2"};

struct GeneratedOrganisation {
  std::string name;
  std::string oid;
  std::vector<ledger::proto::OrgKind> kinds;  // ascending
  std::string region;
  std::string registrar_code;
  std::string admitted_by;               // oid of the exchange; empty: of genesis
  std::vector<crypto::SigningKey> keys;  // as kGeneratedUsages

  [[nodiscard]] bool is(ledger::proto::OrgKind kind) const;
  [[nodiscard]] const crypto::SigningKey& officer() const { return keys[0]; }
  [[nodiscard]] const crypto::SigningKey& cdo() const { return keys[1]; }
  [[nodiscard]] const crypto::SigningKey& finance() const { return keys[2]; }
  // Large holds, payouts and what banks sign take two finance keys.
  [[nodiscard]] const crypto::SigningKey& finance_2() const { return keys[3]; }
};

// In a deque, so that pointers to them stay good while traders are added.
using GeneratedWorld = std::deque<GeneratedOrganisation>;

// A provider, merchant or buyer that asks to be admitted; `number` counts from 1.
[[nodiscard]] GeneratedOrganisation seeded_trader(std::uint64_t seed, Language language, std::size_t number,
                                                  ledger::proto::OrgKind kind);
// The seller whose name fits the portfolio's sector (generator_vocabulary.h). REQUIRES: it has been admitted.
[[nodiscard]] const GeneratedOrganisation& portfolio_owner(const GeneratedWorld& world,
                                                           std::size_t portfolio);
[[nodiscard]] crypto::SigningKey seeded_key(std::uint64_t seed, std::string_view oid, std::string_view name);
// Who keeps the yuan of the exchange's customers. REQUIRES: there is a bank.
[[nodiscard]] const GeneratedOrganisation& settlement_bank(const GeneratedWorld& world,
                                                           const GeneratedOrganisation& exchange);
// Of all exchanges; ascending, as genesis wants them.
[[nodiscard]] std::vector<ledger::proto::SettlementBank> settlement_banks(const GeneratedWorld& world);

[[nodiscard]] const GeneratedOrganisation* find_named(const GeneratedWorld& world, std::string_view name);
[[nodiscard]] const GeneratedOrganisation* find_oid(const GeneratedWorld& world, std::string_view oid);
[[nodiscard]] std::vector<const GeneratedOrganisation*> all_of_kind(const GeneratedWorld& world,
                                                                    ledger::proto::OrgKind kind);
// REQUIRES: there is one.
[[nodiscard]] const GeneratedOrganisation& registrar_of(const GeneratedWorld& world);

}  // namespace circula::cli
