#include "cli/services/host_client.h"

#include <fmt/core.h>
#include <boost/json.hpp>
#include <thread>

#include "cli/services/fetch.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "services/common/connector_responses.h"
#include "services/connector/address.h"
#include "services/connector/evidence.h"
#include "services/folders/file_copy.h"
#include "services/folders/uploads.h"

namespace circula::cli::connector {

Result<HostClient> HostClient::make(const std::string& address, const crypto::Digest& chain_id,
                                    folders::FolderId folder, ledger::KeyHandle key) {
  if (!folder.id.starts_with("pd-")) return error(Code::E_USAGE, "a host accepts only folders for a product");
  node::HttpClientOptions options;
  CIRCULA_TRY(options.url, connector_origin(address));
  options.body_bytes_max = folders::kSumsBytesMax;
  CIRCULA_TRY(auto http, node::HttpClient::make(std::move(options)));
  return HostClient(std::move(http), chain_id, std::move(folder), std::move(key));
}

Result<boost::json::object> HostClient::ask(std::string_view method, const std::string& target,
                                            std::string_view body) {
  constexpr std::chrono::minutes kPartTimeout{10};
  if (const Seconds now_s = wall_seconds(), lifetime_s = longest_lifetime(Scope::kPublish);
      now_s >= renew_token_s_) {
    CIRCULA_TRY(token_, sign_token({.subject = folder_.id,
                                    .scope = Scope::kPublish,
                                    .issued_s = now_s,
                                    .expires_s = now_s + lifetime_s,
                                    .host = http_.origin()},
                                   chain_id_, key_));
    renew_token_s_ = now_s + lifetime_s / 2;
  }
  const char* const type =
      target.starts_with("/v1/uploads/") ? "application/octet-stream" : "application/json";
  const auto reply =
      http_.request(method, target, type, body, {{"Authorization", "Bearer " + token_}}, kPartTimeout);
  if (!reply)
    return error(
        reply.error().code,
        UserMessage("the host cannot be reached: {}; run the command again to resume", reply.error().detail));
  boost::system::error_code failed;
  boost::json::value answer = boost::json::parse(reply->body, failed);
  if (reply->status == 200 && answer.is_object()) return std::move(answer.get_object());
  if (reply->status == 404 && !reply->headers.contains("circula-code"))
    return error(
        Code::E_NO_ROUTE,
        UserMessage("{} does not host data; ask the exchange for its connector's address", http_.origin()));
  return error_of_problem(reply->status, reply->body);
}

std::string HostClient::revisions_target() const {
  return fmt::format("/v1/revisions?version={}", folder_.version);
}

Result<void> HostClient::upload(const folders::Source& source, Terminal& terminal) {
  std::map<std::string, const folders::Entry*> files;
  boost::json::array listed;
  for (const folders::Entry& file : source.files) {
    const std::string hex = crypto::to_hex(file.sha256.view());
    if (files.emplace(hex, &file).second)
      listed.push_back(boost::json::object{{"sha256", hex}, {"size_bytes", file.size_bytes}});
  }
  CIRCULA_TRY(
      const auto plan,
      ask("POST", "/v1/uploads", boost::json::serialize(boost::json::object{{"files", std::move(listed)}})));
  const boost::json::array& missing = array_at(plan, "missing");
  if (!missing.empty() && sent_bytes_ == 0) terminal.note(tr("Files to upload: {}", missing.size()));
  for (const boost::json::value& item : missing) {
    const auto wanted = files.find(text_at(object_in(item), "sha256"));
    if (wanted == files.end()) return malformed_field("missing");
    const folders::Entry& file = *wanted->second;
    CIRCULA_TRY(const auto content, folders::open_content(source.directory + "/" + file.path));
    for (std::uint64_t offset = number_at(object_in(item), "offset"); offset < file.size_bytes;) {
      const std::uint64_t end = std::min<std::uint64_t>(file.size_bytes, offset + folders::kPartBytesMax);
      std::string part;
      while (offset + part.size() < end) {
        const auto piece = content.read(offset + part.size(), end);
        if (!piece) return source.changed();
        part += *piece;
      }
      const auto sent =
          ask("POST", fmt::format("/v1/uploads/{}?size={}&offset={}", wanted->first, file.size_bytes, offset),
              part);
      if (!sent) {
        CIRCULA_TRY(source.check_unchanged());
        return sent.error();
      }
      sent_bytes_ += part.size();
      offset = end;
    }
  }
  return {};
}

Result<folders::Revised> HostClient::attempt(const folders::Revising& revising, const Prover& prove,
                                             const std::string& seller, Terminal& terminal) {
  CIRCULA_TRY(auto state, ask("GET", revisions_target()));
  const std::string newest = api::HostedFolder(state).statement();
  std::optional<folders::Statement> previous;
  if (!newest.empty()) {
    // The next statement vouches for this one.
    CIRCULA_TRY(previous, folders::parse_statement(newest));
    if (previous->folder != folder_ || previous->chain_id != chain_id_)
      return ledger::proof_error(UserMessage("the statements are not those of a folder for {}", folder_.id));
    CIRCULA_TRY(check_signer(prove, seller, *previous));
    if (previous->digest == signed_) return folders::Revised{*previous, true};
  }
  const bool is_withdrawn =
      previous && std::ranges::count(api::HostedFolder(state).withdrawn(), previous->n) != 0;
  CIRCULA_TRY(const auto draft, revising.draft(previous ? &*previous : nullptr, is_withdrawn));
  const std::uint64_t sent_before = sent_bytes_;
  CIRCULA_TRY(upload(revising.source, terminal));
  // Files that the host had lost are restored by repeating the statement, which only its signer can do.
  if (!draft && sent_bytes_ == sent_before) return folders::Revised{*previous};
  if (!draft && previous->key != key_.public_key())
    return error(Code::E_ROLE,
                 "the host has lost files of the newest revision, which another key signed; publish "
                 "with that key to restore them, or publish changed data");

  CIRCULA_TRY(state, ask("GET", revisions_target()));
  CIRCULA_TRY(const auto text, draft ? revising.sign(*draft, api::HostedFolder(state).time_s()) : newest);
  CIRCULA_TRY(auto statement, folders::parse_statement(text));
  if (draft) signed_ = statement.digest;
  const boost::json::object body{{"statement", text}, {"sums", folders::format_sums(revising.source.files)}};
  CIRCULA_TRY(ask("POST", "/v1/revisions", boost::json::serialize(body)));
  return folders::Revised{std::move(statement), draft.has_value()};
}

Result<folders::Revised> HostClient::publish(const folders::Revising& revising, const Prover& prove,
                                             const std::string& seller, Terminal& terminal) {
  for (int failures = 1;; ++failures) {
    const std::uint64_t before = sent_bytes_;
    auto revised = attempt(revising, prove, seller, terminal);
    if (sent_bytes_ > before) failures = 0;
    if (revised || failures == kAttemptsMax ||
        (!is_passing(revised.error()) && revised.error().code != Code::E_CONFLICT))
      return revised;
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

Result<boost::json::object> HostClient::withdraw(const std::string& path, std::uint64_t revision,
                                                 bool is_dry_run) {
  return ask("POST", fmt::format("/v1/withdrawals?version={}&dry_run={:d}", folder_.version, is_dry_run),
             boost::json::serialize(boost::json::object{{"path", path}, {"revision", revision}}));
}

Result<boost::json::object> HostClient::prune(std::uint32_t before, bool is_dry_run) {
  return ask("DELETE", fmt::format("{}&before={}&dry_run={:d}", revisions_target(), before, is_dry_run));
}

}  // namespace circula::cli::connector
