#include "ledger/format/json_text.h"

#include <algorithm>
#include <boost/json/basic_parser_impl.hpp>
#include <boost/json/parse.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace circula::ledger {
namespace {

namespace json = boost::json;

// Deeper than any document of ours; bounds the parser's stack against hostile files.
constexpr std::size_t kDepthMax = 32;

// Follows the text and remembers the keys of the objects that are open. Makes no values.
struct KeyWatch {
  static constexpr std::size_t max_object_size = static_cast<std::size_t>(-1);
  static constexpr std::size_t max_array_size = static_cast<std::size_t>(-1);
  static constexpr std::size_t max_key_size = static_cast<std::size_t>(-1);
  static constexpr std::size_t max_string_size = static_cast<std::size_t>(-1);

  bool on_document_begin(json::error_code&) { return true; }
  bool on_document_end(json::error_code&) { return true; }
  bool on_object_begin(json::error_code& failed) {
    open.emplace_back();
    return count(failed);
  }
  bool on_object_end(std::size_t, json::error_code&) {
    open.pop_back();
    return true;
  }
  bool on_array_begin(json::error_code& failed) { return count(failed); }
  bool on_array_end(std::size_t, json::error_code&) { return true; }
  bool on_key_part(json::string_view part, std::size_t, json::error_code&) {
    key.append(part.data(), part.size());
    return true;
  }
  bool on_key(json::string_view part, std::size_t, json::error_code& failed) {
    key.append(part.data(), part.size());
    if (!open.back().insert(key).second) {
      twice = key;
      failed = json::error::syntax;
      return false;
    }
    key.clear();
    return true;
  }
  bool on_string_part(json::string_view, std::size_t, json::error_code&) { return true; }
  bool on_string(json::string_view, std::size_t, json::error_code& failed) { return count(failed); }
  bool on_number_part(json::string_view, json::error_code&) { return true; }
  bool on_int64(std::int64_t, json::string_view, json::error_code& failed) { return count(failed); }
  bool on_uint64(std::uint64_t, json::string_view, json::error_code& failed) { return count(failed); }
  bool on_double(double, json::string_view, json::error_code& failed) { return count(failed); }
  bool on_bool(bool, json::error_code& failed) { return count(failed); }
  bool on_null(json::error_code& failed) { return count(failed); }
  bool on_comment_part(json::string_view, json::error_code&) { return true; }
  bool on_comment(json::string_view, json::error_code&) { return true; }

  bool count(json::error_code& failed) {
    if (++values <= values_max) return true;
    failed = json::error::syntax;
    return false;
  }

  std::size_t values = 0;
  std::size_t values_max = 0;
  std::vector<std::set<std::string>> open;
  std::string key;                   // as far as it was read
  std::optional<std::string> twice;  // the key that stands twice
};

UserMessage place_of(std::string_view before) {
  const auto lines = std::count(before.begin(), before.end(), '\n');
  const std::size_t line_start = before.rfind('\n') + 1;  // npos + 1 is 0
  return UserMessage("line {}, column {}", lines + 1, before.size() - line_start + 1);
}

// What people do to a file, where the parser only says "syntax error".
UserMessage cause(std::string_view text, std::size_t at, const json::error_code& failed) {
  constexpr std::string_view kBlank = " \t\r\n";
  if (text.find_first_not_of(kBlank) == std::string_view::npos) return "the input is empty";
  const std::string_view rest = text.substr(at);
  for (const std::string_view quote : {"\u201c", "\u201d", "\u201e", "\u2018", "\u2019", "\uff02"}) {
    if (rest.starts_with(quote)) return UserMessage("use a straight quote (\") instead of {}", quote);
  }
  const auto before = text.substr(0, at).find_last_not_of(kBlank);
  const bool closes = rest.starts_with('}') || rest.starts_with(']');
  if (closes && before != std::string_view::npos && text[before] == ',') return "remove the trailing comma";
  if (rest.starts_with("//") || rest.starts_with("/*") || rest.starts_with('#'))
    return "comments are not allowed";
  return UserMessage(failed.message());
}

}  // namespace

Result<json::value> parse_json(std::string_view text, const json::storage_ptr& memory,
                               std::size_t values_max) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF"))
    return error(Code::E_FORMAT, "invalid JSON: the file is UTF-16; save it as UTF-8");
  json::parse_options options;
  options.max_depth = kDepthMax;
  json::basic_parser<KeyWatch> watch(options);
  watch.handler().values_max = values_max;
  json::error_code failed;
  const std::size_t read = watch.write_some(false, text.data(), text.size(), failed);
  if (watch.handler().values > values_max)
    return error(Code::E_FORMAT, UserMessage("more than {} JSON values", values_max));
  if (!failed && read < text.size()) failed = json::error::extra_data;
  if (failed) {
    const std::optional<std::string>& twice = watch.handler().twice;
    const UserMessage why =
        twice ? UserMessage("duplicate key \"{}\" in an object", *twice)
              : UserMessage("invalid JSON: {}", cause(text, std::min(read, text.size()), failed));
    return error(Code::E_FORMAT, why, place_of(text.substr(0, std::min(read, text.size()))).text());
  }
  json::value value = json::parse(text, failed, memory, options);
  if (failed) return error(Code::E_FORMAT, UserMessage("invalid JSON: {}", failed.message()));
  return value;
}

}  // namespace circula::ledger
