#include "client/drafts/drafting.h"

#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "client/drafts/approver.h"
#include "client/drafts/hazards.h"
#include "client/drafts/mandate_choice.h"
#include "client/home/key_store.h"
#include "client/nodes/key_directory.h"
#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/families.h"
#include "ledger/format/canonical.h"
#include "ledger/format/json_view.h"
#include "ledger/format/new_message.h"
#include "ledger/members/clock.pb.h"
#include "ledger/values/organisation_code.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::uint64_t kHourMs = 3'600'000;
// On a wall clock: long enough for a draft that travels by mail. On a scripted one ledger time jumps by days.
constexpr std::uint64_t kLifetimeWallMs = 7 * 24 * kHourMs;
constexpr std::uint64_t kLifetimeScriptedMs = 30 * 24 * kHourMs;
constexpr int kRoundsMax = 8;  // each adds the signers that the last dry run missed

std::string bytes_text(const PublicKey& key) { return std::string(key.text()); }

Result<Bytes> encode_body(const RecordInput& input) {
  const ledger::RecordType* type = ledger::rule_book().find_record_type(input.type, input.version);
  if (type == nullptr) {
    return error(Code::E_TYPE, UserMessage("this binary does not support record type {} version {}",
                                           input.type, input.version));
  }
  const auto message = ledger::new_message(*type->body());
  CIRCULA_TRY(ledger::message_from_json(input.body, *message));
  return ledger::serialise_canonical(*message);
}

struct ChainTime {
  Digest chain_id{};
  std::uint64_t now_ms = 0;
  bool scripted = false;
};

Result<ChainTime> chain_time(NodeClient& client, const Home& home) {
  CIRCULA_TRY(auto clock, api::as<api::LedgerTime>(client.get("/v1/clock")));
  ChainTime time;
  time.scripted = clock.clock() == "scripted";
  time.now_ms = time.scripted ? clock.ledger_time_ms() : node::wall_ms();
  std::string id = home.settings.chain_id;
  if (id.empty()) {
    CIRCULA_TRY(auto status, api::as<api::Status>(client.get("/v1/status")));
    id = status.chain_id();
  }
  auto chain = crypto::fixed_from_hex<Digest>(id, "chain id");
  if (!chain)
    return error(Code::E_CHAIN, "this home has no chain id; set it with `circula context set --chain HEX`");
  time.chain_id = *chain;
  return time;
}

Result<PublicKey> author_key(const Home& home, const RecordInput& input, const DraftingOptions& options) {
  CIRCULA_TRY(auto keys, list_keys(home));
  if (!options.author_key.empty()) {
    for (const StoredKey& key : keys) {
      if (key.name == options.author_key || crypto::to_hex(key.key.view()) == options.author_key) {
        return key.key;
      }
    }
    return error(Code::E_KEY_FILE, UserMessage("no key \"{}\" in {}", options.author_key, home.path("keys")));
  }
  CIRCULA_TRY(auto found, key_for(home, input.author_usages));
  return found.key;
}

// A home can contain unregistered, revoked and expired keys. If the author is one, returns the next suitable key.
std::optional<PublicKey> replace_invalid_author(ClientContext& context, const Home& home,
                                                const RecordInput& input, const PublicKey& author,
                                                api::DryRunRecordsItem outcome) {
  const std::string code = outcome.code();
  const bool is_unknown = code == "E_KEY_UNKNOWN";
  if (outcome.field() != "author" || !(is_unknown || code == "E_KEY_REVOKED" || code == "E_KEY_EXPIRED"))
    return std::nullopt;
  const auto keys = keys_for(home, input.author_usages);
  if (!keys) return std::nullopt;
  auto tried = std::ranges::find(*keys, author, &StoredKey::key);
  if (tried == keys->end()) return std::nullopt;
  const bool is_being_added =
      text_at(object_at(input.body, "add"), "public_key") == crypto::to_hex(author.view());
  if (!is_being_added) {
    context.note(is_unknown ? tr("The key {} is not registered. A member can add it with: {}", tried->name,
                                 context.next_command({"submit", "key", "add", tried->name}))
                            : tr("The key {} is revoked, expired or not yet valid.", tried->name));
  }
  return ++tried == keys->end() ? std::nullopt : std::optional(tried->key);
}

Result<PublicKey> signer_key(Names& names, KeyDirectory& directory, const std::string& text,
                             std::vector<std::string> usages) {
  if (auto key = crypto::fixed_from_hex<PublicKey>(text, "key"); key) return *key;
  const auto colon = text.starts_with("lei:") ? text.find(':', 4) : text.find(':');
  CIRCULA_TRY(auto oid, names.oid(text.substr(0, colon)));
  if (colon != std::string::npos) usages = {text.substr(colon + 1)};
  return directory.find(oid, usages);
}

