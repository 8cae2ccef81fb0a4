// audit, export chain: the whole chain, executed again.
#include <boost/json.hpp>
#include <chrono>
#include <filesystem>
#include <ranges>

#include "cli/audit/audit_notice.h"
#include "cli/audit/audit_text.h"
#include "cli/audit/node_chain.h"
#include "cli/audit/trusted_chain.h"
#include "cli/audit/turnover_page.h"
#include "cli/audit/turnover_question.h"
#include "cli/audit/turnover_text.h"
#include "cli/documents/document.h"
#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "client/files/local_file.h"
#include "client/home/progress_notes.h"
#include "client/proofs/current_checkpoint.h"
#include "client/text/amount.h"
#include "client/text/language.h"
#include "crypto/checkpoint.h"
#include "crypto/note.h"
#include "crypto/try.h"
#include "ledger/audit/audit_directory.h"
#include "ledger/format/genesis_file.h"
#include "ledger/proof/chain_file.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

// For the web UI, which shows a saved report in its reader's language.
void add_finding_messages(boost::json::value& report) {
  for (const char* list : {"/details", "/observed", "/earlier_details", "/guarantees/details"}) {
    boost::system::error_code absent;
    boost::json::value* findings = report.find_pointer(list, absent);
    if (findings == nullptr) continue;
    for (boost::json::value& finding : findings->as_array())
      finding.as_object().emplace("message",
                                  node::message_json(node::detail_at(finding.as_object(), "text")));
  }
}

// Where the genesis of a node's directory is: given, in it, or beside it.
Result<std::string> genesis_path(const Arguments& arguments, const std::string& directory) {
  if (arguments.has("genesis")) return arguments.text("genesis");
  std::string inside = directory + "/genesis.json";
  std::string beside = std::filesystem::path(directory + "/../genesis.json").lexically_normal().string();
  if (exists(inside) && exists(beside)) {
    const auto one = read_genesis(inside), other = read_genesis(beside);
    if (!one || !other || one->genesis != other->genesis)
      return error(
          Code::E_CHAIN,
          UserMessage("{} and {} belong to different chains; choose one with --genesis", inside, beside));
  }
  if (exists(beside)) return beside;
  if (exists(inside)) return inside;
  return error(
      Code::E_NOTHING,
      UserMessage("no genesis.json in {} or its parent directory; specify it with --genesis", directory));
}

struct Audit {
  ledger::AuditReport report;
  std::string genesis_path = {};  // for a directory
};

Result<void> demand_trusted_chain(Shell& shell, const Arguments& arguments,
                                  const ledger::GenesisFile& genesis, const std::string& place) {
  CIRCULA_TRY(const bool is_trusted, is_trusted_chain(shell, arguments, genesis, place));
  if (is_trusted) return {};
  return error(Code::E_USAGE,
               UserMessage("no home or trust policy names the chain that {} must belong to; specify "
                           "a genesis from a trusted source with --genesis FILE",
                           place));
}

Result<Audit> audit_stored(Shell& shell, const Arguments& arguments, const std::string& directory,
                           const ledger::AuditOptions& options) {
  if (!ledger::holds_a_chain(directory))
    return error(Code::E_NOTHING, UserMessage("nothing to audit in {}", directory));
  CIRCULA_TRY(auto path, genesis_path(arguments, directory));
  CIRCULA_TRY(const auto genesis, read_genesis(path));
  CIRCULA_TRY(const bool has_home, has_chosen_home(shell));
  if (has_home) {
    CIRCULA_TRY(is_trusted_chain(shell, arguments, genesis, directory));
  }
  CIRCULA_TRY(auto report, ledger::audit_directory(directory, genesis, options));
  return Audit{std::move(report), std::move(path)};
}

Result<Audit> audit_exported(Shell& shell, const Arguments& arguments, const std::string& file,
                             const ledger::AuditOptions& options) {
  CIRCULA_TRY(const auto chain, ledger::ChainFileReader::open(file));
  CIRCULA_TRY(demand_trusted_chain(shell, arguments, chain->genesis(), file));
  CIRCULA_TRY(auto report, ledger::audit_file(file, options));
  return Audit{std::move(report)};
}

