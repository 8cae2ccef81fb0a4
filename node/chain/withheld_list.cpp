#include "node/chain/withheld_list.h"

#include <algorithm>
#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/json_text.h"
#include "node/runtime/whole_file.h"

namespace circula::node {
namespace {

constexpr const char* kWithheldFormat = "circula-withheld-1";

std::optional<Withholding> parse_withholding(const boost::json::value& item) {
  if (!item.is_object()) return std::nullopt;
  const auto text = [&item](std::string_view name) {
    const boost::json::value* value = item.get_object().if_contains(name);
    return value != nullptr && value->is_string() ? std::string(value->get_string()) : std::string();
  };
  const auto length = crypto::u64_from_decimal(text("length"));
  const auto digest = crypto::fixed_from_hex<crypto::Digest>(text("sha256"));
  if (!length || *length < kWithheldBytesMin || *length > kWithheldBytesMax || !digest) return std::nullopt;
  return Withholding{*length, *digest, text("subject"), text("field"), text("reference"), text("time")};
}

}  // namespace

ledger::Result<std::vector<Withholding>> read_withholdings(const std::filesystem::path& file) {
  std::vector<Withholding> list;
  std::error_code ignored;  // the type reports it
  if (std::filesystem::symlink_status(file, ignored).type() == std::filesystem::file_type::not_found)
    return list;
  const auto text = read_whole(file);
  if (!text) return ledger::error(ledger::Code::E_CONFIG, unreadable_file(file));
  const auto invalid = [&file](const UserMessage& cause) {
    return ledger::error(ledger::Code::E_CONFIG,
                         UserMessage("{} is not a list of withheld texts: {}; restore it from another node",
                                     file.string(), cause));
  };
  auto parsed = ledger::parse_json(*text);
  if (!parsed) return invalid(parsed.error().detail);
  boost::json::object* top = parsed->if_object();
  if (top == nullptr || (*top)["format"] != kWithheldFormat || !(*top)["texts"].is_array())
    return invalid(UserMessage("its format is not {}", kWithheldFormat));
  for (const boost::json::value& item : (*top)["texts"].get_array()) {
    auto entry = parse_withholding(item);
    if (!entry) return invalid(UserMessage("text {} lacks a valid length or digest", list.size() + 1));
    list.push_back(std::move(*entry));
  }
  return list;
}

boost::json::object withholdings_json(std::span<const Withholding> list) {
  boost::json::array texts;
  for (const Withholding& one : list) {
    texts.push_back({{"length", std::to_string(one.length)},
                     {"sha256", crypto::to_hex(one.sha256.view())},
                     {"subject", one.subject},
                     {"field", one.field},
                     {"reference", one.reference},
                     {"time", one.time}});
  }
  return {{"format", kWithheldFormat}, {"texts", std::move(texts)}};
}

WithheldTexts::WithheldTexts(std::span<const Withholding> list) {
  for (const Withholding& one : list) {
    lengths_.insert(one.length);
    digests_.insert(one.sha256);
  }
}

bool WithheldTexts::has(std::string_view text) const {
  return lengths_.contains(text.size()) && digests_.contains(crypto::sha256(text));
}

bool WithheldTexts::has_prefix_of(std::string_view text) const {
  return std::any_of(lengths_.begin(), lengths_.upper_bound(text.size()),
                     [&](std::size_t length) { return has(text.substr(0, length)); });
}

// Every byte is tried as the start of a length prefix, because messages are also embedded in other formats. Texts
// have no control characters, but the prefix of a long text ends in one, so long candidates cannot overlap.
bool WithheldTexts::occur_in(std::string_view bytes) const {
  const auto is_control = [](unsigned char byte) { return byte < 0x20; };
  for (std::size_t at = 0; at + kWithheldBytesMin < bytes.size(); ++at) {
    std::size_t begin = at;
    std::size_t length = static_cast<unsigned char>(bytes[begin++]);
    if (length >= 0x80)
      length = (length - 0x80) + std::size_t{0x80} * static_cast<unsigned char>(bytes[begin++]);
    if (length > bytes.size() - begin || !lengths_.contains(length)) continue;
    const std::string_view candidate = bytes.substr(begin, length);
    if (std::ranges::none_of(candidate, is_control) && has(candidate)) return true;
  }
  return false;
}

ledger::Result<bool> WithheldList::reload(const std::filesystem::path& file) {
  CIRCULA_TRY(const auto list, read_withholdings(file));
  return replace(list);
}

bool WithheldList::replace(std::span<const Withholding> list) {
  auto fresh = list.empty() ? nullptr : std::make_shared<const WithheldTexts>(list);
  const Lock lock(mutex_);
  const bool has_changed = fresh && texts_ ? *fresh != *texts_ : fresh != texts_;
  texts_ = std::move(fresh);
  return has_changed;
}

std::shared_ptr<const WithheldTexts> WithheldList::texts() const {
  const Lock lock(mutex_);
  return texts_;
}

}  // namespace circula::node
