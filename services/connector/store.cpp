#include "services/connector/store.h"

#include <fcntl.h>
#include <sys/file.h>
#include <boost/json.hpp>

#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "services/connector/closures.h"

namespace circula::cli::connector {
namespace {

using ledger::Descriptor;
using ledger::disk_error;
using ledger::system_disk;

bool is_revocation_id(const std::string& id) {
  const std::size_t dot = id.find('.');
  return deal_key(id.substr(0, dot)) &&
         (dot == std::string::npos || crypto::fixed_from_hex<crypto::PublicKey>(id.substr(dot + 1)));
}

boost::json::object publication_json(const Publication& publication) {
  boost::json::object json{{"name", publication.name},
                           {"version", publication.version},
                           {"month", publication.period},
                           {"milestone", publication.milestone},
                           {"size_bytes", std::to_string(publication.size_bytes)},
                           {"sha256", crypto::to_hex(publication.sha256.view())},
                           {"digest", crypto::to_hex(publication.digest.view())}};
  if (publication.salt) json["salt"] = crypto::to_hex(publication.salt->view());
  return json;
}

std::optional<Publication> publication_in(const boost::json::object& json) {
  const auto digest_at = [&](std::string_view name) {
    return crypto::fixed_from_hex<crypto::Digest>(text_at(json, name));
  };
  const auto sha256 = digest_at("sha256"), digest = digest_at("digest"), salt = digest_at("salt");
  if (!sha256 || !digest || salt.has_value() == (*sha256 == *digest) ||
      !check_file_name(text_at(json, "name")))
    return std::nullopt;
  return Publication{text_at(json, "name"),
                     static_cast<std::uint32_t>(number_at(json, "version")),
                     text_at(json, "month"),
                     static_cast<std::uint32_t>(number_at(json, "milestone")),
                     number_at(json, "size_bytes"),
                     *sha256,
                     *digest,
                     salt ? std::optional(*salt) : std::nullopt};
}

}  // namespace

Error damaged_revocations(const std::string& path) {
  return error(
      Code::E_FILE,
      UserMessage("{} is damaged, so the deal's tokens are refused; restore it, and restart the connector",
                  path));
}

std::string Store::list_path(const std::string& id) const {
  return directory_ + "/published/" + id + ".json";
}

bool Store::knows(const std::string& id) const {
  return ledger::parse_object_name(id) && exists(list_path(id));
}

Result<std::vector<std::string>> Store::ids() const {
  const std::string lists = directory_ + "/published";
  std::vector<std::string> names, all;
  if (system_disk().list(lists, names) != 0 && errno != ENOENT) return disk_error("cannot list {}", lists);
  for (const std::string& name : names) {
    const std::string id = name.substr(0, name.find('.'));
    if (name == id + ".json" && knows(id)) all.push_back(id);
  }
  return all;
}

Result<void> Store::update(const std::string& id, const std::function<Result<void>(Publications&)>& change) {
  CIRCULA_TRY(ledger::parse_object_name(id));
  CIRCULA_TRY(service::check_own_store(directory_));
  const std::string lists = directory_ + "/published";
  CIRCULA_TRY(ledger::create_directory(system_disk(), lists));
  const Descriptor lock(system_disk(), system_disk().open(lists, O_RDONLY));
  if (!lock.is_open() || ::flock(lock.number(), LOCK_EX) != 0) return disk_error("cannot lock {}", lists);
  CIRCULA_TRY(auto all, publications(id));
  CIRCULA_TRY(change(all));
  boost::json::array served, withdrawn;
  for (const Publication& one : all) (one.is_withdrawn ? withdrawn : served).push_back(publication_json(one));
  const std::string text = pretty(boost::json::object{{"format", "circula-publications-1"},
                                                      {"publications", std::move(served)},
                                                      {"withdrawn", std::move(withdrawn)}});
  return ledger::write_file_durably(system_disk(), list_path(id), crypto::as_bytes(text));
}

Result<Publication> Store::publish(const std::string& path, const std::string& id, Publication publication) {
  CIRCULA_TRY(check_file_name(publication.name));
  const auto append = [&](Publications& all) -> Result<void> {
    CIRCULA_TRY(const auto file, files_.copy_in(path));
    publication.size_bytes = file.size_bytes;
    publication.digest = publication.sha256 = file.sha256;
    if (publication.salt) {
      CIRCULA_TRY(publication.digest, salted_digest(files_.path_of(file.sha256), *publication.salt));
    }
    const boost::json::object added = publication_json(publication);
    std::erase_if(all, [&](const Publication& one) { return publication_json(one) == added; });
    all.push_back(publication);
    return {};
  };
  CIRCULA_TRY(update(id, append));
  return publication;
}

Result<void> Store::withdraw(const std::string& id, const crypto::Digest& sha256) {
  CIRCULA_TRY(update(id, [&](Publications& all) -> Result<void> {
    for (Publication& one : all) {
      if (one.sha256 == sha256) one.is_withdrawn = true;
    }
    return {};
  }));
  return Closures(directory_).add_withdrawal(id, sha256);
}

Result<bool> Store::serves(const std::string& deal, const std::string& title,
                           const crypto::Digest& digest) const {
  for (const std::string& id : {deal, title}) {
    CIRCULA_TRY(const auto all, publications(id));
    if (newest_matching(all, [&](const Publication& one) { return one.digest == digest; })) return true;
  }
  return false;
}

Result<Publications> Store::publications(const std::string& id) const {
  Publications all;
  if (!knows(id)) return all;
  const std::string path = list_path(id);
  CIRCULA_TRY(const auto json, read_own_json(path));
  for (const std::string_view list : {"publications", "withdrawn"}) {
    for (const boost::json::value& item : array_at(json, list)) {
      auto publication = publication_in(object_in(item));
      if (!publication)
        return error(
            Code::E_FILE,
            UserMessage("{} is damaged; restore it, or remove it and publish its files again", path));
      publication->is_withdrawn = list == "withdrawn";
      all.push_back(std::move(*publication));
    }
  }
  return all;
}

Result<Descriptor> Store::open(const Publication& publication) {
  auto file = files_.open({publication.sha256, publication.size_bytes});
  if (file || file.error().code != Code::E_DIGEST) return file;
  return error(Code::E_DIGEST, UserMessage("{} is missing or has changed; publish {} again",
                                           files_.path_of(publication.sha256), publication.name));
}

Result<std::map<std::string, ledger::Seconds>> Store::revocations(DamagedDeals& damaged) const {
  const std::string directory = directory_ + "/revocations";
  CIRCULA_TRY(ledger::create_directory(system_disk(), directory));
  std::vector<std::string> names;
  if (system_disk().list(directory, names) != 0) return disk_error("cannot list {}", directory);
  std::map<std::string, ledger::Seconds> all;
  for (const std::string& name : names) {
    if (!is_revocation_id(name)) continue;  // an interrupted write
    const auto text = read_text(directory + "/" + name);
    if (const auto before_s = ledger::parse_time(text ? *text : ""))
      all[name] = *before_s;
    else
      damaged.emplace(name.substr(0, name.find('.')), damaged_revocations(directory + "/" + name));
  }
  return all;
}

Result<void> Store::save_revocation(const std::string& id, ledger::Seconds before_s) {
  if (!is_revocation_id(id)) return error(Code::E_FORMAT, "the closure is unknown");
  CIRCULA_TRY(ledger::write_file_durably(system_disk(), directory_ + "/revocations/" + id,
                                         crypto::as_bytes(ledger::format_time(before_s))));
  return Closures(directory_).add_revocation(id, before_s);
}

// Opens the log for each line, so that it can be rotated without a signal.
Result<void> Store::log_transfer(const boost::json::object& transfer) {
  const std::string path = directory_ + "/transfers.log", line = boost::json::serialize(transfer) + "\n";
  const Descriptor log(system_disk(), system_disk().open(path, O_WRONLY | O_CREAT | O_APPEND));
  if (log.is_open() && ledger::write_all(system_disk(), log.number(), line.data(), line.size()) == 0)
    return {};
  return disk_error("cannot write {}", path);
}

}  // namespace circula::cli::connector
