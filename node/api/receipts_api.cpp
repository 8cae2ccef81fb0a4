// GET /v1/receipts: many log entries under one checkpoint (ledger/proof/entry_proofs.h).

#include <ranges>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/proof/entry_proofs.h"
#include "ledger/proof/receipt_signatures.h"
#include "ledger/proof/trust_policy.h"
#include "node/api/effect_proofs.h"
#include "node/api/parameters.h"
#include "node/api/readable.h"
#include "node/api/views.h"
#include "node/api/withholding.h"
#include "node/api/witnessed_proofs.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Code;
using ledger::EntryDetail;
using ledger::error;

// A response ends after the entry with which its effects and records reach this size.
constexpr std::size_t kReceiptsBytesMax = std::size_t{4} << 20;

struct ReceiptsQuery {
  std::set<std::uint64_t> indexes;
  std::set<std::uint64_t> heights;
  EntryDetail detail{};
  std::set<ledger::SubjectKind> kinds;  // of the effects; empty: all
};

ledger::Result<ReceiptsQuery> parse_receipts_query(const Request& request) {
  ReceiptsQuery query;
  const std::string list(request.query_value("entries").value_or(""));
  for (const auto item : std::views::split(list, ',')) {
    const auto index = crypto::u64_from_decimal(std::string_view(item.begin(), item.end()));
    if (!index) return error(Code::E_REQUEST, index.error().detail, "entries");
    query.indexes.insert(*index);
  }
  if (request.query.contains("height")) {
    CIRCULA_TRY(const auto height, number_parameter(request, "height", 0, UINT64_MAX));
    query.heights.insert(height);
  }
  if ((query.indexes.empty() && query.heights.empty()) || query.indexes.size() > ledger::kEntryProofsMax)
    return error(Code::E_REQUEST, UserMessage("specify 1 to {} entries", ledger::kEntryProofsMax), "entries");
  const std::string kinds(request.query_value("kind").value_or(""));
  for (const auto name : std::views::split(kinds, ',')) {
    const auto kind = ledger::find_kind(std::string(std::from_range, name) + "/");
    if (!kind)
      return error(Code::E_REQUEST, "kind must be a subject kind such as order, contract or listing", "kind");
    query.kinds.insert(*kind);
  }
  const std::string with(request.query_value("with").value_or("records"));
  for (const EntryDetail detail :
       {EntryDetail::kBlocks, EntryDetail::kTimes, EntryDetail::kEffects, EntryDetail::kRecords}) {
    query.detail = detail;
    if (with == ledger::to_string(detail)) return query;
  }
  return error(Code::E_REQUEST, "with must be blocks, times, effects or records", "with");
}

// Renders entries for one caller. Pass them in log order, so that each envelope is decoded once.
class EntryDisclosure {
 public:
  EntryDisclosure(const Context& context, const Request& request, const ReceiptsQuery& query)
      : backend_(context.backend),
        caller_(Caller::of(backend_, request.caller)),
        withheld_(texts_withheld_from(context, request.caller)),
        detail_(query.detail),
        kinds_(query.kinds),
        seeds_(backend_) {}

  [[nodiscard]] bool is_full() const { return bytes_ >= kReceiptsBytesMax; }

  ledger::Result<json::object> of(std::uint64_t index, ledger::proto::IndexedEntry row) {
    json::object entry{{"index", number_text(index)},
                       {"entry", ledger::json_base64(crypto::as_bytes(row.entry()))}};
    if (detail_ == EntryDetail::kTimes) return entry;
    const bool has_effects =
        kinds_.empty() ||
        std::ranges::any_of(row.effects(), std::bind_front(&EntryDisclosure::is_wanted, this));
    bytes_ += row.ByteSizeLong();
    if (!record_entry(row)) {
      CIRCULA_TRY(const auto seed, seeds_.salt_seed(row));
      if (has_effects) entry["effects"] = effects(row, seed, false);
      return entry;
    }
    CIRCULA_TRY(const auto found, record_in(backend_, index, std::move(row), body_));
    if (body_ != found.body) signatures_.reset();
    body_ = found.body;
    const crypto::ByteView record = found.record().bytes;
    const bool is_readable = may_read_record(backend_, caller_, found);
    if (has_effects) entry["effects"] = effects(found.row, record, is_readable);
    if (detail_ != EntryDetail::kRecords) return entry;
    entry["record"] = "";
    if (!is_readable || is_withheld(record)) return entry;
    ledger::Receipt receipt;
    if (!signatures_) signatures_.emplace(backend_.genesis().chain_id(), *body_);
    signatures_->add_to(receipt, found.entry.position);
    entry["record"] = ledger::json_base64(record);
    if (ledger::shares_signatures(receipt, previous_)) {
      entry["paths"] = ledger::paths_json(receipt);
    } else {
      entry["envelope"] = ledger::signatures_json(receipt);
    }
    previous_ = std::move(receipt);
    bytes_ += record.size();
    return entry;
  }

 private:
  [[nodiscard]] bool is_wanted(const ledger::proto::IndexedEffect& effect) const {
    return kinds_.empty() || kinds_.contains(ledger::kind_of(effect.subject()));
  }

  [[nodiscard]] bool is_withheld(crypto::ByteView bytes) const {
    return withheld_ && withheld_->occur_in(crypto::as_text(bytes));
  }

