#include "ledger/format/genesis.h"

#include <algorithm>
#include <set>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/note.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/format/membership.h"
#include "ledger/format/organisation_profile.h"
#include "ledger/values/certificate_number.h"
#include "ledger/values/currency.h"
#include "ledger/values/feature.h"
#include "ledger/values/organisation_code.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kOriginBytesMax = 128;
constexpr std::uint64_t kDayMs = 24ULL * 3600 * 1000;

template <class List, class Key>
bool strictly_ascending(const List& list, Key key) {
  for (int item = 1; item < list.size(); ++item) {
    if (!(key(list[item - 1]) < key(list[item]))) return false;
  }
  return true;
}

// An SM2 key is validated by its proof of possession, which contains the rest of the point.
Result<void> check_key(const std::string& bytes, bool is_sm2, const std::string& field) {
  if (bytes.size() != PublicKey::kSize ||
      (!is_sm2 && !crypto::is_valid_key(PublicKey::from(crypto::as_bytes(bytes))))) {
    return error(Code::E_FORMAT, "not a valid Ed25519 public key", field);
  }
  return {};
}

Result<void> check_founding_member(const proto::Member& member, const std::string& field,
                                   std::set<std::string>& keys) {
  if (auto good = check_member(member, field); !good) return good;
  for (const std::string* key : keys_of(member)) {
    if (!keys.insert(*key).second) return error(Code::E_KEY_REUSED, "duplicate key", field);
  }
  return {};
}

// Each exchange has at most one bank a currency; both are organisations of their kinds.
Result<void> check_settlement_banks(const proto::Genesis& genesis) {
  const std::string list = "settlement_banks";
  if (!strictly_ascending(genesis.settlement_banks(),
                          [](const auto& item) { return std::pair(item.exchange(), item.currency()); })) {
    return error(Code::E_FORMAT, "settlement banks must be unique and sorted by exchange and currency", list);
  }
  const auto has_kind = [&](const std::string& oid, proto::OrgKind kind) {
    return std::ranges::any_of(genesis.organisations(), [&](const proto::GenesisOrganisation& each) {
      return each.oid() == oid && std::ranges::find(each.kinds(), kind) != each.kinds().end();
    });
  };
  for (const proto::SettlementBank& each : genesis.settlement_banks()) {
    if (auto good = check_current_currency(genesis.rules(), each.currency(), list); !good) return good;
    if (!has_kind(each.exchange(), proto::ORG_KIND_EXCHANGE))
      return error(Code::E_ROLE, UserMessage("{} is not an exchange in this genesis", each.exchange()), list);
    if (!has_kind(each.bank(), proto::ORG_KIND_BANK))
      return error(Code::E_ROLE, UserMessage("{} is not a bank in this genesis", each.bank()), list);
  }
  return {};
}

}  // namespace

Result<void> check_organisation(std::uint32_t rules, const proto::GenesisOrganisation& organisation,
                                const std::string& field, std::set<std::string>& keys) {
  if (auto good = check_oid(organisation.oid()); !good)
    return error(good.error().code, good.error().detail, field);
  if (organisation.kinds().empty() ||
      std::adjacent_find(organisation.kinds().begin(), organisation.kinds().end(), std::greater_equal<>()) !=
          organisation.kinds().end()) {
    return error(Code::E_FORMAT, "kinds must be a sorted, non-empty list without duplicates",
                 field + ".kinds");
  }
  if (auto good = check_profile(rules, organisation.profile(), field + ".profile"); !good) return good;
  if (!strictly_ascending(organisation.keys(), [](const auto& key) { return key.public_key(); })) {
    return error(Code::E_FORMAT, "keys must be sorted and unique", field + ".keys");
  }
  if (!organisation.registrar_code().empty()) {
    if (auto good = check_registrar_code(organisation.registrar_code(), field + ".registrar_code"); !good)
      return good;
    if (std::find(organisation.kinds().begin(), organisation.kinds().end(), proto::ORG_KIND_REGISTRAR) ==
        organisation.kinds().end())
      return error(Code::E_ROLE, "only a registrar may have a registrar code", field + ".registrar_code");
  }
  bool has_officer = false;
  const Bytes possession = possession_statement(Digest{}, organisation.oid());
  for (const proto::GenesisKey& key : organisation.keys()) {
    const auto proof = parse_member_signature(rules, key.possession());
    CIRCULA_TRY(check_key(key.public_key(), proof && proof->is_sm2(), field + ".keys"));
    if (!keys.insert(key.public_key()).second)
      return error(Code::E_KEY_REUSED, "duplicate key", field + ".keys");
    if (key.usage() == proto::KEY_USAGE_UNSPECIFIED)
      return error(Code::E_FORMAT, "a key requires a usage", field + ".keys");
    has_officer = has_officer || key.usage() == proto::KEY_USAGE_OFFICER;
    if (!proof) return error(Code::E_POP, "a proof of possession must be 64 bytes long", field);
    const crypto::VerifyJob job{PublicKey::from(crypto::as_bytes(key.public_key())), possession, *proof};
    if (!crypto::verify_batch({&job, 1})[0]) {
      return error(Code::E_POP, "a key's proof of possession does not verify", field + ".keys");
    }
  }
  if (!has_officer) return error(Code::E_LAST_KEY, "an organisation needs an officer key", field + ".keys");
  return {};
}

