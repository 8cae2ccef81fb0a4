#include "cli/import/import_run.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/import/batch_signing.h"
#include "cli/import/import_words.h"
#include "cli/import/transfer_list.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"

namespace circula::cli::importing {
namespace {

using Stages = std::map<std::string, std::vector<Batch>>;

class ImportRun {
 public:
  ImportRun(Importer& importer, const InputSheet& sheet, const RunOptions& options)
      : importer_(importer), sheet_(sheet), options_(options) {
    result_.is_check = options.only_checks;
  }

  Result<RunResult> run(const imports::Kind& kind) {
    for (bool has_advanced = true; has_advanced;) {
      CIRCULA_TRY(result_.plan, plan_sheet(importer_, kind, sheet_, options_.plan));
      CIRCULA_TRY(auto stages, draft_stages());
      const bool has_problems =
          std::ranges::count(result_.plan.rows, "problem", &imports::RowPlan::status) != 0;
      if (!options_.only_checks && has_problems && !options_.skips_invalid) break;
      for (auto& [stage, batches] : stages) {
        CIRCULA_TRY(advance_stage(stage, batches));
      }
      has_advanced = !options_.only_checks && !stages.empty();
    }
    return std::move(result_);
  }

 private:
  [[nodiscard]] bool is_own(const imports::Step& step) const {
    return step.party.empty() ? std::ranges::count(importer_.roles, step.role) != 0
                              : step.party == importer_.home.settings.oid;
  }

  // A run attempts each stage of a row once, so it ends even if the node's state does not advance.
  Result<Stages> draft_stages() {
    std::map<std::pair<std::string, std::vector<std::string>>, std::vector<std::size_t>> groups;
    result_.own_rows.clear();
    for (std::size_t at = 0; at < result_.plan.rows.size(); ++at) {
      imports::RowPlan& row = result_.plan.rows[at];
      if (row.status() != "ready" || !is_own(*row.step)) continue;
      result_.own_rows.insert(at);
      const auto [attempt, is_first] = attempts_.try_emplace({at, row.step->stage});
      row.problems = attempt->second;
      if (is_first) groups[{row.step->stage, row.step->cosigners}].push_back(at);
    }
    Stages stages;
    for (const auto& [group, rows] : groups) {
      CIRCULA_TRY(auto batches, draft_batches(importer_, result_.plan, rows));
      std::ranges::move(batches, std::back_inserter(stages[group.first]));
      for (const std::size_t row : rows) attempts_[{row, group.first}] = result_.plan.rows[row].problems;
    }
    return stages;
  }

  // Named after the bodies and signers, so that a repeated import finds the signatures collected so far.
  [[nodiscard]] std::string draft_path(const std::string& stage, const Batch& batch) const {
    constexpr std::size_t kNameBytes = 6;
    std::set<std::string_view> bodies;
    for (const std::size_t row : batch.rows) bodies.insert(result_.plan.rows[row].step->body);
    crypto::Sha256 hash;
    for (const std::string_view body : bodies) hash.update(body);
    for (const auto& signer : batch.draft.oid_hints) hash.update(signer.first.view());
    return fmt::format("{}/{}-{}.json", options_.drafts_directory, stage,
                       crypto::to_hex(hash.finish().view().first(kNameBytes)));
  }

  // False if there is no such draft, or if it has expired or been submitted.
  Result<bool> reuse_draft(const std::string& path, Batch& batch) {
    if (options_.only_checks || !exists(path)) return false;
    CIRCULA_TRY(const auto text, read_text(path));
    auto saved = read_draft(text);
    if (!saved || saved->records.empty()) return false;
    CIRCULA_TRY(const auto outcomes, forecast(importer_, {saved->records.front()}));
    CIRCULA_TRY(const auto missing, saved->missing());
    if (text_at(outcomes.front(), "code") != "E_OK" || missing.empty()) return false;
    note_draft(path, batch, missing);
    return true;
  }

  void note_draft(const std::string& path, Batch& batch, const std::vector<PublicKey>& missing) {
    result_.drafted_rows.insert(batch.rows.begin(), batch.rows.end());
    for (const PublicKey& key : missing) result_.drafts[batch.draft.oid_hints[key]].insert(path);
  }

  // Reviews the stage and, unless this is a check, signs it.
  Result<void> advance_stage(const std::string& stage, std::vector<Batch>& batches) {
    std::vector<DraftFile*> drafts;
    std::set<std::size_t> rows;
    for (Batch& batch : batches) {
      CIRCULA_TRY(const bool is_saved, reuse_draft(draft_path(stage, batch), batch));
      if (is_saved) continue;
      drafts.push_back(&batch.draft);
      rows.insert(batch.rows.begin(), batch.rows.end());
    }
    if (drafts.empty()) return {};
    CIRCULA_TRY(Review review, review_drafts(importer_, drafts));
    review.stage = stage;
    CIRCULA_TRY(review_rows(review, sheet_, result_.plan, rows));
    result_.reviews.push_back(review);
    if (options_.only_checks) return {};
    CIRCULA_TRY(
        const auto transfers,
        transfer_list(importer_, drafts, statement_lines(sheet_, result_.plan, {rows.begin(), rows.end()})));
    CIRCULA_TRY(review_and_sign(
        importer_, findings() + transfers + review_text(review) + tables::reading_text(sheet_.reading, "  "),
        drafts));
    return send_stage(stage, batches, review.records);
  }

  // The final report lists them too, but a person needs them before confirming.
  [[nodiscard]] std::string findings() const {
    const Terminal& terminal = importer_.shell.terminal();
    if (terminal.style().yes) return {};
    return finding_lines(terminal, sheet_, result_.plan, &imports::RowPlan::fixed) +
           finding_lines(terminal, sheet_, result_.plan, &imports::RowPlan::problems);
  }

  Result<void> send_stage(const std::string& stage, std::vector<Batch>& batches, std::size_t total) {
    std::size_t done = 0;
    for (Batch& batch : batches) {
      if (batch.draft.signatures.empty()) continue;  // saved earlier
      CIRCULA_TRY(const auto missing, batch.draft.missing());
      if (!missing.empty()) {
        const std::string path = draft_path(stage, batch);
        CIRCULA_TRY(write_text(path, write_draft(batch.draft)));
        CIRCULA_TRY(save_lines(path, statement_lines(sheet_, result_.plan, batch.rows)));
        note_draft(path, batch, missing);
        continue;
      }
      CIRCULA_TRY(const auto refusals, send_batch(importer_, batch.draft));
      for (const auto& [position, problem] : refusals) attempts_[{batch.rows[position], stage}] = {problem};
      result_.sent += batch.rows.size() - refusals.size();
      show_progress(importer_.shell, tr("Sent"), done, done + batch.rows.size(), total);
      done += batch.rows.size();
    }
    return {};
  }

  Importer& importer_;
  const InputSheet& sheet_;
  const RunOptions& options_;
  std::map<std::pair<std::size_t, std::string>, std::vector<imports::Problem>> attempts_;  // by row and stage
  RunResult result_;
};

}  // namespace

Result<RunResult> run_import(Importer& importer, const imports::Kind& kind, const InputSheet& sheet,
                             const RunOptions& options) {
  if (!options.only_checks) {
    CIRCULA_TRY(resend_interrupted(importer));
  }
  return ImportRun(importer, sheet, options).run(kind);
}

}  // namespace circula::cli::importing
