// The default text formats of nginx, APISIX, Kong, Traefik and Envoy, which share one outline:
//
//   [PREFIX] [ADDRESS - USER] [TIME] [HOST] "REQUEST" STATUS … "USER AGENT" EXTRA…
#pragma once

#include <optional>
#include <string_view>

namespace circula::cli {

class TextLogLine {
 public:
  [[nodiscard]] static std::optional<TextLogLine> split(std::string_view line);

  [[nodiscard]] std::string_view user() const;
  // The Nth field after the user agent, from 1.
  [[nodiscard]] std::string_view extra(std::size_t position) const;
  // The number of fields that Istio adds to Envoy's before the user agent.
  [[nodiscard]] std::size_t istio_fields() const;
  [[nodiscard]] std::string_view request_id() const;
  [[nodiscard]] bool has_second_request() const;

  std::string_view time, request, status;

 private:
  [[nodiscard]] bool is_envoy() const {
    return time[4] == '-' && head_.find(" - ") == std::string_view::npos;
  }

  std::string_view head_;  // before the time
  std::string_view host_;  // only APISIX has it
  std::string_view tail_;  // after the status
};

}  // namespace circula::cli
