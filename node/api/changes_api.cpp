// GET /v1/changes (docs/reference/changes.md). The cursor is a log index, so the node keeps no state for a client.
//
// Each change has the subject's value after its effect. Only the rules can apply an effect, and a copy made
// from current values would be consistent at no cursor. The node renders the JSON, so that `circula feed`
// copies new kinds of subject unchanged. The proof covers effects rather than values, because state proofs
// are slow and exist only for the present.

#include <boost/json/serialize.hpp>

#include "crypto/try.h"
#include "ledger/families.h"
#include "node/api/effect_proofs.h"
#include "node/api/fields.h"
#include "node/api/parameters.h"
#include "node/api/views.h"
#include "node/api/witnessed_proofs.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Code;
using ledger::error;
using ledger::SubjectKey;
using ledger::proto::IndexedEntry;

constexpr std::uint64_t kChangesExaminedMax = 10'000;  // entries, and also effects
constexpr std::size_t kChangesBytesMax = std::size_t{4} << 20;

struct ChangesQuery {
  std::uint64_t first = 0;
  std::uint64_t limit = 0;
  bool with_proof = false;
  std::chrono::milliseconds wait{};
  std::optional<WitnessQuorum> witnesses;
};

ledger::Result<ChangesQuery> parse_changes_query(const Context& context, const Request& request) {
  ChangesQuery query;
  CIRCULA_TRY(query.first, entry_after(context.backend, request.query_value("after").value_or("")));
  CIRCULA_TRY(query.limit, number_parameter(request, "limit", kLimitDefault, kChangesExaminedMax, 1));
  CIRCULA_TRY(query.with_proof, flag_parameter(request, "proof"));
  CIRCULA_TRY(query.wait, timeout_parameter(request, "wait_ms", 0));
  CIRCULA_TRY(query.witnesses, requested_witnesses(context, request));
  return query;
}

std::string_view feed_scope(const Caller& caller) {
  if (caller.reads_everything()) return "all";
  if (caller.is_exchange() || caller.is_regulator_in_part()) return "supervised";
  return caller.oid().empty() ? "none" : "own";
}

json::array hash_texts(const crypto::HashPath& path) {
  json::array texts;
  for (const Digest& hash : path) texts.emplace_back(hex_text(hash.view()));
  return texts;
}

ledger::Result<json::object> prove_block(const ledger::LogIndex& index, std::uint64_t height,
                                         const FinalCheckpoint& checkpoint) {
  CIRCULA_TRY(const auto block, index.block(height));
  if (!block) return error(Code::E_UNAVAILABLE, UserMessage("this node has not executed block {}", height));
  const std::uint64_t at = block->size_after() - 1;
  CIRCULA_TRY(const auto entry, index.entry(at));
  if (!entry) return error(Code::E_STORAGE_CORRUPT, UserMessage("index/ lacks entry {}", at));
  const auto path = crypto::prove_inclusion(*index.log_hashes(), at, checkpoint.size);
  if (!path) return error(Code::E_UNAVAILABLE, path.error().detail);
  return json::object{{"bytes", base64url_text(crypto::as_bytes(entry->entry()))},
                      {"inclusion", hash_texts(*path)}};
}

// The proof for the entries [first, end), without the entries.
ledger::Result<json::object> prove_page(const ledger::LogIndex& index, std::uint64_t first, std::uint64_t end,
                                        const FinalCheckpoint& checkpoint) {
  const auto hashes = index.log_hashes();
  json::array frontier;
  for (unsigned level = 64; level-- > 0;) {
    if ((first >> level & 1) == 0) continue;
    const auto root = hashes->subtree(level, (first >> level) - 1);
    if (!root) return error(Code::E_UNAVAILABLE, root.error().detail);
    frontier.emplace_back(hex_text(root->view()));
  }
  const auto path = crypto::prove_consistency(*hashes, end, checkpoint.size);
  if (!path) return error(Code::E_UNAVAILABLE, path.error().detail);
  return json::object{
      {"frontier", std::move(frontier)}, {"checkpoint", checkpoint.note}, {"consistency", hash_texts(*path)}};
}

