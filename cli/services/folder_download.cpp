#include "cli/services/folder_download.h"

#include <fmt/core.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <boost/json.hpp>
#include <boost/json/value_from.hpp>
#include <thread>

#include "cli/display/subscription_text.h"
#include "cli/services/fetch.h"
#include "cli/services/receipt.h"
#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "client/nodes/subject_path.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "services/common/connector_responses.h"
#include "services/connector/evidence.h"
#include "services/connector/problems.h"
#include "services/connector/subscription.h"
#include "services/folders/mirror.h"

namespace circula::cli::connector {
namespace {

using folders::Mirror;

class FolderDownload {
 public:
  FolderDownload(Shell& shell, Names& names, Recipient& recipient, std::string directory)
      : shell_(shell), names_(names), recipient_(recipient), mirror_(std::move(directory)) {}

  Result<int> run(boost::json::object access, api::Subscription subscription, const Arguments& arguments) {
    CIRCULA_TRY([[maybe_unused]] const auto lock, mirror_.lock());
    CIRCULA_TRY(saved_, mirror_.statements());
    // The connector's decision can be a few seconds older than the proof.
    for (int attempt = 1;; ++attempt) {
      CIRCULA_TRY(read_chain(api::Access(access).folder()));
      CIRCULA_TRY(deal_, prove_deal(recording_prover(), recipient_.deal().id));
      if (check_recorded_revisions(deal_, chain_) || attempt == kAttemptsMax) break;
      std::this_thread::sleep_for(std::chrono::seconds(1));
      CIRCULA_TRY(access, recipient_.access());
    }
    CIRCULA_TRY(const auto recorded, check_chain(recording_prover(), deal_, chain_));
    for (const std::uint64_t n : api::Access(access).folder().withdrawn())
      withdrawn_.insert(static_cast<std::uint32_t>(n));
    CIRCULA_TRY(const auto n, chosen_revision(api::Access(access).folder(), arguments));
    const folders::Statement& statement = *chain_.at(n);
    CIRCULA_TRY(const auto sums, read_document(n, folders::kSumsName, folders::kSumsBytesMax));
    CIRCULA_TRY(const auto files, folders::files_of(statement, sums));
    CIRCULA_TRY(const auto update, mirror_.plan(files));
    const auto before = mirror_.revision();
    const bool is_unchanged = before && before->digest == statement.digest && update.written.empty();
    CIRCULA_TRY(const auto fetched, stage(statement, update));
    CIRCULA_TRY(save_evidence());
    CIRCULA_TRY(mirror_.apply(update, statements_[n], sums));
    const auto [advice, is_acknowledged] = acknowledge_up_to(statement.n);
    // A job that updates the folder must not report success for ever.
    if (is_unchanged && subscription.status() == "ended" && !arguments.has("revision") &&
        !arguments.has("milestone"))
      return error(
          Code::E_LICENCE_INACTIVE,
          UserMessage(
              "the subscription has ended, and {} has its last revision, {}; subscribe again with "
              "`circula buy {} --again`",
              quoted_text(mirror_.directory()), n,
              ledger::object_text(ledger::ObjectKind::kListing, ledger::short_id(deal_.contract.listing()))));
    report(statement, fetched, n <= recorded, is_acknowledged, subscription, advice);
    return 0;
  }

 private:
  Prover recording_prover() {
    return [this](const ledger::SubjectKey& key, const ledger::BundleQuestion& question) {
      auto answer = prover_of(names_.client())(key, question);
      if (answer) proofs_[key] = answer->bundle;
      return answer;
    };
  }

  static std::string target_of(std::uint32_t n, std::string_view path) {
    return fmt::format("/v1/folders/{}/{}", n, percent_encoded(path));
  }

  Result<std::string> read_document(std::uint32_t n, std::string_view name, std::size_t bytes_max) {
    return fetch_text(recipient_, target_of(n, name), bytes_max);
  }

