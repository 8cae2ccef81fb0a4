#include "services/portal/mail.h"

#include <fmt/chrono.h>
#include <boost/algorithm/string/replace.hpp>

#include "crypto/encoding.h"

namespace circula::cli::portal {
namespace {

// RFC 2047: each word has whole characters, and fits a line of 76 with the header's name.
std::string encoded_words(std::string_view text) {
  constexpr std::size_t kWordBytesMax = 39;
  std::string words;
  while (!text.empty()) {
    std::size_t size = std::min(text.size(), kWordBytesMax);
    while (size > 1 && size < text.size() && (static_cast<unsigned char>(text[size]) & 0xC0) == 0x80) --size;
    words += fmt::format("{}=?UTF-8?B?{}?=", words.empty() ? "" : "\r\n ",
                         crypto::to_base64(crypto::as_bytes(text.substr(0, size))));
    text.remove_prefix(size);
  }
  return words;
}

}  // namespace

std::string mail_message(const Mail& mail) {
  constexpr std::size_t kLineCharacters = 76;
  const std::pair<std::string_view, std::string> headers[] = {
      {"Date", fmt::format("{:%a, %d %b %Y %H:%M:%S} +0000", fmt::gmtime(mail.time_s))},
      {"From", fmt::format("{}\r\n <{}>", encoded_words(mail.from_name), mail.from)},
      {"To", mail.to},
      {"Subject", encoded_words(mail.subject)},
      {"Message-ID", fmt::format("<{}{}>", mail.id, mail.from.substr(mail.from.find('@')))},
      {"Auto-Submitted", "auto-generated"},
      {"MIME-Version", "1.0"},
      {"Content-Type", "text/plain; charset=utf-8"},
      {"Content-Transfer-Encoding", "base64"}};
  std::string message;
  for (const auto& [name, value] : headers) message += fmt::format("{}: {}\r\n", name, value);
  const std::string body =
      crypto::to_base64(crypto::as_bytes(boost::replace_all_copy(mail.body, "\n", "\r\n")));
  for (std::size_t at = 0; at < body.size(); at += kLineCharacters)
    message += "\r\n" + body.substr(at, kLineCharacters);
  return message + "\r\n";
}

}  // namespace circula::cli::portal
