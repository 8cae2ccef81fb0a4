// Notices are delivered at least once, because neither SMTP nor the robots offer idempotent delivery.
#include "services/portal/postman.h"

#include <fmt/format.h>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"
#include "services/portal/accounts.h"
#include "services/portal/mail.h"
#include "services/portal/notice_queue.h"
#include "services/portal/notices.h"
#include "services/portal/robots.h"

namespace circula::cli::portal {
namespace {

constexpr int kLanesPerKind = 4;
constexpr std::uint64_t kLanePauseMs = 5000;
constexpr std::uint64_t kMailDownMs = 45'000;  // longer than the pause between retries
constexpr std::size_t kMailTextBytesMax = 65'536;

}  // namespace

struct Postman::Letter {
  std::int64_t channel = 0;
  std::string address, secret;

  std::vector<std::int64_t> notices = {};
  std::int64_t first_created_ms = 0;
  bool is_code = false;
  std::string sender = {}, subject = {}, text = {};
};

Postman::Lane::Lane(Postman& postman, std::string its_kind, int its_number)
    : kind(std::move(its_kind)),
      number(its_number),
      transfer(postman.is_stopping_),
      worker(
          "notices", [this, &postman] { postman.drain(*this); }, std::chrono::milliseconds(500)) {}

Postman::Postman(Site& site, std::string mail_password)
    : site_(site), mail_account_(site.config.mail, std::move(mail_password)) {}

void Postman::start(std::string origin) {
  origin_ = std::move(origin);
  for (const std::string& kind : site_.config.channel_kinds()) {
    for (int number = 0; number < kLanesPerKind; ++number) lanes_.emplace_back(*this, kind, number);
  }
}

Result<std::optional<Postman::Letter>> Postman::claim(const Lane& lane) {
  return site_.store.write([&](Sql& sql) -> Result<std::optional<Letter>> {
    const auto next = [&](bool with_strangers) {
      return sql.number(
          "SELECT id FROM channels WHERE kind = ? AND due_ms <= ? AND id % ? = ? AND (? OR party NOT GLOB ? "
          "OR EXISTS (SELECT 1 FROM accounts WHERE mail = address AND is_approved)) ORDER BY due_ms LIMIT 1",
          lane.kind, now_ms(), kLanesPerKind, lane.number, with_strangers, kCodeRecipient + std::string("*"));
    };
    const std::int64_t of_customer = next(false);
    auto row = sql.query("SELECT * FROM channels JOIN recipients USING (party) WHERE id = ?",
                         of_customer != 0 ? of_customer : next(true));
    if (!row.executeStep()) return std::optional<Letter>();
    Letter letter{number_in(row, "id"), text_in(row, "address"), text_in(row, "secret")};
    const LanguageScope language(language_named(text_in(row, "language")));
    const bool is_mail = lane.kind == kMail;
    const auto shown = [&](const std::string& name) { return is_mail ? name : inert_name(name); };
    const std::string mark = tr("[Possible repeat]") + " ";
    bool is_repeat = false;
    letter.sender = output_language() == Language::kEnglish ? site_.config.name_en : site_.config.name;
    const std::string party = text_in(row, "party");
    // Phones offer the number in a mail as its code, and a name can contain digits.
    letter.is_code = party.starts_with(kCodeRecipient);
    if (!letter.is_code) letter.text = shown(letter.sender);
    const bool is_on_site = has_account(site_.config, sql, party.substr(party.find(':') + 1));
    const std::string& pages_origin = is_on_site ? origin_ : site_.config.public_nodes.front();

    // An applicant has no name. A node's pages cannot sign.
    if (const std::string name = text_in(row, "name"); !name.empty())
      letter.text +=
          "\n" + tr("Recipient: {}", shown(name)) +
          (is_on_site ? "" : "\n" + tr("To sign, paste a link into the search box of the signing app."));
    // New notices go first, and together. Without any, the channel is due for its earliest retry.
    for (auto notice =
             sql.query("SELECT * FROM notices LEFT JOIN refused_notices USING (id) WHERE channel = ? "
                       "ORDER BY retry_ms NULLS FIRST, id",
                       letter.channel);
         notice.executeStep();) {
      const bool is_first = letter.notices.empty();
      if (!is_first && !notice.isColumnNull("retry_ms")) break;
      const std::string text = text_in(notice, "text"), link = text_in(notice, "link");
      const std::string part = (letter.text.empty() ? "" : "\n\n") + text +
                               (link.empty() ? "" : fmt::format("\n{}/{}", pages_origin, link));
      if (!is_first &&
          mark.size() + letter.text.size() + part.size() > (is_mail ? kMailTextBytesMax : kRobotTextBytesMax))
        break;
      letter.text += part;
      is_repeat = is_repeat || number_in(notice, "maybe_sent") != 0;
      letter.notices.push_back(number_in(notice, "id"));
      if (!is_first) continue;
      letter.first_created_ms = number_in(notice, "created_ms");
      letter.subject = text.substr(0, text.find('\n'));
    }
    if (const std::size_t count = letter.notices.size(); count > 1)
      letter.subject = tr("{}; further notices: {}", letter.subject, count - 1);
    if (is_repeat) {
      letter.subject.insert(0, mark);
      letter.text.insert(0, mark);
    }
    for (const std::int64_t id : letter.notices)
      sql.run("UPDATE notices SET maybe_sent = maybe_sent + 1 WHERE id = ?", id);
    sql.run("UPDATE channels SET due_ms = ? WHERE id = ?", now_ms() + kChannelGapMs, letter.channel);
    return std::optional(std::move(letter));
  });
}

std::optional<SendFailure> Postman::send(Lane& lane, const Letter& letter) {
  const Config& config = site_.config;
  if (lane.kind == kMail) {
    const std::string identity =
        fmt::format("{}/{}/{}", letter.address, fmt::join(letter.notices, ","), letter.first_created_ms);
    const Mail mail{letter.sender,      config.mail.from,
                    letter.address,     letter.subject,
                    letter.text + "\n", crypto::to_hex(crypto::sha256(identity).view()).substr(0, 32),
                    now_ms() / 1000};
    return mail_account_.send(lane.transfer, letter.address, mail_message(mail));
  }
  // The operator may have removed the host since.
  if (const auto listed = check_webhook(config, lane.kind, letter.address); !listed)
    return SendFailure{listed.error().detail};
  const RobotRequest request = robot_request(lane.kind, letter.address, letter.secret, letter.text, now_ms());
  return robot_failure(lane.kind, lane.transfer.post_json(request.url, request.body, config.robots_ca_file));
}

Result<void> Postman::record(const Letter& letter, const std::optional<SendFailure>& failure) {
  return site_.store.write([&](Sql& sql) -> Result<void> {
    record_attempt(sql, letter.channel, letter.notices, failure);
    return {};
  });
}

void Postman::drain(Lane& lane) {
  while (!is_stopping_ && node::mono_ms() >= lane.paused_until_ms) {
    const auto letter = claim(lane);
    if (letter && !*letter) return;
    auto failure = letter ? send(lane, **letter) : std::nullopt;
    if (letter && lane.kind == kMail)
      site_.mail_down_until_ms =
          failure && failure->scope >= SendFailure::Scope::kServer ? node::mono_ms() + kMailDownMs : 0;
    // Providers also refuse with 550 for a minute, and a code is useless after an hour.
    if (failure && (*letter)->is_code) failure->is_permanent = false;
    // First, so that no metric shows a code as neither waiting nor sent.
    if (letter && !failure && (*letter)->is_code) ++sent_codes_;
    const auto recorded = letter ? record(**letter, failure) : letter.error();
    if (!recorded)
      node::log_event(node::LogLevel::kError, "store_failed", {{"reason", recorded.error().detail.text()}});
    if (failure)
      node::log_event(node::LogLevel::kWarn, "notice_not_sent",
                      {{"kind", lane.kind},
                       {"channel", (*letter)->channel},
                       {"reason", failure->reason.text()},
                       {"detail", failure->detail}});
    if (letter && !failure) ++sent_;
    if (!recorded || (failure && failure->scope >= SendFailure::Scope::kServer))
      lane.paused_until_ms = node::mono_ms() + kLanePauseMs;
  }
}

}  // namespace circula::cli::portal
