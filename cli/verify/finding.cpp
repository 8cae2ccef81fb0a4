#include "cli/verify/finding.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/nodes/witness_policy.h"
#include "client/proofs/proven_answer.h"
#include "client/text/columns.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/terms.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/proof/proof_json.h"
#include "ledger/values/calendar.h"
#include "node/messages/catalogue.h"

namespace circula::cli {
namespace {

boost::json::array steps_json(const ledger::Verdict& verdict) {
  boost::json::array steps;
  for (const ledger::VerifyStep& step : verdict.steps) {
    steps.push_back(boost::json::object{{"step", step.name}, {"ok", step.ok}, {"text", step.text.text()}});
  }
  return steps;
}

// A period without a start begins at time 0, which would be shown as 1970.
UserMessage without_epoch(const UserMessage& message) {
  std::vector<UserMessage::Argument> arguments = message.arguments();
  for (UserMessage::Argument& argument : arguments) {
    if (const auto* nested = std::get_if<UserMessage>(&argument))
      argument = without_epoch(*nested);
    else if (std::get<std::string>(argument) == ledger::format_time_ms(0))
      argument = UserMessage("the start of the chain");
  }
  return UserMessage::of(message.id(), std::move(arguments));
}

// Proof files and JSON keep their released sentences. The terminal prints clearer ones.
std::string proof_sentence(const UserMessage& released) {
  if (output_language() != Language::kEnglish) return translated_with_times(released);
  return node::english_catalogue().translate(released);
}

std::string steps_text(Terminal& terminal, const ledger::Verdict& verdict) {
  std::string text;
  for (const ledger::VerifyStep& step : verdict.steps) {
    text += (step.ok ? terminal.good() : terminal.bad()) + " " +
            align_left(translated(UserMessage(step.name)), 12) + " " + proof_sentence(step.text) + "\n";
  }
  return text;
}

std::string step_names(const ledger::Verdict& verdict) {
  std::vector<std::string> names;
  names.reserve(verdict.steps.size());
  for (const ledger::VerifyStep& step : verdict.steps) names.push_back(translated(UserMessage(step.name)));
  return enumerated(names);
}

// Why a file is not verified, and what its reader can do.
std::string reason(const ledger::Verdict& verdict, const FileFinding& finding) {
  if (!finding.differs.empty()) return finding.differs;
  if (verdict.contradicts)
    return tr("this file was altered, or the node that produced it is dishonest. Keep it as evidence.");
  if (verdict.fault == ledger::Code::E_TRUST &&
      verdict.steps.back().text.text().ends_with(fmt::format(": {}", kWitnessGroup)))
    return tr(
        "the trust policy {} requires cosignatures of outside witnesses, which this file lacks.\nDownload "
        "the proof again with that policy.",
        finding.policy);
  if (verdict.fault == ledger::Code::E_TRUST)
    return tr(
        "the file's signatures do not satisfy the trust policy {}.\nThis is not evidence of misconduct: the "
        "policy may be for another chain or other voters.\n`circula policy renew` updates the policy and "
        "keeps the old one for older files.",
        finding.policy);
  return tr("this is not evidence of misconduct. Ask for a new copy, or for a more complete proof.");
}

}  // namespace

void set_heading(const ledger::BundleVerdict& verdict, FileFinding& finding) {
  const ledger::BlockProof& block = verdict.bundle->block;
  const ProvenAnswer answer{{}, {}, block.entry.time_ms, block.entry.height, block.index() + 1, {}};
  finding.heading = checkpoint_heading(answer);
  finding.checkpoint = checkpoint_json(answer);
}

// Without a block, only the voters' clocks date a checkpoint.
void set_heading(const crypto::AcceptedCheckpoint& checkpoint, FileFinding& finding) {
  const std::uint64_t time_ms = final_at_s(checkpoint) * 1000;
  const std::string time = ledger::format_time_ms(time_ms);
  finding.heading = tr("Checkpoint signed at {} ({} entries)\n", date_text(time), checkpoint.checkpoint.size);
  finding.checkpoint = {{"time_ms", std::to_string(time_ms)},
                        {"time", time},
                        {"log_size", std::to_string(checkpoint.checkpoint.size)}};
}

void set_heading(const ledger::ReceiptVerdict& verdict, FileFinding& finding) {
  set_heading(*verdict.checkpoint, finding);
}

UserMessage log_shown(const crypto::Checkpoint& tree) {
  return UserMessage("The log {} had {} entries with the root {}.", tree.origin, tree.size,
                     crypto::to_base64(tree.root.view()));
}

std::string harmless_difference(std::string_view given) {
  const std::string advice =
      tr("The signed content is intact, so this is not evidence of misconduct.\nAsk for the original file, "
         "in an archive or as an unopened attachment.");
  if (given.starts_with(ledger::kByteOrderMark))
    return tr("the only difference is a byte-order mark, which some editors add.\n") + advice;
  if (given.find('\r') != std::string_view::npos)
    return tr("only the line endings differ (CR LF); `tr -d '\\r'` restores them.\n") + advice;
  return tr("only the white space differs; a program has reformatted the file.\n") + advice;
}

bool wants_csv(Shell& shell, const Arguments& arguments) {
  return !shell.json() && arguments.text("output").ends_with(".csv");
}

Result<int> conclude(Shell& shell, const ledger::Verdict& verdict, FileFinding finding) {
  Terminal& terminal = shell.terminal();
  std::string text;
  if (verdict.good()) {
    text = terminal.coloured_out(finding.policy.empty() ? tr("VERIFIED offline")
                                                        : tr("VERIFIED offline with {}", finding.policy),
                                 Colour::kGreen) +
           "\n" + finding.heading + terminal.good() + " " + step_names(verdict) + "\n\n" +
           finding.content.text + tr("\nProven: {}\n", proof_sentence(without_epoch(finding.shows))) +
           tr("Not proven: {}\n", proof_sentence(UserMessage(finding.does_not_show)));
  } else {
    text = steps_text(terminal, verdict) +
           with_label(terminal.coloured_out(tr("NOT VERIFIED"), Colour::kRed), reason(verdict, finding)) +
           "\n";
  }
  boost::json::object answer{{"verified", verdict.good()},
                             {"kind", finding.kind},
                             {"steps", steps_json(verdict)},
                             {"shows", finding.shows.text()},
                             {"does_not_show", finding.does_not_show}};
  if (!finding.policy.empty()) answer["policy"] = finding.policy;
  if (finding.is_details_valid) answer["details_verified"] = *finding.is_details_valid;
  if (verdict.good() && !finding.checkpoint.empty()) answer["checkpoint"] = std::move(finding.checkpoint);
  if (verdict.good())
    answer["proven"] = std::move(finding.content.json);
  else
    answer["contradicts"] = verdict.contradicts;
  if (verdict.good() && finding.file) {
    terminal.print(*finding.file);
    terminal.note(finding.heading.substr(0, finding.heading.find('\n')));
  } else {
    shell.answer("verify", answer, text);
  }
  CIRCULA_TRY(verdict.result());
  return 0;
}

}  // namespace circula::cli
