// `circula import KIND` and `circula import sign` (docs/guides/import.md).
#include <fmt/format.h>

#include <fmt/core.h>
#include <boost/json.hpp>
#include <filesystem>

#include "cli/import/bank_layouts.h"
#include "cli/import/batch_signing.h"
#include "cli/import/import_report.h"
#include "cli/import/import_words.h"
#include "cli/reconcile/reader_options.h"
#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "client/nodes/chain_feature.h"
#include "client/nodes/names.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "crypto/utf8.h"
#include "readers/imports/deposit_selection.h"
#include "readers/imports/owners.h"
#include "readers/tables/refusal.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

using Assignments = std::map<std::string, std::string>;

// By its name, or by any heading under which it is recognised.
const imports::Column* column_named(const imports::Kind& kind, const std::string& name) {
  if (const imports::Column* column = kind.find(name)) return column;
  const std::string key = tables::word_key(name);
  for (const std::string& wanted : {key, key.substr(0, key.find('('))}) {
    for (const imports::Column& column : kind.columns) {
      if (std::ranges::count(column.headings, wanted, &tables::word_key) != 0) return &column;
    }
  }
  return nullptr;
}

// NAME=VALUE, by the column's name.
Result<Assignments> assignments(const imports::Kind& kind, const Arguments& arguments,
                                const std::string& option) {
  Assignments all;
  std::string* previous = nullptr;
  for (const std::string& text : arguments.list(option)) {
    if (!crypto::is_utf8(text)) return error(Code::E_USAGE, UserMessage("--{} must be valid UTF-8", option));
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos && previous != nullptr) {
      *previous += "," + text;  // the command line splits lists at commas
      continue;
    }
    if (equals == std::string::npos)
      return error(Code::E_USAGE,
                   UserMessage("--{} requires NAME=VALUE, not {}", option, tables::excerpt(text)));
    if (const std::string role = text.substr(0, equals);
        option == "column" && kind.name == "deposits" && std::ranges::count(kBookingRoles, role) > 0) {
      previous = &(all[role] = text.substr(equals + 1));
      continue;
    }
    const imports::Column* column = column_named(kind, text.substr(0, equals));
    if (column == nullptr) {
      std::vector<std::string> names;
      for (const imports::Column& one : kind.columns) names.push_back(one.name);
      return error(Code::E_USAGE, UserMessage("unknown column {} in --{}; the names are {}",
                                              tables::excerpt(text.substr(0, equals)), option,
                                              fmt::to_string(fmt::join(names, ", "))));
    }
    previous = &(all[column->name] = text.substr(equals + 1));
  }
  return all;
}

Result<RunOptions> run_options(const Arguments& arguments) {
  RunOptions options{
      {arguments.text("text-language", "zh"), arguments.list("fix"), arguments.has("exact-numbers")},
      arguments.text("drafts", arguments.text("FILE") + ".drafts"),
      arguments.has("check"),
      arguments.has("skip-invalid")};
  if (options.plan.language != "zh" && options.plan.language != "en")
    return error(Code::E_USAGE, "--text-language must be zh or en");
  for (const std::string& fix : options.plan.fixes) {
    if (std::ranges::count(imports::definition().fixes, fix) == 0)
      return error(Code::E_USAGE, UserMessage("unknown fix \"{}\"; --fix accepts {}", fix,
                                              fmt::to_string(fmt::join(imports::definition().fixes, ", "))));
  }
  return options;
}

Result<SheetOptions> sheet_options(const imports::Kind& kind, const Arguments& arguments, Names& names) {
  SheetOptions options;
  CIRCULA_TRY(read_table_options(arguments, options.table));
  CIRCULA_TRY(options.headings, assignments(kind, arguments, "column"));
  for (const std::string_view role : kBookingRoles)
    options.table.columns.insert(options.headings.extract(std::string(role)));
  // Ignoring an organisation's code also ignores its name, which may come from the same heading.
  for (const auto& [column, heading] : Assignments(options.headings)) {
    if (heading.empty() && kind.find(column + "_name") != nullptr)
      options.headings.emplace(column + "_name", "");
  }
  CIRCULA_TRY(options.defaults, assignments(kind, arguments, "set"));
  for (auto& [column, value] : options.defaults) {
    if (kind.find(column)->type != "organisation") continue;
    CIRCULA_TRY(value, names.oid(value));
  }
  return options;
}

