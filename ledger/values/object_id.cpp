#include "ledger/values/object_id.h"

#include <algorithm>
#include <utility>

#include "crypto/encoding.h"
#include "ledger/values/rule_fault.h"

namespace circula::ledger {
namespace {

constexpr ObjectKindRow kObjectKinds[] = {
#define CIRCULA_OBJECT(kind, name, prefix) {ObjectKind::kind, name, prefix},
#include "ledger/values/object_kinds.inc"
#undef CIRCULA_OBJECT
};

}  // namespace

std::span<const ObjectKindRow> object_kinds() { return kObjectKinds; }

std::string_view prefix(ObjectKind kind) {
  const auto* row = std::ranges::find(kObjectKinds, kind, &ObjectKindRow::kind);
  assume(row != std::end(kObjectKinds), "every object kind has a row");
  return row->prefix;
}

std::optional<ObjectKind> kind_of_prefix(std::string_view text) {
  const auto row = std::ranges::find(kObjectKinds, text, &ObjectKindRow::prefix);
  return row == std::end(kObjectKinds) ? std::nullopt : std::optional(row->kind);
}

std::string object_text(ObjectKind kind, const ObjectId& id) {
  return std::string(prefix(kind)) + "-" + crypto::to_base32(id);
}

Result<ObjectName> parse_object_name(std::string_view text, std::string_view field) {
  const std::size_t dash = text.find('-');
  const std::optional<ObjectKind> kind =
      dash == std::string_view::npos ? std::nullopt : kind_of_prefix(text.substr(0, dash));
  if (!kind) {
    return error(Code::E_FORMAT, UserMessage("expected an object id such as as-..., found \"{}\"", text),
                 std::string(field));
  }
  const auto id = crypto::short_id_from_base32(text.substr(dash + 1));
  if (!id) return error(Code::E_FORMAT, id.error().detail, std::string(field));
  return ObjectName{*kind, *id};
}

Result<ObjectId> parse_object_id(ObjectKind kind, std::string_view text, std::string_view field) {
  const Result<ObjectName> name = parse_object_name(text, field);
  if (!name) return name.error();
  if (name->kind != kind) {
    return error(Code::E_FORMAT,
                 UserMessage("expected an id that starts with {}-, found \"{}\"", prefix(kind), text),
                 std::string(field));
  }
  return name->id;
}

}  // namespace circula::ledger
