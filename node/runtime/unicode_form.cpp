#include "node/runtime/unicode_form.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <vector>

#include "crypto/utf8.h"

namespace circula::node {
namespace {

// In the order of UnicodeForm.
constexpr int kFormOptions[] = {UTF8PROC_COMPOSE, UTF8PROC_COMPOSE | UTF8PROC_COMPAT,
                                UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD,
                                UTF8PROC_DECOMPOSE | UTF8PROC_CASEFOLD};

int combining_class(utf8proc_int32_t point) { return utf8proc_get_property(point)->combining_class; }

void sort_combining_marks(std::vector<utf8proc_int32_t>& points) {
  for (auto run = points.begin(); run != points.end();) {
    const auto starter = std::ranges::find(run, points.end(), 0, combining_class);
    if (starter - run > 1) std::ranges::stable_sort(run, starter, {}, combining_class);
    run = starter == points.end() ? starter : starter + 1;
  }
}

}  // namespace

std::string normalised(std::string_view text, UnicodeForm form) {
  const auto options =
      static_cast<utf8proc_option_t>(UTF8PROC_STABLE | kFormOptions[static_cast<std::size_t>(form)]);
  std::vector<utf8proc_int32_t> points;
  points.reserve(text.size() + 1);
  std::array<utf8proc_int32_t, 18> parts{};  // the longest decomposition in Unicode is that of U+FDFA
  for (std::size_t offset = 0; offset < text.size();) {
    const auto point = crypto::decode_code_point(text, offset);
    if (!point) return {};
    offset += point->length;
    int boundary_class = 0;
    const utf8proc_ssize_t count = utf8proc_decompose_char(
        static_cast<utf8proc_int32_t>(point->value), parts.data(), parts.size(), options, &boundary_class);
    if (count < 0 || count > std::ssize(parts)) return {};
    points.insert(points.end(), parts.begin(), parts.begin() + count);
  }
  sort_combining_marks(points);
  // Composes, then overwrites the buffer with null-terminated UTF-8.
  points.push_back(0);
  const utf8proc_ssize_t size = utf8proc_reencode(points.data(), std::ssize(points) - 1, options);
  if (size < 0) return {};
  return {reinterpret_cast<const char*>(points.data()), static_cast<std::size_t>(size)};
}

}  // namespace circula::node
