#include "services/connector/folder_reader.h"

#include <fmt/core.h>
#include <boost/algorithm/string/replace.hpp>
#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/nodes/subject_path.h"
#include "crypto/encoding.h"

namespace circula::cli::connector {
namespace {

std::optional<node::Response> document_response(const char* type, std::string body) {
  node::Response response;
  response.content_type = type;
  response.body = std::move(body);
  return response;
}

std::string listing_of(const std::vector<std::string>& names) {
  std::string page =
      "<!DOCTYPE html>\n<meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">"
      "<title>Circula</title>\n<ul>\n";
  for (const std::string& name : names) {
    // pyarrow recognises a partition such as day=8 only if the link does not encode it.
    std::string link = boost::replace_all_copy(percent_encoded(name), "%3D", "=");
    boost::replace_all(link, "%2F", "/");
    // A name cannot contain any other character that is special in HTML.
    page += fmt::format("<li><a href=\"{}\">{}</a>\n", link, boost::replace_all_copy(name, "&", "&amp;"));
  }
  return page + "</ul>\n";
}

// The newest that is served, or else one whose request explains why not.
std::uint32_t latest_revision(const OfferedFolder& offered) {
  std::uint32_t n = offered.readable.newest;
  while (offered.readable.spans(n) && !offered.serves(n)) --n;
  return offered.readable.spans(n) ? n : offered.readable.newest;
}

// Relative links resolve only below a final slash.
std::optional<node::Response> directory_redirect(const node::Request& request) {
  node::Response response;
  response.status = 301;
  response.headers = {{"Location", request.path + "/"}};
  return response;
}

}  // namespace

boost::json::object revision_summary(const folders::Statement& statement) {
  return {{"n", statement.n},
          {"time_s", std::to_string(statement.time_s)},
          {"files", statement.files},
          {"size_bytes", std::to_string(statement.size_bytes)}};
}

boost::json::object folder_view(const OfferedFolder& offered) {
  const Readable& readable = offered.readable;
  boost::json::array revisions;
  for (std::uint32_t n = readable.newest; readable.spans(n) && revisions.size() < kViewedRevisionsMax; --n) {
    if (offered.serves(n)) revisions.push_back(revision_summary(*offered.folder->chain.at(n)));
  }
  boost::json::array withdrawn;
  for (const std::uint32_t n : offered.folder->chain.withdrawn) {
    if (readable.contains(n)) withdrawn.push_back(n);
  }
  return {{"for", offered.folder->id.id},      {"version", offered.folder->id.version},
          {"first", readable.first},           {"newest", readable.newest},
          {"revisions", std::move(revisions)}, {"withdrawn", std::move(withdrawn)}};
}

void FolderReader::read(const node::Request& request, const Gate::Pass& pass, const Sender::Answered& done) {
  const auto decision = gate_.check(pass, &Decision::files);
  if (!decision) return done(decision.error());
  if (!(*decision)->folder)
    return done(error(Code::E_NOT_FOUND, "no folder was delivered; GET /v1/access lists the files"));
  lanes_.post((*decision)->deal->provider, [this, request, pass, done, decided = *decision] {
    auto response = respond(request, pass, *decided->folder, done);
    if (!response) return done(response.error());
    if (*response) done(std::move(**response));
  });
}

Result<std::optional<node::Response>> FolderReader::respond(const node::Request& request,
                                                            const Gate::Pass& pass,
                                                            const OfferedFolder& offered,
                                                            const Sender::Answered& done) {
  const std::string& typed = request.params.at("n");
  const auto number = typed == "latest" ? latest_revision(offered) : crypto::u64_from_decimal(typed);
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
  // The decision can be a few seconds older than a pruning or a withdrawal.
  const auto first_kept = offered.store->first_kept(offered.folder->id);
  const auto withdrawn = offered.store->withdrawn(offered.folder->id);
  if (!first_kept || !withdrawn) return damaged_store();
  if (withdrawn->contains(n)) return withdrawn_revision(n);
  if (n < *first_kept)
    return error(Code::E_EXPIRED,
                 UserMessage("the provider has pruned the revisions before {}", *first_kept));
  const folders::Statement& statement = *offered.folder->chain.at(n);
  if (path == folders::kSumsName) {
    CIRCULA_TRY(const auto files, checked(offered, offered.store->files(statement)));
    return document_response("text/plain; charset=utf-8", folders::format_sums(files));
  }
  CIRCULA_TRY(const auto list, checked(offered, offered.store->open_list(statement)));
  CIRCULA_TRY(const auto file, checked(offered, list.find(path)));
  if (file) {
    // rclone would take a name for the whole path, and silently skip the files of subdirectories.
    Parcel parcel{"", file->sha256, file->size_bytes, file->modified_s, {{"revision", n}, {"path", path}}};
    parcel.open = [store = offered.store, stored = folders::StoredFile{file->sha256, file->size_bytes}] {
      return store->contents().open(stored);
    };
    parcel.is_offered = [n](const Decision& now) { return now.folder && now.folder->serves(n); };
    parcel.may_wait = true;
    sender_.send(request, pass, std::move(parcel), done);
    return std::optional<node::Response>();
  }
  CIRCULA_TRY(const auto names,
              checked(offered, list.names_in(path.empty() || path.ends_with('/') ? path : path + "/")));
  if (names.empty())
    return error(Code::E_NOT_FOUND, UserMessage("revision {} has no such file or directory", n));
  if (!request.path.ends_with('/')) return directory_redirect(request);
  return document_response("text/html; charset=utf-8", listing_of(names));
}

}  // namespace circula::cli::connector
