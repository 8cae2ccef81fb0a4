// Ownership of OpenSSL's objects, and its failures.
#pragma once

#include <openssl/err.h>

#include <array>
#include <memory>
#include <stdexcept>
#include <string>

namespace circula::crypto {

template <auto free_function>
struct Free {
  template <class T>
  void operator()(T* object) const {
    free_function(object);
  }
};
template <class T, auto free_function>
using Owned = std::unique_ptr<T, Free<free_function>>;

// Returns this thread's oldest error, and clears them all.
[[nodiscard]] inline std::string take_openssl_error() {
  std::array<char, 256> text{};
  ERR_error_string_n(ERR_get_error(), text.data(), text.size());
  ERR_clear_error();
  return text.data();
}

// OpenSSL lacks an algorithm or memory. Like std::bad_alloc, it differs between nodes, so it must never become a
// verdict or an outcome.
class LibraryFailure : public std::runtime_error {
 public:
  LibraryFailure() : std::runtime_error("OpenSSL: " + take_openssl_error()) {}
};

inline void require_success(bool succeeded) {
  if (!succeeded) throw LibraryFailure();
}

template <class T>
T* created(T* object) {
  require_success(object != nullptr);
  return object;
}

}  // namespace circula::crypto
