#include "services/portal/transfer.h"

#include <boost/algorithm/string.hpp>

#include "crypto/utf8.h"
#include "ledger/values/text.h"
#include "node/http/curl_handle.h"
#include "readers/tables/file_text.h"

namespace circula::cli::portal {
namespace {

constexpr long kConnectSeconds = 10, kTransferSeconds = 30;
constexpr long kClosing = 421;
constexpr std::size_t kAnswerBytesMax = 16'384;

using node::CurlList, node::number_about;

CurlList list_with(const std::string& item) {
  return {curl_slist_append(nullptr, item.c_str()), &curl_slist_free_all};
}

int report_stopping(void* is_stopping, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  return *static_cast<const std::atomic<bool>*>(is_stopping) ? 1 : 0;
}

std::size_t read_message(char* buffer, std::size_t size, std::size_t count, void* unread) {
  auto& rest = *static_cast<std::string_view*>(unread);
  const std::size_t copied = rest.copy(buffer, size * count);
  rest.remove_prefix(copied);
  return copied;
}

std::size_t keep_answer(char* data, std::size_t size, std::size_t count, void* kept) {
  auto& body = *static_cast<std::string*>(kept);
  return body.append(data, size * count).size() <= kAnswerBytesMax ? size * count : 0;
}

std::size_t keep_refusal(char* data, std::size_t size, std::size_t count, void* kept) {
  constexpr std::size_t kRefusalBytesMax = 1000;
  auto& refusal = *static_cast<std::string*>(kept);
  const std::string line = boost::trim_copy(std::string(data, std::min(size * count, kRefusalBytesMax)));
  if ((line.starts_with('4') || line.starts_with('5')) && refusal.size() < kRefusalBytesMax)
    refusal += "; " + line;
  return size * count;
}

// libcurl reports a refused command as a send error that names it, and a refused message as a weird reply.
SendFailure mail_failure(CURLcode code, long reply, bool was_sent, const std::string& detail) {
  using enum SendFailure::Scope;
  constexpr long kLoginRequired = 530;
  const bool is_sender = detail.starts_with("MAIL"), is_permanent = reply >= 500;
  if (code == CURLE_LOGIN_DENIED || reply == kLoginRequired || (is_sender && is_permanent))
    return {"the mail server refused the portal's login or sender address; contact the portal's operator",
            false, kAccount, detail};
  if (reply >= 400 && reply != kClosing && !is_sender && (code == CURLE_SEND_ERROR || was_sent))
    return {UserMessage("the mail server refused the message with the code {}", reply), false,
            was_sent ? kMessage : kChannel, detail, is_permanent};
  return {"the portal cannot use its mail server", was_sent && reply < 400, kServer, detail};
}

}  // namespace

Transfer::Transfer(const std::atomic<bool>& is_stopping)
    : is_stopping_(is_stopping), handle_(node::new_curl_handle()) {}

void Transfer::prepare(const std::string& url, const char* protocols, const std::string& ca_file,
                       bool is_loopback) {
  CURL* curl = handle_.get();
  curl_easy_reset(curl);
  detail_.assign(CURL_ERROR_SIZE, '\0');
  curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, detail_.data());
  curl_easy_setopt(curl, CURLOPT_URL, url.c_str());
  curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, protocols);
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT, kConnectSeconds);
  curl_easy_setopt(curl, CURLOPT_TIMEOUT, kTransferSeconds);
  curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
  curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, &report_stopping);
  curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &is_stopping_);
  if (is_loopback) curl_easy_setopt(curl, CURLOPT_PROXY, "");
  // Unlike OpenSSL's other users, libcurl ignores this variable.
  const char* authorities = ca_file.empty() ? std::getenv("SSL_CERT_FILE") : ca_file.c_str();
  if (authorities == nullptr) return;
  curl_easy_setopt(curl, CURLOPT_CAINFO, authorities);
  curl_easy_setopt(curl, CURLOPT_CAPATH, nullptr);
}

