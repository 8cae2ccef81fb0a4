#include "client/nodes/key_directory.h"

#include <boost/json.hpp>

#include "client/nodes/subjects.h"
#include "client/text/document_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/members/identity.pb.h"

namespace circula::cli {

using crypto::PublicKey;

Result<std::vector<PublicKey>> KeyDirectory::find_all(const std::string& oid,
                                                      const std::vector<std::string>& usages) {
  CIRCULA_TRY(load());
  std::vector<PublicKey> keys;
  for (const std::string& usage : usages) {
    for (const Row& row : rows_) {
      if (row.oid == oid && row.usage == usage && row.is_valid) keys.push_back(row.key);
    }
  }
  if (!keys.empty()) return keys;
  std::string wanted;
  for (const std::string& usage : usages) wanted += (wanted.empty() ? "" : "/") + usage;
  return error(Code::E_NOT_FOUND, UserMessage("{} has no {} key on the ledger", oid, wanted));
}

Result<PublicKey> KeyDirectory::find(const std::string& oid, const std::vector<std::string>& usages) {
  CIRCULA_TRY(auto keys, find_all(oid, usages));
  return keys.front();
}

std::string KeyDirectory::owner(const PublicKey& key) {
  if (!load()) return {};
  for (const Row& row : rows_) {
    if (row.key == key) return row.oid;
  }
  return {};
}

Result<void> KeyDirectory::load() {
  if (loaded_) return {};
  CIRCULA_TRY(const auto listed,
              list_subjects<ledger::proto::KeyState>(client_, "/v1/subjects?prefix=key/&view=1&limit=1000"));
  for (const auto& [id, state, view] : listed) {
    const std::string subject = text_at(view, "subject");
    auto key = crypto::fixed_from_hex<PublicKey>(subject.substr(subject.find('/') + 1), "key");
    if (!key || state.revoked_at_s() != 0) continue;
    const bool is_valid = now_s_ == 0 || (state.not_before_s() <= now_s_ &&
                                          (state.not_after_s() == 0 || now_s_ < state.not_after_s()));
    rows_.push_back(
        {*key, state.oid(), enum_name(state.usage(), ledger::proto::KeyUsage_descriptor()), is_valid});
  }
  loaded_ = true;
  return {};
}

}  // namespace circula::cli