// The blocks must reproduce a checkpoint that is proven to be current, so the node cannot choose where the chain ends.
Result<Audit> audit_running(Shell& shell, const Arguments& arguments, const std::string& place,
                            const ledger::AuditOptions& options) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  CIRCULA_TRY(const auto genesis, node_genesis(client));
  CIRCULA_TRY(demand_trusted_chain(shell, arguments, genesis, place));
  CIRCULA_TRY(const auto policy, shell.trust_policy());
  CIRCULA_TRY(const auto current,
              current_bundle(client, ledger::config_key("voters"), ledger::AskHistory{}, policy));
  CIRCULA_TRY(current.verdict.result());
  CIRCULA_TRY(const auto height,
              height_at_log_size(client, current.verdict.facts->checkpoint.checkpoint.size));
  shell.terminal().note(tr("Final blocks on the node: {}", height));
  NodeChain chain(client, height);
  auto report = ledger::audit_chain({genesis, chain, current.verdict.bundle->checkpoint}, options);
  if (chain.failure()) return *chain.failure();
  if (!report) return report.error();
  return Audit{std::move(*report)};
}

std::string link_target(const std::string& path) {
  std::error_code absent;
  return std::filesystem::is_symlink(path, absent) ? std::filesystem::weakly_canonical(path, absent).string()
                                                   : path;
}

Result<ledger::AuditOptions> audit_options(Shell& shell, const Arguments& arguments) {
  ledger::AuditOptions options;
  CIRCULA_TRY(options.turnover, turnover_question(shell, arguments));
  options.progress = [notes = ProgressNotes(shell)](std::uint64_t height) mutable {
    notes.tell([height] { return tr("block {}", height); });
  };
  options.on_no_scratch = [&shell](const std::string& directory) {
    shell.terminal().note(
        tr("Cannot create temporary files in {}, so the audit keeps the whole state in memory. Set TMPDIR to "
           "a writable directory.",
           directory));
  };
  if (arguments.has("checkpoint")) {
    CIRCULA_TRY(auto text, read_text(arguments.text("checkpoint")));
    // The document of an earlier audit has one inside.
    const auto document = read_document(text);
    const auto note = crypto::Note::parse(document ? document->checkpoint : text);
    const auto known =
        note ? crypto::Checkpoint::parse(note->text) : crypto::Result<crypto::Checkpoint>(note.error());
    if (!known)
      return error(Code::E_FORMAT, UserMessage("{}: {}", arguments.text("checkpoint"), known.error().detail));
    options.known = *known;
  }
  if (!arguments.has("continue")) return options;
  CIRCULA_TRY(options.news_above_hundredths,
              parse_amount(arguments.text("notify-above", "100000"), "CNY", true));
  const std::string& path = options.point_file = arguments.text("continue");
  options.next_point_file = link_target(path) + ".next";
  CIRCULA_TRY(check_writable(options.next_point_file));  // found now, not after hours
  if (!exists(path)) {
    shell.terminal().note(
        tr("{} does not exist yet. This audit starts from genesis and saves its position there.", path));
  }
  return options;
}

// The checkpoint, the genesis, and the fields that also reflect blocks after that checkpoint.
void add_scope(boost::json::object& json, const Audit& audit) {
  if (const auto checkpoint = audited_checkpoint(audit.report))
    json["checkpoint"] = checkpoint_json(*checkpoint);
  if (!audit.genesis_path.empty()) json["genesis"] = audit.genesis_path;
  if (audit.report.checkpoint_size < audit.report.log_size)
    json["unverified"] = {"height",  "time_ms", "log_size",   "log_root", "state_root",    "blocks",
                          "entries", "records", "signatures", "effects",  "roots_compared"};
}

bool is_report_file(std::string_view path) {
  return path.ends_with(".html") || path.ends_with(".csv") || path.ends_with(".prom");
}

Result<void> check_usage(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"FILE", "--dir"}));
  CIRCULA_TRY(at_most_one(arguments, {"--at", "--continue"}));
  for (const char* name : {"notify", "notify-above"}) {
    if (arguments.has(name) && !arguments.has("continue"))
      return error(Code::E_USAGE,
                   UserMessage("--{} requires --continue FILE, which records what is new", name));
  }
  const std::vector<std::string> files = arguments.list("output");
  if (std::ranges::contains(files, "")) return error(Code::E_USAGE, UserMessage("{} is empty", "--output"));
  if (std::ranges::count(files, false, is_report_file) > 1)
    return error(Code::E_USAGE, "only one -o FILE may have an ending other than .html, .csv or .prom");
  for (const std::string& file : files) {
    CIRCULA_TRY(is_report_file(file) ? check_writable(file) : shell.terminal().set_output_file(file));
  }
  return {};
}

// A regional regulator learns how many findings there are, but not whom they concern.
void keep_regional(ledger::AuditReport& report) {
  const std::uint64_t count = report.findings.count();
  report.findings = {};
  report.findings.append(ledger::AuditList{count, {}});
  report.earlier.kept.clear();
  report.guarantees.legacy = {};
  report.names.clear();
}

