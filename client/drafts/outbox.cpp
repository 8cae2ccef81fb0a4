#include "client/drafts/outbox.h"

#include <chrono>
#include <filesystem>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/storage/durable_file.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::string_view kEnvelopeSuffix = ".env";
constexpr std::string_view kToldSuffix = ".told.env";
// A crash while an envelope was written leaves it under its temporary name: it was never sent. Far longer
// than a write takes, so that no other process is still at it.
constexpr std::string_view kUnfinishedSuffix = ".env.new";
constexpr std::chrono::minutes kUnfinishedAge{10};

void remove_unfinished(const std::string& path) {
  std::error_code failed;
  const auto written = std::filesystem::last_write_time(path, failed);
  if (failed || written > std::filesystem::file_time_type::clock::now() - kUnfinishedAge) return;
  ledger::system_disk().unlink(path);  // what cannot be removed now is tried again the next time
}

Result<ledger::EnvelopePtr> read_envelope(const std::string& path, const Digest& chain_id) {
  CIRCULA_TRY(auto text, read_text(path, ledger::kEnvelopeBytesMax));
  const auto bytes = crypto::as_bytes(text);
  return ledger::Envelope::decode(Bytes(bytes.begin(), bytes.end()), chain_id);
}

}  // namespace

Result<OutboxEntry> put_in_outbox(const Home& home, const Bytes& envelope, const Digest& chain_id) {
  CIRCULA_TRY(auto decoded, ledger::Envelope::decode(envelope, chain_id));
  const std::string stem = home.path("outbox/" + crypto::to_hex(decoded->id().view()));
  const std::string told = stem + std::string(kToldSuffix);
  const std::string path = exists(told) ? told : stem + std::string(kEnvelopeSuffix);
  // The first bytes that went out are the ones to send again: another signature would be another body.
  if (exists(path)) {
    CIRCULA_TRY(auto known, read_envelope(path, chain_id));
    return OutboxEntry{path, std::move(known)};
  }
  CIRCULA_TRY(write_text(path, crypto::as_text(envelope)));
  return OutboxEntry{path, std::move(decoded)};
}

OutboxContent read_outbox(const Home& home, const Digest& chain_id) {
  std::vector<std::string> names;
  ledger::system_disk().list(home.path("outbox"), names);  // without the directory there are none
  OutboxContent outbox;
  for (const std::string& name : names) {
    const std::string path = home.path("outbox/" + name);
    if (name.ends_with(kUnfinishedSuffix)) remove_unfinished(path);
    if (!name.ends_with(kEnvelopeSuffix)) continue;
    auto envelope = read_envelope(path, chain_id);
    if (envelope) {
      outbox.entries.push_back({path, std::move(*envelope)});
    } else {
      outbox.damaged.push_back(
          error(envelope.error().code, UserMessage("{}: {}", path, envelope.error().detail)));
    }
  }
  // As they were signed: one may stand on another.
  std::ranges::stable_sort(outbox.entries, {},
                           [](const OutboxEntry& entry) { return entry.envelope->latest_created_at_ms(); });
  return outbox;
}

void mark_as_told(const OutboxEntry& entry) {
  if (entry.path.ends_with(kToldSuffix)) return;
  const std::string stem = entry.path.substr(0, entry.path.size() - kEnvelopeSuffix.size());
  (void)ledger::system_disk().rename(entry.path, stem + std::string(kToldSuffix));
}

std::optional<std::string> find_in_outbox(const Home& home, const Bytes& envelope, const Digest& chain_id) {
  const auto decoded = ledger::Envelope::decode(envelope, chain_id);
  if (!decoded) return std::nullopt;
  const auto says_the_same = [](const ledger::SignedRecord& one, const ledger::SignedRecord& other) {
    return one.id != other.id && one.fields.author() == other.fields.author() &&
           one.fields.on_behalf() == other.fields.on_behalf() && one.fields.type() == other.fields.type() &&
           one.fields.body() == other.fields.body();
  };
  for (const OutboxEntry& entry : read_outbox(home, chain_id).entries) {
    if (entry.envelope->id() == (*decoded)->id() || entry.path.ends_with(kToldSuffix)) continue;
    for (const ledger::SignedRecord& record : (*decoded)->records()) {
      for (const ledger::SignedRecord& sent : entry.envelope->records()) {
        if (says_the_same(sent, record)) return entry.path;
      }
    }
  }
  return std::nullopt;
}

Result<void> remove_from_outbox(const OutboxEntry& entry) {
  ledger::DiskCalls& disk = ledger::system_disk();
  if (disk.unlink(entry.path) != 0 && exists(entry.path)) {
    return error(Code::E_FILE, ledger::disk_error("cannot remove {}", entry.path).detail);
  }
  auto synced = ledger::sync_directory(disk, ledger::parent_directory(entry.path));
  if (!synced) return error(Code::E_FILE, synced.error().detail);
  return {};
}

}  // namespace circula::cli
