#include "cli/import/batch.h"

#include <boost/json.hpp>

#include "client/drafts/drafting.h"
#include "client/drafts/hazards.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/merkle.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "node/messages/message_json.h"

namespace circula::cli::importing {
namespace {

constexpr std::size_t kDryRunRecords = 64;
constexpr std::size_t kBatchRecords = 1'000;
constexpr std::size_t kBatchBytes = 900'000;  // leaves room for framing and signatures
constexpr std::uint64_t kAttemptsMax = 16;

// The longest prefix that fits one envelope.
std::vector<Bytes> fitting_records(std::span<const Bytes> records, std::size_t count_max) {
  std::vector<Bytes> taken;
  std::size_t bytes = 0;
  for (const Bytes& record : records.first(std::min(records.size(), count_max))) {
    bytes += record.size();
    if (bytes > kBatchBytes && !taken.empty()) break;
    taken.push_back(record);
  }
  return taken;
}

// All records have the same signers: the union of those that any of them requires.
class BatchDrafter {
 public:
  BatchDrafter(Importer& importer, SheetPlan& plan)
      : importer_(importer), plan_(plan), directory_(importer.client, plan.now_ms) {}

  Result<std::vector<Batch>> draft(std::vector<std::size_t> rows) {
    CIRCULA_TRY(choose_author(plan_.rows[rows.front()].step->usages));
    // The first record usually reveals all signers, which saves a dry run of the others.
    CIRCULA_TRY(settle({rows.front()}));
    CIRCULA_TRY(const auto outcomes, settle(rows));
    for (std::size_t at = 0; at < rows.size(); ++at) {
      const std::string code = text_at(outcomes[at], "code");
      if (code != "E_OK" && !registered_.contains(rows[at]))
        plan_.rows[rows[at]].problems.push_back(
            node::imports::refused_problem("", code, node::detail_at(outcomes[at])));
    }
    std::erase_if(rows, [&](std::size_t row) {
      return registered_.contains(row) || !plan_.rows[row].problems.empty();
    });
    return batches(rows);
  }

 private:
  // Prefers the ledger's order, so that homes with the same keys choose the same author.
  Result<void> choose_author(const std::vector<std::string>& usages) {
    CIRCULA_TRY(const auto own, keys_for(importer_.home, usages));
    CIRCULA_TRY(const auto valid, directory_.find_all(importer_.home.settings.oid, usages));
    const auto found = std::ranges::find_first_of(valid, own, {}, {}, &StoredKey::key);
    author_ = found == valid.end() ? own.front().key : *found;
    return {};
  }

  Bytes record_of(std::size_t row) {
    const imports::Step& step = *plan_.rows[row].step;
    const std::uint64_t day_ms = imports::records_created_at_ms(plan_.now_ms);
    ledger::proto::Record record;
    record.set_author(std::string(author_.text()));
    for (const PublicKey& key : signers_) record.add_signers(std::string(key.text()));
    record.set_created_at_ms(day_ms + refusals_[row]);
    record.set_expires_at_ms(day_ms + imports::kImportLifetimeMs);
    record.set_nonce(step.nonce.empty() ? std::string(crypto::random_fixed<ledger::ShortId>().text())
                                        : step.nonce);
    record.set_type(step.type);
    record.set_version(step.version);
    record.set_body(step.body);
    return ledger::serialise_canonical(record);
  }

  std::vector<Bytes> records_of(const std::vector<std::size_t>& rows) {
    std::vector<Bytes> records;
    for (const std::size_t row : rows) records.push_back(record_of(row));
    return records;
  }

  // A spent id belongs to a concurrent import, or to a refused attempt. Returns whether the row needs a new id.
  Result<bool> resolve_replay(std::size_t row, const Bytes& record) {
    const std::string id = crypto::to_hex(crypto::leaf_hash(record).view().first(ledger::ObjectId::kSize));
    for (const std::string kind : {"asset", "product"}) {
      const auto subject = importer_.client.get("/v1/subjects/" + kind + "/" + id);
      if (!subject && subject.error().code != Code::E_NOT_FOUND) return subject.error();
      if (subject) registered_.insert(row);
    }
    if (registered_.contains(row)) return false;
    ++refusals_[row];
    return true;
  }

