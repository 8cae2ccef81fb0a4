#include "services/connector/named_keys.h"

#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/text.h"
#include "services/connector/deal.h"

namespace circula::cli::connector {
namespace {

constexpr std::size_t kNamedKeysMax = 100, kApiKeyNameBytesMax = 60, kApiKeyIdDigits = 32;

bool has_id_and_name(const Token& token) {
  return token.id.size() == kApiKeyIdDigits &&
         token.id.find_first_not_of("0123456789abcdef") == std::string::npos && !token.name.empty() &&
         ledger::check_plain_text(token.name, kApiKeyNameBytesMax, "name");
}

}  // namespace

NamedKeys::Key NamedKeys::Key::from(const boost::json::object& view) {
  return {text_at(view, "id"),          text_at(view, "name"),    signed_at(view, "issued_s"),
          signed_at(view, "expires_s"), flag_at(view, "revoked"), text_at(view, "signer")};
}

boost::json::object NamedKeys::Key::json() const {
  boost::json::object view{{"id", id},
                           {"name", name},
                           {"issued_s", std::to_string(issued_s)},
                           {"expires_s", std::to_string(expires_s)}};
  if (is_revoked) view["revoked"] = true;
  if (!signer.empty()) view["signer"] = signer;
  return view;
}

Result<void> NamedKeys::load(DamagedDeals& damaged) {
  std::vector<std::string> deals;
  if (ledger::system_disk().list(directory_, deals) != 0 && errno != ENOENT)
    return ledger::disk_error("cannot list {}", directory_);
  const node::Lock lock(mutex_);
  for (const std::string& deal : deals) {
    if (!deal_key(deal)) continue;  // an interrupted write
    const auto list = read_own_json(directory_ + "/" + deal);
    if (!list || !list->contains("keys")) {
      damaged.emplace(deal, damaged_revocations(directory_ + "/" + deal));
      continue;
    }
    for (const boost::json::value& item : array_at(*list, "keys"))
      keys_[deal].push_back(Key::from(object_in(item)));
  }
  return {};
}

bool NamedKeys::is_revoked(const Token& token) const {
  if (token.id.empty()) return false;
  const node::Lock lock(mutex_);
  const auto keys = keys_.find(token.subject);
  return keys != keys_.end() && std::ranges::any_of(keys->second, [&](const Key& key) {
           return key.is_revoked && key.id == token.id;
         });
}

std::vector<NamedKeys::Key> NamedKeys::current(const std::string& deal, const Revocations& revoked) const {
  const node::Lock lock(mutex_);
  const auto known = keys_.find(deal);
  std::vector<Key> keys = known == keys_.end() ? std::vector<Key>() : known->second;
  // A running download outlives its token.
  const Seconds forgotten_s = wall_seconds() - ledger::kSecondsPerDay;
  std::erase_if(keys, [&](const Key& key) {
    return key.issued_s < revoked.before_s(key.signer) || key.expires_s < forgotten_s;
  });
  return keys;
}

boost::json::array NamedKeys::usable(const std::string& deal, const Revocations& revoked) const {
  boost::json::array views;
  for (const Key& key : current(deal, revoked)) {
    if (!key.is_revoked && wall_seconds() < key.expires_s) views.push_back(key.json());
  }
  return views;
}

Result<void> NamedKeys::add(const Token& token, const Revocations& revoked) {
  if (!has_id_and_name(token))
    return error(
        Code::E_SESSION,
        UserMessage("a named key needs the claims jti, of {} hex digits, and name, of up to {} bytes",
                    kApiKeyIdDigits, kApiKeyNameBytesMax));
  std::vector<Key> keys = current(token.subject, revoked);
  if (std::ranges::count(keys, token.id, &Key::id) != 0) return {};
  if (keys.size() >= kNamedKeysMax)
    return error(
        Code::E_LIMIT,
        UserMessage("a deal can have {} named keys, including revoked ones; revoke all older keys first",
                    kNamedKeysMax));
  keys.push_back(
      {token.id, token.name, token.issued_s, token.expires_s, false, crypto::to_hex(token.key.view())});
  return save(token.subject, std::move(keys));
}

Result<void> NamedKeys::revoke(const std::string& deal, const std::string& id,
                               const std::optional<std::string>& only_signer, const Revocations& revoked) {
  std::vector<Key> keys = current(deal, revoked);
  const auto key = std::ranges::find(keys, id, &Key::id);
  if (key == keys.end()) return error(Code::E_NOT_FOUND, "the deal has no such key; it may have expired");
  if (only_signer && key->signer != only_signer)
    return error(Code::E_ROLE, "a system key can revoke only the keys that it has signed; use a CDO key");
  key->is_revoked = true;
  CIRCULA_TRY(save(deal, keys));
  return closures_.add_key(deal, key->json());
}

Result<void> NamedKeys::revoke_again(const std::string& deal, const boost::json::object& key) {
  std::vector<Key> keys = current(deal, {});
  const Key revoked = Key::from(key);
  std::erase_if(keys, [&](const Key& one) { return one.id == revoked.id; });
  keys.push_back(revoked);
  return save(deal, std::move(keys));
}

Result<void> NamedKeys::save(const std::string& deal, std::vector<Key> keys) {
  boost::json::array views;
  for (const Key& key : keys) views.push_back(key.json());
  const std::string text = pretty(boost::json::object{{"keys", std::move(views)}});
  CIRCULA_TRY(ledger::create_directory(ledger::system_disk(), directory_));
  CIRCULA_TRY(
      ledger::write_file_durably(ledger::system_disk(), directory_ + "/" + deal, crypto::as_bytes(text)));
  const node::Lock lock(mutex_);
  keys_[deal] = std::move(keys);
  return {};
}

}  // namespace circula::cli::connector
