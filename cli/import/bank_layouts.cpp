#include "cli/import/bank_layouts.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "readers/tables/refusal.h"

namespace circula::cli::importing {
namespace {

Result<std::vector<BankLayout>> read_layouts(const std::string& path) {
  std::vector<BankLayout> layouts;
  if (!exists(path)) return layouts;
  CIRCULA_TRY(const auto file, read_own_json(path));
  try {
    for (const boost::json::value& one : file.at("layouts").as_array())
      layouts.push_back({boost::json::value_to<decltype(BankLayout::headings)>(one.at("headings")),
                         boost::json::value_to<decltype(BankLayout::answers)>(one.at("answers"))});
  } catch (const std::exception&) {
    return error(
        Code::E_FILE,
        UserMessage("{} is not a valid list of bank layouts; correct it, or delete it to decide again",
                    path));
  }
  return layouts;
}

Result<void> write_layouts(const std::string& path, const std::vector<BankLayout>& layouts) {
  boost::json::array list;
  for (const BankLayout& one : layouts)
    list.push_back(boost::json::object{{"headings", boost::json::value_from(one.headings)},
                                       {"answers", boost::json::value_from(one.answers)}});
  return write_text(path, pretty(boost::json::object{{"layouts", std::move(list)}}));
}

void replace_layout(std::vector<BankLayout>& layouts, const BankLayout& layout) {
  std::erase_if(layouts, [&](const BankLayout& one) { return one.headings == layout.headings; });
  layouts.push_back(layout);
}

Result<void> ask_about(Terminal& terminal, const LayoutQuestion& question,
                       std::map<std::string, bool>& answers) {
  std::string shown =
      tr("The column {} may be a status, and has these values:\n", tables::excerpt(question.heading));
  for (const LayoutQuestion::Group& one : question.groups) shown += "  " + one.subtotal + "\n";
  terminal.complain(shown);
  if (std::ranges::all_of(answers, [](const auto& one) { return one.second; })) {
    CIRCULA_TRY(const bool matters, terminal.decide(tr("Can this column show that a row is not a deposit?")));
    if (!matters) {
      answers.clear();
      return {};
    }
  }
  for (const LayoutQuestion::Group& one : question.groups) {
    CIRCULA_TRY(answers[one.value], terminal.decide(tr("Are these rows deposits: {}?", one.subtotal)));
  }
  return {};
}

}  // namespace

Result<InputSheet> read_deposits(Shell& shell, const Home& home, const imports::Kind& kind,
                                 std::string_view bytes, SheetOptions options) {
  Terminal& terminal = shell.terminal();
  const std::string path = home.path("bank-layouts.json");
  CIRCULA_TRY(options.layouts, read_layouts(path));
  options.can_ask = terminal.is_interactive();
  CIRCULA_TRY(auto sheet, read_sheet(kind, bytes, options));
  if (!sheet.review.question) return sheet;
  while (sheet.review.question) {
    LayoutReview& review = sheet.review;
    CIRCULA_TRY(ask_about(terminal, *review.question, review.layout.answers[review.question->heading]));
    replace_layout(options.layouts, review.layout);
    CIRCULA_TRY(sheet, read_sheet(kind, bytes, options));
  }
  CIRCULA_TRY(write_layouts(path, options.layouts));
  terminal.note(tr("Saved the answers in {}. From now on, a new value stops the import.", path));
  return sheet;
}

}  // namespace circula::cli::importing
