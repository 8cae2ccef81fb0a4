#include "node/views/unused_rows.h"

#include <sstream>

#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::node::views {
namespace {

using ledger::Bytes;
using ledger::ByteView;
using ledger::Result;
using ledger::SubjectKey;
using ledger::WriteBehind;

struct UsageState {
  bool is_used = false;
  std::string group;
  bool operator==(const UsageState&) const = default;
};

Bytes unused_row(std::uint8_t table, std::string_view rest) {
  Bytes row{'u', table};
  crypto::put_bytes(row, rest);
  return row;
}

Result<UsageState> usage_state(const WriteBehind& rows, const SubjectKey& key) {
  CIRCULA_TRY(const auto stored, rows.get(unused_row('i', key)));
  if (!stored) return UsageState();
  return UsageState{stored->front() == 1, std::string(stored->begin() + 1, stored->end())};
}

// `sign` is 1 to add the item to its group, and -1 to remove it.
Result<void> count_usage(WriteBehind& rows, const SubjectKey& key, const UsageState& state, int sign) {
  if (state.group.empty()) return {};
  const Bytes totals = unused_row('t', state.group), listed = unused_row('l', state.group + key);
  CIRCULA_TRY(const auto stored, rows.get(totals));
  const Bytes zeros(2 * sizeof(std::uint32_t));
  crypto::Reader in(stored ? *stored : zeros);
  Bytes value;
  for (const std::int64_t change : {sign, state.is_used ? 0 : sign})
    crypto::put_u32be(value, static_cast<std::uint32_t>(in.u32be() + change));
  ledger::WriteBatch batch;
  value == zeros ? batch.remove(totals) : batch.put(totals, value);
  if (!state.is_used) sign > 0 ? batch.put(listed, {}) : batch.remove(listed);
  rows.publish(batch);
  return {};
}

Result<void> change_usage(WriteBehind& rows, const SubjectKey& key, const UsageState& before,
                          const UsageState& after) {
  if (before == after) return {};
  CIRCULA_TRY(count_usage(rows, key, before, -1));
  CIRCULA_TRY(count_usage(rows, key, after, 1));
  Bytes value{static_cast<std::uint8_t>(after.is_used)};
  crypto::put_bytes(value, after.group);
  rows.publish(unused_row('i', key), value);
  return {};
}

template <class Item, class Decode>
Result<std::vector<Item>> unused_page(const WriteBehind& rows, const Bytes& prefix, std::string_view first,
                                      std::size_t limit, const Decode& decode) {
  ledger::KeyRange range = ledger::KeyRange::prefix(prefix);
  crypto::put_bytes(range.begin, first);
  std::vector<Item> items;
  const auto add = [&](ByteView row, ByteView value) {
    items.push_back(decode(std::string(crypto::as_text(row.subspan(prefix.size()))), value));
    return items.size() < limit;
  };
  CIRCULA_TRY(rows.scan(range, ledger::Direction::kForward, add));
  return items;
}

}  // namespace

Result<void> set_unused_group(WriteBehind& rows, const SubjectKey& key,
                              const std::optional<UnusedGroup>& group) {
  CIRCULA_TRY(const auto before, usage_state(rows, key));
  return change_usage(rows, key, before, {before.is_used, group ? group->text() : ""});
}

Result<void> set_unused_holder(WriteBehind& rows, const SubjectKey& key, const std::string& holder) {
  CIRCULA_TRY(const auto before, usage_state(rows, key));
  if (before.group.empty()) return {};
  return change_usage(rows, key, before,
                      {before.is_used, holder + before.group.substr(before.group.find('/'))});
}

Result<void> mark_used(WriteBehind& rows, const SubjectKey& key) {
  CIRCULA_TRY(const auto before, usage_state(rows, key));
  return change_usage(rows, key, before, {true, before.group});
}

Result<std::vector<UnusedTotal>> unused_totals(const WriteBehind& rows, std::string_view first,
                                               std::size_t limit) {
  const auto decode = [](const std::string& text, ByteView value) {
    UnusedGroup group;
    std::istringstream parts(text);
    for (std::string* part : {&group.holder, &group.kind, &group.province}) std::getline(parts, *part, '/');
    crypto::Reader in(value);
    return UnusedTotal{std::move(group), in.u32be(), in.u32be()};
  };
  return unused_page<UnusedTotal>(rows, unused_row('t', {}), first, limit, decode);
}

Result<std::vector<SubjectKey>> unused_items(const WriteBehind& rows, const UnusedGroup& group,
                                             std::string_view first, std::size_t limit) {
  return unused_page<SubjectKey>(rows, unused_row('l', group.text()), first, limit,
                                 [](SubjectKey key, ByteView) { return key; });
}

}  // namespace circula::node::views
