// Evidence on disk: evidence/<SHA-256 of the message>.evidence, each file an Evidence as it was found.
#include <algorithm>
#include <fstream>
#include <sstream>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/private_file.h"
#include "node/chain/evidence_file.h"
#include "node/chain/voters_file.h"
#include "node/daemon.h"
#include "node/runtime/event_log.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::uint64_t kEvidenceFilesMax = 1'000;                // a lying peer must not fill the disk,
constexpr std::uint64_t kEvidenceBytesMax = 64ULL * 1024 * 1024;  // nor with large blocks
constexpr int kExitEvidence = 21;                                 // the disk failed
constexpr std::string_view kExtension = ".evidence";

}  // namespace

void Daemon::keep_evidence(const proto::Evidence& evidence) {
  const std::string bytes = evidence.SerializeAsString();
  log_event(LogLevel::kError, "evidence",
            {{"kind", evidence.kind()}, {"signer", evidence.signer()}, {"reason", evidence.reason()}});
  if (evidence_kept_ >= kEvidenceFilesMax || evidence_bytes_ + bytes.size() > kEvidenceBytesMax) return;
  const std::filesystem::path file =
      evidence_directory() / (crypto::to_hex(crypto::sha256(bytes).view()) + std::string(kExtension));
  std::error_code failed;
  if (std::filesystem::exists(file, failed)) return;
  std::filesystem::create_directories(file.parent_path(), failed);
  if (auto written = crypto::write_private_file(file, bytes); !written) {
    if (!reserve_->writable()) return;  // full: the statements are lost, and the line above is all that tells
    end_process(kExitEvidence, written.error().detail);
  }
  ++evidence_kept_;
  evidence_bytes_ += bytes.size();
}

// What earlier lives have kept counts towards the same limits.
void Daemon::count_evidence() {
  std::error_code failed;
  for (const auto& file : std::filesystem::directory_iterator(evidence_directory(), failed)) {
    if (file.path().extension() != kExtension) continue;
    ++evidence_kept_;
    evidence_bytes_ += file.file_size(failed);
  }
}

Result<proto::Evidence> Daemon::read_evidence(const std::string& id) const {
  const bool is_id = id.size() == 2 * Digest::kSize && crypto::from_hex(id).has_value();
  std::ifstream in(evidence_directory() / (id + std::string(kExtension)), std::ios::binary);
  proto::Evidence evidence;
  if (!is_id || !in) return error(Code::E_NOT_FOUND, "there is no such evidence", "id");
  if (!evidence.ParseFromIstream(&in))
    return error(Code::E_STORAGE_CORRUPT, "cannot parse the evidence", "id");
  return evidence;
}

std::vector<HeldEvidence> Daemon::evidence() const {
  std::vector<HeldEvidence> held;
  std::error_code failed;
  for (const auto& file : std::filesystem::directory_iterator(evidence_directory(), failed)) {
    if (file.path().extension() != kExtension) continue;
    const std::string id = file.path().stem().string();
    const auto one = read_evidence(id);
    if (one) {
      held.push_back({id, one->kind(), one->signer(), one->reason()});
    } else if (one.error().code == Code::E_STORAGE_CORRUPT) {
      log_event(LogLevel::kError, "storage_error", {{"reason", file.path().string() + " does not parse"}});
    }
  }
  std::ranges::sort(held, {}, &HeldEvidence::id);
  return held;
}

Result<std::string> Daemon::evidence_file(const std::string& id) const {
  const auto held = read_evidence(id);
  if (!held) return held.error();
  auto proven = prove_evidence(*genesis_, *held, ledger_->index(), *store_, final_checkpoint());
  if (!proven) return proven.error();
  return write_evidence(*proven);
}

// It reads every block with members there ever was, and anybody may ask: one answer serves for some seconds.
Result<std::string> Daemon::voters_file() const {
  constexpr std::chrono::seconds kGood{5};
  const Lock lock(voters_mutex_);
  const auto now = std::chrono::steady_clock::now();
  if (voters_file_.empty() || now - voters_made_ > kGood) {
    auto made = make_voters_file(ledger_->index(), *store_, final_checkpoint());
    if (!made) return made;
    voters_file_ = std::move(*made);
    voters_made_ = now;
  }
  return voters_file_;
}

}  // namespace circula::node
