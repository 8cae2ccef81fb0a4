#include "cli/connector/store.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <boost/json.hpp>
#include <fstream>

#include "cli/digests/data_digest_file.h"
#include "cli/shell/local_file.h"
#include "cli/shell/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/values/text.h"

namespace circula::cli::connector {
namespace {

using ledger::Descriptor;
using ledger::disk_error;
using ledger::system_disk;

// The modification time of every stored file, 2000-01-01, so that any later write shows.
constexpr timespec kStoredTime = {946'684'800, 0};

boost::json::object publication_json(const Publication& publication) {
  boost::json::object json{{"name", publication.name},
                           {"version", publication.version},
                           {"month", publication.month},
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

Result<void> copy_and_hash(const std::string& path, const std::string& copy_path, int copy,
                           Publication& publication) {
  std::ifstream source(path, std::ios::binary);
  if (!source) return error(Code::E_FILE, fmt::format("cannot open {}", path));
  crypto::Sha256 hash;
  std::string part(std::size_t{1} << 20, '\0');
  while (source.read(part.data(), std::ssize(part)) || source.gcount() > 0) {
    const std::string_view read(part.data(), static_cast<std::size_t>(source.gcount()));
    if (ledger::write_all(system_disk(), copy, read.data(), read.size()) != 0)
      return disk_error("cannot write {}", copy_path);
    hash.update(read);
    publication.size_bytes += read.size();
  }
  if (source.bad()) return error(Code::E_FILE, fmt::format("I/O error while reading {}", path));
  publication.digest = publication.sha256 = hash.finish();
  const timespec times[] = {kStoredTime, kStoredTime};
  if (::fchmod(copy, S_IRUSR) != 0 || ::futimens(copy, times) != 0)
    return disk_error("cannot write {}", copy_path);
  return {};
}

}  // namespace

Result<void> check_file_name(std::string_view name) {
  if (!name.empty() && !name.starts_with('.') && name.find_first_of("/\\") == std::string_view::npos &&
      ledger::check_plain_text(name, kFileNameBytesMax, {}))
    return {};
  return error(Code::E_FORMAT,
               fmt::format("{} cannot be the name of a delivered file; use 1 to {} bytes of UTF-8 without a "
                           "slash, a backslash, a control character or a leading dot",
                           quoted_text(name), kFileNameBytesMax));
}

std::string Store::file_path(const crypto::Digest& sha256) const {
  return directory_ + "/files/" + crypto::to_hex(sha256.view());
}

std::string Store::list_path(const std::string& id) const {
  return directory_ + "/published/" + id + ".json";
}

bool Store::knows(const std::string& id) const {
  return ledger::parse_object_name(id) && exists(list_path(id));
}

// Hashes what it writes, because the source can change meanwhile.
Result<void> Store::copy_in(const std::string& path, Publication& publication) {
  const std::string copy_path = directory_ + "/files/incoming";
  for (const std::string& leftover : {copy_path, copy_path + ".new"}) system_disk().unlink(leftover);
  const auto copied = ledger::replace_file_durably(
      system_disk(), copy_path, [&](int copy) { return copy_and_hash(path, copy_path, copy, publication); });
  if (!copied) {
    system_disk().unlink(copy_path + ".new");
    return copied.error();
  }
  if (publication.salt) {
    CIRCULA_TRY(publication.digest, salted_digest(copy_path, *publication.salt));
  }
  if (system_disk().rename(copy_path, file_path(publication.sha256)) != 0)
    return disk_error("cannot rename {}", copy_path);
  return ledger::sync_directory(system_disk(), directory_ + "/files");
}

Result<Publication> Store::publish(const std::string& path, const std::string& id, Publication publication) {
  CIRCULA_TRY(ledger::parse_object_name(id));
  CIRCULA_TRY(check_file_name(publication.name));
  // The connector could not read what another user writes, and would take it for unpublished.
  if (struct stat status{}; ::stat(directory_.c_str(), &status) == 0 && status.st_uid != ::geteuid())
    return error(Code::E_FILE,
                 fmt::format("the store {} belongs to another user; publish as that user, with `sudo -u`",
                             directory_));
  const std::string lists = directory_ + "/published";
  CIRCULA_TRY(ledger::create_directory(system_disk(), directory_ + "/files"));
  CIRCULA_TRY(ledger::create_directory(system_disk(), lists));
  const Descriptor lock(system_disk(), system_disk().open(lists, O_RDONLY));
  if (!lock.is_open() || ::flock(lock.number(), LOCK_EX) != 0) return disk_error("cannot lock {}", lists);
  CIRCULA_TRY(const auto earlier, publications(id));
  CIRCULA_TRY(copy_in(path, publication));

  const boost::json::object added = publication_json(publication);
  boost::json::array all;
  for (const Publication& one : earlier) {
    if (boost::json::object json = publication_json(one); json != added) all.push_back(std::move(json));
  }
  all.push_back(added);
  const std::string text =
      pretty(boost::json::object{{"format", "circula-publications-1"}, {"publications", std::move(all)}});
  CIRCULA_TRY(ledger::write_file_durably(system_disk(), list_path(id), crypto::as_bytes(text)));
  return publication;
}

Result<Publications> Store::publications(const std::string& id) const {
  Publications all;
  if (!knows(id)) return all;
  const std::string path = list_path(id);
  CIRCULA_TRY(const auto json, read_own_json(path));
  for (const boost::json::value& item : array_at(json, "publications")) {
    auto publication = publication_in(object_in(item));
    if (!publication)
      return error(Code::E_FILE,
                   fmt::format("{} is damaged; restore it, or remove it and publish its files again", path));
    all.push_back(std::move(*publication));
  }
  return all;
}

Result<Descriptor> Store::open(const Publication& publication) {
  const std::string path = file_path(publication.sha256);
  const Error damaged = error(
      Code::E_DIGEST, fmt::format("{} is missing or has changed; publish {} again", path, publication.name));
  Descriptor file(system_disk(), system_disk().open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK));
  if (!file.is_open())
    return errno == ENOENT || errno == ELOOP ? damaged : disk_error("cannot open {}", path);
  struct stat status {};
  if (::fstat(file.number(), &status) != 0 || !S_ISREG(status.st_mode) ||
      static_cast<std::uint64_t>(status.st_size) != publication.size_bytes)
    return damaged;
  if (status.st_mtim.tv_sec == kStoredTime.tv_sec && status.st_mtim.tv_nsec == 0) return file;

  const node::Lock lock(mutex_);
  Rehashed& rehashed = rehashed_[publication.sha256];
  if (const std::pair changed(status.st_ctim.tv_sec, status.st_ctim.tv_nsec); rehashed.changed != changed) {
    CIRCULA_TRY(const auto found, plain_digest(path));
    rehashed = {changed, found == publication.sha256};
  }
  if (!rehashed.is_intact) return damaged;
  return file;
}

Result<std::map<std::string, ledger::Seconds>> Store::revocations() const {
  const std::string directory = directory_ + "/revocations";
  CIRCULA_TRY(ledger::create_directory(system_disk(), directory));
  std::vector<std::string> names;
  if (system_disk().list(directory, names) != 0) return disk_error("cannot list {}", directory);
  std::map<std::string, ledger::Seconds> all;
  for (const std::string& name : names) {
    if (!deal_key(name)) continue;  // an interrupted write
    CIRCULA_TRY(const auto text, read_text(directory + "/" + name));
    const auto before_s = ledger::parse_time(text);
    if (!before_s)
      return error(Code::E_FILE,
                   fmt::format("{}/{} is damaged; restore it, because revoked tokens would work without it",
                               directory, name));
    all[name] = *before_s;
  }
  return all;
}

Result<void> Store::save_revocation(const std::string& id, ledger::Seconds before_s) {
  CIRCULA_TRY(deal_key(id));
  return ledger::write_file_durably(system_disk(), directory_ + "/revocations/" + id,
                                    crypto::as_bytes(ledger::format_time(before_s)));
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
