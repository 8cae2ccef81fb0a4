#include "node/api/effect_proofs.h"

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/subject.h"
#include "node/api/stored_body.h"
#include "node/api/views.h"

namespace circula::node::api {

EffectSalts::EffectSalts(crypto::ByteView seed) {
  seeded_.update(std::string_view("circula/v1/effect")).update(seed);
}

boost::json::string EffectSalts::text(std::uint16_t number) const {
  constexpr std::size_t kSaltBytes = 16;
  crypto::Bytes bytes;
  crypto::put_u16be(bytes, number);
  const crypto::Digest hash = crypto::Sha256(seeded_).update(bytes).finish();
  return hex_text(hash.view().first(kSaltBytes));
}

bool may_follow(const Backend& backend, const Caller& caller, const ledger::SubjectKey& key) {
  const ledger::SubjectKind kind = ledger::kind_of(key);
  if (kind == ledger::SubjectKind::kReplay) return false;
  // Each certificate is public, but a list of them would reveal every seller's turnover.
  if (kind == ledger::SubjectKind::kTradeCertificate && !caller.reads_everything())
    return caller.may_read(parties_of_subject(backend, key));
  return caller.may_read_subject(key);
}

ledger::Result<boost::json::array> EffectProofs::of(const ledger::proto::IndexedEntry& entry,
                                                    const std::vector<bool>& is_disclosed) {
  CIRCULA_TRY(const auto seed, salt_seed(entry));
  const ledger::EffectLeaves leaves(seed);
  const EffectSalts salts(seed);
  boost::json::array effects;
  for (const ledger::proto::IndexedEffect& effect : entry.effects()) {
    const auto number = static_cast<std::uint16_t>(effects.size());
    const crypto::ByteView bytes = crypto::as_bytes(effect.effect());
    boost::json::object& leaf = effects.emplace_back(boost::json::object()).get_object();
    if (is_disclosed[number]) {
      leaf["salt"] = salts.text(number);
      leaf["bytes"] = base64url_text(bytes);
    } else {
      leaf["withheld"] = hex_text(leaves.leaf(number, effect.subject(), bytes).view());
    }
  }
  return effects;
}

ledger::Result<crypto::ByteView> EffectProofs::salt_seed(const ledger::proto::IndexedEntry& entry) {
  const auto record = record_entry(entry);
  if (!record)
    return entry.height() == 0 ? crypto::ByteView(backend_.genesis().bytes())
                               : crypto::as_bytes(entry.salt_seed());
  if (height_ != entry.height()) {
    CIRCULA_TRY(auto block, stored_block(backend_, entry.height()));
    block_ = std::move(block);
    height_ = entry.height();
    body_.reset();
  }
  const int body = static_cast<int>(entry.body());
  if (body_ != entry.body() && body < block_.bodies_size() && envelope_.ParseFromString(block_.bodies(body)))
    body_ = entry.body();
  if (body_ != entry.body() || record->position >= envelope_.records_size())
    return ledger::error(ledger::Code::E_STORAGE_CORRUPT,
                         UserMessage("cannot parse block {}", entry.height()));
  return crypto::as_bytes(envelope_.records(record->position));
}

}  // namespace circula::node::api