  [[nodiscard]] json::array effects(const ledger::proto::IndexedEntry& row, crypto::ByteView seed,
                                    bool reads_record) const {
    const ledger::EffectLeaves leaves(seed);
    const EffectSalts salts(seed);
    json::array list;
    for (const ledger::proto::IndexedEffect& effect : row.effects()) {
      const auto number = static_cast<std::uint16_t>(list.size());
      const crypto::ByteView bytes = crypto::as_bytes(effect.effect());
      const bool is_readable =
          is_wanted(effect) && (reads_record ? may_see_effect(caller_, effect.subject(), bytes)
                                             : may_follow(backend_, caller_, effect.subject()));
      if (is_readable && !is_withheld(bytes))
        list.push_back(json::object{{"subject", effect.subject()},
                                    {"salt", salts.text(number)},
                                    {"effect", ledger::json_base64(bytes)}});
      else
        list.push_back(
            json::object{{"withheld", hex_text(leaves.leaf(number, effect.subject(), bytes).view())}});
    }
    return list;
  }

  const Backend& backend_;
  Caller caller_;
  std::shared_ptr<const WithheldTexts> withheld_;
  EntryDetail detail_;
  std::set<ledger::SubjectKind> kinds_;
  EffectProofs seeds_;
  ledger::EnvelopePtr body_;
  std::optional<ledger::EnvelopeSignatures> signatures_;  // of body_
  ledger::Receipt previous_;                              // of the last disclosed record
  std::size_t bytes_ = 0;
};

ledger::Result<ledger::proto::IndexedEntry> final_entry(const ledger::LogIndex& log, std::uint64_t index,
                                                        std::uint64_t size) {
  CIRCULA_TRY(auto row, log.entry(index));
  if (!row || index >= size)
    return error(Code::E_FINALITY_STALLED, UserMessage("entry {} is not final yet", index));
  return *std::move(row);
}

Answer prove_entries(const Context& context, const Request& request, ReceiptsQuery query,
                     const std::string& final_note, const crypto::Policy& policy) {
  const auto note = ledger::strip_note(policy, final_note);
  if (!note) return until_new_voters_sign(note.error());
  const std::uint64_t size = crypto::Checkpoint::parse(crypto::Note::parse(*note).value().text).value().size;
  const ledger::LogIndex& log = context.backend.index();
  EntryDisclosure disclosure(context, request, query);
  std::vector<std::uint64_t> leaves;
  json::array entries, blocks;
  std::uint64_t covered = 0;  // the entries below it are in the blocks found so far
  for (const std::uint64_t index : query.indexes) {
    if (disclosure.is_full()) break;
    if (index < covered) continue;
    CIRCULA_TRY(auto row, final_entry(log, index, size));
    if (row.entry().starts_with(static_cast<char>(ledger::BlockEntry::kTag)))
      return error(Code::E_REQUEST, UserMessage("entry {} closes a block; request it with height", index),
                   "entries");
    query.heights.insert(row.height());
    if (query.detail == EntryDetail::kBlocks) {
      CIRCULA_TRY(const auto block, log.block(row.height()));
      covered = block ? block->size_after() - 1 : 0;
      continue;
    }
    CIRCULA_TRY(auto entry, disclosure.of(index, std::move(row)));
    entries.push_back(std::move(entry));
    leaves.push_back(index);
  }
  for (const std::uint64_t height : query.heights) {
    CIRCULA_TRY(const auto block, log.block(height));
    if (!block)
      return error(Code::E_FINALITY_STALLED, UserMessage("block {} is not final on this node yet", height));
    leaves.push_back(block->size_after() - 1);
    CIRCULA_TRY(const auto row, final_entry(log, leaves.back(), size));
    blocks.push_back(json::object{{"entry", ledger::json_base64(crypto::as_bytes(row.entry()))}});
  }
  std::ranges::sort(leaves);
  CIRCULA_TRY(const auto path, ledger::prove_leaves(*log.log_hashes(), leaves, size));
  json::object file{{"format", ledger::kEntryProofsFormat}, {"with", ledger::to_string(query.detail)}};
  file["entries"] = std::move(entries);
  file["blocks"] = std::move(blocks);
  file["path"] = ledger::json_path(path);
  file["checkpoint"] = *note;
  return Response::json(200, json::serialize(file));
}

void serve_receipts(const ContextPtr& context, const Request& request, const Respond& respond) {
  const auto query = parse_receipts_query(request);
  const auto witnesses = query ? requested_witnesses(*context, request) : query.error();
  if (!witnesses) return respond(Response::problem(witnesses.error(), request.trace));
  const auto build = [=](const std::string& note, const crypto::Policy& policy) {
    return prove_entries(*context, request, *query, note, policy);
  };
  const FinalCheckpoint checkpoint = context->backend.final_checkpoint();
  if (const auto& quorum = *witnesses)
    return respond_when_witnessed(
        context,
        {checkpoint.size, *quorum, std::chrono::milliseconds(kTimeoutDefaultMs), ReadQueue::kScan, build},
        request, respond);
  Answer answer = build(checkpoint.note, context->policy());
  respond(answer ? std::move(*answer) : Response::problem(answer.error(), request.trace));
}

}  // namespace

Routes receipt_routes(const ContextPtr& context) {
  return {{Method::get,
           "/v1/receipts",
           Visibility::public_,
           {"getReceipts", "Prove many log entries, with the effects and records that the caller may read",
            "EntryProofs"},
           queued(
               context, ReadQueue::kScan,
               [context](const Request& r, const Respond& respond) { serve_receipts(context, r, respond); },
               Reads::kFinal),
           with_witness_parameters(
               {{"entries", "up to 400 comma-separated log indexes"},
                {"with", "blocks, times, effects or records (default); each includes the ones before it"},
                {"kind", "disclose only effects on subjects of these comma-separated kinds"},
                {"height", "a further block to prove", "Decimal"}}),
           {},
           {Code::E_FINALITY_STALLED, Code::E_WITHHELD}}};
}

}  // namespace circula::node::api
