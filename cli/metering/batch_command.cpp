#include "cli/metering/batch_command.h"

#include <boost/json.hpp>

#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

// Refusals come first, because a long list is cut short.
std::string steps_text(Names& names, const ContractBatch& batch, const std::string& own) {
  constexpr std::size_t kListedMax = 50;
  std::string text = batch.summary;
  std::size_t listed = 0;
  for (const bool is_refused : {true, false}) {
    for (const ContractStep& step : batch.steps) {
      if (step.refusal.has_value() != is_refused || ++listed > kListedMax) continue;
      const MeteredContract& contract = step.contract;
      text += fmt::format(
          "  {}  {}  {}\n", code_text(short_id(contract.id)),
          names.described(code_text(contract.buyer == own ? contract.seller : contract.buyer)), step.figure);
      if (step.refusal)
        text += fmt::format("    {}: {}\n", ledger::name(step.refusal->code),
                            shown_sentence(translated(step.refusal->detail)));
    }
  }
  return listed > kListedMax
             ? text + tr("  Further contracts: {}. Use --json to list all.\n", listed - kListedMax)
             : text;
}

boost::json::object step_json(const ContractStep& step, bool is_dry_run) {
  boost::json::object row = step.facts;
  row["contract"] = step.contract.id;
  row["milestone"] = step.contract.milestone;
  row["status"] = is_dry_run ? "ready" : "submitted";
  if (step.bodies.empty()) row["status"] = "unchanged";
  if (step.refusal) {
    row["status"] = "refused";
    row["code"] = ledger::name(step.refusal->code);
    node::put_detail(row, step.refusal->detail);
  }
  return row;
}

}  // namespace

Result<int> run_contract_batch(Shell& shell, Names& names, const Arguments& arguments, ContractBatch batch) {
  constexpr int kExitRefused = 4;
  DraftingOptions options;
  options.author_key = arguments.text("key");
  options.signers = arguments.list("signer");
  CIRCULA_TRY(const auto home, shell.home());
  bool is_dry_run = arguments.has("dry-run");
  const bool asks = !is_dry_run && !batch.question.empty() && shell.terminal().has_person();
  CIRCULA_TRY(send_steps(names, options, batch.record, batch.steps,
                         is_dry_run || asks ? BatchPass::kDryRun : BatchPass::kBoth));
  if (asks && std::ranges::any_of(batch.steps, is_pending_step)) {
    CIRCULA_TRY(const bool agrees,
                shell.terminal().confirm_typed(steps_text(names, batch, home.settings.oid), batch.question));
    is_dry_run = !agrees;
  }
  if (asks && !is_dry_run) {
    CIRCULA_TRY(send_steps(names, options, batch.record, batch.steps, BatchPass::kSubmit));
  }
  boost::json::array& rows = batch.facts["contracts"].emplace_array();
  std::map<std::string, std::size_t> by_status;
  for (const ContractStep& step : batch.steps)
    ++by_status[text_at(rows.emplace_back(step_json(step, is_dry_run)).get_object(), "status")];
  const std::size_t unchanged = by_status["unchanged"], refused = by_status["refused"];
  const std::string totals = is_dry_run ? tr("Nothing was submitted. Ready: {}; unchanged: {}; refused: {}\n",
                                             by_status["ready"], unchanged, refused)
                                        : tr("Submitted: {}; unchanged: {}; refused: {}\n",
                                             by_status["submitted"], unchanged, refused);
  shell.answer(batch.schema, batch.facts, steps_text(names, batch, home.settings.oid) + totals);
  return refused == 0 ? 0 : kExitRefused;
}

}  // namespace circula::cli