Result<void> check_origin(const std::string& origin) {
  // It is the log's name in every checkpoint: what no signed note can hold would never become final.
  if (origin.size() > kOriginBytesMax || !crypto::is_key_name(origin) ||
      !check_plain_text(origin, kOriginBytesMax, "origin")) {
    return error(Code::E_FORMAT,
                 "the origin must be 1 to 128 bytes long, without spaces, plus signs or control characters",
                 "origin");
  }
  return {};
}

bool has_sm2_key(const proto::GenesisOrganisation& organisation) {
  return std::ranges::any_of(organisation.keys(), [](const proto::GenesisKey& key) {
    return crypto::scheme_of_signature(key.possession()) == Scheme::kSm2;
  });
}

Result<Genesis> Genesis::decode(Bytes canonical) {
  auto message = parse_canonical<proto::Genesis>(canonical, Code::E_FORMAT);
  if (!message) return message.error();
  CIRCULA_TRY(
      check_canonical(canonical, *proto::Genesis::descriptor(), {.rules = message->rules()}, Code::E_FORMAT));
  Genesis genesis;
  genesis.chain_id_ = crypto::sha256(canonical);
  genesis.bytes_ = std::move(canonical);
  genesis.message_ = std::move(*message);
  if (auto good = genesis.check(); !good) return good.error();
  return genesis;
}