Result<void> read_owners(const imports::Kind& kind, const std::string& path, InputSheet& sheet) {
  if (kind.find("owner") == nullptr)
    return error(Code::E_USAGE, "--owners applies only to catalogue entries, assets and products");
  CIRCULA_TRY(const auto bytes, read_text(path, tables::limit("file_bytes")));
  const auto owners = read_sheet(*imports::definition().find("members"), bytes, {});
  if (!owners) return error(owners.error().code, UserMessage("{}: {}", path, owners.error().detail));
  return assign_owners(*owners, sheet);
}

// Cells that cannot be resolved stay unchanged, here and below, and the planner reports them.
void resolve_aliases(const imports::Kind& kind, Names& names, InputSheet& sheet) {
  for (InputRow& row : sheet.rows) {
    for (auto& cell : row.cells) {
      const std::string text = text_at(row.cells, cell.key());
      const imports::Column* column = kind.find(cell.key());
      if (!text.starts_with('@') || column == nullptr || !column->type.starts_with("organisation")) continue;
      if (const auto oid = names.oid(text)) cell.value() = *oid;
    }
  }
}

// Replaces file:PATH with the file's digest. Another owner's rows must not read this machine's files.
void resolve_files(const imports::Kind& kind, const std::string& own, const std::filesystem::path& directory,
                   InputSheet& sheet) {
  constexpr std::string_view kPrefix = "file:";
  for (InputRow& row : sheet.rows) {
    if (const auto* owner = row.cells.if_contains("owner");
        owner != nullptr && !owner->is_null() && text_at(row.cells, "owner") != own)
      continue;
    for (auto& cell : row.cells) {
      const std::string text = text_at(row.cells, cell.key());
      const imports::Column* column = kind.find(cell.key());
      if (!text.starts_with(kPrefix) || column == nullptr ||
          (column->type != "digest" && column->type != "document"))
        continue;
      const std::string path = directory / text.substr(kPrefix.size());
      if (!file_bytes(path)) continue;
      if (const auto digest = plain_digest(path)) cell.value() = crypto::to_hex(digest->view());
    }
  }
}

// Has every option that affects how the file is read.
std::vector<std::string> import_arguments(const imports::Kind& kind, const Arguments& arguments,
                                          const SheetOptions& options) {
  std::vector<std::string> words{"import", kind.name, arguments.text("FILE")};
  for (const auto& [column, value] : options.defaults)
    words.insert(words.end(), {"--set", column + "=" + value});
  for (const auto& [column, heading] : options.headings)
    words.insert(words.end(), {"--column", column + "=" + heading});
  for (const auto& [text, meaning] : options.table.meanings)
    words.insert(words.end(), {"--meaning", text + "=" + meaning});
  for (const std::string option : {"owners", "sheet", "encoding", "hidden-rows", "date-order", "decimal-mark",
                                   "skip-row", "text-language", "fix"}) {
    for (const std::string& value : arguments.list(option)) words.insert(words.end(), {"--" + option, value});
  }
  for (const std::string flag : {"exact-numbers", "skip-invalid"}) {
    if (arguments.has(flag)) words.push_back("--" + flag);
  }
  return words;
}

std::string handover_command(Importer& importer, const imports::Kind& kind, const Arguments& arguments,
                             SheetOptions options) {
  if (kind.find("owner") != nullptr && !arguments.has("owners"))
    options.defaults.emplace("owner", importer.home.settings.oid);
  return importer.shell.terminal().command(import_arguments(kind, arguments, options));
}