  // Joins the connector's statements to the saved ones. It fetches only the new ones, and the newest.
  Result<void> read_chain(const api::OfferedRevisions& offer) {
    const std::uint64_t first = recipient_.deal().milestone(1) == nullptr ? 1 : offer.first();
    const std::uint64_t newest = offer.newest();
    if (first == 0 || first > newest || newest > folders::kRevisionsMax)
      return ledger::proof_error(
          "the connector offers an impossible range of revisions; contact the provider");
    CIRCULA_TRY(const auto head, read_document(newest, folders::kStatementName, service::kTokenBytesMax));
    CIRCULA_TRY(const auto statement, folders::parse_statement(head));
    if (statement.chain_id != recipient_.chain_id())
      return ledger::proof_error("the statement is for another chain");
    // A new product version starts a new chain, and so does a later deal that begins after a gap.
    continues_ = !saved_.empty() &&
                 folders::parse_statement(saved_.begin()->second)->folder == statement.folder &&
                 first <= saved_.rbegin()->first + 1 && saved_.begin()->first <= newest + 1;
    statements_ = continues_ ? saved_ : Mirror::Statements();
    std::string received = head + "\n";
    for (std::uint32_t n = first; n < newest; ++n) {
      if (statements_.contains(n)) continue;
      CIRCULA_TRY(statements_[n], read_document(n, folders::kStatementName, service::kTokenBytesMax));
      received += statements_[n] + "\n";
    }
    auto chain = statements_.emplace(newest, head).first->second == head
                     ? folders::chain_of(statements_)
                     : ledger::proof_error(UserMessage("revision {} has two different statements", newest));
    if (chain) {
      chain_ = std::move(*chain);
      return {};
    }
    if (!continues_) return chain.error();
    // One that has the number of a saved statement is the plainest evidence.
    if (const std::uint32_t last = saved_.rbegin()->first; first <= last && last < newest) {
      if (const auto other = read_document(last, folders::kStatementName, service::kTokenBytesMax))
        received += *other + "\n";
    }
    const auto earlier = read_text(mirror_.own("conflict"));
    if (!earlier || earlier->find(received) == std::string::npos) {
      CIRCULA_TRY(write_text(mirror_.own("conflict"), (earlier ? *earlier : "") + received));
    }
    return ledger::proof_error(
        UserMessage("the provider has rewritten the folder's history: {}; keep {} and {} as "
                    "evidence, and contact the provider",
                    chain.error().detail, mirror_.own("statements"), mirror_.own("conflict")));
  }

  [[nodiscard]] Result<std::uint32_t> chosen_revision(const api::OfferedRevisions& offer,
                                                      const Arguments& arguments) const {
    const std::uint64_t newest = offer.newest();
    const auto served = offer.revisions();
    CIRCULA_TRY(auto n, arguments.number("revision", served.empty() ? newest : served.front().n()));
    if (arguments.has("milestone")) {
      CIRCULA_TRY(const auto milestone, arguments.number("milestone"));
      n = delivered_revision(deal_, chain_, std::min<std::uint64_t>(milestone, UINT32_MAX));
      if (n == 0) return error(Code::E_NOT_DELIVERED, "the milestone has not been delivered");
    }
    if (n > newest || chain_.at(n) == nullptr)
      return error(Code::E_NOT_FOUND,
                   UserMessage("{} includes the revisions {} to {}; choose one with --revision", deal_.id,
                               chain_.first(), newest));
    if (withdrawn_.contains(n)) return withdrawn_revision(n);
    const auto current = mirror_.revision();
    if (continues_ && current && current->n > n && !withdrawn_.contains(current->n) &&
        !arguments.has("revision") && !arguments.has("milestone"))
      return error(
          Code::E_NOT_DELIVERED,
          UserMessage(
              "{} has revision {}, but the connector offers only up to {}; to go back, use --revision",
              mirror_.directory(), current->n, n));
    return static_cast<std::uint32_t>(n);
  }

  // Returns the number of files that it has fetched. The list has no sizes, so the statement's total limits them.
  Result<std::uint64_t> stage(const folders::Statement& statement, const Mirror::Update& update) {
    std::map<crypto::Digest, std::uint64_t> sizes;
    std::uint64_t room = statement.size_bytes - std::min(statement.size_bytes, update.kept_bytes);
    if (!update.written.empty())
      shell_.terminal().note(
          tr("Downloading revision {}. Files: {}; bytes: {}", statement.n, update.written.size(), room));
    for (const folders::Entry& file : update.written) {
      if (!sizes.contains(file.sha256)) {
        CIRCULA_TRY(sizes[file.sha256], stage_file(statement.n, file, room));
      }
      room -= std::min(room, sizes[file.sha256]);
    }
    return sizes.size();
  }

  Result<std::uint64_t> stage_file(std::uint32_t n, const folders::Entry& file, std::uint64_t room) {
    const std::string path = mirror_.staged(file.sha256);
    for (bool is_resumed = true; is_resumed;) {
      CIRCULA_TRY(is_resumed, fetch_file(recipient_, {target_of(n, file.path), path, room}));
      CIRCULA_TRY(const auto digest, plain_digest(path));
      if (digest == file.sha256) return file_bytes(path);
      std::remove(path.c_str());
    }
    return ledger::proof_error(
        UserMessage("the connector sent {} with other content than the seller has signed; "
                    "contact the seller, or reject the delivery",
                    quoted_text(file.path)));
  }

