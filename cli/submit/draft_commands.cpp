// draft show|merge: drafts on their way (client/drafts/draft_file.h). The commands that begin one are in
// record_commands.cpp.
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "cli/shell/text_view.h"
#include "cli/submit/draft_answer.h"
#include "cli/summaries/genesis_view.h"
#include "cli/summaries/shown_draft.h"
#include "client/drafts/draft_file.h"
#include "client/drafts/rules_plan.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/genesis_file.h"
#include "ledger/format/json_view.h"

namespace circula::cli {
namespace {

struct TextFile {
  std::string path;
  std::string text;
};

// Once each: it may be a pipe.
Result<std::vector<TextFile>> read_files(const std::vector<std::string>& paths) {
  std::vector<TextFile> files;
  for (const std::string& path : paths) {
    CIRCULA_TRY(auto text, read_text(path));
    files.push_back({path, std::move(text)});
  }
  return files;
}

// By read_draft() or read_rules_plan(), with the file's name in what is wrong with it.
template <class Content>
Result<Content> content_of(const TextFile& file, Result<Content> (*read)(std::string_view)) {
  auto content = read(file.text);
  if (!content)
    return error(content.error().code, UserMessage("{}: {}", file.path, content.error().detail),
                 content.error().field);
  return content;
}

Result<int> show_rules_plan(Shell& shell, const TextFile& file) {
  CIRCULA_TRY(auto plan, content_of(file, &read_rules_plan));
  const std::string chain = crypto::to_hex(plan.chain_id.view());
  std::string text = tr("chain: {}\n", chain) + rules_plan_text(plan);
  for (const auto& [key, signature] : plan.signatures)
    text += signature_row(shell.terminal(), true, crypto::to_hex(key.view()));
  shell.answer("rules_plan",
               {{"chain_id", chain},
                {"rules", ledger::json_view(plan.rules)},
                {"signatures", write_signatures(plan.signatures)}},
               text);
  return 0;
}

// Every field: what `sign` says in sentences, in full.
Result<int> show_genesis(Shell& shell, const ledger::GenesisFile& file) {
  CIRCULA_TRY(auto genesis, ledger::Genesis::decode(file.genesis));
  const std::string chain = crypto::to_hex(genesis.chain_id().view());
  std::string text = tr("chain: {}\n", chain) + genesis_details(genesis, shell.terminal().width());
  for (const auto& [key, signature] : file.signatures)
    text += signature_row(shell.terminal(), true, crypto::to_hex(key.view()));
  shell.answer("genesis_draft",
               {{"chain_id", chain},
                {"fingerprint", genesis.fingerprint()},
                {"genesis", ledger::json_view(genesis.message())},
                {"signatures", write_signatures(file.signatures)}},
               text + "\n" + genesis_summary(genesis, shell.terminal().width()));
  return 0;
}

Result<int> show_draft(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto files, read_files({arguments.text("FILE")}));
  if (looks_like_rules_plan(files.front().text)) return show_rules_plan(shell, files.front());
  if (const auto genesis = ledger::read_genesis_file(files.front().text))
    return show_genesis(shell, *genesis);
  CIRCULA_TRY(auto draft, content_of(files.front(), &read_draft));
  CIRCULA_TRY(auto records, draft.decode());
  CIRCULA_TRY(auto required, draft.required());
  boost::json::array shown;
  Informant informant(shell, draft);
  std::string text = informant.rows_of(records);
  if (!text.empty()) text += "\n";
  text += tr("chain: {}\n", crypto::to_hex(draft.chain_id.view()));
  const auto ids = draft.record_ids();
  for (std::size_t at = 0; at < records.size(); ++at) {
    boost::json::object view = record_view(records[at]);
    text += tr("record: {}\n", crypto::to_hex(ids[at].view())) + informant.signed_fields(records[at]);
    view["record"] = crypto::to_hex(ids[at].view());
    shown.push_back(std::move(view));
  }
  boost::json::array signers;
  for (const PublicKey& key : required) {
    const bool has_signed = draft.signatures.contains(key);
    text += signature_row(shell.terminal(), has_signed, informant.signer(draft, key));
    signers.push_back(boost::json::object{{"key", crypto::to_hex(key.view())}, {"signed", has_signed}});
  }
  boost::json::object forecast;
  if (auto client = NodeClient::make(shell); client) {
    auto dry = dry_run(*client, draft);
    if (dry) {
      text += forecast_text(*dry, informant.telling(), shell.terminal().width());
      forecast = std::move(*dry);
    } else {
      text += tr("  Dry run unavailable: {} {}\n", ledger::name(dry.error().code), dry.error().detail);
    }
  }
  shell.answer("draft",
               {{"chain_id", crypto::to_hex(draft.chain_id.view())},
                {"records", std::move(shown)},
                {"signers", std::move(signers)},
                {"complete", draft.signatures.size() == required.size()},
                {"dry_run", std::move(forecast)}},
               text);
  return 0;
}

template <class Content>
Result<Content> merge_all(const std::vector<TextFile>& files, Result<Content> (*read)(std::string_view),
                          Result<Content> (*merge)(const Content&, const Content&)) {
  auto merged = content_of(files.front(), read);
  if (!merged) return merged;
  for (const TextFile& file : std::span(files).subspan(1)) {
    auto other = content_of(file, read);
    if (!other) return other;
    auto both = merge(*merged, *other);
    if (!both) return error(both.error().code, UserMessage("{}: {}", file.path, both.error().detail));
    merged = std::move(both);
  }
  return merged;
}

Result<int> merge_plans(Shell& shell, const std::vector<TextFile>& files, const std::string& out) {
  CIRCULA_TRY(auto merged, merge_all(files, &read_rules_plan, &merge_rules_plans));
  CIRCULA_TRY(write_text(out, write_rules_plan(merged)));
  const std::size_t count = merged.signatures.size();
  shell.answer("merged", {{"draft", out}, {"signatures", count}},
               tr("{}: merged (signatures: {})\n", out, count));
  return 0;
}

Result<int> merge(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto files, read_files(arguments.list("FILE")));
  const std::string out = arguments.text("output", files.front().path);
  if (looks_like_rules_plan(files.front().text)) return merge_plans(shell, files, out);
  CIRCULA_TRY(auto merged, merge_all(files, &read_draft, &merge_drafts));
  CIRCULA_TRY(write_text(out, write_draft(merged)));
  CIRCULA_TRY(auto missing, merged.missing());
  shell.answer(
      "merged", {{"draft", out}, {"signatures", merged.signatures.size()}, {"missing", missing.size()}},
      tr("{}: merged (signatures: {}, missing: {})\n", out, merged.signatures.size(), missing.size()));
  return 0;
}

constexpr Option kDraftShowOptions[] = {{"FILE", "", "Draft file", Take::kValue, true}};
constexpr Option kMergeOptions[] = {
    {"FILE", "", "Signed copies of the same draft or rules upgrade plan", Take::kList, true},
    {"-o,--output", "FILE", "Write the result to FILE (default: the first input file)"},
};

const Command kDraftCommands[] = {
    {"draft show", "Show a draft's fields, signatures and dry run", kDraftShowOptions, &show_draft,
     "transfer.draft.json"},
    {"draft merge", "Merge the signatures from copies of a draft", kMergeOptions, &merge,
     "a.draft.json b.draft.json -o both.draft.json"},
};

}  // namespace

std::span<const Command> draft_commands() { return kDraftCommands; }

}  // namespace circula::cli
