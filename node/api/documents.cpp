#include "node/api/documents.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/approvals/approval.pb.h"
#include "ledger/format/common.pb.h"
#include "ledger/metering/usage.h"
#include "ledger/money/payout_request.pb.h"
#include "ledger/trade/acceptance.h"
#include "node/api/fields.h"
#include "node/api/readable.h"

namespace circula::node::api {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

constexpr std::uint64_t kDocumentEffectsMax = 500;
constexpr std::size_t kFirstDocumentsMax = 24, kLastDocumentsMax = 72;
// Other digests stand for the data itself, a gateway log or typed text.
constexpr std::string_view kDocumentFields[] = {"basis",    "document", "evidence",   "extract",
                                                "findings", "invoice",  "licence",    "offer",
                                                "process",  "schema",   "supplement", "text"};

// A payout's `account` only refers to a registered one, or is typed text.
bool is_document(const FieldDescriptor& field) {
  return std::ranges::count(kDocumentFields, field.name()) != 0 ||
         field.containing_type() == ledger::proto::PayoutAccount::descriptor();
}

void add_documents(const Message& message, std::vector<Document>& found) {
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  for (const FieldDescriptor* field : fields) {
    if (field->message_type() == nullptr) continue;
    const bool is_list = field->is_repeated();
    for (int at = 0; at < (is_list ? reflection.FieldSize(message, field) : 1); ++at) {
      const Message& part =
          is_list ? reflection.GetRepeatedMessage(message, field, at) : reflection.GetMessage(message, field);
      const auto* digest = google::protobuf::DynamicCastToGenerated<ledger::proto::DataDigest>(&part);
      if (digest == nullptr) {
        add_documents(part, found);
      } else if (is_document(*field) && std::ranges::count(found, digest->digest(), &Document::digest) == 0) {
        found.push_back({digest->digest(), field->name()});
      }
    }
  }
}

std::vector<Document> documents_of_draft(const ledger::proto::ApprovalState& approval) {
  std::vector<Document> found;
  ledger::proto::Record draft;
  if (!draft.ParseFromString(approval.draft())) return found;
  if (const auto body = body_message(draft.type(), draft.version(), draft.body()))
    add_documents(*body, found);
  Oids signers{approval.requester()};
  for (const ledger::proto::ApprovalSigner& signer : approval.signers()) {
    if (!signer.signature().empty()) signers.insert(signer.oid());
  }
  for (Document& document : found) document.signers = signers;
  return found;
}

ledger::Result<Oids> signers_at(const Backend& backend, const Caller& caller, std::uint64_t index,
                                const Oids& parties) {
  const auto record = find_record(backend, index, nullptr);
  if (!record && record.error().code == ledger::Code::E_NOT_FOUND) return Oids();  // genesis or a deadline
  if (!record) return record.error();
  // Without the entry, which would add the payees.
  Oids signers = parties_of_record(backend, record->record().fields, {});
  if (!caller.may_read(signers))
    std::erase_if(signers, [&](const std::string& oid) { return !parties.contains(oid); });
  return signers;
}

// The findings of a buyer's count are its gateway's log, which is not a document.
bool is_count(const Backend& backend, std::uint64_t index) {
  const auto record = find_record(backend, index, nullptr);
  return record && record->record().fields.type() == ledger::kRecordUsage;
}

}  // namespace

ledger::Result<std::vector<Document>> documents_of(const Backend& backend, const Caller& caller,
                                                   const ledger::SubjectKey& key, const Oids& parties) {
  if (ledger::kind_of(key) == ledger::SubjectKind::kApproval) {
    const auto approval = read<ledger::proto::ApprovalState>(backend, key);
    return approval ? documents_of_draft(*approval) : std::vector<Document>();
  }
  CIRCULA_TRY(const auto subject, backend.subject(key));
  const std::uint64_t end = subject ? subject->count() : 0;
  const std::uint64_t begin = end - std::min(end, kDocumentEffectsMax);
  // No party can push out the first effect, which has the contract's text, by adding more.
  CIRCULA_TRY(auto rows, backend.index().history(key, 0, std::min<std::uint64_t>(begin, 1)));
  CIRCULA_TRY(const auto recent, backend.index().history(key, begin, end));
  rows.insert(rows.end(), recent.begin(), recent.end());
  // An effect can repeat earlier digests, so each belongs to the first entry that has it.
  std::vector<Document> found;
  std::vector<std::uint64_t> entries;
  for (const ledger::HistoryRow& row : rows) {
    CIRCULA_TRY(const auto effect, ledger::decode_effect(row.effect));
    if (effect.type == ledger::kEffectMilestoneAccepted && is_count(backend, row.log_index)) continue;
    if (const auto fields = effect_message(effect.type, effect.fields)) add_documents(*fields, found);
    entries.resize(found.size(), row.log_index);
  }
  if (found.size() > kFirstDocumentsMax + kLastDocumentsMax) {
    found.erase(found.begin() + kFirstDocumentsMax, found.end() - kLastDocumentsMax);
    entries.erase(entries.begin() + kFirstDocumentsMax, entries.end() - kLastDocumentsMax);
  }
  for (std::size_t at = 0; at < found.size(); ++at) {
    if (at > 0 && entries[at] == entries[at - 1]) {
      found[at].signers = found[at - 1].signers;
      continue;
    }
    CIRCULA_TRY(found[at].signers, signers_at(backend, caller, entries[at], parties));
    // Only its exchange signs a member's admission.
    if (ledger::kind_of(key) == ledger::SubjectKind::kOrg)
      found[at].signers.insert(key.substr(key.find('/') + 1));
  }

  return found;
}

}  // namespace circula::node::api
