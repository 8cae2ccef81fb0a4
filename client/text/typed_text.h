// Text as people type or paste it, brought to the one form that the program looks for.
#pragma once

#include <string>
#include <string_view>

#include "node/runtime/text_form.h"

namespace circula::cli {

using node::one_form;
using node::without_blanks;

// A name or title as it was typed or pasted, without blanks and line ends around it, and with single spaces inside. What
// is no UTF-8 comes back as it is.
[[nodiscard]] std::string typed_name(std::string_view text);

// What was pasted in place of an id: without quotes and blanks around it, in the case that ids have, out of the
// web address in which it stood. A text in which there is no id comes back as it is, but for the blanks around
// it: a name, or the path of a subject.
[[nodiscard]] std::string pasted_id(std::string_view text);

}  // namespace circula::cli
