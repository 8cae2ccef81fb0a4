#include "cli/verify/given_file.h"

#include <algorithm>
#include <fstream>
#include <optional>
#include <string_view>

#include "cli/documents/document.h"
#include "cli/proofs/proof_details.h"
#include "client/files/local_file.h"
#include "crypto/note.h"
#include "crypto/tlog_proof.h"
#include "crypto/try.h"
#include "ledger/proof/proof_json.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ledger::error;

constexpr std::size_t kHeadBytes = 4096;                       // of a file, to know it by
constexpr std::size_t kEvidenceBytesMax = kLocalFileBytesMax;  // it may carry a whole block

struct ProofRow {
  std::string_view mark;
  ProofKind kind;
  std::string_view name;
  std::size_t bytes_max;
};
constexpr ProofRow kProofs[] = {
    {"circula-receipt-1", ProofKind::kReceipt, "a receipt", ledger::kProofFileBytesMax},
    {"circula-receipt-2", ProofKind::kReceipt, "a receipt", ledger::kProofFileBytesMax},
    {"circula-bundle-1", ProofKind::kBundle, "a proof bundle", ledger::kBundleFileBytesMax},
    {"circula-evidence-2", ProofKind::kEvidence, "evidence against a member", kEvidenceBytesMax},
    {"circula-voters-1", ProofKind::kVoters, "a list of voters", ledger::kProofFileBytesMax},
};

// What else people have at hand.
struct OtherRow {
  std::string_view mark;
  std::string_view name;
  std::string_view way_out;
};
constexpr OtherRow kOtherFormats[] = {
    {"circula-draft-1", "a draft awaiting signatures", "view it with `circula sign {}`"},
    {"circula-draft-2", "a draft awaiting signatures", "view it with `circula sign {}`"},
    {"circula-rules-1", "a rules upgrade plan awaiting signatures", "view it with `circula sign {}`"},
    {"circula-genesis-1", "a genesis file", "pass it with --genesis, in addition to the file to verify"},
    {"circula-genesis-2", "a genesis file", "pass it with --genesis, in addition to the file to verify"},
    {"circula-member-1", "a founding member's profile", "pass it to `circula genesis assemble`"},
    {"circula-member-2", "a founding member's profile", "pass it to `circula genesis assemble`"},
};
constexpr std::string_view kExportDocument =
    "for a statement with a proof, run `circula statement` with -o statement.html";
constexpr OtherRow kOtherBeginnings[] = {
    {"circula/v1/chain\n", "an exported chain", "audit it with `circula audit {}`"},
    {"# Trust policy of ", "a trust policy", "pass it with --policy, in addition to the file to verify"},
    {"# as of log size ", "a trust policy", "pass it with --policy, in addition to the file to verify"},
    {"log ", "a trust policy", "pass it with --policy, in addition to the file to verify"},
    {"-----BEGIN ", "a key or a certificate", "specify a proof file instead"},
    {"PK\x03\x04", "a ZIP archive or an office document",
     "extract the proof file, or ask the sender for one"},
    {"\x1F\x8B", "a gzip archive", "decompress it with `gunzip`"},
    {"%PDF", "a PDF file", "ask for the corresponding proof file"},
    {"\xFF\xFE", "text in UTF-16", "ask for the original file as an unopened attachment"},
    {"Date,What,Amount,", "a CSV statement without a proof", kExportDocument},
    {"<?xml", "an XML file", kExportDocument},
    {"<", "a web page", "the download may have failed, so ask for the file again"},
};

std::string_view without_mark(std::string_view head) {
  return head.starts_with(ledger::kByteOrderMark) ? head.substr(ledger::kByteOrderMark.size()) : head;
}

// "circula-receipt-1": the first text of the file that is a format's name.
std::string_view format_named(std::string_view head) {
  const auto begin = head.find("\"circula-");
  if (begin == std::string_view::npos || !head.starts_with('{')) return {};
  const std::string_view rest = head.substr(begin + 1);
  return rest.substr(0, rest.find('"'));
}

