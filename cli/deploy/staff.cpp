#include "cli/deploy/staff.h"

#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/nodes/subjects.h"
#include "client/text/document_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/controls/policy.pb.h"
#include "ledger/members/identity.pb.h"
#include "ledger/values/calendar.h"
#include "node/runtime/clock.h"

namespace circula::cli::deploy {
namespace {

namespace proto = ledger::proto;

constexpr std::uint32_t kMoneyRecords[] = {18, 29};  // FUNDS_IN and PAYOUT

std::string hex_of(const StaffFile& file) { return crypto::to_hex(file.key.view()); }
std::string record_path(const Person& person) { return fmt::format("staff/add-{}.json", person.id); }

bool is_founding_key(const Deployment& deployment, const std::string& key) {
  for (const auto& organisation : deployment.inventory.genesis->message().organisations()) {
    for (const proto::GenesisKey& one : organisation.keys()) {
      if (crypto::to_hex(crypto::as_bytes(one.public_key())) == key) return true;
    }
  }
  return false;
}

// By public key. The home's officer and CDO keys are those of the person without a file.
Result<std::map<std::string, const Person*>> described_keys(const Deployment& deployment) {
  CIRCULA_TRY(const auto own, list_keys(deployment.home));
  std::map<std::string, const Person*> keys;
  for (const Person& person : deployment.description.staff) {
    if (person.file) keys[hex_of(*person.file)] = &person;
    for (const StoredKey& key : own) {
      if (!person.file && (key.usage == "officer" || key.usage == "cdo"))
        keys[crypto::to_hex(key.key.view())] = &person;
    }
  }
  return keys;
}

// A deployment that has never listed staff keeps the keys and the policy that it has.
bool needs_two_signatures(const Deployment& deployment) {
  const Description& description = deployment.description;
  return description.is_own_bank() && !description.is_pilot && !deployment.inventory.staff.empty();
}

bool has_two_signatures(const proto::PolicyTerms& terms) {
  return std::ranges::all_of(kMoneyRecords, [&](std::uint32_t type) {
    return std::ranges::any_of(terms.approval_rules(), [&](const proto::PolicyRule& rule) {
      return rule.record_type() == type && rule.min_amount_minor() <= 1 && rule.finance_keys() >= 2;
    });
  });
}

// No entry marks the end of the cooling period. An outage extends it, which only the policy's task shows.
Result<proto::PolicyState> policy_now(NodeClient& client, const std::string& oid) {
  auto stored = read_subject<proto::PolicyState>(client, "policy/" + oid);
  if (!stored && stored.error().code == Code::E_NOT_FOUND) return proto::PolicyState();
  if (!stored || !stored->has_pending()) return stored;
  CIRCULA_TRY(const auto waiting,
              list_subjects<proto::PolicyState>(client, "/v1/tasks?kind=policy&for=" + oid));
  if (!waiting.empty()) return waiting.front().state;
  if (stored->pending_from_s() > static_cast<std::int64_t>(node::wall_ms() / 1000)) return stored;
  proto::PolicyState state;
  *state.mutable_current() = stored->pending();
  return state;
}

// The threshold leaves the confirmation of a customer's bank account, which has no amount, to one person.
LedgerStep policy_step() {
  return {UserMessage("No approval policy requires two finance staff for deposits and payouts"),
          {"submit", "approval-policy", "set", "--rule", "funds_in:finance,finance", "--rule",
           "payout:0.01:finance,finance"}};
}

LedgerStep finance_step(const Deployment& deployment) {
  return {UserMessage("Too few people can record deposits and payouts; list two in finance under [staff], "
                      "or set one_person_pilot = true"),
          {"deploy", "write", deployment.description.path}};
}

using LedgerKeys = std::map<std::string, proto::KeyState>;

Result<LedgerKeys> keys_on_ledger(NodeClient& client, const std::string& oid) {
  CIRCULA_TRY(const auto listed,
              list_subjects<proto::KeyState>(client, "/v1/related?kind=key&limit=1000&to=org/" + oid));
  LedgerKeys keys;
  for (const auto& one : listed) keys[one.id] = one.state;
  return keys;
}

std::string usage_of(const proto::KeyState& key) {
  return enum_name(key.usage(), proto::KeyUsage_descriptor());
}

Result<void> add_key_steps(const Deployment& deployment, const LedgerKeys& registered,
                           std::vector<LedgerStep>& steps) {
  const auto& [description, inventory, home] = deployment;
  CIRCULA_TRY(const auto described, described_keys(deployment));
  for (const auto& [key, state] : registered) {
    const std::string usage = usage_of(state);
    if (state.revoked_at_s() != 0 || described.contains(key) || usage == "system" || usage == "audit")
      continue;
    const std::string holder = inventory.staff.contains(key) ? inventory.staff.at(key).second : "";
    const bool is_spare = usage == "officer" && holder.empty() && is_founding_key(deployment, key);
    if (!is_spare)
      steps.push_back({holder.empty() ? UserMessage("This {} key belongs to nobody under [staff]", usage)
                                      : UserMessage("This key of {} is no longer described", holder),
                       {"submit", "key", "revoke", key}});
  }
  for (const auto& [key, person] : described) {
    const auto found = registered.find(key);
    if (!person->file) continue;
    if (found == registered.end())
      steps.push_back(
          {UserMessage("The key of {} is not registered", person->name),
           {"submit", "record", "2", inventory.path(record_path(*person)), "--author-usage", "officer"}});
    else if (found->second.revoked_at_s() != 0 || usage_of(found->second) != person->role)
      steps.push_back(
          {UserMessage("The key of {} is revoked or has another role; describe a new one", person->name),
           {"deploy", "write", description.path}});
  }
  return {};
}

}  // namespace

Result<void> check_staff(const Deployment& deployment) {
  const auto& [description, inventory, home] = deployment;
  std::vector<Error> faults;
  const auto fault = [&](UserMessage what, std::string key) {
    faults.push_back(error(Code::E_CONFIG, std::move(what), std::move(key)));
  };
  CIRCULA_TRY(const auto own, list_keys(home));
  CIRCULA_TRY(const auto described, described_keys(deployment));
  for (const Person& person : description.staff) {
    if (!person.file) continue;
    const bool is_founder = inventory.genesis && is_founding_key(deployment, hex_of(*person.file));
    const std::string proof =
        person.file->possession_on(inventory.genesis ? inventory.genesis->chain_id() : crypto::Digest{});
    if (std::ranges::contains(own, person.file->key, &StoredKey::key))
      fault("this key is in the operator's home; its owner must create a new one", person.key() + ".key");
    else if (proof.empty() && !is_founder)
      fault(
          "this file is not valid for the chain; its owner must connect the signing app, and create a new "
          "key",
          person.key() + ".key");
    else if (!proof.empty() && description.scheme == crypto::Scheme::kSm2 &&
             crypto::scheme_of_signature(proof) != description.scheme)
      fault("exchange.scheme requires an SM2 key; its owner must create one", person.key() + ".key");
  }
  for (const auto& [key, person] : described) {
    const std::string before = inventory.staff.contains(key) ? inventory.staff.at(key).first : "";
    if (!before.empty() && before != person->id)
      fault(UserMessage("this key belongs to staff.{}; each person needs a new key", before), person->key());
  }
  // Later, nothing may prevent the removal of a person.
  if (!inventory.genesis && !description.staff.empty() && description.is_own_bank() &&
      !description.is_pilot && std::ranges::count(description.staff, "finance", &Person::role) < 2)
    fault("deposits and payouts need two people in finance; list them, or set one_person_pilot = true",
          "staff");
  if (faults.empty()) return {};
  return description.refusal(faults);
}

Result<bool> remember_staff(Deployment& deployment) {
  CIRCULA_TRY(const auto described, described_keys(deployment));
  auto& known = deployment.inventory.staff;
  const auto before = known;
  for (const auto& [key, person] : described) known[key] = {person->id, person->name};
  return known != before;
}

void add_staff_files(const Deployment& deployment, DerivedFiles& files) {
  std::string list = deployment.description.is_pilot ? "one_person_pilot\n" : "";
  for (const Person& person : deployment.description.staff) {
    list += fmt::format("{}\t{}\t{}\t{}\n", person.id, person.name, person.role, person.code());
    if (!person.file || is_founding_key(deployment, hex_of(*person.file))) continue;
    const std::string proof = person.file->possession_on(deployment.inventory.genesis->chain_id());
    files[record_path(person)] = {
        pretty(boost::json::object{{"add",
                                    {{"public_key", hex_of(*person.file)},
                                     {"usage", person.role},
                                     {"possession", crypto::to_hex(crypto::as_bytes(proof))}}}})};
  }
  if (!list.empty()) files["staff/list.txt"] = {list};
}

std::vector<LedgerStep> first_staff_steps(const Deployment& deployment) {
  const Description& description = deployment.description;
  if (!description.is_own_bank() || description.is_pilot) return {};
  return {description.staff.empty() ? finance_step(deployment) : policy_step()};
}

Result<std::vector<LedgerStep>> staff_steps(NodeClient& client, const Deployment& deployment) {
  const auto& [description, inventory, home] = deployment;
  std::vector<LedgerStep> steps;
  if (needs_two_signatures(deployment)) {
    CIRCULA_TRY(const auto policy, policy_now(client, description.exchange.oid()));
    const proto::PolicyTerms& terms = policy.has_pending() ? policy.pending() : policy.current();
    if (!has_two_signatures(terms)) steps.push_back(policy_step());
    if (!steps.empty() && (!terms.approval_rules().empty() || terms.registered_payouts_only()))
      steps.back().cause =
          steps.back().cause.followed_by("this command replaces the policy, so add its other terms");
  }
  CIRCULA_TRY(const auto registered, keys_on_ledger(client, description.exchange.oid()));
  if (!inventory.staff.empty()) {
    CIRCULA_TRY(add_key_steps(deployment, registered, steps));
  }
  if (!description.is_own_bank()) return steps;
  const auto finance =
      inventory.staff.empty()
          ? std::ranges::count_if(registered,
                                  [](const auto& one) { return usage_of(one.second) == "finance"; })
          : std::ranges::count(description.staff, "finance", &Person::role);
  if (finance >= (needs_two_signatures(deployment) ? 2 : 1)) return steps;
  if (!description.is_pilot || !inventory.staff.empty()) {
    steps.push_back(finance_step(deployment));
    return steps;
  }
  const UserMessage cause("The pilot has no finance key");
  if (!exists(home.path("keys/finance.pub")))
    steps.push_back({cause, {"key", "new", "finance", "--usage", "finance"}});
  steps.push_back({cause, {"submit", "key", "add", "finance"}});
  return steps;
}

Result<std::optional<Finding>> check_signatures(NodeClient& client, const Deployment& deployment) {
  using enum Finding::Verdict;
  const Description& description = deployment.description;
  if (!description.is_own_bank()) return std::optional<Finding>();
  const auto found = [&](Finding::Verdict verdict, UserMessage detail) {
    return std::optional(Finding{description.origin, "signatures", verdict, std::move(detail)});
  };
  CIRCULA_TRY(const auto policy, policy_now(client, description.exchange.oid()));
  if (has_two_signatures(policy.current()))
    return found(kPassed, UserMessage("deposits and payouts need two finance keys"));
  if (has_two_signatures(policy.pending()))
    return found(kSkipped,
                 UserMessage("one finance key can move money until {}; take no deposits before then",
                             ledger::format_time(policy.pending_from_s())));
  return found(kSkipped, UserMessage("one finance key is enough to record a deposit or a payout"));
}

}  // namespace circula::cli::deploy
