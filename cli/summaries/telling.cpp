#include "cli/summaries/telling.h"

#include <algorithm>

#include "cli/shell/shell.h"
#include "cli/summaries/decision_view.h"
#include "client/drafts/dry_run.h"
#include "client/text/language.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli {
namespace {

Telling verifying_telling(ClientContext& context, NodeClient* client, NameOf alias) {
  const auto policy = context.trust_policy();
  const auto proofs = std::make_shared<NameProofs>(policy ? std::optional(*policy) : std::nullopt, client);
  return {{std::move(alias), [proofs](const std::string& subject) { return proofs->state(subject); }},
          proofs,
          {}};
}

// Paths are made from fields of a record: a text in one of them must not ask for something else.
bool is_plain_path(std::string_view path) {
  return path.find("..") == std::string_view::npos && std::ranges::all_of(path, [](char c) {
           return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                  std::string_view("-_/@.:").find(c) != std::string_view::npos;
         });
}

// Of "919900000000000106" and "lei:5299…"; a full stop ends a sentence.
bool is_in_code(char c) {
  return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == ':';
}

}  // namespace

std::string with_names(std::string_view text, const Telling& telling) {
  const LanguageScope english(Language::kEnglish);
  std::string named;
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = at;
    while (end < text.size() && is_in_code(text[end])) ++end;
    const std::string word(text.substr(at, std::max<std::size_t>(end - at, 1)));
    const bool has_name = at > 0 && text[at - 1] == '(';  // it stands before its code
    named += !has_name && ledger::check_oid(word) ? telling.organisation(word) : word;
    at += word.size();
  }
  return named;
}

ledger::Error with_names(ledger::Error refusal, const Telling& telling) {
  refusal.detail = refusal.detail.filtered([&](std::string_view text) { return with_names(text, telling); });
  return refusal;
}

Telling telling_of(Names& names) {
  Telling telling = verifying_telling(names.client().context(), &names.client(),
                                      [&names](const std::string& oid) { return names.display(oid); });
  telling.reported = [&names](const std::string& path) {
    if (!is_plain_path(path)) return boost::json::object();
    auto fields = names.fields(path);
    return fields ? std::move(*fields) : boost::json::object();
  };
  telling.predicted = [&names](const DraftFile& draft) {
    auto runs = dry_run_each(names.client(), draft);
    return runs ? std::move(*runs) : boost::json::array();
  };
  return telling;
}

Telling offline_telling(Shell& shell, const Home& home) {
  return verifying_telling(shell, nullptr, names_of(home));
}

}  // namespace circula::cli