std::optional<SendFailure> Transfer::send_mail(const MailConfig& config, const std::string& password,
                                               const std::string& to, std::string_view message,
                                               bool reconnects) {
  CURL* curl = handle_.get();
  prepare(config.url, "smtp,smtps", config.ca_file, config.is_loopback);
  curl_easy_setopt(curl, CURLOPT_FRESH_CONNECT, static_cast<long>(reconnects));
  if (!config.is_loopback || !config.user.empty())
    curl_easy_setopt(curl, CURLOPT_USE_SSL, static_cast<long>(CURLUSESSL_ALL));
  if (!config.user.empty()) {
    curl_easy_setopt(curl, CURLOPT_USERNAME, config.user.c_str());
    curl_easy_setopt(curl, CURLOPT_PASSWORD, password.c_str());
  }
  const CurlList recipients = list_with(to);
  std::string_view unread = message;
  curl_easy_setopt(curl, CURLOPT_MAIL_FROM, config.from.c_str());
  curl_easy_setopt(curl, CURLOPT_MAIL_RCPT, recipients.get());
  curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
  curl_easy_setopt(curl, CURLOPT_READFUNCTION, &read_message);
  curl_easy_setopt(curl, CURLOPT_READDATA, &unread);
  refusal_.clear();
  curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, &keep_refusal);
  curl_easy_setopt(curl, CURLOPT_HEADERDATA, &refusal_);
  const auto send_with = [&](const std::string& mechanisms) {
    curl_easy_setopt(curl, CURLOPT_LOGIN_OPTIONS, mechanisms.c_str());
    return curl_easy_perform(curl);
  };
  // Left to itself, libcurl tries only GSSAPI if that is offered. It may choose if the server offers neither of these.
  CURLcode code = send_with(config.auth.empty() ? "AUTH=PLAIN;AUTH=LOGIN" : "AUTH=" + config.auth);
  if (code == CURLE_LOGIN_DENIED && refusal_.empty() && config.auth.empty()) code = send_with("AUTH=*");
  // The server has closed the idle connection.
  if (code != CURLE_OK && !reconnects && unread.size() == message.size() &&
      number_about(curl, CURLINFO_NUM_CONNECTS) == 0 &&
      number_about(curl, CURLINFO_RESPONSE_CODE) == kClosing)
    return send_mail(config, password, to, message, true);
  if (code == CURLE_OK) return std::nullopt;
  // Chinese servers reply in GBK.
  if (const auto reply = tables::decoded_text(refusal_, crypto::is_utf8(refusal_) ? "utf-8" : "gb18030"))
    refusal_ = boost::trim_right_copy(reply->text);
  // An erasure cannot reach the log.
  boost::ireplace_all(refusal_, to, "RECIPIENT");
  const std::string detail = detail_.front() == '\0' ? curl_easy_strerror(code) : detail_.c_str();
  return mail_failure(code, number_about(curl, CURLINFO_RESPONSE_CODE), unread.empty(),
                      detail + ledger::shown_text(refusal_));
}

HttpAnswer Transfer::post_json(const std::string& url, const std::string& body, const std::string& ca_file) {
  CURL* curl = handle_.get();
  prepare(url, "http,https", ca_file, url.starts_with("http:"));
  const CurlList headers = list_with("Content-Type: application/json; charset=utf-8");
  HttpAnswer answer;
  curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.get());
  curl_easy_setopt(curl, CURLOPT_POSTFIELDS, body.c_str());
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, &keep_answer);
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, &answer.body);
  // On a reused connection that closes without an answer, libcurl would repeat the message unmarked.
  curl_easy_setopt(curl, CURLOPT_FORBID_REUSE, 1L);
  const CURLcode code = curl_easy_perform(curl);
  answer.status = number_about(curl, CURLINFO_RESPONSE_CODE);
  if (code == CURLE_OK) return answer;
  const bool was_sent = number_about(curl, CURLINFO_REQUEST_SIZE) > 0;
  answer.failure = {"the robot's server does not answer", was_sent,
                    was_sent ? SendFailure::Scope::kChannel : SendFailure::Scope::kServer, detail_.c_str()};
  return answer;
}

}  // namespace circula::cli::portal
