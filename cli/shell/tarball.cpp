#include "cli/shell/tarball.h"

#include <iconv.h>
#include <nss.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <optional>

namespace circula::cli {
namespace {

// Empty outside the tarball.
const std::filesystem::path& tarball_libraries() {
  static const std::filesystem::path kFound = [] {
    std::error_code failed;
    const auto directory = std::filesystem::read_symlink("/proc/self/exe", failed).parent_path();
    const auto libraries = directory.parent_path() / "lib/circula";
    const bool is_loader =
        directory.filename() == "libexec" && std::filesystem::exists(libraries / "circula", failed);
    return is_loader ? libraries : std::filesystem::path();
  }();
  return kFound;
}

// glibc reads GCONV_PATH once. External signers and browsers use the host's glibc, so they must not inherit it.
void load_bundled_encodings() {
  constexpr const char* kVariable = "GCONV_PATH";
  const char* const inherited = std::getenv(kVariable);
  const auto previous = inherited == nullptr ? std::nullopt : std::optional<std::string>(inherited);
  setenv(kVariable, (tarball_libraries() / "gconv").c_str(), 1);
  if (const iconv_t converter = iconv_open("UTF-8", "ASCII"); converter != iconv_t(-1))
    iconv_close(converter);
  previous ? setenv(kVariable, previous->c_str(), 1) : unsetenv(kVariable);
}

// The bundled OpenSSL and libcurl know only Debian's location. An existing value is kept.
void find_certificate_authorities() {
  if (access("/usr/lib/ssl/certs", R_OK) == 0) return;
  for (const char* bundle :
       {"/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/certs/ca-certificates.crt", "/etc/ssl/ca-bundle.pem"}) {
    if (access(bundle, R_OK) == 0) setenv("SSL_CERT_FILE", bundle, 0);
  }
}

}  // namespace

void adapt_to_tarball() {
  if (tarball_libraries().empty()) return;
  // These two sources are built into glibc.
  __nss_configure_lookup("hosts", "files dns");
  for (const char* database : {"passwd", "group", "services", "protocols"})
    __nss_configure_lookup(database, "files");
  load_bundled_encodings();
  find_certificate_authorities();
}

std::string tarball_directory() { return tarball_libraries().parent_path().parent_path(); }

// Not through bin/circula: run_offline() forbids sockets, and some shells open one when they start.
std::vector<std::string> own_command() {
  if (tarball_libraries().empty()) return {"circula"};
  return {"circula", "--inhibit-cache", "--argv0", "circula", tarball_libraries() / "circula"};
}

}  // namespace circula::cli
