// A store's file closures.log: one JSON line for each change that a restore must not undo, so that it can repeat those
// that its backup lacks.
//
// Invariant: a line follows its change, and is durable before the change is confirmed. A backup reads the list first, so
// it has the change of every line that it has.
// Thread rule: any thread and process.
#pragma once

#include <boost/json/object.hpp>
#include <functional>
#include <optional>
#include <string>

#include "client/result.h"

namespace circula::cli::service {

inline constexpr const char* kClosuresName = "/closures.log";

struct Repeated {
  std::uint64_t closures = 0;
  bool is_complete = false;  // nothing can have reopened
};

class ClosureList {
 public:
  explicit ClosureList(std::string store) : store_(std::move(store)) {}

  // Creates the list, so that a backup shows that it was being kept.
  [[nodiscard]] Result<void> begin() const { return append(""); }
  [[nodiscard]] Result<void> add(const boost::json::object& closure) const;
  // For a store that has just been restored. `newer` is the lost store's list, if there is one.
  [[nodiscard]] Result<Repeated> repeat(
      const std::optional<std::string>& newer,
      const std::function<Result<void>(const boost::json::object&)>& apply) const;
  // The time of a restore in the last week that may have reopened something; otherwise 0.
  [[nodiscard]] std::int64_t reopened_s() const;
  // `path` is a list, or a store that has one. E_FILE.
  [[nodiscard]] static Result<std::string> read(const std::string& path);

 protected:
  const std::string store_;

 private:
  [[nodiscard]] Result<void> append(std::string_view text) const;
};

}  // namespace circula::cli::service
