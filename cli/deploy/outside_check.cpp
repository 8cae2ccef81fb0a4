#include "cli/deploy/outside_check.h"

#include <re2/re2.h>
#include <boost/json.hpp>
#include <thread>

#include "cli/deploy/host_files.h"
#include "client/nodes/node_client.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "node/http/curl_handle.h"
#include "node/runtime/clock.h"
#include "services/common/certificate.h"
#include "services/common/jwt.h"

namespace circula::cli::deploy {
namespace {

using service::wall_seconds;

constexpr ledger::Seconds kDaySeconds = 86'400;
// certbot renews 30 days before the end.
constexpr ledger::Seconds kCertificateDaysMin = 14;
// A voter defers blocks that are 5 seconds ahead. The Date header has whole seconds.
constexpr ledger::Seconds kClockSecondsMax = 3;
// For services that have just been installed, and for a mail.
constexpr std::uint64_t kPatienceMs = 60'000, kMailPatienceMs = 30'000;

// What passed, or why it did not.
using Checked = Result<UserMessage>;
Error failure(UserMessage why) { return error(Code::E_UNAVAILABLE, std::move(why)); }

template <class Attempt>
Checked until(std::uint64_t deadline_ms, const Attempt& attempt) {
  for (;; std::this_thread::sleep_for(std::chrono::seconds(1))) {
    if (auto checked = attempt(); checked || node::mono_ms() >= deadline_ms) return checked;
  }
}

class ServiceCheck {
 public:
  ServiceCheck(const Deployment& deployment, const Host& host, const std::string& service,
               node::HttpClient client, std::vector<Finding>& findings)
      : deployment_(deployment),
        host_(host),
        service_(service),
        client_(std::move(client)),
        findings_(findings) {}

  void run(const std::string& link, std::uint64_t deadline_ms) {
    const ledger::Seconds before_s = wall_seconds();
    const auto first = client_.get("/readyz");
    if (!note("name", first ? Checked("reachable over HTTPS") : unreachable(first.error()))) return;
    note("certificate", certificate(*first));
    note("clock", clock(*first, before_s));
    if (!note("service", until(deadline_ms, [&] { return readiness(); }))) return;
    note("backup", until(deadline_ms, [&] { return backup_time(); }) ? backup_age() : backup_time());
    if (service_ == kPortal) check_mail();
    if (service_ == kConnector) check_download(link);
  }

 private:
  bool note(const char* check, const Checked& checked) {
    findings_.push_back({client_.origin(), check,
                         checked ? Finding::Verdict::kPassed : Finding::Verdict::kFailed,
                         checked ? *checked : checked.error().detail});
    return checked.has_value();
  }
  void skip(const char* check, UserMessage why) {
    findings_.push_back({client_.origin(), check, Finding::Verdict::kSkipped, std::move(why)});
  }
  [[nodiscard]] UserMessage see_log(const std::string& unit) const {
    return UserMessage("run `journalctl -u {}` on {}", unit, host_.key());
  }
  [[nodiscard]] UserMessage see_log() const {
    return see_log(service_ == kNode ? "circula" : "circula-" + service_);
  }
  [[nodiscard]] Error unreachable(const Error& cause) const {
    return failure(cause.detail.followed_by(
        UserMessage("check the DNS record, the firewall and the installation of {}", host_.key())));
  }

  Result<std::string> monitored(std::string_view path) {
    CIRCULA_TRY(auto reply,
                client_.get(path, {{"Authorization", "Bearer " + monitoring_token(deployment_.inventory)}}));
    if (reply.status == 200) return std::move(reply.body);
    return failure(UserMessage("{} returns HTTP {}", path, reply.status));
  }
  struct MailCounts {
    double sent_codes = 0, unsent = 0;
  };
  Result<MailCounts> mail_counts() {
    CIRCULA_TRY(const auto text, monitored(kMetricsPath));
    const auto read = [&text](const char* name, double& value) {
      return RE2::PartialMatch(text, fmt::format(R"((?m)^circula_portal_{} (\S+)$)", name), &value);
    };
    double sent_codes = 0, waiting = 0, refused = 0;
    if (read("sent_codes_total", sent_codes) && read("waiting_notices", waiting) &&
        read("refused_notices", refused))
      return MailCounts{sent_codes, waiting + refused};
    return failure(UserMessage("the portal runs another version; install {} again", host_.key()));
  }

  [[nodiscard]] Checked certificate(const node::HttpReply& reply) const {
    const ledger::Seconds days =
        (service::Certificate(reply.certificates, client_.origin()).end_s() - wall_seconds()) / kDaySeconds;
    const UserMessage left("days until it expires: {}", days);
    if (days >= kCertificateDaysMin) return left;
    return failure(left.followed_by(
        deployment_.description.certificates.empty()
            ? UserMessage("run `certbot renew` on {}", host_.key())
            : UserMessage("renew it in certificates.directory, and install {} again", host_.key())));
  }

