#include "node/witness/add_checkpoint.h"

#include <fmt/core.h>

#include <algorithm>

#include "crypto/encoding.h"
#include "node/http/retry_after.h"

namespace circula::node {
namespace {

WitnessResponse read_cosignature(const std::string& text, const std::string& lines,
                                 const crypto::VerifierKey& witness) {
  const auto note = crypto::Note::parse(text + "\n" + lines);
  // An empty line in the response would extend the text that the signatures cover.
  if (!note || note->text != text)
    return {WitnessResult::kInvalid, "the response is not a list of signature lines"};
  if (const auto signers = crypto::verify_note(*note, {&witness, 1}); !signers)
    return {WitnessResult::kInvalid, signers.error().detail.text()};
  const auto line = std::ranges::find_if(note->signatures, [&](const crypto::NoteSignature& one) {
    return one.name == witness.name && one.key_id == witness.id();
  });
  return {.result = WitnessResult::kCosigned, .cosignature = *line};
}

WitnessResponse different_history(std::uint64_t old_size) {
  return {WitnessResult::kInconsistent,
          fmt::format("the witness reports a different history at log size {}", old_size)};
}

WitnessResponse read_conflict(std::string_view body, std::uint64_t old_size, bool is_same_size) {
  if (body.ends_with('\n')) body.remove_suffix(1);
  const auto size = crypto::u64_from_decimal(body);
  // The status also reports differing root hashes at equal sizes, and then the body is unspecified.
  if (size ? *size == old_size : is_same_size) return different_history(old_size);
  if (!size) return {WitnessResult::kInvalid, "the witness returned HTTP 409 without a log size"};
  return {.result = WitnessResult::kConflict,
          .reason = fmt::format("the witness is at log size {}", *size),
          .size = *size};
}

std::string rejection_reason(std::uint16_t status) {
  switch (status) {
    case 403:
    case 404:
      return fmt::format(
          "the witness returned HTTP {}; check its URL, and send its operator the output of `circula node "
          "log-key`",
          status);
    case 429:
      return "the witness returned HTTP 429; raise witnessing.interval_seconds to stay within its allowance";
    case 500:
      return "the witness returned HTTP 500; it may be failing, or hold another log key for this origin. "
             "Send its operator the output of `circula node log-key`";
    default:
      return fmt::format("the witness returned HTTP {}", status);
  }
}

}  // namespace

std::string AddCheckpoint::body() const {
  std::string text = fmt::format("old {}\n", old_size);
  for (const crypto::Digest& hash : consistency) text += crypto::to_base64(hash.view()) + "\n";
  return text + "\n" + note.format();
}

WitnessResponse AddCheckpoint::interpret(const ledger::Result<HttpReply>& reply,
                                         const crypto::VerifierKey& witness, std::int64_t now_s) const {
  if (!reply) {
    const bool is_oversized = reply.error().code == ledger::Code::E_SIZE;
    return {is_oversized ? WitnessResult::kInvalid : WitnessResult::kUnreachable,
            reply.error().detail.text()};
  }
  switch (reply->status) {
    case 200:
      return read_cosignature(note.text, reply->body, witness);
    case 409:
      return read_conflict(reply->body, old_size, old_size > 0 && consistency.empty());
    case 422:
      return different_history(old_size);
    default:
      return {.result = reply->status == 429 || reply->status >= 500 ? WitnessResult::kUnreachable
                                                                     : WitnessResult::kRefused,
              .reason = rejection_reason(reply->status),
              .retry_after_s = reply->headers.contains("retry-after")
                                   ? retry_after_seconds(reply->headers.at("retry-after"), now_s)
                                   : 0};
  }
}

}  // namespace circula::node
