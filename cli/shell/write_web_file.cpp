#include "cli/shell/write_web_file.h"

#include <boost/json.hpp>

#include "client/text/web_files.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"

namespace circula::cli {

Result<int> write_web_file(Shell& shell, const Arguments& arguments, const std::string& name,
                           std::string_view kind) {
  const auto page = web_file(name);
  if (!page)
    return error(Code::E_FILE, UserMessage("this binary was built without {}; rebuild it with npm installed "
                                           "(`scripts/setup build`), or use the file from the Debian package",
                                           name));
  const std::string path = arguments.text("output", shell.json() ? "" : name);
  if (auto good = shell.terminal().set_output_file(path); !good) return good.error();
  const std::string digest = crypto::to_hex(crypto::sha256(*page));
  shell.answer(kind, {{"page", *page}, {"sha256", digest}}, *page);
  if (!path.empty()) shell.terminal().note(path + "  SHA-256 " + digest);
  return 0;
}

}  // namespace circula::cli
