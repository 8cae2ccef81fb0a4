// The base of the views in client/nodes/responses.h, which scripts/response-types generates from the OpenAPI document.
// With them, reading a field that a response lacks, or comparing it with a word that it cannot be, does not compile.
//
// A view refers to a JSON object, which must outlive it. A missing or malformed field reads as empty or 0, except for an
// amount. Where a field's type depends on the kind of subject, the caller names it: `subject.fields<api::KeyState>()`.
#pragma once

#include <algorithm>
#include <boost/json.hpp>
#include <concepts>
#include <memory>
#include <vector>

#include "client/text/json_fields.h"

namespace circula::cli::api {

// One of `kWords` or, from a newer node, another text.
template <const auto& kWords>
struct Word {
  struct Known {
    consteval Known(const char* word)
        : text(word) {  // NOLINT(google-explicit-constructor): stands for a literal
      if (std::ranges::count(kWords, text) == 0) throw "the OpenAPI document does not list this word";
    }
    std::string_view text;
  };
  bool operator==(Known known) const { return text == known.text; }

  std::string text;
};

class JsonView {
 public:
  // NOLINTBEGIN(google-explicit-constructor): a view stands for its object, as a string_view does for its text
  JsonView(const boost::json::object& object) : object_(&object) {}
  JsonView(const boost::json::value& value) : object_(&object_in(value)) {}
  operator const boost::json::object&() const { return *object_; }
  // NOLINTEND(google-explicit-constructor)
  JsonView(const boost::json::object&&) = delete;
  JsonView(const boost::json::value&&) = delete;

  [[nodiscard]] const boost::json::object& json() const { return *object_; }
  [[nodiscard]] bool empty() const { return object_->empty(); }

 protected:
  [[nodiscard]] bool has(std::string_view key) const { return object_->contains(key); }

  template <class Value>
  [[nodiscard]] Value read(std::string_view key) const {
    if constexpr (std::same_as<Value, Result<std::int64_t>>) {
      return amount_at(*object_, key);
    } else {
      return value_as<Value>(value_at(*object_, key));
    }
  }

 private:
  template <class Value>
  static Value value_as(const boost::json::value& value) {
    if constexpr (std::derived_from<Value, JsonView>) {
      return Value(value);
    } else if constexpr (std::same_as<Value, bool>) {
      return value.is_bool() && value.get_bool();
    } else if constexpr (std::same_as<Value, std::int64_t>) {
      return scalar_signed(value);
    } else if constexpr (std::same_as<Value, std::uint64_t>) {
      return scalar_number(value);
    } else if constexpr (std::same_as<Value, std::string> || requires(Value word) { word.text; }) {
      return {scalar_text(value)};
    } else {
      Value items;
      if (const auto* list = value.if_array()) {
        for (const boost::json::value& item : *list)
          items.push_back(value_as<typename Value::value_type>(item));
      }
      return items;
    }
  }

  const boost::json::object* object_;
};

// A view that owns its object. The views of its parts must not outlive it.
template <class View>
class Response : public View {
 public:
  explicit Response(boost::json::object object)
      : Response(std::make_shared<const boost::json::object>(std::move(object))) {}

 private:
  explicit Response(std::shared_ptr<const boost::json::object> object)
      : View(*object), owned_(std::move(object)) {}

  std::shared_ptr<const boost::json::object> owned_;  // shared by copies, whose views refer to it
};

template <class View>
[[nodiscard]] Result<Response<View>> as(Result<boost::json::object> answer) {
  if (!answer) return answer.error();
  return Response<View>(*std::move(answer));
}

}  // namespace circula::cli::api