// A list of new assets without a column for their data. Only the plan reveals that they are new.
bool is_inventory(const InputSheet& sheet, const SheetPlan& plan) {
  return !sheet.headings.contains("content") && !plan.rows.empty() &&
         std::ranges::all_of(plan.rows, [](const imports::RowPlan& row) {
           return std::ranges::count(row.problems, "no_content", &imports::Problem::cause) != 0;
         });
}

// Replaces the report, in which every row would have the same problem.
Result<std::string> inventory_advice(Shell& shell, Names& names, const Arguments& arguments,
                                     std::string_view bytes, const tables::Options& table) {
  const auto paragraph = [&](std::string_view name) {
    return "  " + advice_rows(import_word("advice", name), {2, 2, shell.terminal().width()}) + "\n";
  };
  std::string text = shell.terminal().bad() + " " + import_word("advice", "no_digests") + "\n" +
                     paragraph("digest") +
                     tr("  If a column already has them, add --column content=HEADING.\n");
  CIRCULA_TRY(const bool has_catalogue, chain_has(names.client(), ledger::Feature::kSharing));
  const imports::Kind& catalogue = *imports::definition().find("catalogue");
  SheetOptions options{table};
  const auto entries = read_sheet(catalogue, bytes, options);
  if (!has_catalogue || !entries || !entries->headings.contains("name")) return text;
  if (!entries->headings.contains("code")) options.headings["code"] = entries->headings.at("name");
  return text + "\n" + paragraph("catalogue") + "    " +
         shell.next_command(import_arguments(catalogue, arguments, options)) + "\n";
}

Result<int> write_template(const imports::Kind& kind, Shell& shell, const std::string& path) {
  if (!path.ends_with(".csv"))
    return error(Code::E_USAGE, "a template is a CSV file; choose a name that ends in .csv");
  CIRCULA_TRY(write_text_once(path, template_text(kind, shell.language() == Language::kChinese)));
  shell.answer("import-template", {{"file", path}},
               tr("Saved {}. Replace its example row; columns marked * are required.\n", path) +
                   tr("  Next: {}\n", shell.next_command({"import", kind.name, path})));
  return 0;
}

Result<int> import_file(const imports::Kind& kind, Shell& shell, const Arguments& arguments) {
  const std::string path = arguments.text("FILE");
  if (arguments.has("template")) return write_template(kind, shell, path);
  CIRCULA_TRY(const auto options, run_options(arguments));
  CIRCULA_TRY(const auto bytes, read_text(path, tables::limit("file_bytes")));
  CIRCULA_TRY(auto importer, Importer::connect(shell));
  Names names(importer.client, importer.home);
  CIRCULA_TRY(const auto reading, sheet_options(kind, arguments, names));
  CIRCULA_TRY(auto sheet, kind.name == "deposits" ? read_deposits(shell, importer.home, kind, bytes, reading)
                                                  : read_sheet(kind, bytes, reading));
  if (arguments.has("owners")) {
    CIRCULA_TRY(read_owners(kind, arguments.text("owners"), sheet));
  }
  std::ranges::move(std::exchange(sheet.reversals, {}), std::back_inserter(sheet.rows));
  resolve_aliases(kind, names, sheet);
  CIRCULA_TRY(keep_recorded_reversals(importer, kind, sheet));
  if (arguments.has("owners") && !importer.approves_imports()) {
    CIRCULA_TRY(keep_rows_of(importer.home.settings.oid, sheet));
  }
  resolve_files(kind, importer.home.settings.oid, std::filesystem::path(path).parent_path(), sheet);
  if (!sheet.ignored.empty())
    shell.terminal().note(tr("Ignored columns: {}. To import one, use --column NAME=HEADING.",
                             tables::excerpts(sheet.ignored)));

  CIRCULA_TRY(const auto result, run_import(importer, kind, sheet, options));
  CIRCULA_TRY(const auto text, is_inventory(sheet, result.plan)
                                   ? inventory_advice(shell, names, arguments, bytes, reading.table)
                                   : import_text(importer, sheet, result,
                                                 handover_command(importer, kind, arguments, reading)));
  shell.answer("import", import_json(sheet, result), text);
  return std::ranges::count(result.plan.rows, "problem", &imports::RowPlan::status) == 0
             ? 0
             : exit_code(Code::E_FORMAT);
}

