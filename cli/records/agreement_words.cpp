// Record 26 AGREEMENT in words: who gets how much of a product's income.
#include <boost/json.hpp>

#include "cli/records/record_words.h"
#include "cli/shell/amount.h"
#include "cli/shell/quoted_text.h"

namespace circula::cli {
namespace {

// " of the gross", as `base` says.
std::string base_text(const WordedBody& step) {
  return step.has("base") ? " of the " + step.code("base") : "";
}

std::string rate_text(const WordedBody& part, std::string_view name = "rate_ppm") {
  return percent_text(number_at(part.fields(), name));
}

std::string tiers_text(const WordedBody& tiered, const std::string& currency) {
  std::string text;
  for (std::size_t at = 0; at < array_at(tiered.fields(), "tiers").size(); ++at) {
    const WordedBody tier = tiered.item("tiers", at);
    text += (text.empty() ? "" : ", then ") + rate_text(tier) +
            (tier.has("upto_minor") ? " up to " + amount_text(tier.minor("upto_minor"), currency) : "");
  }
  return text;
}

std::string royalties_text(const WordedBody& royalty) {
  std::string text;
  for (std::size_t at = 0; at < array_at(royalty.fields(), "items").size(); ++at) {
    const WordedBody item = royalty.item("items", at);
    text += (text.empty() ? "" : ", ") + rate_text(item) + " to the holders of " + item.object("product");
  }
  return text + base_text(royalty);
}

std::string payees_text(const WordedBody& split, const std::string& currency) {
  std::string text;
  for (std::size_t at = 0; at < array_at(split.fields(), "payees").size(); ++at) {
    const WordedBody payee = split.item("payees", at);
    text += (text.empty() ? "" : ", ") + payee.organisation("party") + " " + rate_text(payee, "share_ppm");
    if (const WordedBody cap = payee.below("cap"); cap.has("total_minor"))
      text += " (until it has " + amount_text(cap.minor("total_minor"), currency) + ", then " +
              cap.organisation("overflow") + ")";
    if (const WordedBody advance = payee.below("advance"); advance.has("total_minor"))
      text += " (" + rate_text(advance) + " of it to " + advance.organisation("to") + ", until " +
              amount_text(advance.minor("total_minor"), currency) + " are paid back)";
    if (const WordedBody withheld = payee.below("withhold"); withheld.has("payee"))
      text += " (" + rate_text(withheld) + " of it withheld for " + withheld.organisation("payee") + ")";
  }
  return text;
}

std::string step_text(const WordedBody& step, const std::string& currency) {
  if (step.has("tax"))
    return step.below("tax").organisation("payee") + " " + rate_text(step.below("tax")) + " as tax";
  if (step.has("fixed")) {
    const WordedBody fixed = step.below("fixed");
    return fixed.organisation("payee") + " " + amount_text(fixed.minor("amount_minor"), currency);
  }
  if (step.has("percent")) {
    const WordedBody percent = step.below("percent");
    std::string text = percent.organisation("payee") + " " + rate_text(percent) + base_text(percent);
    if (percent.has("min_minor")) text += ", at least " + amount_text(percent.minor("min_minor"), currency);
    if (percent.has("max_minor")) text += ", at most " + amount_text(percent.minor("max_minor"), currency);
    if (percent.has("cap"))
      text += ", in all no more than " + amount_text(percent.below("cap").minor("total_minor"), currency);
    return text;
  }
  if (step.has("tiered")) {
    const WordedBody tiered = step.below("tiered");
    return tiered.organisation("payee") + " " + tiers_text(tiered, currency) + base_text(tiered);
  }
  if (step.has("royalty")) return royalties_text(step.below("royalty"));
  if (step.has("recoup")) {
    const WordedBody recoup = step.below("recoup");
    return recoup.organisation("payee") + " " + rate_text(recoup) + ", until it has " +
           amount_text(recoup.minor("total_minor"), currency);
  }
  return "of what is left " + payees_text(step.below("split"), currency);
}

std::string steps_text(const WordedBody& terms, std::string_view name, const std::string& currency) {
  std::string text;
  for (std::size_t at = 0; at < array_at(terms.fields(), name).size(); ++at)
    text += (at == 0 ? "" : "; ") + step_text(terms.item(name, at), currency);
  return text;
}

RecordWords register_words(const WordedBody& agreement, const WordedBody&) {
  const std::string currency = agreement.code("currency");
  const std::string from = agreement.time("effective_from"), to = agreement.last_valid("effective_to");
  const WordedBody terms = agreement.below("terms");
  std::string says = "From " + (from.empty() ? "now" : from) + " on" + (to.empty() ? "" : " until " + to) +
                     ", the income of " + agreement.object("product") +
                     " goes to: " + steps_text(terms, "steps", currency);
  if (terms.has("royalty_steps"))
    says += ". What it earns as a royalty goes to: " + steps_text(terms, "royalty_steps", currency);
  for (std::size_t at = 0; at < array_at(terms.fields(), "guarantees").size(); ++at) {
    const WordedBody guarantee = terms.item("guarantees", at);
    says += ". " + guarantee.organisation("guarantor") + " guarantees " + guarantee.organisation("party") +
            " " + amount_text(guarantee.minor("amount_minor"), currency) + " for each closed period";
  }
  return {says, ""};
}

RecordWords end_words(const WordedBody& end, const WordedBody&) {
  const std::string at = end.last_valid("effective_to");
  return {"The agreement " + end.object("agreement") + " ends " + (at.empty() ? "now" : "after " + at) +
              ": nothing can be sold by it any more",
          ""};
}

constexpr WordsOfKind kAgreementWords[] = {{26, "register", &register_words}, {26, "end", &end_words}};

}  // namespace

std::span<const WordsOfKind> agreement_words() { return kAgreementWords; }

}  // namespace circula::cli
