#include "tests/search/inventory.h"

#include "crypto/encoding.h"

namespace circula::ledger::testing {

void Inventory::update(const Ledger& ledger) {
  const auto add_all = [&](std::uint64_t, const proto::IndexedEntry& row) {
    for (const proto::IndexedEffect& effect : row.effects()) add(effect.subject());
    return true;
  };
  const std::uint64_t end = ledger.position().log.size();
  if (log_size_ < end) ledger.index().entries(log_size_, add_all, end).value();
  log_size_ = end;
}

void Inventory::add(const SubjectKey& key) {
  const std::string kind = key.substr(0, key.find('/'));
  if (kind == "replay" || !known_.insert(key).second) return;
  subjects_.push_back(key);
  std::string name = key.substr(kind.size() + 1);
  if (kind != "org") {
    const auto bytes = crypto::from_hex(name);
    if (!bytes || bytes->size() < ShortId::kSize) return;
    name = crypto::as_text(*bytes);
  }
  names_[kind].push_back(name);
  kinds_.try_emplace(name, kind);
}

const std::vector<std::string>& Inventory::names(const std::string& kind) const {
  static const std::vector<std::string> none;
  const auto found = names_.find(kind);
  return found == names_.end() ? none : found->second;
}

const std::vector<std::string>& Inventory::names_like(const std::string& name) const {
  const auto kind = kinds_.find(name);
  return names(kind == kinds_.end() ? "" : kind->second);
}

}  // namespace circula::ledger::testing
