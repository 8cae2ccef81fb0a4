#include "services/connector/folder_reader.h"

#include <fmt/core.h>
#include <boost/algorithm/string/replace.hpp>
#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/nodes/subject_path.h"
#include "crypto/encoding.h"

namespace circula::cli::connector {
namespace {

constexpr std::size_t kViewedRevisionsMax = 100;
constexpr std::size_t kListedFilesMax = 20 * folders::kFilesMax;

std::optional<node::Response> document_response(const char* type, std::string body) {
  node::Response response;
  response.content_type = type;
  response.body = std::move(body);
  return response;
}

// Relative links resolve only below a final slash.
std::optional<node::Response> directory_redirect(const node::Request& request) {
  node::Response response;
  response.status = 301;
  response.headers = {{"Location", request.path + "/"}};
  return response;
}

}  // namespace

boost::json::object folder_view(const OfferedFolder& offered) {
  const Readable& readable = offered.readable;
  boost::json::array revisions;
  for (std::uint32_t n = readable.newest; readable.spans(n) && revisions.size() < kViewedRevisionsMax; --n) {
    if (!readable.contains(n) || offered.is_pruned(n)) continue;
    const folders::Statement& statement = *offered.folder->chain.at(n);
    revisions.push_back(boost::json::object{{"n", n},
                                            {"time_s", std::to_string(statement.time_s)},
                                            {"files", statement.files},
                                            {"size_bytes", std::to_string(statement.size_bytes)}});
  }
  return {{"for", offered.folder->id.id},
          {"version", offered.folder->id.version},
          {"first", readable.first},
          {"newest", readable.newest},
          {"revisions", std::move(revisions)}};
}

std::optional<std::string> listing_of(const folders::FileList& files, std::string_view directory) {
  std::string items;
  std::string_view previous;
  for (auto file = std::ranges::lower_bound(files, directory, std::less(), &folders::Entry::path);
       file != files.end() && file->path.starts_with(directory); ++file) {
    const std::string_view rest = std::string_view(file->path).substr(directory.size());
    const std::string_view name = rest.substr(0, rest.find('/'));
    if (std::exchange(previous, name) == name) continue;
    // pyarrow recognises a partition such as day=8 only if the link does not encode it.
    const std::string link = boost::replace_all_copy(percent_encoded(name), "%3D", "=");
    // A name cannot contain any other character that is special in HTML.
    const std::string label = boost::replace_all_copy(std::string(name), "&", "&amp;");
    items += fmt::format("<li><a href=\"{0}{2}\">{1}{2}</a>\n", link, label, name == rest ? "" : "/");
  }
  if (items.empty()) return std::nullopt;
  return "<!DOCTYPE html>\n<meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">"
         "<title>Circula</title>\n<ul>\n" +
         items + "</ul>\n";
}

void FolderReader::read(const node::Request& request, const Gate::Pass& pass, const Sender::Answered& done) {
  worker_.post([this, request, pass, done] {
    auto response = respond(request, pass, done);
    if (!response) return done(response.error());
    if (*response) done(std::move(**response));
  });
}

Result<const folders::FileList*> FolderReader::files_of(const OfferedFolder& offered, std::uint32_t n) {
  const folders::Statement& statement = *offered.folder->chain.at(n);
  if (const auto known = lists_.find(statement.digest); known != lists_.end()) return &known->second;
  auto files = offered.store->files(statement);
  site_.problems.report("lists/" + statement.folder.id, ProblemKind::kDamagedStore, statement.folder.id,
                        files);
  if (!files) return damaged_store();
  if ((listed_files_ += files->size()) > kListedFilesMax) {
    lists_.clear();
    listed_files_ = files->size();
  }
  return &(lists_[statement.digest] = std::move(*files));
}

Result<std::optional<node::Response>> FolderReader::respond(const node::Request& request,
                                                            const Gate::Pass& pass,
                                                            const Sender::Answered& done) {
  CIRCULA_TRY(const auto decision, gate_.check(pass, &Decision::files));
  if (!decision->folder)
    return error(Code::E_NOT_FOUND, "no folder was delivered; GET /v1/access lists the files");
  const OfferedFolder& offered = *decision->folder;
  const std::string& typed = request.params.at("n");
  const auto number = typed == "latest" ? offered.readable.newest : crypto::u64_from_decimal(typed);
  const auto n = static_cast<std::uint32_t>(number && *number <= folders::kRevisionsMax ? *number : 0);
  const std::string path = request.params.contains("path") ? request.params.at("path") : "";

  if (path == folders::kStatementName && offered.readable.spans(n)) {
    const auto text = read_text(offered.store->statement_path(offered.folder->id, n));
    if (!text) return damaged_store();
    return document_response("application/jwt", *text);
  }
  if (!offered.readable.contains(n))
    return error(Code::E_NOT_FOUND,
                 "the deal does not include this revision; GET /v1/access lists its revisions");
  // The decision can be a few seconds older than a pruning.
  const auto first_kept = offered.store->first_kept(offered.folder->id);
  if (!first_kept) return damaged_store();
  if (n < *first_kept)
    return error(Code::E_EXPIRED,
                 UserMessage("the provider has pruned the revisions before {}", *first_kept));

  CIRCULA_TRY(const auto* files, files_of(offered, n));
  if (path == folders::kSumsName)
    return document_response("text/plain; charset=utf-8", folders::format_sums(*files));
  if (const folders::Entry* file = folders::find_entry(*files, path)) {
    // rclone would take a name for the whole path, and silently skip the files of subdirectories.
    Parcel parcel{"", file->sha256, file->size_bytes, file->modified_s, {{"revision", n}, {"path", path}}};
    parcel.open = [store = offered.store, stored = folders::StoredFile{file->sha256, file->size_bytes}] {
      return store->contents().open(stored);
    };
    parcel.is_offered = [n](const Decision& now) {
      return now.folder && now.folder->readable.contains(n) && !now.folder->is_pruned(n);
    };
    parcel.may_wait = true;
    sender_.send(request, pass, std::move(parcel), done);
    return std::optional<node::Response>();
  }
  auto listing = listing_of(*files, path.empty() || path.ends_with('/') ? path : path + "/");
  if (!listing) return error(Code::E_NOT_FOUND, UserMessage("revision {} has no such file or directory", n));
  if (!request.path.ends_with('/')) return directory_redirect(request);
  return document_response("text/html; charset=utf-8", std::move(*listing));
}

}  // namespace circula::cli::connector
