// `circula download`: fetches a deal's file, resumes after interruptions, verifies it and acknowledges its receipt.
//
// Invariant: the file gets its name only once it matches the digest, and never replaces another file.
#include <fcntl.h>
#include <fmt/core.h>
#include <boost/json.hpp>
#include <filesystem>
#include <thread>

#include "cli/services/fetch.h"
#include "cli/services/folder_download.h"
#include "cli/services/receipt.h"
#include "cli/shell/shell.h"
#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/private_file.h"
#include "crypto/try.h"
#include "ledger/storage/durable_file.h"
#include "services/common/connector_responses.h"

namespace circula::cli {
namespace connector {
namespace {

constexpr std::chrono::seconds kDeliveryPatience{30};

struct WantedFile {
  std::uint32_t milestone = 0;
  std::string target;  // at the connector
  std::string path;
  std::uint64_t size_bytes = 0;
  crypto::Digest digest{};
  std::optional<crypto::Digest> salt = {};

  [[nodiscard]] Result<bool> is_in(const std::string& file) const {
    CIRCULA_TRY(const auto found, salt ? salted_digest(file, *salt) : plain_digest(file));
    return found == digest;
  }
};

// The connector's decision can be a few seconds older than the proof.
Result<boost::json::object> current_access(Recipient& recipient) {
  for (int attempt = 1;; ++attempt) {
    auto access = recipient.access();
    if (access && recipient.wants_folder(*access)) return access;
    const auto file = access ? recipient.chosen_file(*access) : access;
    const auto* proven =
        file
            ? recipient.deal().delivered_file(static_cast<std::uint32_t>(api::OfferedFile(*file).milestone()))
            : nullptr;
    const bool is_outdated =
        file ? proven != nullptr && crypto::to_hex(crypto::as_bytes(proven->content().digest())) !=
                                        api::OfferedFile(*file).digest()
             : file.error().code == Code::E_NOT_DELIVERED || file.error().code == Code::E_NOT_FUNDED ||
                   file.error().code == Code::E_FROZEN || file.error().code == Code::E_NOT_FOUND ||
                   is_passing(file.error());
    if (!is_outdated || attempt == kAttemptsMax) return access;
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

// A contract's digest and size come from the proof, whatever the connector says.
Result<WantedFile> wanted_file(const Deal& deal, const api::OfferedFile& file, const Arguments& arguments) {
  WantedFile wanted{static_cast<std::uint32_t>(file.milestone()), "/v1/files/" + file_path_of(file),
                    file.name(), file.size_bytes()};
  if (const std::string output = arguments.text("output"); !output.empty())
    wanted.path = output.ends_with('/') || std::filesystem::is_directory(output)
                      ? (std::filesystem::path(output) / wanted.path).string()
                      : output;
  if (wanted.path == "-")
    return error(Code::E_USAGE,
                 "a download is verified before it is used, so it needs a file; give -o a file name");
  const auto digest = crypto::fixed_from_hex<crypto::Digest>(file.digest());
  if (digest) wanted.digest = *digest;
  if (const auto salt = crypto::fixed_from_hex<crypto::Digest>(file.salt())) wanted.salt = *salt;
  if (deal.milestone(1) == nullptr) return wanted;
  const auto* proven = deal.delivered_file(wanted.milestone);
  if (proven == nullptr) return error(Code::E_NOT_DELIVERED, "the milestone has not been delivered");
  wanted.digest = crypto::Digest::from(crypto::as_bytes(proven->content().digest()));
  if (proven->size_bytes() != 0) wanted.size_bytes = proven->size_bytes();
  if (!proven->content().salted()) wanted.salt.reset();
  return wanted;
}

// Returns whether it has resumed an earlier download.
Result<bool> fetch(Terminal& terminal, Recipient& recipient, const WantedFile& wanted,
                   const std::string& part) {
  const auto have = file_bytes(part);
  terminal.note(have && *have != 0 ? tr("Resuming after {} of {} bytes", *have, wanted.size_bytes)
                                   : tr("Downloading {} bytes", wanted.size_bytes));
  auto is_resumed = fetch_file(recipient, {wanted.target, part, wanted.size_bytes, wanted.salt.has_value()});
  if (!is_resumed) {
    if (exists(part)) terminal.note(tr("The same command resumes the download from {}.", part));
    return is_resumed;
  }
  ledger::DiskCalls& disk = ledger::system_disk();
  const ledger::Descriptor file(disk, disk.open(part, O_RDONLY));
  if (disk.fsync(file.number()) != 0)
    return error(Code::E_FILE, ledger::disk_error("cannot sync {}", part).detail);
  return is_resumed;
}

Result<void> obtain(Shell& shell, Recipient& recipient, const WantedFile& wanted) {
  if (exists(wanted.path)) {
    CIRCULA_TRY(const bool is_same, wanted.is_in(wanted.path));
    if (is_same) return {};
    return error(
        Code::E_FILE,
        UserMessage("{} already exists with other content; choose another name with -o", wanted.path));
  }
  CIRCULA_TRY(check_writable(wanted.path));
  const std::string part =
      fmt::format("{}.{}.part", wanted.path, crypto::to_hex(wanted.digest.view().first(4)));
  for (bool is_resumed = true; is_resumed;) {
    CIRCULA_TRY(is_resumed, fetch(shell.terminal(), recipient, wanted, part));
    CIRCULA_TRY(const bool is_intact, wanted.is_in(part));
    if (is_intact) {
      if (std::rename(part.c_str(), wanted.path.c_str()) == 0) return {};
      return error(Code::E_FILE, ledger::disk_error("cannot rename {}", part).detail);
    }
    std::remove(part.c_str());
  }
  if (wanted.milestone == 0)
    return ledger::proof_error(
        "the connector sent a file that does not match its own digest; contact the provider");
  return ledger::proof_error(
      UserMessage("the connector sent a file that does not match the digest on the ledger; contact the "
                  "seller, or reject the delivery with `circula submit acceptance reject {} --milestone {}`",
                  recipient.deal().id, wanted.milestone));
}

// Without the salt, nobody could verify the file again.
Result<void> keep_salt(const WantedFile& wanted) {
  const std::string path = wanted.path + ".salt";
  if (!exists(path) && !crypto::write_private_file(path, crypto::to_hex(wanted.salt->view()) + "\n"))
    return error(Code::E_FILE, UserMessage("cannot create {}", path));
  CIRCULA_TRY(const auto kept, kept_salt(path));
  if (kept == *wanted.salt) return {};
  return error(Code::E_FILE,
               UserMessage("{} already exists with other content; choose another name with -o", path));
}

std::string download_text(Shell& shell, const Deal& deal, const WantedFile& wanted) {
  std::string text = checkpoint_heading(deal.as_of) + tr("{} Saved {} ({} bytes)\n", shell.terminal().good(),
                                                         quoted_text(wanted.path), wanted.size_bytes);
  if (wanted.salt)
    text += tr("  This is personal data, so the digest is salted with {}.\n", wanted.path + ".salt");
  if (wanted.milestone == 0)
    return text +
           tr("  It matches the connector's digest. The ledger records no digest for this kind of deal.\n");
  text += tr("  It is the file delivered for milestone {} of {}, as proven against the trust policy.\n",
             wanted.milestone, short_id(deal.id));
  return text + acceptance_advice(shell, deal, wanted.milestone);
}

// The acceptance period also runs while the file is frozen, withdrawn or unreachable.
void warn_of_acceptance(Shell& shell, NodeClient& client, const Home& home, const std::string& id,
                        const Arguments& arguments) {
  const auto deal = prove_deal(client, id);
  if (!deal || deal->recipient != home.settings.oid) return;
  for (std::uint32_t n = 1; const auto* milestone = deal->milestone(n); ++n) {
    const std::string number = std::to_string(n);
    if (milestone->status() != ledger::proto::CONTRACT_STATUS_DELIVERED ||
        deal->delivered_file(n) == nullptr || arguments.text("milestone", number) != number)
      continue;
    shell.terminal().complain(
        tr("warning: milestone {} is deemed accepted at {}. If you cannot obtain its file, reject it before "
           "then:\n  {}\n",
           n, date_text(ledger::format_time(milestone->accept_until_s())),
           shell.next_command({"submit", "acceptance", "reject", short_id(id), "--milestone", number,
                               "--findings", "FILE"})));
  }
}

Result<int> download_deal(Shell& shell, Names& names, const std::string& id, const Arguments& arguments) {
  NodeClient& client = names.client();
  CIRCULA_TRY(const auto entitlement, api::as<api::Entitlement>(await_files(client, id, kDeliveryPatience)));
  // A renewal has the newest data, and the deliveries that await the buyer.
  const bool follows_renewal =
      entitlement.files().has_renewal() && !arguments.has("milestone") && !arguments.has("revision");
  CIRCULA_TRY(
      auto recipient,
      Recipient::make(client, follows_renewal ? entitlement.files().renewal().contract() : id, arguments));
  CIRCULA_TRY(const auto access, current_access(recipient));
  if (recipient.wants_folder(access))
    return download_folder(shell, names, recipient, {id, access, entitlement.subscription()}, arguments);
  if (arguments.has("revision"))
    return error(Code::E_USAGE, UserMessage("{} applies only to a folder", "--revision"));
  CIRCULA_TRY(const auto file, recipient.chosen_file(access));
  const Deal& deal = recipient.deal();
  CIRCULA_TRY(const auto wanted, wanted_file(deal, file, arguments));
  CIRCULA_TRY(obtain(shell, recipient, wanted));
  if (wanted.salt) {
    CIRCULA_TRY(keep_salt(wanted));
  }
  shell.answer("download",
               {{"subject", deal.id},
                {"checkpoint", checkpoint_json(deal.as_of)},
                {"milestone", wanted.milestone},
                {"file", wanted.path},
                {"size_bytes", std::to_string(wanted.size_bytes)},
                {"digest", crypto::to_hex(wanted.digest.view())},
                {"salted", wanted.salt.has_value()},
                {"proven", wanted.milestone != 0},
                {"acknowledged", acknowledge(names, deal, recipient.key(), wanted.milestone)}},
               download_text(shell, deal, wanted));
  return 0;
}

Result<int> download_file(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--milestone", "--revision"}));
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home);
  CIRCULA_TRY(const auto id, named_deal(names, arguments));
  auto done = download_deal(shell, names, id, arguments);
  if (!done && !shell.json() && done.error().code != Code::E_FILE && done.error().code != Code::E_USAGE)
    warn_of_acceptance(shell, client, home, id, arguments);
  return done;
}

constexpr Option kDownloadOptions[] = {
    kDealOption,
    {"-o,--output", "FILE",
     "Save the file under this name, or in this directory (default: its own name; for a folder, the deal's "
     "id)"},
    kFileMilestoneOption,
    {"--revision", "N", "Choose this revision of a folder (default: the newest)"},
    kConnectorOption,
    kTokenKeyOption,
};
const Command kDownloadCommands[] = {
    {"download", "Download a deal's file or folder, and verify it against the ledger", kDownloadOptions,
     &download_file, "ct-4h8d2x",
     "Waits up to 30 seconds for a funded delivery, and resumes an interrupted download. It acknowledges the "
     "receipt, but never accepts the delivery. Run it again to bring a folder up to date; that fails once a "
     "subscription has ended and the folder has its last revision."},
};

}  // namespace
}  // namespace connector

std::span<const Command> download_commands() { return connector::kDownloadCommands; }

}  // namespace circula::cli
