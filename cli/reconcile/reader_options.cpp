#include "cli/reconcile/reader_options.h"

#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<void> read_pairs(const Arguments& arguments, std::string_view option,
                        std::map<std::string, std::string>& pairs) {
  std::string pair;
  for (const std::string& piece : arguments.list(option)) {
    CIRCULA_TRY(tables::check_utf8(piece));
    pair += (pair.empty() ? "" : ",") + piece;  // the command line splits "per 1,000" at its comma
    const std::size_t equals = pair.find('=');
    if (equals == std::string::npos) continue;
    pairs[pair.substr(0, equals)] = pair.substr(equals + 1);
    pair.clear();
  }
  if (!pair.empty()) return tables::invalid_option(option, "NAME=VALUE", pair);
  return {};
}

Result<bank::ReadOptions> load_profile(const std::string& path) {
  CIRCULA_TRY(const auto file, read_json(path));
  auto options = bank::parse_profile(file);
  return options ? options : error(options.error().code, UserMessage("{}: {}", path, options.error().detail));
}

}  // namespace

Result<void> read_table_options(const Arguments& arguments, tables::Options& options) {
  for (const auto& [option, value] : tables::kTextOptions)
    options.*value = arguments.text(option, options.*value);
  CIRCULA_TRY(read_pairs(arguments, "meaning", options.meanings));
  for (const std::string& text : arguments.list("skip-row")) {
    const auto row = crypto::u64_from_decimal(text);
    if (!row) return tables::invalid_option("skip-row", "a row number", text);
    options.skip_rows.insert(*row);
  }
  return tables::check_options(options);
}

Result<bank::ReadOptions> read_statement_options(const Arguments& arguments) {
  auto loaded = arguments.has("profile") ? load_profile(arguments.text("profile")) : bank::ReadOptions{};
  if (!loaded) return loaded;
  bank::ReadOptions options = std::move(*loaded);
  options.currency = arguments.text("currency", options.currency);
  options.debit_sign = arguments.text("debit-sign", options.debit_sign);
  options.account = arguments.text("account", options.account);
  CIRCULA_TRY(read_pairs(arguments, "column", options.columns));
  CIRCULA_TRY(read_table_options(arguments, options));
  return bank::validated(std::move(options));
}

}  // namespace circula::cli
