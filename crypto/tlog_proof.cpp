#include "crypto/tlog_proof.h"

#include "crypto/encoding.h"

namespace circula::crypto {
namespace {

constexpr std::string_view kExtra = "extra ";
constexpr std::string_view kIndex = "index ";

Error malformed_file(const UserMessage& detail) {
  return {Fault::kMalformed, UserMessage("proof file: {}", detail)};
}

// The next line without its LF, taken from the front; nothing when no line ends.
bool take_line(std::string_view& text, std::string_view& line) {
  const std::size_t end = text.find('\n');
  if (end == std::string_view::npos) return false;
  line = text.substr(0, end);
  text.remove_prefix(end + 1);
  return true;
}

}  // namespace

std::string TlogProof::format() const {
  std::string text = std::string(kFirstLine) + "\n";
  if (!extra.empty()) text += std::string(kExtra) + to_base64(extra) + "\n";
  text += std::string(kIndex) + std::to_string(index) + "\n";
  for (const Digest& hash : path) text += to_base64(hash) + "\n";
  return text + "\n" + checkpoint;
}

Result<TlogProof> TlogProof::parse(std::string_view text) {
  if (text.size() > kMaxBytes) return malformed_file("more than 1048576 bytes");
  std::string_view line;
  if (!take_line(text, line) || line != kFirstLine)
    return malformed_file("the first line must be c2sp.org/tlog-proof@v1");
  TlogProof proof;
  if (!take_line(text, line)) return malformed_file("no index line");
  if (line.starts_with(kExtra)) {
    auto extra = from_base64(line.substr(kExtra.size()));
    if (!extra) return malformed_file(UserMessage("invalid extra line: {}", extra.error().detail));
    if (extra->empty()) return malformed_file("an empty extra line must be omitted");
    proof.extra = std::move(*extra);
    if (!take_line(text, line)) return malformed_file("no index line");
  }
  if (!line.starts_with(kIndex)) return malformed_file("no index line");
  const auto index = u64_from_decimal(line.substr(kIndex.size()));
  if (!index) return malformed_file(UserMessage("invalid index line: {}", index.error().detail));
  proof.index = *index;
  for (;;) {
    if (!take_line(text, line)) return malformed_file("no empty line before the checkpoint");
    if (line.empty()) break;
    if (proof.path.size() == kMaxPathHashes) return malformed_file("more than 64 hashes");
    const auto hash = to_fixed<Digest>(from_base64(line), "hash");
    if (!hash) return malformed_file(hash.error().detail);
    proof.path.push_back(*hash);
  }
  proof.checkpoint = std::string(text);
  return proof;
}

Result<AcceptedCheckpoint> TlogProof::verify(const Policy& policy, const Digest& leaf) const {
  auto accepted = policy.accept(checkpoint);
  if (!accepted) return accepted;
  const Checkpoint& tree = accepted->checkpoint;
  if (auto included = verify_inclusion(leaf, index, tree.size, path, tree.root); !included)
    return included.error();
  return accepted;
}

}  // namespace circula::crypto
