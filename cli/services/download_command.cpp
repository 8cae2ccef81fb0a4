// `circula download`: fetches a deal's file, resumes after interruptions, verifies it and acknowledges its receipt.
//
// Invariant: the file gets its name only once it matches the digest, and never replaces another file.
#include <fcntl.h>
#include <fmt/core.h>
#include <boost/json.hpp>
#include <filesystem>
#include <thread>

#include "cli/services/recipient.h"
#include "cli/shell/shell.h"
#include "client/drafts/contract_batch.h"
#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/private_file.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/storage/durable_file.h"
#include "ledger/trade/milestone.h"

namespace circula::cli {
namespace connector {
namespace {

constexpr std::chrono::seconds kDeliveryPatience{30};
// Attempts in a row, a second apart, that bring no byte.
constexpr int kAttemptsMax = 10;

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

bool is_passing(const Error& failure) { return ledger::outcome_row(failure.code).retryable; }

// The connector's decision can be a few seconds older than the proof.
Result<boost::json::object> offered_file(Recipient& recipient) {
  for (int attempt = 1;; ++attempt) {
    const auto access = recipient.access();
    auto file = access ? recipient.chosen_file(*access) : access;
    const auto* proven =
        file ? recipient.deal().delivered_file(static_cast<std::uint32_t>(number_at(*file, "milestone")))
             : nullptr;
    const bool is_outdated =
        file ? proven != nullptr &&
                   crypto::to_hex(crypto::as_bytes(proven->content().digest())) != text_at(*file, "digest")
             : file.error().code == Code::E_NOT_DELIVERED || file.error().code == Code::E_NOT_FUNDED ||
                   file.error().code == Code::E_FROZEN || file.error().code == Code::E_NOT_FOUND ||
                   is_passing(file.error());
    if (!is_outdated || attempt == kAttemptsMax) return file;
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

// A contract's digest and size come from the proof, whatever the connector says.
Result<WantedFile> wanted_file(const Deal& deal, const boost::json::object& file,
                               const Arguments& arguments) {
  WantedFile wanted{static_cast<std::uint32_t>(number_at(file, "milestone")),
                    "/v1/files/" + file_path_of(file), text_at(file, "name"), number_at(file, "size_bytes")};
  if (const std::string output = arguments.text("output"); !output.empty())
    wanted.path = output.ends_with('/') || std::filesystem::is_directory(output)
                      ? (std::filesystem::path(output) / wanted.path).string()
                      : output;
  if (wanted.path == "-")
    return error(Code::E_USAGE,
                 "a download is verified before it is used, so it needs a file; give -o a file name");
  const auto digest = crypto::fixed_from_hex<crypto::Digest>(text_at(file, "digest"));
  if (digest) wanted.digest = *digest;
  if (const auto salt = crypto::fixed_from_hex<crypto::Digest>(text_at(file, "salt"))) wanted.salt = *salt;
  if (deal.milestone(1) == nullptr) return wanted;
  const auto* proven = deal.delivered_file(wanted.milestone);
  if (proven == nullptr) return error(Code::E_NOT_DELIVERED, "the milestone has not been delivered");
  wanted.digest = crypto::Digest::from(crypto::as_bytes(proven->content().digest()));
  if (proven->size_bytes() != 0) wanted.size_bytes = proven->size_bytes();
  if (!proven->content().salted()) wanted.salt.reset();
  return wanted;
}

// Appends to the partial file, and returns why it stopped early. A connector can send no more than the size.
Result<void> fetch_rest(Recipient& recipient, const WantedFile& wanted, const std::string& part,
                        int descriptor, std::uint64_t& have) {
  CIRCULA_TRY(auto* http, recipient.connector());
  CIRCULA_TRY(auto headers, recipient.authorisation());
  headers["Range"] = fmt::format("bytes={}-", have);
  Result<void> written;
  const auto reply = http->download(
      wanted.target, headers, [&, is_first = true](std::uint16_t status, std::string_view piece) mutable {
        if (std::exchange(is_first, false) && status == 200 && ::ftruncate(descriptor, 0) == 0)
          have = 0;  // a proxy ignored the range
        piece = piece.substr(0, wanted.size_bytes - have);
        if (ledger::write_all(ledger::system_disk(), descriptor, piece.data(), piece.size()) != 0)
          written = error(Code::E_FILE, ledger::disk_error("cannot write {}", part).detail);
        else
          have += piece.size();
        return written && have < wanted.size_bytes;
      });
  CIRCULA_TRY(std::move(written));
  if (!reply) return connector_failure(reply.error());
  // A file that is too short fails the verification.
  if (reply->status == 200 || reply->status == 206 || reply->status == 416) return {};
  return connector_refusal(*reply);
}

// Returns whether it has resumed an earlier download.
Result<bool> fetch(Terminal& terminal, Recipient& recipient, const WantedFile& wanted,
                   const std::string& part) {
  ledger::DiskCalls& disk = ledger::system_disk();
  const ledger::Descriptor file(disk,
                                ::open(part.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | O_NOFOLLOW,
                                       wanted.salt ? 0600 : 0666));
  if (!file.is_open()) return error(Code::E_FILE, ledger::disk_error("cannot create {}", part).detail);
  if (disk.lock(file.number()) != 0)
    return error(Code::E_FILE, UserMessage("another download is writing {}; wait for it to end", part));
  CIRCULA_TRY(std::uint64_t have, file_bytes(part));
  const bool is_resumed = have != 0;
  terminal.note(is_resumed ? tr("Resuming after {} of {} bytes", have, wanted.size_bytes)
                           : tr("Downloading {} bytes", wanted.size_bytes));
  for (int attempt = 1; have < wanted.size_bytes; ++attempt) {
    const std::uint64_t before = have;
    const auto fetched = fetch_rest(recipient, wanted, part, file.number(), have);
    if (fetched) break;
    if (have > before) attempt = 0;
    if (!is_passing(fetched.error()) || attempt == kAttemptsMax) {
      have == 0 ? (void)disk.unlink(part)
                : terminal.note(tr("The same command resumes the download from {}.", part));
      return fetched.error();
    }
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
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

// Returns whether the ledger has the acknowledgement. The download has succeeded even if it has not.
bool acknowledge(Names& names, const Recipient& recipient, std::uint32_t n) {
  const Deal& deal = recipient.deal();
  if (n == 0 || deal.deliveries.at(n).is_acknowledged || ledger::has_ended(*deal.milestone(n)))
    return n != 0 && deal.deliveries.at(n).is_acknowledged;
  ledger::proto::Delivery body = deal.delivery_body(n);
  body.mutable_acknowledge();
  ContractStep step{{deal.id, n}};
  step.bodies.push_back(ledger::serialise_canonical(body));
  auto sent = submit_steps(names, delivery_record(), {&step, 1}, recipient.key());
  if (sent && step.refusal) sent = *step.refusal;
  if (!sent)
    names.client().context().warn(tr("warning: the receipt was not acknowledged: {}\n",
                                     shown_sentence(translated(sent.error().detail))));
  return sent.has_value();
}

std::string download_text(Shell& shell, const Deal& deal, const WantedFile& wanted) {
  std::string text =
      tr("{} Saved {} ({} bytes)\n", shell.terminal().good(), quoted_text(wanted.path), wanted.size_bytes);
  if (wanted.salt)
    text += tr("  This is personal data, so the digest is salted with {}.\n", wanted.path + ".salt");
  if (wanted.milestone == 0)
    return text +
           tr("  It matches the connector's digest. The ledger records no digest for this kind of deal.\n");
  text += tr("  It is the file delivered for milestone {} of {}, as proven against the trust policy.\n",
             wanted.milestone, short_id(deal.id));
  const ledger::proto::MilestoneState& milestone = *deal.milestone(wanted.milestone);
  if (milestone.status() != ledger::proto::CONTRACT_STATUS_DELIVERED) return text;
  return text +
         tr("  Unless you reject it before {}, it counts as accepted.\n",
            date_text(ledger::format_time(milestone.accept_until_s()))) +
         tr("  Next: {}\n", shell.next_command({"submit", "acceptance", "accept", short_id(deal.id),
                                                "--milestone", std::to_string(wanted.milestone)}));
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
  CIRCULA_TRY(await_files(client, id, kDeliveryPatience));
  CIRCULA_TRY(auto recipient, Recipient::make(client, id, arguments));
  CIRCULA_TRY(const auto file, offered_file(recipient));
  const Deal& deal = recipient.deal();
  CIRCULA_TRY(const auto wanted, wanted_file(deal, file, arguments));
  CIRCULA_TRY(obtain(shell, recipient, wanted));
  if (wanted.salt) {
    CIRCULA_TRY(keep_salt(wanted));
  }
  shell.answer("download",
               {{"subject", id},
                {"milestone", wanted.milestone},
                {"file", wanted.path},
                {"size_bytes", std::to_string(wanted.size_bytes)},
                {"digest", crypto::to_hex(wanted.digest.view())},
                {"salted", wanted.salt.has_value()},
                {"proven", wanted.milestone != 0},
                {"acknowledged", acknowledge(names, recipient, wanted.milestone)}},
               download_text(shell, deal, wanted));
  return 0;
}

Result<int> download_file(Shell& shell, const Arguments& arguments) {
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
    {"-o,--output", "FILE", "Save the file under this name, or in this directory (default: its own name)"},
    kFileMilestoneOption,
    kConnectorOption,
    kTokenKeyOption,
};
const Command kDownloadCommands[] = {
    {"download", "Download a deal's file, and verify it against the ledger", kDownloadOptions, &download_file,
     "ct-4h8d2x",
     "Waits up to 30 seconds for a funded delivery, and resumes an interrupted download. It acknowledges the "
     "receipt, but never accepts the delivery."},
};

}  // namespace
}  // namespace connector

std::span<const Command> download_commands() { return connector::kDownloadCommands; }

}  // namespace circula::cli
