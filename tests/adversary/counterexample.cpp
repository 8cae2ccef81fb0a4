#include "tests/adversary/counterexample.h"

#include <boost/json.hpp>
#include <set>

#include "ledger/audit/audit_about.h"
#include "ledger/message_view.h"
#include "ledger/values/calendar.h"

namespace circula::ledger::testing {
namespace {

// Fields that moves fill with arbitrary values, and times that the JSON view repeats as text.
bool is_filler(std::string_view field) {
  static const std::set<std::string_view> fields{
      "asset_class", "bank_reference", "document", "evidence", "extract",
      "form",        "forum",          "grade",    "industry", "invoice",
      "keys",        "kind",           "modes",    "offer",    "personal_information",
      "possession",  "process",        "purposes", "reason",   "rights_claimed",
      "standards",   "suite",          "text",     "title",    "trigger",
      "unit",        "weight_ppm"};
  return fields.contains(field) || field.ends_with("_s") || field.ends_with("_key");
}

std::string brief(const boost::json::value& value, const TestChain& chain) {
  if (value.is_string()) {
    const std::string text(value.get_string());
    return text.size() == 2 * Digest::kSize ? text.substr(0, 8) : chain.name_of(text);
  }
  std::string text;
  const auto add = [&](const std::string& item) { text += (text.empty() ? "" : " ") + item; };
  if (value.is_array()) {
    for (const auto& item : value.get_array()) add(brief(item, chain));
    return "[" + text + "]";
  }
  if (!value.is_object()) return boost::json::serialize(value);
  for (const auto& field : value.get_object()) {
    if (!is_filler(field.key())) add(std::string(field.key()) + "=" + brief(field.value(), chain));
  }
  return "{" + text + "}";
}

void replace_all(std::string& text, const std::string& from, const std::string& to) {
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
}

}  // namespace

void shrink(CheckedChain& chain, const std::string& kind) {
  const auto up_to_breach = [&] {
    std::vector<ChainStep> steps = chain.steps();
    steps.resize(std::min(steps.size(), chain.breaches().at(kind).steps));
    return steps;
  };
  const auto violates = [&](const std::vector<ChainStep>& steps) {
    chain.run_only(steps);
    return chain.breaches().contains(kind);
  };
  std::vector<ChainStep> best = up_to_breach();
  for (std::ptrdiff_t width = std::ssize(best);;) {
    width = (width + 1) / 2;
    const std::size_t before = best.size();
    for (std::ptrdiff_t at = 0; at < std::ssize(best);) {
      std::vector<ChainStep> rest = best;
      rest.erase(rest.begin() + at, rest.begin() + std::min(at + width, std::ssize(rest)));
      // The second run omits the records that the removal has made invalid.
      if (violates(rest) && violates(up_to_breach())) {
        best = up_to_breach();
      } else {
        at += width;
      }
    }
    if (width <= 1 && best.size() == before) break;
  }
  chain.run_only(best);
}

std::string describe(const CheckedChain& chain, const std::string& kind) {
  std::string text;
  std::map<std::string, std::string> names;
  int number = 0;
  for (const ChainStep& step : chain.steps()) {
    text += fmt::format("{:3}. ", ++number);
    if (!step.envelope) {
      text += step.leaves_rules_1 ? "Rules 2 take effect\n" : "The decided configuration takes effect\n";
      continue;
    }
    const SignedRecord& record = step.envelope->records().front();
    const proto::Record& fields = record.fields;
    const auto body = body_view(fields.type(), fields.version(), crypto::as_bytes(fields.body()));
    text += fmt::format("{} {} {}, signed by {}\n       {}\n", format_time_ms(fields.created_at_ms()),
                        brief(body.at("name"), chain), fields.version(), step.signers,
                        brief(body.at("fields"), chain));
    if (const std::size_t count = step.envelope->records().size(); count > 1)
      text += fmt::format("       {} times\n", count);
    if (step.joins_next) text += "       in one block with the next step\n";
    const ShortId id = ShortId::from(record.id.view().first(ShortId::kSize));
    names[crypto::to_hex(id.view())] = fmt::format("#{}", number);
    for (const ObjectKindRow& row : object_kinds())
      names[object_text(row.kind, id)] = fmt::format("#{}", number);
  }
  text += "Violation: " + with_readable_ids(chain.breaches().at(kind).violation.text) + "\n";
  for (const auto& organisation : chain.genesis().message().organisations())
    names[organisation.oid()] = organisation.profile().name();
  for (const auto& [id, name] : names) replace_all(text, id, name);
  return text;
}

}  // namespace circula::ledger::testing