Result<void> Genesis::check() const {
  if (message_.format() != kFormatVersion || message_.rules() == 0 || message_.rules() > kNewestRules) {
    return error(
        Code::E_FORMAT_VERSION,
        UserMessage(
            "the genesis uses format {} and rules {}, but this version supports format 1 and rules 1 to {}",
            message_.format(), message_.rules(), kNewestRules));
  }
  if (!are_rules_approved(message_, message_.rules()))
    return error(Code::E_FORMAT_VERSION, unapproved_rules_text(message_.rules()));
  if (configuration().has_rules() != has_feature(message_.rules(), Feature::kExplicitRules) ||
      serialise_canonical(configuration().rules()) != serialise_canonical(founding_rules(message_.rules())))
    return error(Code::E_FORMAT, "the configuration and the genesis specify different rules",
                 "configuration.rules");
  CIRCULA_TRY(check_origin(message_.origin()));
  if (message_.clock() == proto::CLOCK_UNSPECIFIED || message_.profile() == proto::PROFILE_UNSPECIFIED) {
    return error(Code::E_FORMAT, "clock and profile are required", "clock");
  }
  if (message_.generated_keys() && is_production(message_)) {
    return error(Code::E_FORMAT, "keys derived from a seed are allowed only on rehearsal and scripted chains",
                 "generated_keys");
  }
  if (message_.parameters().record_lifetime_max_ms() == 0) {
    return error(Code::E_FORMAT, "the record lifetime must be greater than 0 ms",
                 "parameters.record_lifetime_max_ms");
  }
  if (!strictly_ascending(message_.addresses(), [](const auto& item) { return item.node_id(); })) {
    return error(Code::E_FORMAT, "addresses must be unique and sorted by node id", "addresses");
  }
  if (!strictly_ascending(message_.organisations(), [](const auto& item) { return item.oid(); })) {
    return error(Code::E_FORMAT, "organisations must be sorted and unique", "organisations");
  }
  std::set<std::string> keys;  // of records and of nodes: each has one use
  std::set<std::string> oids;
  std::set<std::string> registrar_codes;
  for (int item = 0; item < message_.organisations_size(); ++item) {
    const std::string field = "organisations[" + std::to_string(item) + "]";
    const proto::GenesisOrganisation& organisation = message_.organisations(item);
    if (auto good = check_organisation(message_.rules(), organisation, field, keys); !good) return good;
    oids.insert(organisation.oid());
    const std::string& code = organisation.registrar_code();
    if (!code.empty() && !registrar_codes.insert(code).second)
      return error(Code::E_DUPLICATE, "duplicate registrar code", field + ".registrar_code");
  }
  for (const proto::GenesisOrganisation& organisation : message_.organisations()) {
    const std::string& parent = organisation.profile().parent();
    if (!parent.empty() && (parent == organisation.oid() || !oids.contains(parent)))
      return error(Code::E_NOT_FOUND,
                   UserMessage("the parent {} must be another organisation in the genesis", parent),
                   "organisations");
  }
  if (auto good = check_settlement_banks(message_); !good) return good;
  if (message_.parameters().two_finance_above_minor() < 0)
    return error(Code::E_AMOUNT, "the amount must not be negative", "parameters.two_finance_above_minor");
  const auto& members = configuration().members();
  if (!strictly_ascending(members, [](const auto& item) { return item.node_id(); })) {
    return error(Code::E_FORMAT, "members must be unique and sorted by node id", "configuration");
  }
  for (int item = 0; item < members.size(); ++item) {
    const std::string field = "configuration.members[" + std::to_string(item) + "]";
    if (auto good = check_founding_member(members[item], field, keys); !good) return good;
    if (!oids.contains(members[item].oid())) {
      return error(Code::E_NOT_FOUND, "the node's organisation is not in the genesis", field + ".oid");
    }
  }
  // Four bytes of their keys tell the lines of the log apart: no policy could name two that have the same.
  std::set<std::uint32_t> lines;
  for (const proto::Member& member : members) {
    const crypto::VerifierKey line{message_.origin(), crypto::SignatureType::kEd25519,
                                   PublicKey::from(crypto::as_bytes(member.log_key()))};
    if (!lines.insert(line.id()).second)
      return error(Code::E_KEY_REUSED, "two log keys have the same key id; replace one of them",
                   "configuration");
  }
  if (configuration().has_recovery())
    return error(Code::E_FORMAT, "a genesis must not contain a recovery", "configuration.recovery");
  const std::uint32_t voters = voter_count(configuration());
  if (voters == 0 || voters > kVotersMax)
    return error(Code::E_LIMIT, "a chain must have 1 to 9 voters", "configuration");
  if (message_.parameters().finality_extra() > voters - finality_quorum(voters, 0)) {
    return error(Code::E_LIMIT, "finality needs more cosignatures than there are voters",
                 "parameters.finality_extra");
  }
  if (!strictly_ascending(message_.active(),
                          [](const auto& item) { return std::pair(item.type(), item.version()); })) {
    return error(Code::E_FORMAT, "active types must be sorted and unique", "active");
  }
  return {};
}

std::vector<std::string> Genesis::founders() const {
  std::set<std::string> oids;
  for (const proto::Member& member : configuration().members()) {
    if (member.role() == proto::MEMBER_ROLE_VOTER) oids.insert(member.oid());
  }
  return {oids.begin(), oids.end()};
}

bool is_production(const proto::Genesis& genesis) {
  return genesis.clock() == proto::CLOCK_WALL && genesis.profile() == proto::PROFILE_PRODUCTION;
}

