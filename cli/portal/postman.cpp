#include "cli/portal/postman.h"

#include "cli/portal/call.h"
#include "cli/portal/mail.h"
#include "cli/portal/notices.h"
#include "cli/portal/robots.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"

namespace circula::cli::portal {
namespace {

constexpr int kLanesPerKind = 4;
constexpr std::int64_t kChannelGapMs = 4000;  // 15 messages a minute; the robots allow 20
constexpr std::int64_t kServerRetryMsMax = 30'000;
constexpr std::int64_t kChannelRetryMsMax = 660'000;  // DingTalk blocks a robot for 10 minutes
constexpr std::uint64_t kLanePauseMs = 5000;
constexpr std::size_t kMailTextBytesMax = 65'536;

}  // namespace

struct Postman::Letter {
  std::int64_t channel = 0, failures = 0;
  std::string address, secret;

  std::int64_t first_notice = 0, last_notice = 0, first_created_ms = 0;
  std::string sender = {}, subject = {}, text = {};
};

Postman::Lane::Lane(Postman& postman, std::string its_kind, int its_number)
    : kind(std::move(its_kind)),
      number(its_number),
      transfer(postman.is_stopping_),
      worker(
          "notices", [this, &postman] { postman.drain(*this); }, std::chrono::milliseconds(500)) {}

Postman::Postman(Site& site, std::string mail_password)
    : site_(site), mail_password_(std::move(mail_password)) {
  for (const std::string& kind : site.config.channel_kinds()) {
    for (int number = 0; number < kLanesPerKind; ++number) lanes_.emplace_back(*this, kind, number);
  }
}

Result<std::optional<Postman::Letter>> Postman::claim(const Lane& lane) {
  return site_.store.write([&](Sql& sql) -> Result<std::optional<Letter>> {
    auto row = sql.query(
        "SELECT * FROM channels JOIN recipients USING (party) WHERE kind = ? AND due_ms <= ? AND id % ? = ? "
        "ORDER BY due_ms LIMIT 1",
        lane.kind, now_ms(), kLanesPerKind, lane.number);
    if (!row.executeStep()) return std::optional<Letter>();
    Letter letter{number_in(row, "id"), number_in(row, "failures"), text_in(row, "address"),
                  text_in(row, "secret")};
    const LanguageScope language(language_named(text_in(row, "language")));
    const bool is_mail = lane.kind == kMail;
    const auto shown = [&](const std::string& name) { return is_mail ? name : inert_name(name); };
    const std::string mark = tr("[Possible repeat]") + " ";
    bool is_repeat = false;
    letter.sender = output_language() == Language::kEnglish ? site_.config.name_en : site_.config.name;
    letter.text = shown(letter.sender);

    // An applicant has no name. The links open a node's pages, which cannot sign.
    if (const std::string name = text_in(row, "name"); !name.empty())
      letter.text += "\n" + tr("Recipient: {}", shown(name)) + "\n" +
                     tr("To sign, paste a link into the search box of the signing app.");
    int count = 0;
    for (auto notice = sql.query("SELECT * FROM notices WHERE channel = ? ORDER BY id", letter.channel);
         notice.executeStep(); ++count) {
      const std::string text = text_in(notice, "text");
      const std::string part =
          fmt::format("\n\n{}\n{}/{}", text, site_.config.public_node, text_in(notice, "link"));
      if (count > 0 &&
          mark.size() + letter.text.size() + part.size() > (is_mail ? kMailTextBytesMax : kRobotTextBytesMax))
        break;
      letter.text += part;
      is_repeat = is_repeat || number_in(notice, "maybe_sent") != 0;
      letter.last_notice = number_in(notice, "id");
      if (count > 0) continue;
      letter.first_notice = letter.last_notice;
      letter.first_created_ms = number_in(notice, "created_ms");
      letter.subject = text.substr(0, text.find('\n'));
    }
    if (count > 1) letter.subject = tr("{}; further notices: {}", letter.subject, count - 1);
    if (is_repeat) {
      letter.subject.insert(0, mark);
      letter.text.insert(0, mark);
    }
    sql.run("UPDATE notices SET maybe_sent = maybe_sent + 1 WHERE channel = ? AND id <= ?", letter.channel,
            letter.last_notice);
    sql.run("UPDATE channels SET due_ms = ? WHERE id = ?", now_ms() + kChannelGapMs, letter.channel);
    return std::optional(std::move(letter));
  });
}

std::optional<SendFailure> Postman::send(Lane& lane, const Letter& letter) const {
  const Config& config = site_.config;
  if (lane.kind == kMail) {
    const std::string identity = fmt::format("{}/{}/{}/{}", letter.address, letter.first_notice,
                                             letter.last_notice, letter.first_created_ms);
    const Mail mail{letter.sender,      config.mail.from,
                    letter.address,     letter.subject,
                    letter.text + "\n", crypto::to_hex(crypto::sha256(identity).view()).substr(0, 32),
                    now_ms() / 1000};
    return lane.transfer.send_mail(config.mail, mail_password_, letter.address, mail_message(mail));
  }
  // The operator may have removed the host since.
  if (const auto listed = check_webhook(config, lane.kind, letter.address); !listed)
    return SendFailure{listed.error().detail};
  const RobotRequest request = robot_request(lane.kind, letter.address, letter.secret, letter.text, now_ms());
  return robot_failure(lane.kind, lane.transfer.post_json(request.url, request.body, config.robots_ca_file));
}

Result<void> Postman::record(const Letter& letter, const std::optional<SendFailure>& failure) {
  return site_.store.write([&](Sql& sql) -> Result<void> {
    if (failure) {
      const std::int64_t wait_ms = std::min(kChannelGapMs << std::min<std::int64_t>(letter.failures, 10),
                                            failure->is_servers ? kServerRetryMsMax : kChannelRetryMsMax);
      sql.run("UPDATE channels SET failures = failures + 1, error = ?, due_ms = ? WHERE id = ?",
              failure->reason.text(), now_ms() + wait_ms, letter.channel);
      if (!failure->may_have_arrived)
        sql.run("UPDATE notices SET maybe_sent = maybe_sent - 1 WHERE channel = ? AND id <= ?",
                letter.channel, letter.last_notice);
      return {};
    }
    sql.run("DELETE FROM notices WHERE channel = ? AND id <= ?", letter.channel, letter.last_notice);
    sql.run(
        "UPDATE channels SET failures = 0, error = '',   not_before_ms = ?1, "
        "due_ms = (SELECT ?1 FROM notices WHERE channel = ?2 LIMIT 1) WHERE id = ?2",
        now_ms() + kChannelGapMs, letter.channel);
    return {};
  });
}

void Postman::drain(Lane& lane) {
  while (!is_stopping_ && node::mono_ms() >= lane.paused_until_ms) {
    const auto letter = claim(lane);
    if (letter && !*letter) return;
    const auto failure = letter ? send(lane, **letter) : std::nullopt;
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
    if (!recorded || (failure && failure->is_servers)) lane.paused_until_ms = node::mono_ms() + kLanePauseMs;
  }
}

}  // namespace circula::cli::portal