  Result<void> save_evidence() {
    const auto save = [&](const std::string& path, const Mirror::Statements& statements) {
      std::string lines;
      for (const auto& [n, text] : statements) lines += text + "\n";
      return write_text(path, lines);
    };
    if (!continues_ && !saved_.empty()) {
      const auto last = folders::parse_statement(saved_.rbegin()->second);
      CIRCULA_TRY(save(mirror_.own("earlier/" + crypto::to_hex(last->digest.view())), saved_));
    }
    CIRCULA_TRY(save(mirror_.own("statements"), statements_));
    for (const auto& [key, bundle] : proofs_) {
      CIRCULA_TRY(write_text(mirror_.proof_path(key), bundle));
    }
    return write_text(mirror_.own("deal"), deal_.id);
  }

  // Returns the advice on acceptances, and whether the last delivery is acknowledged.
  std::pair<std::string, bool> acknowledge_up_to(std::uint32_t revision) {
    std::string text;
    bool is_acknowledged = false;
    for (const auto& [milestone, delivery] : deal_.deliveries) {
      const std::uint32_t delivered = delivered_revision(deal_, chain_, milestone);
      if (delivered == 0 || delivered > revision || deal_.delivered_file(milestone) == nullptr ||
          withdrawn_.contains(delivered))
        continue;
      is_acknowledged = acknowledge(names_, deal_, recipient_.key(), milestone);
      if (const std::string advice = acceptance_advice(shell_, deal_, milestone); !advice.empty())
        text += tr("  Milestone {} has delivered revision {}.\n", milestone, delivered) + advice;
    }
    return {text, is_acknowledged};
  }

  void report(const folders::Statement& statement, std::uint64_t fetched, bool is_recorded,
              bool is_acknowledged, api::Subscription subscription, const std::string& advice) {
    std::string text =
        checkpoint_heading(deal_.as_of) +
        tr("{} {} has revision {}. Files: {}; bytes: {}; files downloaded: {}\n", shell_.terminal().good(),
           quoted_text(mirror_.directory()), statement.n, statement.files, statement.size_bytes, fetched);
    text += "  " + revision_status(is_recorded) + "\n";
    if (!withdrawn_.empty())
      text += tr("  The provider has withdrawn these revisions; delete your other copies of them: {}\n",
                 fmt::to_string(fmt::join(withdrawn_, ", ")));
    boost::json::object answer{{"subject", deal_.id},
                               {"checkpoint", checkpoint_json(deal_.as_of)},
                               {"directory", mirror_.directory()},
                               {"revision", statement.n},
                               {"files", statement.files},
                               {"size_bytes", std::to_string(statement.size_bytes)},
                               {"fetched", fetched},
                               {"recorded", is_recorded},
                               {"withdrawn", boost::json::value_from(withdrawn_)},
                               {"acknowledged", is_acknowledged}};
    text += advice;
    if (!subscription.json().empty()) {
      answer.insert(
          {{"subscription", subscription.json()}, {"unverified", boost::json::array{"subscription"}}});
      text += tr("  Reported by the node, unverified: {}\n", subscription_text(subscription));
    }
    shell_.answer("folder_download", answer, text);
  }

  Shell& shell_;
  Names& names_;
  Recipient& recipient_;
  Mirror mirror_;
  Deal deal_;
  Mirror::Statements saved_, statements_;
  bool continues_ = false;  // whether statements_ includes saved_
  folders::Chain chain_;
  std::set<std::uint32_t> withdrawn_;  // by the connector's word
  std::map<ledger::SubjectKey, std::string> proofs_;
};

}  // namespace

Result<int> download_folder(Shell& shell, Names& names, Recipient& recipient, const OfferedDownload& offered,
                            const Arguments& arguments) {
  const Deal& deal = recipient.deal();
  const std::string directory = arguments.text("output", short_id(offered.named));
  if (directory == "-") return error(Code::E_USAGE, "this deal delivers a folder; give -o a directory");
  const auto is_personal = is_personal_title(names.client(), deal.title, deal.title_version);
  if (is_personal && *is_personal) ::mkdir(directory.c_str(), S_IRWXU);
  return FolderDownload(shell, names, recipient, directory)
      .run(offered.access, offered.subscription, arguments);
}

}  // namespace circula::cli::connector
