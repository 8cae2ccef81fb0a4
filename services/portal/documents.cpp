#include "services/portal/documents.h"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/split.hpp>
#include <boost/json.hpp>
#include <boost/url/pct_string_view.hpp>

#include "client/nodes/responses.h"
#include "ledger/values/organisation_code.h"
#include "node/runtime/event_log.h"
#include "services/portal/threads.h"
#include "services/portal/uploads.h"

namespace circula::cli::portal {
namespace {

constexpr std::size_t kListedMax = 32;
constexpr std::int64_t kUploadReadersMax = 256;

// A digest in an object, and the parties whose uploads it discloses.
struct Reference {
  std::string digest, field;
  std::vector<std::string> owners;
};

struct References {
  std::vector<Reference> all = {};
  bool is_outsider = false;  // the caller reads the object only because it is public
};

struct Found {
  std::optional<Upload> upload = {};
  bool is_restricted = false;
};

Result<std::vector<std::string>> listed_in(const Call& call, const std::string& name) {
  std::vector<std::string> items;
  if (const std::string list = call.request.query_value(name).value_or(""); !list.empty())
    boost::split(items, list, [](char c) { return c == ','; });
  if (items.size() <= kListedMax) return items;
  return error(Code::E_REQUEST, UserMessage("{} can list at most {} items", name, kListedMax), name);
}

Result<References> attachments_of(const Call& call, const std::string& id) {
  CIRCULA_TRY(call.require(Need::kKey));
  CIRCULA_TRY(const auto thread, readable_thread(call, id));
  return call.site.store.read([&](Sql& sql) -> Result<References> {
    References found;
    for (auto row = sql.query(
             "SELECT licence AS digest, id AS owner, 0 AS seq FROM applications WHERE id = ?1 AND licence != "
             "'' "
             "UNION SELECT document, sender, seq FROM messages WHERE thread = ?1 AND document NOT NULL "
             "AND text NOT NULL",
             id);
         row.executeStep();) {
      if (!thread.hidden.contains(number_in(row, "seq")))
        found.all.push_back({text_in(row, "digest"), "", {text_in(row, "owner")}});
    }
    return found;
  });
}

Result<References> references_of(const Call& call) {
  constexpr std::string_view kThreadPrefix = "thread/";
  const auto of = call.request.query_value("of");
  if (!of) {
    CIRCULA_TRY(call.require(Need::kMember));
    return References();
  }
  if (of->starts_with(kThreadPrefix)) return attachments_of(call, of->substr(kThreadPrefix.size()));
  CIRCULA_TRY(const auto readers, call.readers(*of, "", true));
  References found{{}, readers.access == "public"};
  for (const api::ReadersDocumentsItem document : readers.documents) {
    Reference& reference = found.all.emplace_back(Reference{document.digest(), document.field(), {}});
    for (const std::string& signer : document.signers()) {
      reference.owners.emplace_back(signer);
    }
  }
  return found;
}

// An upload is disclosed by its owner's signature on a record with the digest. A digest alone could be copied
// into anybody's record, and a record id changes whenever a draft is rebuilt. A public object's documents can
// be restricted, because they may contain prices and names.
Found find_readable(Sql& sql, const Caller& caller, const References& references, const std::string& digest) {
  Found found;
  for (const Reference& reference : references.all) {
    if (reference.digest != digest) continue;
    for (const std::string& owner : reference.owners) {
      auto upload = find_upload(sql, digest, owner);
      if (upload && (!upload->is_restricted || !references.is_outsider)) return {std::move(upload)};
      found.is_restricted = found.is_restricted || upload;
    }
  }
  if (auto own = find_upload(sql, digest, caller.oid)) return {std::move(own)};
  // Anybody can upload for anybody, which must not pass for a signer's copy.
  if (std::ranges::count(references.all, digest, &Reference::digest) != 0) return found;
  const auto owners =
      sql.texts("SELECT owner FROM upload_readers WHERE digest = ? AND oid = ? LIMIT 1", digest, caller.oid);
  return owners.empty() ? found : Found{find_upload(sql, digest, owners.front())};
}

Result<std::optional<std::string>> upload_header(const node::Request& request, const std::string& header,
                                                 const std::string& parameter) {
  if (request.query.contains(parameter))
    return error(Code::E_REQUEST,
                 UserMessage("proxies log the parameter {}; send the header {} instead", parameter, header),
                 parameter);
  const auto sent = request.headers.find(boost::to_lower_copy(header));
  if (sent == request.headers.end()) return std::nullopt;
  const auto encoded = boost::urls::make_pct_string_view(sent->second);
  if (!encoded)
    return error(Code::E_REQUEST, UserMessage("the header {} must be percent-encoded", header), parameter);
  boost::urls::encoding_opts options;
  options.space_as_plus = false;
  return std::optional(encoded->decode(options));
}

Answer upload_document(const Call& call) {
  const node::Request& request = call.request;
  CIRCULA_TRY(const auto name, upload_header(request, "Circula-File-Name", "name"));
  if (!name) return error(Code::E_REQUEST, UserMessage("{} is required", "Circula-File-Name"), "name");
  CIRCULA_TRY(const auto salt, upload_header(request, "Circula-Salt", "salt"));
  if (salt) {
    CIRCULA_TRY(check_hex(*salt, 32, "salt"));
  }
  const std::string restricted = request.query_value("restricted").value_or("0");
  if (restricted != "0" && restricted != "1")
    return error(Code::E_REQUEST, UserMessage("{} must be one of {}", "restricted", "0, 1"), "restricted");
  CIRCULA_TRY(const auto readers, listed_in(call, "for"));
  for (const std::string& oid : readers) {
    CIRCULA_TRY(ledger::check_oid(oid, "for"));
  }
  CIRCULA_TRY(const auto sent,
              describe_upload({call.caller.oid, *name, salt.value_or(""), restricted == "1"}, request.body));
  return call.site.store.write([&](Sql& sql) -> Answer {
    CIRCULA_TRY(const auto upload, add_upload(call.site, sql, sent, request.body));
    for (const std::string& oid : readers)
      sql.run("INSERT OR IGNORE INTO upload_readers VALUES (?, ?, ?)", upload.digest, upload.owner, oid);
    if (sql.number("SELECT count(*) FROM upload_readers WHERE digest = ? AND owner = ?", upload.digest,
                   upload.owner) > kUploadReadersMax)
      return error(Code::E_LIMIT,
                   UserMessage("an upload can be made for at most {} organisations", kUploadReadersMax),
                   "for");
    return json_response(document_view(upload), 201);
  });
}

Answer list_documents(const Call& call) {
  CIRCULA_TRY(const auto references, references_of(call));
  CIRCULA_TRY(const auto digests, listed_in(call, "digests"));
  for (const std::string& digest : digests) {
    CIRCULA_TRY(check_hex(digest, 32, "digests"));
  }
  return call.site.store.read([&](Sql& sql) -> Answer {
    boost::json::array views;
    std::set<std::string> listed;
    for (const Reference& reference : references.all) {
      if (!listed.insert(reference.digest).second) continue;
      const Found found = find_readable(sql, call.caller, references, reference.digest);
      boost::json::object view = document_view(sql, reference.digest, found.upload);
      if (found.is_restricted) view["status"] = "restricted";
      if (!reference.field.empty()) view["field"] = reference.field;
      if (view["status"] == "missing" && call.caller.can_write) {
        if (std::ranges::count(reference.owners, call.caller.oid) != 0)
          view["can_upload"] = true;
        else if (!references.is_outsider && !reference.field.empty() && !reference.owners.empty())
          view["can_ask"] = true;
      }
      views.push_back(std::move(view));
    }
    for (const std::string& digest : digests) {
      if (!listed.insert(digest).second) continue;
      const Found found = find_readable(sql, call.caller, {}, digest);
      views.push_back(found.upload ? document_view(*found.upload)
                                   : boost::json::object{{"digest", digest}, {"status", "missing"}});
    }
    return json_response({{"documents", std::move(views)}});
  });
}

Answer send_upload(Site& site, const Upload& upload) {
  auto opened = site.store.files().open(upload.file);
  if (!opened) {
    node::log_event(node::LogLevel::kError, "damaged_document", {{"reason", opened.error().detail.text()}});
    return error(Code::E_UNAVAILABLE,
                 "the portal's copy of the file is missing or damaged; uploading it again repairs it");
  }
  const auto file = std::make_shared<ledger::Descriptor>(std::move(*opened));
  node::Response response = download_response(
      upload.name, upload.file.size_bytes,
      [&site, file](std::uint64_t at, std::size_t size, const node::Deliver& deliver) {
        site.file_reader.post([file, at, size, deliver] {
          std::string piece(size, '\0');
          const bool is_whole = ledger::pread_all(ledger::system_disk(), file->number(), piece.data(), size,
                                                  at) == std::ssize(piece);
          deliver(is_whole ? std::optional(std::move(piece)) : std::nullopt);
        });
      });
  response.headers.emplace_back("Content-Security-Policy", "sandbox");
  return response;
}

Answer download_document(const Call& call) {
  const std::string& digest = call.request.params.at("digest");
  CIRCULA_TRY(const auto references, references_of(call));
  CIRCULA_TRY(check_hex(digest, 32, "digest"));
  CIRCULA_TRY(const auto found, call.site.store.read([&](Sql& sql) -> Result<Found> {
    return find_readable(sql, call.caller, references, digest);
  }));
  if (found.is_restricted)
    return error(Code::E_NOT_PARTY, "only the object's parties and their supervisors can open this document");
  if (!found.upload)
    return error(Code::E_NOT_FOUND, "no such document has been uploaded for this object, or it was erased");
  return send_upload(call.site, *found.upload);
}

}  // namespace

std::vector<PortalRoute> document_routes() {
  const node::QueryParameter of{"of", "a subject key, or thread/ and the id of a thread"};
  return {{node::Method::post,
           "/v1/documents",
           Need::kWriter,
           &upload_document,
           {{"name", "refused, in favour of Circula-File-Name"},
            {"salt", "refused, in favour of Circula-Salt"},
            {"restricted", "1 keeps the file from the public"},
            {"for", "comma-separated codes of organisations"}}},
          {node::Method::get,
           "/v1/documents",
           Need::kNothing,
           &list_documents,
           {of, {"digests", "comma-separated digests"}}},
          {node::Method::get, "/v1/documents/{digest}", Need::kNothing, &download_document, {of}}};
}

}  // namespace circula::cli::portal