Result<void> set_expectations(const std::vector<std::string>& texts, Names& names, proto::Record& record) {
  std::map<std::string, std::uint64_t> ordered;
  for (const std::string& text : texts) {
    const auto equals = text.find('=');
    auto version = crypto::u64_from_decimal(
        equals == std::string::npos ? std::string_view{} : std::string_view(text).substr(equals + 1));
    if (!version)
      return error(Code::E_USAGE,
                   UserMessage("--expect must have the form SUBJECT=VERSION, not \"{}\"", text));
    CIRCULA_TRY(auto path, subject_path(names, text.substr(0, equals), ""));
    CIRCULA_TRY(auto subject, subject_key(names, path));
    ordered[subject] = *version;
  }
  for (const auto& [subject, version] : ordered) {
    proto::Expectation& expected = *record.add_expects();
    expected.set_subject(subject);
    expected.set_version(version);
  }
  return {};
}

// Who may sign for a requirement: one's own keys first, since they are at hand, then those of the ledger.
Result<std::vector<PublicKey>> candidates(const Home& home, KeyDirectory& directory, const std::string& oid,
                                          const std::vector<std::string>& usages) {
  CIRCULA_TRY(const auto known, directory.find_all(oid, usages));
  std::vector<PublicKey> keys;
  if (oid == home.settings.oid) {
    CIRCULA_TRY(auto own, list_keys(home));
    for (const std::string& usage : usages) {
      for (const StoredKey& key : own) {
        if (key.usage == usage && std::ranges::count(known, key.key) != 0) keys.push_back(key.key);
      }
    }
  }
  for (const PublicKey& key : known) {
    if (std::find(keys.begin(), keys.end(), key) == keys.end()) keys.push_back(key);
  }
  return keys;
}

// A policy is reported only once the rule passes. Keys that were chosen before then, such as an officer's, may be
// redundant beside the policy's. This removes them once per organisation, and returns whether there were any.
bool drop_early_signers(api::DryRunRecordsItem dry, KeyDirectory& directory, const std::set<PublicKey>& named,
                        std::set<std::string>& known_policies, std::set<PublicKey>& signers) {
  std::size_t dropped = 0;
  for (const auto& requirement : dry.requirements()) {
    const std::string oid = requirement.oid();
    if (!requirement.policy() || requirement.met() || !known_policies.insert(oid).second) continue;
    dropped += std::erase_if(
        signers, [&](const PublicKey& key) { return !named.contains(key) && directory.owner(key) == oid; });
  }
  return dropped != 0;
}

Bytes record_with_signers(proto::Record record, const std::set<PublicKey>& signers) {
  for (const PublicKey& key : signers) record.add_signers(bytes_text(key));
  return ledger::serialise_canonical(record);
}

}  // namespace

Result<bool> add_missing_signers(api::DryRunRecordsItem dry, const Home& home, KeyDirectory& directory,
                                 const PublicKey& author, std::set<PublicKey>& signers,
                                 ClientContext& context) {
  bool added = false;
  for (const auto& requirement : dry.requirements()) {
    const std::string oid = requirement.oid();
    // "a regulator of region 31" is no organisation; see approver.h.
    if (requirement.met() || !ledger::check_oid(oid)) continue;
    const auto usages = requirement.usages();
    const auto keys = candidates(home, directory, oid, usages);
    if (!keys) {
      context.note(tr("A signature is required from {} ({}). Choose the signer with --signer.",
                      ledger::check_oid(oid) ? names_of(home)(oid) : translated_report(oid),
                      keys.error().detail));
      continue;
    }
    const auto signs = [&](const PublicKey& key) { return key == author || signers.contains(key); };
    auto left = static_cast<std::int64_t>(std::max<std::uint64_t>(requirement.count(), 1)) -
                std::ranges::count_if(*keys, signs);
    for (const PublicKey& key : *keys) {
      if (left <= 0) break;
      if (signs(key)) continue;
      signers.insert(key);
      added = true;
      --left;
    }
    if (left > 0) {
      context.note(
          tr("{} has too few keys on the ledger. Signatures still required: {}", names_of(home)(oid), left));
    }
  }
  return added;
}

Result<boost::json::object> dry_run(NodeClient& client, const DraftFile& draft, Freshness freshness) {
  CIRCULA_TRY(const auto records, dry_run_each(client, draft, freshness));
  // The first record that would fail speaks for all; when none does, the first.
  boost::json::object shown;
  for (const boost::json::value& item : records) {
    if (!item.is_object()) continue;
    if (shown.empty() || text_at(item.get_object(), "code") != "E_OK") shown = item.get_object();
    if (text_at(shown, "code") != "E_OK") break;
  }
  return shown;
}