bool are_production_rules(std::uint64_t rules) {
  const bool has_unguarded_licences =
      has_feature(rules, Feature::kStandaloneLicences) && !has_feature(rules, Feature::kGuarantees);
  return rules <= kProductionRules && !has_unguarded_licences;
}

bool are_rules_approved(const proto::Genesis& genesis, std::uint64_t rules) {
  return are_production_rules(rules) || !is_production(genesis);
}

UserMessage unapproved_rules_text(std::uint64_t rules) {
  return UserMessage("rules {} are not approved for production: use rules {}", rules, kProductionRules);
}

Bytes genesis_statement(const Digest& chain_id) { return statement(kGenesisContext, chain_id, {}); }

Result<void> Genesis::check_signatures(const Signatures& signatures) const {
  std::map<PublicKey, std::string> owners;
  for (const proto::GenesisOrganisation& organisation : message_.organisations()) {
    for (const proto::GenesisKey& key : organisation.keys()) {
      owners[PublicKey::from(crypto::as_bytes(key.public_key()))] = organisation.oid();
    }
  }
  const Bytes signed_bytes = genesis_statement(chain_id_);
  std::set<std::string> signed_by;
  for (const auto& [key, signature] : signatures) {
    const crypto::VerifyJob job{key, signed_bytes, signature};
    if (!parse_member_signature(message_.rules(), signature.text()) || !crypto::verify_batch({&job, 1})[0]) {
      return error(Code::E_SIG,
                   UserMessage("the genesis signature of {} does not verify", crypto::to_hex(key.view())));
    }
    if (const auto owner = owners.find(key); owner != owners.end()) signed_by.insert(owner->second);
  }
  std::string missing;
  const std::vector<std::string> needed = founders();
  for (const proto::GenesisOrganisation& organisation : message_.organisations()) {
    const std::string& oid = organisation.oid();
    if (std::ranges::find(needed, oid) == needed.end() || signed_by.contains(oid)) continue;
    missing += (missing.empty() ? "\"" : ", \"") + organisation.profile().name() + "\" (" + oid + ")";
  }
  if (missing.empty()) return {};
  return error(Code::E_SIGNERS, UserMessage("genesis still needs the signature of {}", missing));
}

std::string Genesis::fingerprint() const {
  const std::string hex = crypto::to_hex(chain_id_.view());
  std::string out;
  for (std::size_t at = 0; at < 32; at += 4) out += (at == 0 ? "" : "-") + hex.substr(at, 4);
  return out;
}

proto::Parameters default_parameters(proto::Profile profile) {
  constexpr std::uint64_t kHourMs = 3600ULL * 1000;
  proto::Parameters parameters;
  parameters.set_record_lifetime_max_ms(30 * kDayMs);
  parameters.set_stop_max_ms(24 * kHourMs);
  parameters.set_dispute_window_days(30);
  parameters.set_two_finance_above_minor(100'000'000);  // 1,000,000 yuan
  if (profile == proto::PROFILE_PRODUCTION) {
    parameters.set_notice_working_days(5);
    parameters.set_objection_working_days(30);
    parameters.set_policy_cooling_ms(24 * kHourMs);
    parameters.set_key_recovery_delay_ms(72 * kHourMs);
    parameters.set_veto_window_ms(48 * kHourMs);
    parameters.set_activation_lead_ms(7 * kDayMs);
    parameters.set_usage_other_side_days(5);
  } else {
    parameters.set_objection_working_days(1);
  }
  return parameters;
}

std::uint32_t finality_quorum(std::uint32_t voters, std::uint32_t extra) {
  const std::uint32_t base = voters >= 4 ? 2 * voters / 3 + 1 : voters / 2 + 1;
  return voters < base ? base : base + std::min(extra, voters - base);
}

std::uint32_t voter_count(const proto::Configuration& configuration) {
  return static_cast<std::uint32_t>(
      std::count_if(configuration.members().begin(), configuration.members().end(),
                    [](const proto::Member& member) { return member.role() == proto::MEMBER_ROLE_VOTER; }));
}

}  // namespace circula::ledger
