// export catalogue: joins the pages of GET /v1/catalogue into one JSON-LD document.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "client/files/local_file.h"
#include "client/nodes/names.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "node/api/dcat_ranges.h"

namespace circula::cli {
namespace {

Result<boost::json::object> fetch_dcat(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  std::string target = "/v1/catalogue?limit=500";
  if (arguments.has("publisher")) {
    CIRCULA_TRY(auto home, shell.home());
    Names names(client, home, NamesFrom::kLedgerToo);
    CIRCULA_TRY(const auto oid, names.oid(arguments.text("publisher")));
    target += "&publisher=" + oid;
  }
  CIRCULA_TRY(auto catalogue, client.get(target));
  if (!catalogue.contains("next")) return catalogue;
  CIRCULA_TRY(auto datasets, client.get_all(text_at(catalogue, "next"), "dataset"));
  const boost::json::array& first = array_at(catalogue, "dataset");
  datasets.insert(datasets.begin(), first.begin(), first.end());
  catalogue["@included"] = node::api::dcat_typed_values(datasets);
  catalogue["dataset"] = std::move(datasets);
  catalogue.erase("next");
  return catalogue;
}

Result<int> export_dcat(Shell& shell, const Arguments& arguments) {
  const std::string path = arguments.text("output");
  if (path.empty()) return error(Code::E_USAGE, "an output file is required; specify -o FILE");
  CIRCULA_TRY(const auto catalogue, fetch_dcat(shell, arguments));
  CIRCULA_TRY(write_text(path, pretty(catalogue)));
  const boost::json::array& datasets = array_at(catalogue, "dataset");
  const auto listings = std::ranges::count_if(
      datasets, [](const boost::json::value& dataset) { return object_in(dataset).contains("listing"); });
  const auto entries = std::ssize(datasets) - listings;
  shell.answer("export_catalogue", {{"file", path}, {"entries", entries}, {"listings", listings}},
               tr("Saved {} (catalogue entries: {}, listings: {})\n", path, entries, listings));
  return 0;
}

constexpr Option kDcatOptions[] = {
    {"--publisher", "@ORG", "Export only this organisation's entries and products"},
    {"-o,--output", "FILE", "Write the catalogue to FILE", Take::kValue, true},
};
const Command kDcatCommands[] = {
    {"export catalogue", "Export the public catalogue as DCAT-AP JSON-LD", kDcatOptions, &export_dcat,
     "-o catalogue.jsonld",
     "The file contains the published catalogue entries, and an ODRL offer for each listing on sale. It "
     "contains no proofs."},
};

}  // namespace

std::span<const Command> dcat_commands() { return kDcatCommands; }

}  // namespace circula::cli