Result<DraftFile> clock_draft(const Digest& chain_id, const PublicKey& author, std::uint64_t to_ms) {
  constexpr std::uint32_t kClock = 39;
  proto::ClockMove body;
  body.set_to_ms(to_ms);
  proto::Record record;
  record.set_author(bytes_text(author));
  record.set_created_at_ms(to_ms);
  record.set_expires_at_ms(to_ms + kHourMs);
  record.set_nonce(std::string(crypto::random_fixed<ledger::ShortId>().text()));
  record.set_type(kClock);
  record.set_version(1);
  const Bytes encoded = ledger::serialise_canonical(body);
  record.set_body(std::string(crypto::as_text(encoded)));
  DraftFile draft;
  draft.chain_id = chain_id;
  draft.records = {ledger::serialise_canonical(record)};
  return draft;
}

Result<Drafted> draft_record(ClientContext& context, NodeClient& client, Names& names,
                             const RecordInput& input, const DraftingOptions& options) {
  CIRCULA_TRY(auto home, context.home());
  CIRCULA_TRY(auto body, encode_body(input));
  CIRCULA_TRY(auto time, chain_time(client, home));
  CIRCULA_TRY(auto author, author_key(home, input, options));
  KeyDirectory directory(client, time.now_ms);
  std::set<PublicKey> signers;
  for (const std::string& text : options.signers) {
    CIRCULA_TRY(auto key, signer_key(names, directory, text, input.signer_usages));
    signers.insert(key);
  }

  proto::Record record;
  record.set_author(bytes_text(author));
  record.set_created_at_ms(time.now_ms);
  std::uint64_t lifetime_ms = options.lifetime_ms;
  if (lifetime_ms == 0) lifetime_ms = time.scripted ? kLifetimeScriptedMs : kLifetimeWallMs;
  record.set_expires_at_ms(time.now_ms + lifetime_ms);
  record.set_nonce(std::string(crypto::random_fixed<ledger::ShortId>().text()));
  CIRCULA_TRY(set_expectations(options.expects, names, record));
  record.set_type(input.type);
  record.set_version(input.version);
  record.set_body(std::string(crypto::as_text(body)));
  CIRCULA_TRY(set_principal(names, home.settings.oid, options, record));

  Drafted drafted;
  drafted.draft.chain_id = time.chain_id;
  const std::set<PublicKey> named = signers;
  std::set<std::string> known_policies;
  const ApproverSearch search{names, directory, home.settings.oid,
                              [&](const PublicKey& key) { return key == author || signers.contains(key); },
                              [&](const PublicKey& key) {
                                std::set<PublicKey> more = signers;
                                more.insert(key);
                                DraftFile trial = drafted.draft;
                                trial.records = {record_with_signers(record, more)};
                                return dry_run(client, trial);
                              }};
  for (int round = 0; round < kRoundsMax; ++round) {
    signers.erase(author);
    drafted.draft.records = {record_with_signers(record, signers)};
    if (!options.dry_run) break;
    CIRCULA_TRY(auto dry, api::as<api::DryRunRecordsItem>(dry_run(client, drafted.draft)));
    drafted.dry_run = std::move(dry);
    if (drafted.dry_run.empty()) break;
    if (const auto other = replace_invalid_author(context, home, input, author, drafted.dry_run);
        other && options.author_key.empty()) {
      author = *other;
      record.set_author(bytes_text(author));
      continue;
    }
    const bool dropped = drop_early_signers(drafted.dry_run, directory, named, known_policies, signers);
    CIRCULA_TRY(auto added, add_missing_signers(drafted.dry_run, home, directory, author, signers, context));
    if (added || dropped) continue;
    const auto approver = options.adds_approver ? find_approver(drafted.dry_run, search) : std::nullopt;
    if (!approver) break;
    signers.insert(*approver);
  }
  // The reviewed state can depend on the signers, so it is bound last.
  if (const std::string reviewed = text_at(drafted.dry_run, "missing_expectation"); !reviewed.empty()) {
    record.add_expects()->set_subject(reviewed);
    std::ranges::sort(*record.mutable_expects(), {}, &proto::Expectation::subject);
    drafted.draft.records = {record_with_signers(record, signers)};
    CIRCULA_TRY(drafted.dry_run, dry_run(client, drafted.draft));
  }
  CIRCULA_TRY(check_hazards(context, drafted.dry_run));
  for (const PublicKey& key : signers) drafted.draft.oid_hints[key] = directory.owner(key);
  drafted.draft.oid_hints[author] = home.settings.oid;
  return drafted;
}

Result<void> sign_with_own_keys(ClientContext& context, const Home& home, DraftFile& draft) {
  CIRCULA_TRY(const auto missing, draft.missing());
  CIRCULA_TRY(const auto keys, list_keys(home));
  for (const StoredKey& stored : keys) {
    if (!is_record_usage(stored.usage) || std::ranges::count(missing, stored.key) == 0) continue;
    CIRCULA_TRY(auto key, open_key(context, stored.path));
    CIRCULA_TRY(draft.sign(key));
  }
  return {};
}

}  // namespace circula::cli