ledger::Error other_file(const std::string& path, const UserMessage& name, const UserMessage& way_out) {
  const bool wants_path = way_out.arguments().empty() && way_out.id().find("{}") != std::string::npos;
  const UserMessage way = wants_path ? UserMessage::of(way_out.id(), {path}) : way_out;
  return error(Code::E_PROOF, UserMessage("cannot verify {}, which is {}; {}", path, name, way));
}

constexpr std::string_view kAskForProof =
    "ask for a receipt or bundle created with `circula proof ID -o proof.json`";

// A signed note with a tree's size in its second line.
bool is_checkpoint(std::string_view head) {
  const auto second = head.find('\n') + 1;
  const auto size = head.substr(second, head.find('\n', second) - second);
  return second > 0 && !size.empty() &&
         std::ranges::all_of(size, [](char c) { return c >= '0' && c <= '9'; }) &&
         head.find("\n\n\xE2\x80\x94 ") != std::string_view::npos;
}

ledger::Result<ProofRow> recognise(const std::string& path, std::string_view beginning) {
  const std::string_view head = without_mark(beginning);
  const std::string_view format = format_named(head);
  for (const ProofRow& row : kProofs) {
    if (row.mark == format) return row;
  }
  for (const OtherRow& row : kOtherFormats) {
    if (row.mark == format) return other_file(path, row.name, row.way_out);
  }
  if (head.starts_with(crypto::TlogProof::kFirstLine))
    return ProofRow{{}, ProofKind::kLogProof, "a tlog-proof file", crypto::TlogProof::kMaxBytes};
  if (is_checkpoint(head)) return ProofRow{{}, ProofKind::kCheckpoint, "a checkpoint", crypto::kMaxNoteBytes};
  if (head.starts_with('<') && has_known_document_version(head))
    return ProofRow{{}, ProofKind::kDocument, "a document", kDocumentBytesMax};
  if (head.starts_with('<') && head.find("\"circula-document-") != std::string_view::npos)
    return other_file(path, "a document of an unknown version", "try a newer version of circula");
  for (const OtherRow& row : kOtherBeginnings) {
    if (head.starts_with(row.mark)) return other_file(path, row.name, row.way_out);
  }
  if (head.empty()) return error(Code::E_PROOF, UserMessage("{} is empty; ask for a new copy", path));
  if (!format.empty())
    return other_file(path, UserMessage("in the unknown format {}", format),
                      "try a newer version of circula");
  if (head.starts_with("{\"schema\":\"circula."))
    return other_file(path, "the --json output of a command", kAskForProof);
  return other_file(path, "not a receipt, a bundle or evidence", kAskForProof);
}

ledger::Error too_large(const std::string& path, const ProofRow& row) {
  constexpr std::size_t kMiB = std::size_t{1024} * 1024;
  const std::string limit = row.bytes_max < kMiB ? std::to_string(row.bytes_max / 1024) + " KiB"
                                                 : std::to_string(row.bytes_max / kMiB) + " MiB";
  return error(Code::E_PROOF, UserMessage("{} is too large for {}; the limit is {}", path, row.name, limit));
}

}  // namespace

ledger::Result<GivenFile> read_given_file(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  std::string text(kHeadBytes, '\0');
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(in.gcount()));
  // A directory opens, and cannot be read.
  if (text.empty() && !in.eof()) {
    auto why = read_text(path, kHeadBytes);
    return why ? error(Code::E_FILE, UserMessage("cannot read {}", path)) : why.error();
  }
  CIRCULA_TRY(auto row, recognise(path, text));
  if (const std::string proof = path.substr(0, path.rfind('.')); path == details_path(proof))
    return other_file(path, UserMessage("the details file of {}", proof),
                      UserMessage("`circula verify {}` reads both", proof));
  if (const auto bytes = file_bytes(path); bytes && *bytes > row.bytes_max) return too_large(path, row);
  if (in) {
    auto rest = read_stream(in, path, row.bytes_max);
    if (!rest) return too_large(path, row);
    text += *rest;
  }
  return GivenFile{row.kind, std::move(text)};
}

}  // namespace circula::cli
