#include "services/folders/revising.h"

#include <fcntl.h>
#include <filesystem>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "services/folders/file_copy.h"

namespace circula::cli::folders {
namespace {

Result<void> copy_new_files(FolderStore& store, const Source& source, const std::string& staging) {
  CIRCULA_TRY(ledger::create_directory(ledger::system_disk(), staging));
  std::set<crypto::Digest> copied;
  for (const Entry& file : source.files) {
    if (store.contents().size_of(file.sha256) || !copied.insert(file.sha256).second) continue;
    CIRCULA_TRY(const auto content, open_content(source.directory + "/" + file.path));
    const auto done = copy_checked(content, {file.sha256, file.size_bytes},
                                   staging + "/" + crypto::to_hex(file.sha256.view()));
    if (!done) return done.error().code == Code::E_DIGEST ? source.changed() : done.error();
  }
  return store.contents().adopt(staging, copied);
}

}  // namespace

Result<std::optional<Statement>> Revising::draft(const Statement* previous, bool is_withdrawn) const {
  const std::vector<std::string> hidden = hidden_paths(source.files);
  Statement next{.chain_id = chain_id,
                 .folder = folder,
                 .sums = sums_digest(source.files),
                 .files = source.files.size(),
                 .size_bytes = total_bytes(source.files),
                 .labels = labels,
                 .hidden = hidden.size()};
  if (previous == nullptr) return std::optional(next);
  if (!labels.publisher) next.labels.publisher = previous->labels.publisher;
  if (next.sums == previous->sums && next.labels == previous->labels && !is_withdrawn)
    return std::optional<Statement>();
  if (next.sums == previous->sums && is_withdrawn) {
    CIRCULA_TRY(check_accepted(
        "withdrawn_data",
        UserMessage("revision {} had the same files, and was withdrawn; correct the folder", previous->n)));
  }
  if (!hidden.empty() && previous->hidden == 0) {
    CIRCULA_TRY(check_accepted("hidden_files",
                               UserMessage("buyers would get hidden files, which revision {} lacked, such as "
                                           "{}; move them out of the folder unless they are data",
                                           previous->n, quoted_text(hidden.front()))));
  }
  if (previous->n == kRevisionsMax)
    return error(
        Code::E_LIMIT,
        UserMessage("a folder can have at most {} revisions; register a new product version", kRevisionsMax));
  if (!allows_shrink && !is_withdrawn &&
      (2 * next.files < previous->files || 2 * next.size_bytes < previous->size_bytes))
    return error(
        Code::E_FILE,
        UserMessage("{} has {} files and {} bytes, but revision {} had {} and {}; check the export that "
                    "wrote it, or use --allow-shrink",
                    source.path, next.files, next.size_bytes, previous->n, previous->files,
                    previous->size_bytes));
  next.n = previous->n + 1;
  next.previous = previous->digest;
  next.time_s = previous->time_s;
  return std::optional(next);
}

Result<std::string> Revising::sign(Statement draft, Seconds now_s) const {
  CIRCULA_TRY(source.check_unchanged());
  draft.time_s = std::max(draft.time_s, now_s);
  return sign_statement(draft, key);
}

Result<Revised> revise(FolderStore& store, const Revising& revising,
                       const std::function<Result<Seconds>()>& clock) {
  CIRCULA_TRY([[maybe_unused]] const auto locked, store.contents().lock());
  CIRCULA_TRY(const auto current, store.folder(revising.folder));
  const Statement* previous = current->chain.at(current->chain.newest());
  CIRCULA_TRY(const auto draft,
              revising.draft(previous, current->chain.withdrawn.contains(current->chain.newest())));

  const std::string staging = store.directory() + "/incoming";
  std::error_code ignored;
  std::filesystem::remove_all(staging, ignored);
  const auto copied = copy_new_files(store, revising.source, staging);
  std::filesystem::remove_all(staging, ignored);
  if (!copied) return copied.error();
  if (!draft) {
    CIRCULA_TRY(store.repair(*previous, revising.source.files));
    return Revised{*previous};
  }

  CIRCULA_TRY(const auto now_s, clock());
  CIRCULA_TRY(const auto text, revising.sign(*draft, now_s));
  CIRCULA_TRY(store.add(text, revising.source.files));
  CIRCULA_TRY(auto statement, parse_statement(text));
  return Revised{std::move(statement), true};
}

}  // namespace circula::cli::folders
