// A folder's list of files with its paths, and its statement as "HEADER\nCLAIMS" with a valid signature.
#include <cstdlib>
#include <filesystem>

#include "crypto/encoding.h"
#include "services/folders/file_list.h"
#include "services/folders/statement.h"

namespace {

using namespace circula::crypto;
using namespace circula::cli::folders;

void check_list(std::string_view text) {
  const auto files = parse_sums(text);
  if (!files) return;
  if (format_sums(*files) != text) std::abort();
  for (const Entry& file : *files) {
    const std::filesystem::path path(file.path);
    if (path.is_absolute() || path.lexically_normal().string() != file.path || *path.begin() == "." ||
        *path.begin() == ".." || find_entry(*files, file.path) != &file)
      std::abort();
    // The connector's listings rely on this.
    if (file.path.find_first_of("<>\"") != std::string::npos) std::abort();
  }
}

void check_statement(std::string_view text) {
  static const SigningKey kKey = SigningKey::from_seed(std::array<std::uint8_t, SigningKey::kSeedBytes>{});
  if (parse_statement(text)) std::abort();
  const std::size_t end = std::min(text.find('\n'), text.size());
  const std::string input =
      to_base64url(as_bytes(text.substr(0, end))) + "." + to_base64url(as_bytes(text.substr(end)));
  const auto statement = parse_statement(input + "." + to_base64url(kKey.sign(input).view()));
  if (!statement) return;
  const auto again = parse_statement(sign_statement(*statement, kKey).value());
  if (!again || again->folder != statement->folder || again->n != statement->n ||
      again->sums != statement->sums || again->previous != statement->previous ||
      again->labels != statement->labels || again->size_bytes != statement->size_bytes)
    std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const bool kIsReady = init().has_value();
  if (!kIsReady) std::abort();
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  check_list(text);
  check_statement(text);
  return 0;
}