// Collects the changes of consecutive entries. Each is serialised at once, so that the page's size is known.
class ChangesPage {
 public:
  ChangesPage(const Backend& backend, const Caller& caller, const ChangesQuery& query)
      : backend_(backend), caller_(caller), query_(query), end_(query.first), effect_proofs_(backend) {}

  [[nodiscard]] bool is_full() const {
    return count_ >= query_.limit || effects_ >= kChangesExaminedMax || changes_.size() >= kChangesBytesMax;
  }

  ledger::Result<void> add(std::uint64_t index, const IndexedEntry& entry) {
    if (index != end_) return error(Code::E_STORAGE_CORRUPT, UserMessage("index/ lacks entry {}", end_));
    ++end_;
    if (height_ != entry.height()) {
      height_ = entry.height();
      put_time(time_, "time", block_time(backend_, entry.height()));
    }
    if (query_.with_proof)
      entries_.emplace_back(json::object{{"bytes", base64url_text(crypto::as_bytes(entry.entry()))},
                                         {"time_ms", time_.at("time_ms")}});
    return entry.effects().empty() ? ledger::Result<void>() : add_effects(index, entry);
  }

  Answer finish(const FinalCheckpoint& checkpoint) {
    json::object page{{"more", end_ < checkpoint.size},
                      {"log_size", number_text(checkpoint.size)},
                      {"scope", feed_scope(caller_)},
                      {"chain_id", hex_text(backend_.genesis().chain_id().view())}};
    if (end_ > 0) page["after"] = number_text(end_ - 1);
    if (!caller_.oid().empty()) page["reader"] = caller_.oid();
    if (!entries_.empty()) {
      CIRCULA_TRY(auto proof, prove_page(backend_.index(), query_.first, end_, checkpoint));
      CIRCULA_TRY(auto block, prove_block(backend_.index(), height_.value_or(0), checkpoint));
      proof["block"] = std::move(block);
      proof["entries"] = std::move(entries_);
      page["proof"] = std::move(proof);
    }
    std::string body = json::serialize(page);
    body.pop_back();
    body.append(R"(,"changes":[)").append(changes_).append("]}");
    return Response::json(200, std::move(body));
  }

 private:
  bool includes(const SubjectKey& key) {
    const auto [known, is_new] = readable_.try_emplace(key, false);
    if (is_new) known->second = may_follow(backend_, caller_, key);
    return known->second;
  }

  ledger::Result<void> add_effects(std::uint64_t index, const IndexedEntry& entry) {
    CIRCULA_TRY(const auto values, backend_.index().new_values(index, entry));
    json::object change = time_;
    change["index"] = number_text(index);
    const auto record = record_entry(entry);
    change["source"] = record ? "record" : index == 0 ? "genesis" : "due";
    if (record) change["record"] = hex_text(record->record_id.view());
    effects_ += values.size();
    std::vector<bool> is_included(values.size());
    for (std::size_t n = 0; n < values.size(); ++n) {
      const auto& effect = entry.effects(static_cast<int>(n));
      if (!includes(effect.subject())) continue;
      is_included[n] = true;
      CIRCULA_TRY(put_change(change, effect, values[n]));
      if (count_++ > 0) changes_ += ',';
      changes_ += json::serialize(change);
    }
    if (!query_.with_proof || std::ranges::count(is_included, true) == 0) return {};
    CIRCULA_TRY(auto effects, effect_proofs_.of(entry, is_included));
    entries_.back().get_object()["effects"] = std::move(effects);
    return {};
  }

  ledger::Result<void> put_change(json::object& change, const ledger::proto::IndexedEffect& indexed,
                                  const std::string& value) const {
    const SubjectKey& key = indexed.subject();
    CIRCULA_TRY(const auto effect, ledger::decode_effect(crypto::as_bytes(indexed.effect())));
    const MessagePtr effect_fields = effect_message(effect.type, effect.fields);
    const MessagePtr value_fields = subject_message(key, value);
    if (!effect_fields || !value_fields)
      return error(Code::E_STORAGE_CORRUPT, UserMessage("index/: cannot parse {}", key));
    change["subject"] = key;
    change["kind"] = key.substr(0, key.find('/'));
    change["id"] = display_id(backend_, key);
    change["version"] = number_text(effect.seq + 1);
    change["effect"] = json::object{{"type", effect.type},
                                    {"name", ledger::rule_book().find_effect_type(effect.type)->name},
                                    {"fields", message_view(backend_, *effect_fields)}};
    change["value"] = message_view(backend_, *value_fields, true);
    return {};
  }