Result<std::string> report_page(Shell& shell, const ledger::AuditReport& report) {
  if (report.checkpoint_size == 0)
    return error(Code::E_FINDINGS, UserMessage("cannot write the audit report: {}", kOneNodesWord));
  if (report.checkpoint.empty())
    return error(report.good() ? Code::E_NOTHING : Code::E_FINDINGS,
                 "cannot write the audit report: no block after the saved audit is final; try again later, "
                 "or omit --continue");
  const LanguageScope language(shell.language());
  boost::json::object json = boost::json::parse(ledger::audit_json(report)).as_object();
  json.at("height") = report.checkpoint_height;  // for the headline, which must match the checkpoint
  if (report.turnover) json["page"] = turnover_page(*report.turnover);
  return audit_document(shell, report.checkpoint, json);
}

Result<void> save_output(Shell& shell, const std::string& file, std::string_view content) {
  CIRCULA_TRY(write_text(file, content));
  shell.terminal().note(tr("Saved {}", file));
  return {};
}

// The answer, the report and the list of sales.
Result<void> write_results(Shell& shell, const Arguments& arguments, const Audit& done,
                           std::uint64_t took_ms) {
  const ledger::AuditReport& report = done.report;
  std::string text = audit_text(shell.terminal(), report, done.genesis_path, took_ms);
  if (report.turnover) text += turnover_text(*report.turnover);
  boost::json::value json = boost::json::parse(ledger::audit_json(report));
  add_finding_messages(json);
  add_scope(json.as_object(), done);
  shell.answer("audit", json.as_object(), text);
  CIRCULA_TRY(shell.terminal().finish());
  for (const std::string& file : arguments.list("output")) {
    if (file.ends_with(".csv") && report.turnover) {
      CIRCULA_TRY(save_output(shell, file, ledger::turnover_csv(*report.turnover)));
    }
  }
  for (const std::string& file : arguments.list("output")) {
    if (!file.ends_with(".html")) continue;
    CIRCULA_TRY(const auto page, report_page(shell, report));
    CIRCULA_TRY(save_output(shell, file, page));
  }
  return {};
}

Result<void> notify(Shell& shell, const Arguments& arguments, const ledger::AuditReport& report,
                    const Result<void>& outcome) {
  const LanguageScope language(shell.language());
  std::string text = news_text(report);
  if (!outcome) text.insert(0, tr("The audit could not be completed: {}\n", outcome.error().detail));
  return text.empty() || !arguments.has("notify") ? Result<void>()
                                                  : send_notice(arguments.text("notify"), text);
}

Result<Audit> run_audit(Shell& shell, const Arguments& arguments, const std::string& place) {
  CIRCULA_TRY(const auto options, audit_options(shell, arguments));
  CIRCULA_TRY(auto done, arguments.has("dir")    ? audit_stored(shell, arguments, place, options)
                         : arguments.has("FILE") ? audit_exported(shell, arguments, place, options)
                                                 : audit_running(shell, arguments, place, options));
  ledger::AuditReport& report = done.report;
  if (report.has_restarted)
    shell.terminal().note(
        tr("{} was saved by an older release, so this audit started from genesis.", options.point_file));
  for (const std::string& oid : options.turnover.affiliates | std::views::join) {
    if (report.turnover && !report.turnover->groups.contains(oid))
      shell.terminal().complain(
          tr("warning: {} in the list of affiliates is not a member, but still links its groups\n", oid));
  }
  if (arguments.has("for")) keep_regional(report);
  return done;
}

Result<void> keep_position(Shell& shell, const std::string& path) {
  std::error_code failure;
  std::filesystem::rename(link_target(path) + ".next", link_target(path), failure);
  if (failure)
    return error(Code::E_FILE,
                 UserMessage("{}: {}", UserMessage("cannot write {}", path), failure.message()));
  shell.terminal().note(tr("To resume from here next time, use --continue {}", path));
  return {};
}

