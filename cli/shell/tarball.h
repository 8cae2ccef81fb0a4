// Running from the tarball, which brings its own glibc (docs/operations/packages.md, "Tarball"). The process is then
// the dynamic loader libexec/circula, and the binary lib/circula/circula is its argument.
#pragma once

#include <string>
#include <vector>

namespace circula::cli {

// Keeps glibc from loading the host's modules, and finds the host's certificate authorities. Does nothing outside the
// tarball. REQUIRES: no other thread is running.
void adapt_to_tarball();

// The unpacked tarball. Empty outside it.
[[nodiscard]] std::string tarball_directory();

// The first arguments with which /proc/self/exe runs this program again.
[[nodiscard]] std::vector<std::string> own_command();

}  // namespace circula::cli
