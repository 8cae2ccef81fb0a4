#include "cli/shell/optimisation.h"

#include "client/text/language.h"

namespace circula::cli {

bool is_optimised() {
#ifdef __OPTIMIZE__
  return true;
#else
  return false;
#endif
}

std::string unoptimised_notice() {
  return tr(
      "This build is not optimised. For production and benchmarks, run `scripts/build optimised circula`.");
}

}  // namespace circula::cli
