#include "ledger/audit/audit_rows.h"

#include <fmt/core.h>

#include <string_view>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/audit/audit_threads.h"
#include "ledger/state/entry_row.h"

namespace circula::ledger {
namespace {

constexpr std::string_view kWrittenOnce = "eBrhtTk";  // tags of log_index.h

bool is_written_once(char tag) { return kWrittenOnce.find(tag) != std::string_view::npos; }

// A subject's row stands for its first event too. The counts thus continue those in the saved audits of 0.5.0.
void count_row(char tag, std::map<char, std::uint64_t>& counts) {
  if (is_written_once(tag)) ++counts[tag];
  if (tag == kSubjectTag) ++counts[kEventTag];
}

// The entry of an envelope's record at `position`, if it is where the envelope's row says.
Result<std::optional<RecordEntry>> listed_entry(const LogIndex& index, const Digest& envelope_id,
                                                const proto::IndexedEnvelope& row, std::uint64_t position) {
  CIRCULA_TRY(const auto stored, index.entry(row.first_entry() + position));
  if (!stored || stored->height() != row.height() || stored->body() != row.body()) return std::nullopt;
  const auto decoded = decode_entry(crypto::as_bytes(stored->entry()));
  const auto* entry = decoded ? std::get_if<RecordEntry>(&*decoded) : nullptr;
  if (entry == nullptr || entry->envelope_id != envelope_id || entry->position != position)
    return std::nullopt;
  return *entry;
}

// The entries themselves have been compared, and those of an envelope are consecutive, so the last one vouches for the
// others. If the envelope was ordered more than once, the row must name the place where it took effect.
Result<bool> leads_to_its_entries(const LogIndex& index, const Row& stored) {
  proto::IndexedEnvelope row;
  if (stored.key.size() != 1 + Digest::kSize ||
      !row.ParseFromArray(stored.value.data(), static_cast<int>(stored.value.size())) || row.records() == 0)
    return false;
  const auto envelope_id = Digest::from(ByteView(stored.key).subspan(1));
  CIRCULA_TRY(const auto beyond, listed_entry(index, envelope_id, row, row.records()));
  if (beyond) return false;
  bool decided_elsewhere = false;
  for (std::uint64_t position = row.records(); position-- > 0;) {
    CIRCULA_TRY(const auto entry, listed_entry(index, envelope_id, row, position));
    if (!entry || entry->effects > 0) return entry.has_value();
    CIRCULA_TRY(const auto known, index.record(entry->record_id));
    decided_elsewhere = decided_elsewhere || (known && *known != row.first_entry() + position);
  }
  return !decided_elsewhere;
}

void check_envelopes(const LogIndex& index, const std::vector<Row>& rows, std::uint64_t height,
                     RowDifferences& found) {
  const auto check = [&](std::span<const Row> chunk) {
    RowDifferences wrong;
    for (const Row& row : chunk) {
      if (const auto leads = leads_to_its_entries(index, row); !leads || !*leads)
        wrong.add_row("index", row.key, "does not point to its envelope's entries", height);
    }
    return wrong;
  };
  for (const RowDifferences& wrong : map_chunks(rows, check)) found.append(wrong);
}

RowDifferences find_surplus_rows(const Reader* stored, const LogIndex* index,
                                 std::map<char, std::uint64_t> written, std::uint64_t height) {
  constexpr std::size_t kEnvelopesAtOnce = 32'768;
  RowDifferences found;
  std::map<char, std::uint64_t> counted;
  Bytes rest;
  do {
    std::vector<Row> envelopes;
    const auto visit = [&](ByteView key, ByteView value) {
      const char tag = tag_of(key);
      if (envelopes.size() == kEnvelopesAtOnce) {
        rest.assign(key.begin(), key.end());
      } else if (tag == kEnvelopeTag) {
        envelopes.push_back({{key.begin(), key.end()}, {value.begin(), value.end()}});
      } else if (is_written_once(tag)) {
        count_row(tag, counted);
      } else if (key.size() != 1 || tag != kHeightTag) {
        found.add_row("index", key, "unknown kind of row", height);
      }
      return rest.empty();
    };
    if (const auto read = stored->scan({std::exchange(rest, {}), {}}, Direction::kForward, visit); !read) {
      found.unreadable = read.error();
      return found;
    }
    check_envelopes(*index, envelopes, height, found);
  } while (!rest.empty());
  // From the log's size, because a saved audit may have counted the heads of other levels.
  written[kLogHeadTag] = 0;
  for (std::uint64_t heads = written[kEntryTag] >> kLogHeadLevel; heads > 0; heads /= 2)
    written[kLogHeadTag] += heads;
  for (const char tag : kWrittenOnce) {
    if (counted[tag] == written[tag]) continue;
    found.findings.add({.rule = "I05",
                        .height = height,
                        .text = fmt::format("index/ has {} rows of kind {}, but re-execution produces {}",
                                            counted[tag], std::string(1, tag), written[tag])});
  }
  return found;
}

}  // namespace

Result<std::unique_ptr<Snapshot>> IndexRows::snapshot() const {
  return error(Code::E_STORAGE_FAILED, "an audit keeps no index");
}

Result<std::optional<Bytes>> IndexRows::get(ByteView key) const {
  const auto row = held_.find(key);
  return row ? std::optional(Bytes(row->value->begin(), row->value->end())) : std::nullopt;
}

void IndexRows::remember(AuditMemory& memory) { memory(written_); }

Result<void> IndexRows::write(const WriteBatch& batch) {
  WriteBatch blocks;
  for (std::size_t number = 0; number < batch.size(); ++number) {
    const auto [key, value] = batch[number];
    count_row(tag_of(key), written_);
    if (index_ == nullptr && stored_ != nullptr && tag_of(key) == kBlockTag) blocks.put(key, *value);
  }
  if (stored_ != nullptr) found_.append(compare_index_rows(*stored_, index_ != nullptr ? batch : blocks));
  if (found_.unreadable) stored_ = nullptr;
  return {};
}

void IndexRows::finish(std::uint64_t height) {
  const Reader* stored = std::exchange(stored_, nullptr);
  if (stored != nullptr && index_ != nullptr)
    surplus_ = std::async(find_surplus_rows, stored, index_, written_, height);
}

const RowDifferences& IndexRows::differences() {
  if (surplus_.valid()) found_.append(surplus_.get());
  return found_;
}

}  // namespace circula::ledger
