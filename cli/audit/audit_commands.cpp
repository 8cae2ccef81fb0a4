// audit, export chain: the whole chain, executed again.
#include <boost/json.hpp>
#include <chrono>
#include <filesystem>

#include "cli/audit/audit_text.h"
#include "cli/audit/node_chain.h"
#include "cli/audit/trusted_chain.h"
#include "cli/documents/asked_document.h"
#include "cli/documents/document.h"
#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "client/files/local_file.h"
#include "client/proofs/current_checkpoint.h"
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
  const std::string inside = directory + "/genesis.json";
  const std::string beside =
      std::filesystem::path(directory + "/../genesis.json").lexically_normal().string();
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

Result<ledger::AuditOptions> audit_options(Shell& shell, const Arguments& arguments) {
  ledger::AuditOptions options;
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
  const std::string& path = options.point_file = arguments.text("continue");
  if (!exists(path)) {
    // Found now, not after hours.
    CIRCULA_TRY(check_writable(path));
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

Result<int> audit(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"FILE", "--dir"}));
  CIRCULA_TRY(auto options, audit_options(shell, arguments));
  std::uint64_t blocks_done = 0;
  options.progress = [&](std::uint64_t height) {
    constexpr std::uint64_t kEvery = 10'000;
    if (height / kEvery != blocks_done / kEvery) shell.terminal().note(tr("block {}", height));
    blocks_done = height;
  };
  const std::string place = arguments.text("dir", arguments.text("FILE", "the node's chain"));
  const auto began = std::chrono::steady_clock::now();
  CIRCULA_TRY(const auto done, arguments.has("dir")    ? audit_stored(shell, arguments, place, options)
                               : arguments.has("FILE") ? audit_exported(shell, arguments, place, options)
                                                       : audit_running(shell, arguments, place, options));
  const ledger::AuditReport& report = done.report;
  const auto took =
      std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - began).count();
  std::string text =
      audit_text(shell.terminal(), report, done.genesis_path, static_cast<std::uint64_t>(took));
  if (report.is_saved) text += tr("  To resume from here next time, use --continue {}\n", options.point_file);
  boost::json::value json = boost::json::parse(ledger::audit_json(report));
  if (wants_document(shell, arguments)) {
    if (report.checkpoint_size == 0)
      return error(Code::E_FINDINGS, UserMessage("cannot write the audit report: {}", kOneNodesWord));
    if (report.checkpoint.empty()) {
      shell.terminal().note(text);
      return error(report.good() ? Code::E_NOTHING : Code::E_FINDINGS,
                   "cannot write the audit report: no block after the saved audit is final; try again later, "
                   "or omit --continue");
    }
    json.at("height") = report.checkpoint_height;  // for the headline, which must match the checkpoint
    CIRCULA_TRY(auto page, audit_document(shell, report.checkpoint, boost::json::serialize(json)));
    shell.terminal().print(page);
    shell.terminal().note(text);
  } else {
    add_finding_messages(json);
    add_scope(json.as_object(), done);
    shell.answer("audit", json.as_object(), text);
  }
  if (!report.good()) {
    return error(Code::E_FINDINGS, UserMessage("audit findings in {}: {}", place, report.findings.count()));
  }
  if (is_one_nodes_word(report))
    return error(Code::E_FINDINGS, UserMessage("{}: {}", place, std::string(kOneNodesWord)));
  return 0;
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
};
constexpr Option kExportOptions[] = {
    {"--dir", "DIR", "Read the chain from a stopped node's directory", Take::kValue, true},
    {"--genesis", "FILE", "Use this genesis (default: genesis.json in DIR or its parent)"},
    {"-o,--output", "FILE", "Write the chain to FILE", Take::kValue, true},
};

const Command kAuditCommands[] = {
    {"audit", "Re-execute a chain and compare every root hash", kAuditOptions, &audit,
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