  [[nodiscard]] Checked clock(const node::HttpReply& reply, ledger::Seconds before_s) const {
    const auto date = reply.headers.find("date");
    const ledger::Seconds remote_s =
        date == reply.headers.end() ? 0 : curl_getdate(date->second.c_str(), nullptr);
    const ledger::Seconds apart_s = std::max(before_s - remote_s, remote_s - wall_seconds());
    if (apart_s <= kClockSecondsMax) return UserMessage("agrees with this machine's");
    return failure(UserMessage("differs from this machine's by {} seconds; enable NTP here and on {}",
                               apart_s, host_.key()));
  }

  Checked readiness() {
    CIRCULA_TRY(const auto ready, client_.get("/readyz"));
    if (ready.status != 200)
      return failure(UserMessage("not ready (HTTP {})", ready.status).followed_by(see_log()));
    // Only this deployment's proxies know the token.
    if (const auto metrics = monitored(kMetricsPath); !metrics) return unreachable(metrics.error());
    if (service_ == kNode) {
      CIRCULA_TRY(const auto status, get_object(client_, "/v1/status"));
      if (number_at(status, "node") != deployment_.inventory.node_of(host_.key())->id())
        return failure(UserMessage("the former node {} is running; install {} again", text_at(status, "node"),
                                   host_.key()));
    }
    return UserMessage("ready");
  }

  Checked backup_time() {
    const auto text = monitored(kBackupTimePath);
    if (text && RE2::FullMatch(*text, R"((\d+)\s*)", &backup_s_)) return UserMessage();
    return failure(UserMessage("no backup has succeeded").followed_by(see_log("circula-backup")));
  }
  [[nodiscard]] Checked backup_age() const {
    const UserMessage last("the last one began at {}", ledger::format_time(backup_s_));
    if (wall_seconds() - backup_s_ <= deployment_.description.backup_age_max_s()) return last;
    return failure(last.followed_by(see_log("circula-backup")));
  }

  // As a customer asks for a sign-in code, so that the portal's own route to the mail server is tested.
  void check_mail() {
    const Description& description = deployment_.description;
    if (!description.settings.at(service_).table["site"].value_or(false))
      return skip("mail", "the portal has no site");
    const auto before = mail_counts();
    if (!before) return (void)note("mail", before.error());
    const boost::json::object request{{"mail", description.email},
                                      {"language", output_language() == Language::kChinese ? "zh" : "en"}};
    const auto reply = client_.post("/v1/site/code", "application/json", boost::json::serialize(request));
    if (reply && reply->status == 200)
      return skip("mail", "a daily limit of codes is reached; check again tomorrow");
    if (!reply || reply->status != 204)
      return (void)note("mail", reply ? error_of_problem(reply->status, reply->body) : reply.error());
    bool is_sent = false;
    const Checked checked = until(node::mono_ms() + kMailPatienceMs, [&]() -> Checked {
      CIRCULA_TRY(const auto now, mail_counts());
      is_sent = now.sent_codes > before->sent_codes;
      if (is_sent || now.unsent == 0)
        return UserMessage("the mail server accepts codes; look for one at {}", description.email);
      return failure(UserMessage("the portal cannot send mail; check portal.mail").followed_by(see_log()));
    });
    if (checked && !is_sent)
      return skip("mail", "the portal has just sent this address 3 codes; check again in 10 minutes");
    note("mail", checked);
  }

  void check_download(const std::string& link) {
    if (link.empty())
      return skip("download", "buy a product on the site, and pass its download link with --link");
    note("download", download(link));
  }
  Checked download(const std::string& link) {
    // A folder's own link returns a list of files.
    if (!RE2::FullMatch(link, RE2::QuoteMeta(client_.origin()) + "/v1/(folder-)?links/[^/]+/[^/]+/.*[^/]"))
      return failure(UserMessage("--link must be the download link of one file at {}", client_.origin()));
    std::uint64_t size = 0;
    const auto count = [&size](std::uint16_t /*status*/, std::string_view piece) {
      size += piece.size();
      return true;
    };
    CIRCULA_TRY(const auto reply, client_.download(link.substr(client_.origin().size()), {}, count));
    if (reply.status != 200) return error_of_problem(reply.status, reply.body);
    return UserMessage("received the whole file (bytes: {})", size);
  }

  const Deployment& deployment_;
  const Host& host_;
  const std::string& service_;
  node::HttpClient client_;
  std::vector<Finding>& findings_;
  ledger::Seconds backup_s_ = 0;
};

}  // namespace

std::vector<Finding> check_from_outside(const Deployment& deployment, const std::string& link) {
  const std::uint64_t deadline_ms = node::mono_ms() + kPatienceMs;
  std::vector<Finding> findings;
  for (const Host& host : deployment.description.hosts) {
    for (const std::string& service : host.services()) {
      if (service == kFeed) continue;
      auto client =
          node::HttpClient::make({.url = host.names.at(service).origin, .keeps_certificates = true});
      if (client)
        ServiceCheck(deployment, host, service, std::move(*client), findings).run(link, deadline_ms);
      else
        findings.push_back(
            {host.names.at(service).origin, "name", Finding::Verdict::kFailed, client.error().detail});
    }
  }
  return findings;
}

}  // namespace circula::cli::deploy
