#include "readers/logs/text_log_line.h"

#include "readers/logs/log_text.h"

namespace circula::cli {
namespace {

std::string_view cut_log_field(std::string_view& rest) {
  if (!rest.starts_with('"')) return cut_log_text(rest, ' ');
  std::size_t end = std::min(rest.size(), rest.find('"', 1));
  end = std::min(end, rest.substr(0, end).find('\\'));  // most fields have no escapes
  while (end < rest.size() && rest[end] != '"') end += rest[end] == '\\' ? 2U : 1U;
  const std::string_view field = rest.substr(1, end - 1);
  rest.remove_prefix(std::min(rest.size(), end + 2));
  return field;
}

// The content of the brackets that open at `at`, if it has the shape of a time.
std::string_view bracketed_log_time(std::string_view line, std::size_t at) {
  constexpr std::size_t kLengthMin = 19, kLengthMax = 36;
  const std::string_view window = line.substr(at + 1, kLengthMax);
  const std::string_view time = window.substr(0, window.find(']'));
  if (time.size() < kLengthMin || time.size() == window.size()) return {};
  return (time[2] == '/' && time[11] == ':') || (time[4] == '-' && time[13] == ':') ? time : "";
}

bool is_logged_uuid(std::string_view text) {
  return text.size() == 36 && text[8] == '-' && text[13] == '-' && text[18] == '-' && text[23] == '-';
}

}  // namespace

// A user name can contain spaces and brackets, but its quotes are escaped. So the time is the last one before
// the request's opening quote.
std::optional<TextLogLine> TextLogLine::split(std::string_view line) {
  TextLogLine found;
  std::size_t quote = std::string_view::npos;
  for (std::size_t at = line.find('['); at < quote; at = line.find('[', at + 1)) {
    const std::string_view time = bracketed_log_time(line, at);
    if (time.empty()) continue;
    const std::size_t end = at + time.size() + 2;
    if (found.time.empty()) quote = line.find(" \"", end);
    if (quote == std::string_view::npos || quote < end) break;
    found.time = time;
    found.head_ = line.substr(0, at);
    found.host_ = line.substr(end, quote - end);
  }
  if (found.time.empty()) return std::nullopt;
  found.tail_ = line.substr(quote + 1);
  found.request = cut_log_field(found.tail_);
  found.status = cut_log_field(found.tail_);
  return found;
}

std::string_view TextLogLine::user() const {
  const std::string_view head = head_.substr(0, head_.size() - (head_.ends_with(' ') ? 1 : 0));
  // A virtual host, syslog or Docker Compose puts further words before the address.
  std::string_view rest = head;
  for (bool follows_address = true; !rest.empty();) {
    const bool is_first = rest.size() == head.size();
    const std::string_view word = cut_log_text(rest, ' ');
    if (word == "-" && !is_first && follows_address) return rest;
    follows_address = is_first || word.find_first_of(".:") != std::string_view::npos;
  }
  rest = head;
  cut_log_text(rest, ' ');
  cut_log_text(rest, ' ');
  return rest;
}

std::string_view TextLogLine::extra(std::size_t position) const {
  constexpr std::size_t kCombined = 3, kApisix = 4, kEnvoy = 7;  // fields up to the user agent
  const std::size_t skipped = is_envoy() ? kEnvoy + istio_fields() : host_.empty() ? kCombined : kApisix;
  std::string_view rest = tail_, value;
  for (std::size_t at = 0; at < skipped + position; ++at) value = cut_log_field(rest);
  return value;
}

// They follow the response flags, where Envoy has the bytes received, and the last is quoted. Older versions have fewer.
std::size_t TextLogLine::istio_fields() const {
  constexpr std::size_t kAddedMax = 3;
  if (!is_envoy()) return 0;
  std::string_view rest = tail_;
  cut_log_field(rest);
  std::size_t added = 0;
  for (std::size_t at = 1; at <= kAddedMax; ++at) {
    if (rest.starts_with('"')) added = at;
    if (logged_number(cut_log_field(rest))) break;
  }
  return added;
}

std::string_view TextLogLine::request_id() const {
  if (!is_envoy()) {
    constexpr std::string_view kKongLabel = R"(" kong_request_id: )";
    const std::size_t label = tail_.find(kKongLabel);
    if (label == std::string_view::npos) return {};
    std::string_view rest = tail_.substr(label + kKongLabel.size());
    return cut_log_field(rest);
  }
  // Istio adds fields on both sides of it.
  std::string_view id;
  for (std::string_view rest = tail_; !rest.empty();) {
    if (const std::string_view field = cut_log_field(rest); is_logged_uuid(field)) id = field;
  }
  return id;
}

bool TextLogLine::has_second_request() const {
  const auto second = split(tail_);
  return second && second->host_.find('"') == std::string_view::npos &&
         second->request.find(" /") != std::string_view::npos && logged_number(second->status);
}

}  // namespace circula::cli