  // Repeats the dry run until the signers and ids no longer change.
  Result<std::vector<boost::json::object>> settle(const std::vector<std::size_t>& rows) {
    for (std::uint64_t attempt = 1;; ++attempt) {
      const std::vector<Bytes> records = records_of(rows);
      CIRCULA_TRY(auto outcomes, forecast(importer_, records));
      bool has_changed = false;
      for (std::size_t at = 0; at < rows.size() && attempt < kAttemptsMax; ++at) {
        Result<bool> changed = false;
        if (text_at(outcomes[at], "code") == "E_REPLAY") {
          changed = resolve_replay(rows[at], records[at]);
        } else if (requirements_.insert(boost::json::serialize(array_at(outcomes[at], "requirements")))
                       .second) {
          changed = add_missing_signers(outcomes[at], importer_.home, directory_, author_, signers_,
                                        importer_.shell);
        }
        if (!changed) return changed.error();
        has_changed = has_changed || *changed;
      }
      if (!has_changed) return outcomes;
    }
  }

  std::vector<Batch> batches(const std::vector<std::size_t>& rows) {
    DraftFile draft;
    draft.chain_id = importer_.chain_id;
    draft.oid_hints[author_] = importer_.home.settings.oid;
    for (const PublicKey& key : signers_) draft.oid_hints[key] = directory_.owner(key);
    const std::vector<Bytes> records = records_of(rows);
    std::vector<Batch> all;
    for (std::size_t at = 0; at < rows.size(); at += draft.records.size()) {
      draft.records = fitting_records(std::span(records).subspan(at), kBatchRecords);
      const auto taken = std::span(rows).subspan(at, draft.records.size());
      all.push_back({draft, {taken.begin(), taken.end()}});
    }
    return all;
  }

  Importer& importer_;
  SheetPlan& plan_;
  KeyDirectory directory_;
  PublicKey author_{};
  std::set<PublicKey> signers_;
  std::set<std::string> requirements_;             // already handled
  std::map<std::size_t, std::uint64_t> refusals_;  // today's, by row
  std::set<std::size_t> registered_;
};

}  // namespace

Result<std::vector<Batch>> draft_batches(Importer& importer, SheetPlan& plan,
                                         const std::vector<std::size_t>& rows) {
  return BatchDrafter(importer, plan).draft(rows);
}

Result<std::vector<boost::json::object>> forecast(Importer& importer, const std::vector<Bytes>& records) {
  std::vector<boost::json::object> outcomes;
  DraftFile slice;
  slice.chain_id = importer.chain_id;
  std::size_t count_max = kDryRunRecords;
  while (outcomes.size() < records.size()) {
    const std::size_t before = outcomes.size();
    slice.records = fitting_records(std::span(records).subspan(before), count_max);
    auto runs = dry_run_each(importer.client, slice);
    // After a cosigned record, a node withholds the results of records that touch the cosigner's private subjects.
    if (!runs && runs.error().code == Code::E_NOT_PARTY && std::exchange(count_max, 1) != 1) continue;
    if (!runs) return runs.error();
    if (runs->size() != slice.records.size())
      return error(Code::E_UNAVAILABLE, "the node did not report an outcome for every record");
    for (const auto& run : *runs) {
      boost::json::object& outcome = outcomes.emplace_back(object_in(run));
      outcome.erase("effects");
      if (const auto safe = check_hazards(importer.shell, outcome); !safe) {
        outcome["code"] = "E_HAZARD";
        node::put_detail(outcome, UserMessage("{} (hazard {})", safe.error().detail, safe.error().field));
      }
    }
    if (records.size() > kBatchRecords)
      show_progress(importer.shell, tr("Checked"), before, outcomes.size(), records.size());
  }
  return outcomes;
}

bool is_import_record(const ledger::proto::Record& record) {
  return record.expires_at_ms() ==
         imports::records_created_at_ms(record.created_at_ms()) + imports::kImportLifetimeMs;
}

}  // namespace circula::cli::importing