  const Backend& backend_;
  const Caller& caller_;
  const ChangesQuery& query_;
  std::uint64_t end_;
  EffectProofs effect_proofs_;
  std::uint64_t count_ = 0;    // changes in the page
  std::uint64_t effects_ = 0;  // examined
  std::optional<std::uint64_t> height_;
  json::object time_;  // of the block at height_
  std::string changes_;
  json::array entries_;
  std::map<SubjectKey, bool> readable_;
};

Answer list_changes(const Backend& backend, const Request& request, const ChangesQuery& query,
                    const FinalCheckpoint& checkpoint) {
  constexpr std::uint64_t kBatch = 1'000;  // as in each_effect()
  CIRCULA_TRY(const auto executed, backend.index().height());
  if (executed.value_or(0) < checkpoint.height)
    return error(Code::E_UNAVAILABLE,
                 "this node is catching up with the final log; retry, or use another node");
  const Caller caller = Caller::of(backend, request.caller);
  ChangesPage page(backend, caller, query);
  ledger::Result<void> added;
  const auto add = [&](std::uint64_t index, const IndexedEntry& entry) {
    added = page.add(index, entry);
    return added && !page.is_full();
  };
  for (std::uint64_t at = query.first;
       at < checkpoint.size && at - query.first < kChangesExaminedMax && !page.is_full(); at += kBatch) {
    CIRCULA_TRY(backend.index().entries(at, add, std::min(checkpoint.size, at + kBatch)));
    if (!added) return added.error();
  }
  return page.finish(checkpoint);
}

void enqueue_changes(const ContextPtr& context, const ChangesQuery& query, const Request& request,
                     const Respond& respond) {
  const FinalCheckpoint checkpoint = context->backend.final_checkpoint();
  if (!query.witnesses || query.first >= checkpoint.size) {
    return context->read_queues.post(ReadQueue::kScan, request, respond, [=] {
      Answer page = list_changes(context->backend, request, query, checkpoint);
      respond(page ? std::move(*page) : Response::problem(page.error(), request.trace));
    });
  }
  const auto build = [=](const std::string& note, const crypto::Policy& /*policy*/) {
    const auto witnessed = crypto::Checkpoint::parse(crypto::Note::parse(note).value().text).value();
    return list_changes(context->backend, request, query,
                        {.size = witnessed.size, .root = witnessed.root, .note = note});
  };
  // One entry beyond a full page, so that `more` is false only at the end of the log.
  const std::uint64_t required = std::min(checkpoint.size, query.first + kChangesExaminedMax + 1);
  respond_when_witnessed(
      context,
      {required, *query.witnesses, std::chrono::milliseconds(kTimeoutDefaultMs), ReadQueue::kScan, build},
      request, respond);
}

void serve_changes(const ContextPtr& context, const Request& request, const Respond& respond) {
  const auto query = parse_changes_query(*context, request);
  if (!query) return respond(Response::problem(query.error(), request.trace));
  if (query->wait.count() == 0) return enqueue_changes(context, *query, request, respond);
  context->backend.wait_for_entries(
      query->first, query->wait, [=](std::uint64_t) { enqueue_changes(context, *query, request, respond); });
}

}  // namespace

Routes change_routes(const ContextPtr& context) {
  return {
      {Method::get,
       "/v1/changes",
       Visibility::public_,
       {"listChanges", "List the final changes that the caller may read, with their new values", "Changes"},
       later(context, std::bind_front(serve_changes, context), Reads::kFinal),
       with_witness_parameters(
           {{"after", "the cursor of the previous page, or latest; omit it to start at genesis"},
            {"limit", "the number of changes after which a page ends: 1 to 10,000, default 100", "Decimal"},
            {"wait_ms", "how long to wait for the next entry, in milliseconds (default: 0)", "Patience"},
            {"proof", "1: add the entries, a checkpoint and a consistency proof", "YesOrNo"}}),
       {},
       {Code::E_CONNECTIONS},
       [](const Request& request) { return request.query_value("wait_ms").value_or("0") != "0"; }}};
}

}  // namespace circula::node::api
