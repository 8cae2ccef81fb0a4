// --log-format: a line's layout in the syntax of nginx's log_format.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/result.h"

namespace re2 {
class RE2;
}

namespace circula::cli {

class LogFormat {
 public:
  using Values = std::map<std::string_view, std::string_view>;

  // Takes the format, or the whole directive as it appears in nginx.conf. E_USAGE.
  [[nodiscard]] static Result<LogFormat> parse(std::string_view text);

  // The variables' values by name, still escaped. Takes linear time.
  [[nodiscard]] std::optional<Values> match(std::string_view line) const;

 private:
  std::shared_ptr<const re2::RE2> pattern_;
  std::vector<std::string> names_;
};

}  // namespace circula::cli