constexpr Option kImportOptions[] = {
    {"FILE", "", "CSV, .xlsx, .xls, JSON Lines, DCAT or CKAN file", Take::kValue, true},
    {"--template", "", "Write a CSV template to FILE instead of importing it", Take::kFlag},
    {"--check", "", "Report problems and progress without sending records", Take::kFlag},
    {"--set", "NAME=VALUE", "Use VALUE where the column NAME is empty or absent", Take::kList},
    {"--column", "NAME=HEADING", "Read the column NAME from HEADING or #NUMBER; NAME= ignores it",
     Take::kList},
    {"--owners", "FILE",
     "Find each row's owner in this table of names and codes. An owner imports only its own rows"},
    {"--sheet", "NAME", "Import this sheet of a workbook"},
    {"--hidden-rows", "CHOICE", "Choose whether to skip or read a workbook's hidden rows"},
    {"--encoding", "NAME", "Read a text file as utf-8, utf-16, gb18030, big5 or windows-1252"},
    {"--meaning", "TEXT=MEANING",
     "Read a cell's text as credit, debit, booked, unbooked or a currency code, or ignore its rows",
     Take::kList},
    {"--date-order", "ORDER", "Read ambiguous dates as dmy, mdy or ymd"},
    {"--decimal-mark", "MARK", "Read . or , as the decimal mark"},
    {"--skip-row", "N", "Leave out this row", Take::kList},
    {"--text-language", "LANG", "Prefer zh (default) or en in multilingual JSON values"},
    {"--fix", "FIXES",
     "Fix cells: shorten cuts texts to the limit, redact masks personal data, and links repairs or leaves "
     "out invalid links",
     Take::kList},
    {"--exact-numbers", "",
     "Confirm that references and codes with only zeros after the 15th digit are not rounded", Take::kFlag},
    {"--skip-invalid", "", "Import the valid rows even if others have problems", Take::kFlag},
    {"--drafts", "DIR", "Save drafts for cosigners in DIR (default: FILE.drafts)"},
};
constexpr Option kImportSignOptions[] = {{"FILE", "", "Drafts saved by an import", Take::kList, true}};

constexpr std::string_view kImportDetails =
    "Checks every row, then sends the records that your organisation can sign, with one confirmation per "
    "stage. Progress is read from the ledger: repeat the command to resume, or to send changes.";

Command import_command(std::string_view path, std::string_view summary, std::string_view example) {
  const auto run = [name = path.substr(path.find(' ') + 1)](Shell& shell, const Arguments& arguments) {
    return import_file(*imports::definition().find(name), shell, arguments);
  };
  return {path, summary, kImportOptions, run, example, kImportDetails};
}

}  // namespace
}  // namespace circula::cli::importing

namespace circula::cli {

std::span<const Command> import_commands() {
  using importing::import_command;
  static const Command commands[] = {
      import_command("import catalogue", "Import catalogue entries", "data.json --fix shorten,redact"),
      import_command("import assets", "Import and certify data assets", "assets.csv --template"),
      import_command("import products", "Import, certify and list products",
                     "products.xlsx --set exchange=@exchange-a"),
      import_command("import members", "Import members (exchange)", "members.csv --check"),
      import_command("import deposits",
                     "Import deposits and payout results from a statement (settlement bank)",
                     "deposits.csv --set exchange=@exchange-a"),
      {"import sign", "Sign and submit the drafts of an import", importing::kImportSignOptions,
       &importing::sign_import_drafts, "products.xlsx.drafts/list-3fa9c1d20b7e.json"},
  };
  return commands;
}

}  // namespace circula::cli