// The position advances only after the notice is sent, so news can be repeated but not lost.
Result<int> audit(Shell& shell, const Arguments& arguments) {
  const std::string place = arguments.text("dir", arguments.text("FILE", "the node's chain"));
  const auto began = std::chrono::steady_clock::now();
  const auto usage = check_usage(shell, arguments);
  const auto done = usage ? run_audit(shell, arguments, place) : usage.error();
  if (!done) {
    const auto sent = notify(shell, arguments, {}, done.error());
    if (sent) return done.error();
    return error(done.error().code, done.error().detail.followed_by(sent.error().detail));
  }
  const ledger::AuditReport& report = done->report;
  const auto took =
      std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - began);
  const auto written = write_results(shell, arguments, *done, static_cast<std::uint64_t>(took.count()));
  Result<void> outcome = written;
  if (outcome && report.turnover_error) {
    const Error& cause = *report.turnover_error;
    outcome = error(cause.code, UserMessage("turnover was not classified: {}", cause.detail));
  }
  if (outcome && is_one_nodes_word(report))
    outcome = error(Code::E_FINDINGS, UserMessage("{}: {}", place, std::string(kOneNodesWord)));
  auto sent = notify(shell, arguments, report, outcome);
  // Without a notice, only the written results carry the news.
  if (sent && report.is_saved && (written || arguments.has("notify")))
    sent = keep_position(shell, arguments.text("continue"));
  std::error_code kept;
  if (report.is_saved) std::filesystem::remove(link_target(arguments.text("continue")) + ".next", kept);
  for (const std::string& file : arguments.list("output")) {
    if (!file.ends_with(".prom")) continue;
    CIRCULA_TRY(save_output(shell, file, audit_metrics(report, outcome && sent)));
  }
  CIRCULA_TRY(sent);
  if (report.good()) {
    CIRCULA_TRY(outcome);
    return 0;
  }
  const UserMessage found("audit findings in {}: {}", place, report.findings.count());
  return error(Code::E_FINDINGS, outcome ? found : found.followed_by(outcome.error().detail));
}

Result<int> export_chain(Shell& shell, const Arguments& arguments) {
  const std::string directory = arguments.text("dir");
  const std::string path = arguments.text("output");
  if (path.empty()) return error(Code::E_USAGE, "an output file is required; specify -o FILE");
  if (!ledger::holds_a_chain(directory))
    return error(Code::E_NOTHING, UserMessage("no chain in {}", directory));
  CIRCULA_TRY(auto founded, genesis_path(arguments, directory));
  CIRCULA_TRY(auto genesis, read_genesis(founded));
  CIRCULA_TRY(auto blocks, ledger::export_directory(directory, genesis, path));
  shell.answer("export", {{"file", path}, {"blocks", blocks}},
               tr("{}: exported genesis and {} blocks. Audit it with: {}\n", path, blocks,
                  shell.terminal().command({"audit", path, "--genesis", founded})));
  return 0;
}

constexpr Option kAuditOptions[] = {
    {"FILE", "", "Audit this exported chain (default: download the chain from the node)"},
    {"--dir", "DIR", "Read the chain from a stopped node's directory"},
    {"--continue", "FILE", "Resume from the position saved in FILE, and save the new position"},
    {"--genesis", "FILE",
     "Require this genesis (default: the one that the home or the trust policy names; with --dir, the one in "
     "DIR or its parent)"},
    {"--checkpoint", "FILE",
     "Require the chain to extend this checkpoint, or the one in an earlier audit report"},
    {"--from", "MONTH", "Classify turnover from this month (default: 12 months in all)"},
    {"--to", "MONTH", "Classify turnover up to and including this month (default: that of the last block)"},
    {"--at", "SIZE", "Classify turnover as if the log had ended after SIZE entries"},
    {"--affiliates", "FILE",
     "Treat the organisations under each label as one group (columns: group, organisation)"},
    {"--for", "ORG", "Keep only the sales that this regulator covers"},
    {"--notify", "PROGRAM", "Pass any news, or a failure of the audit, to PROGRAM on its standard input"},
    {"--notify-above", "AMOUNT", "Report a class that has risen by at least AMOUNT (default: 100,000.00)"},
    {"-o,--output", "FILE",
     "Write a report (.html), the sales (.csv), metrics (.prom) or the usual output; repeatable",
     Take::kList},
};
constexpr Option kExportOptions[] = {
    {"--dir", "DIR", "Read the chain from a stopped node's directory", Take::kValue, true},
    {"--genesis", "FILE", "Use this genesis (default: genesis.json in DIR or its parent)"},
    {"-o,--output", "FILE", "Write the chain to FILE", Take::kValue, true},
};

const Command kAuditCommands[] = {
    {"audit", "Re-execute a chain, compare every root hash, and classify turnover", kAuditOptions, &audit,
     "--continue last.audit",
     "Exits with 0 if there are no findings. Exits with 8 if there are findings, if no block is final, or if "
     "there is nothing to audit. Only national regulators, auditors and node operators can download the "
     "chain from a node. -o FILE.html writes a printable report that contains the checkpoint."},
    {"export chain", "Export a node's chain to one file for auditing", kExportOptions, &export_chain,
     "--dir D/1 -o chain.export"},
};

}  // namespace

std::span<const Command> audit_commands() { return kAuditCommands; }

}  // namespace circula::cli
