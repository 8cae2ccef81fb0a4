#include "cli/proofs/history_source.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/members/identity.pb.h"
#include "ledger/message_view.h"

namespace circula::cli {
namespace {

const boost::json::object& no_fields() {
  static const boost::json::object none;
  return none;
}

bool starts_with_first_event(const ledger::BundleQuestion& question) {
  if (const auto* period = std::get_if<ledger::AskPeriod>(&question)) return period->from_ms == 0;
  return std::holds_alternative<ledger::AskHistory>(question) ||
         std::holds_alternative<ledger::AskHistoryTo>(question);
}

}  // namespace

const boost::json::object& SubjectHistory::first() const {
  return events.empty() ? no_fields() : events.front().fields;
}
const boost::json::object& SubjectHistory::last() const {
  return events.empty() ? no_fields() : events.back().fields;
}

std::map<std::uint64_t, std::string> SubjectHistory::names() const {
  std::map<std::uint64_t, std::string> given;
  for (const SubjectEvent& event : events) {
    const std::string name = text_at(object_at(event.fields, "profile"), "name") +
                             text_at(object_at(event.fields, "description"), "title") +
                             text_at(event.fields, "title");
    if (!name.empty()) given[event.row.log_index] = name;
  }
  return given;
}

ledger::SubjectKey key_of(std::string_view kind, const std::string& id) {
  const auto object = ledger::parse_object_name(id);
  return std::string(kind) + "/" + (object ? crypto::to_hex(object->id.view()) : id);
}

ledger::SubjectKey title_subject(const std::string& id) {
  return key_of(id.starts_with("pd-") ? "product" : "asset", id);
}

Result<const SubjectHistory*> HistorySource::history(const ledger::SubjectKey& subject) {
  if (const auto known = histories_.find(subject); known != histories_.end()) return &known->second;
  CIRCULA_TRY(auto found, read(subject));
  return &histories_.emplace(subject, std::move(found)).first->second;
}

Result<std::string> HistorySource::title_id(const std::string& id) {
  const ledger::SubjectKey key = key_of("asset", id);
  const auto bytes = crypto::fixed_from_hex<ledger::ObjectId>(key.substr(key.find('/') + 1));
  if (!bytes) return error(Code::E_PROOF, "the node returned a malformed title");
  CIRCULA_TRY(const auto* asset, history(key));
  return ledger::object_text(asset->exists ? ledger::ObjectKind::kAsset : ledger::ObjectKind::kProduct,
                             *bytes);
}

Result<const SubjectHistory*> HistorySource::named(const std::string& id) {
  static const SubjectHistory withheld;
  auto found = history(ledger::parse_object_name(id) ? title_subject(id) : "org/" + id);
  if (!found && found.error().code == Code::E_WITHHELD) return &withheld;
  return found;
}

Result<SubjectHistory> HistorySource::cut_at_block(const ledger::Bundle& bundle,
                                                   const ledger::BundleFacts& facts) {
  if (!first_) first_ = bundle;
  if (bundle.block.entry.height < block().height)
    return error(Code::E_PROOF, UserMessage("the proof of {} is older than the first proof", bundle.subject));
  SubjectHistory found{facts.value.has_value()};
  if (ledger::proto::OrgState organisation;
      facts.value && bundle.subject.starts_with("org/") && organisation.ParseFromString(facts.value->fields))
    found.current_name = organisation.profile().name();
  for (const ledger::HistoryRow& row : facts.answer) {
    if (row.log_index >= first_->block.index()) break;
    boost::json::object view = ledger::effect_view(row.effect);
    SubjectEvent& event = found.events.emplace_back(row, number_at(view, "type"));
    if (boost::json::object* fields = view["fields"].if_object()) event.fields = std::move(*fields);
  }
  return found;
}

void EmbeddedHistories::add(const ledger::BundleVerdict& verdict) {
  bundles_.emplace(verdict.bundle->subject, &verdict);
}

void EmbeddedHistories::add(const ledger::EntryProofs& proofs) {
  if (proofs.detail != ledger::EntryDetail::kRecords) return;
  entries_.entries.insert(proofs.entries.begin(), proofs.entries.end());
  entries_.blocks.insert(proofs.blocks.begin(), proofs.blocks.end());
}

Result<SubjectHistory> EmbeddedHistories::read(const ledger::SubjectKey& subject) {
  const auto found = bundles_.find(subject);
  // A node may withhold an organisation's name. Its code still identifies it.
  if (found == bundles_.end() && subject.starts_with("org/")) return SubjectHistory();
  const ledger::Bundle* bundle = found == bundles_.end() ? nullptr : &*found->second->bundle;
  if (bundle == nullptr || (bundle->value && (first_ ? bundle->question != first_->question
                                                     : !starts_with_first_event(bundle->question))))
    return error(Code::E_PROOF, UserMessage("the document lacks the history of {}", subject));
  return cut_at_block(*bundle, *found->second->facts);
}

Result<ledger::EntryProofs> EmbeddedHistories::entries(const EntriesQuestion& question) {
  const auto is_proven = [this](std::uint64_t index) { return entries_.entries.contains(index); };
  if (std::ranges::all_of(question.indexes, is_proven) &&
      (!question.height || entries_.blocks.contains(*question.height)))
    return entries_;
  return error(Code::E_PROOF, "the document lacks the proof of an entry");
}

}  // namespace circula::cli
