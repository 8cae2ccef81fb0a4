#include "cli/verify/verify_folder.h"

#include <boost/json.hpp>

#include "cli/proofs/policy_of_then.h"
#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "client/proofs/current_voters.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "services/connector/evidence.h"
#include "services/folders/mirror.h"

namespace circula::cli {
namespace {

Result<std::string> read_evidence(const std::string& path) {
  auto text = read_text(path);
  return text ? text : ledger::proof_error(text.error().detail);
}

// `oldest` receives the block that all proofs have reached.
connector::Prover saved_proofs(const folders::Mirror& mirror, const ChosenPolicy& newest,
                               ProvenAnswer& oldest) {
  return [&](const ledger::SubjectKey& key, const ledger::BundleQuestion& question) -> Result<ProvenAnswer> {
    CIRCULA_TRY(const auto bundle, read_evidence(mirror.proof_path(key)));
    auto verdict = ledger::verify_answer(bundle, newest.policy, key, question);
    if (!verdict.good())
      verdict =
          ledger::verify_answer(bundle, policy_of_then(newest, checkpoint_in(verdict)).policy, key, question);
    CIRCULA_TRY(verdict.result());
    const ledger::BlockProof& block = verdict.bundle->block;
    if (oldest.log_size == 0 || block.entry.height < oldest.height)
      oldest = {{}, {}, block.entry.time_ms, block.entry.height, block.index() + 1, {}};
    ProvenAnswer answer;
    answer.facts = std::move(*verdict.facts);
    return answer;
  };
}

// Returns the number of other files in the directory.
Result<std::size_t> check_mirrored_files(const std::string& directory, const folders::FileList& files) {
  using Kind = folders::TreeNode::Kind;
  CIRCULA_TRY(const auto tree, folders::read_tree(directory));
  for (const folders::Entry& file : files) {
    const auto node = tree.find(file.path);
    const bool is_file = node != tree.end() && node->second.kind == Kind::kFile;
    CIRCULA_TRY(const auto digest, is_file ? plain_digest(directory + "/" + file.path) : crypto::Digest());
    if (!is_file || digest != file.sha256)
      return ledger::proof_error(
          UserMessage("{} is missing, or differs from the revision; delete your changed copy, and run "
                      "`circula download` again",
                      quoted_text(file.path)));
  }
  return std::ranges::count_if(tree, [](const auto& one) { return one.second.kind != Kind::kDirectory; }) -
         files.size();
}

}  // namespace

Result<int> verify_folder(Shell& shell, const Arguments& arguments) {
  const folders::Mirror mirror(arguments.text("FILE"));
  if (!exists(mirror.own("statements")))
    return error(
        Code::E_FILE,
        UserMessage(
            "{} is a directory that `circula download` has not written; name its output, or a proof file",
            mirror.directory()));
  CIRCULA_TRY(const auto policy, chosen_policy(shell));
  ProvenAnswer oldest;
  const connector::Prover prove = saved_proofs(mirror, policy, oldest);
  CIRCULA_TRY(const auto id, read_evidence(mirror.own("deal")));
  CIRCULA_TRY(const auto deal, connector::prove_deal(prove, id));
  CIRCULA_TRY(const auto statements, mirror.statements());
  CIRCULA_TRY(const auto chain, folders::chain_of(statements));
  CIRCULA_TRY(const auto recorded, connector::check_chain(prove, deal, chain));

  const auto current = mirror.revision();
  CIRCULA_TRY(const auto n,
              arguments.number("revision", current ? chain.number_of(current->digest.text()) : 0));
  const folders::Statement* statement = chain.at(std::min<std::uint64_t>(n, UINT32_MAX));
  if (arguments.has("revision") && (statement == nullptr || !exists(mirror.list_path(statement->sums))))
    return error(Code::E_NOT_FOUND,
                 UserMessage("revision {} was never downloaded here; fetch it with `circula "
                             "download --revision`",
                             n));
  if (statement == nullptr)
    return ledger::proof_error("the directory has no complete revision; run `circula download` again");
  const std::string list =
      arguments.has("revision") ? mirror.list_path(statement->sums) : mirror.own("sha256sums");
  CIRCULA_TRY(const auto sums, read_evidence(list));
  CIRCULA_TRY(const auto files, folders::files_of(*statement, sums));
  CIRCULA_TRY(const auto others,
              arguments.has("revision") ? 0 : check_mirrored_files(mirror.directory(), files));

  const std::string mark = shell.terminal().good();
  std::string text = arguments.has("revision") ? tr("{} {} lists the files of revision {}\n", mark, list, n)
                                               : tr("{} {} has the files of revision {}\n", mark,
                                                    quoted_text(mirror.directory()), n);
  text += tr("  Files: {}; bytes: {}\n", statement->files, statement->size_bytes) +
          tr("  {} signed it for {}, and dated it {}.\n", deal.provider, deal.id,
             date_text(ledger::format_time(statement->time_s))) +
          "  " + connector::revision_status(n <= recorded) + "\n";
  if (others != 0)
    text += tr("  Other files, which are not part of the revision and are unverified: {}\n", others);
  shell.answer("folder_verification",
               {{"valid", true},
                {"checkpoint", checkpoint_json(oldest)},
                {"subject", deal.id},
                {"seller", deal.provider},
                {"revision", n},
                {"recorded", n <= recorded},
                {"files", statement->files},
                {"other_files", others},
                {"list", list}},
               checkpoint_heading(oldest) + text);
  return 0;
}

}  // namespace circula::cli
