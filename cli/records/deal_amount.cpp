#include "cli/records/deal_amount.h"

#include <boost/json.hpp>
#include <utility>

#include "cli/summaries/name_proofs.h"
#include "client/nodes/subject_path.h"
#include "client/nodes/subjects.h"
#include "client/proofs/proven_answer.h"
#include "client/text/amount.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/format/decided.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

Result<std::optional<unsigned>> decimals_of_added_currency(Names& names, const std::string& currency) {
  if (ledger::currency_decimals(currency)) return std::nullopt;
  const auto codes = read_subject<ledger::proto::AddedCodes>(names.client(), "config/codes");
  if (!codes && codes.error().code == Code::E_NOT_FOUND) return std::nullopt;
  CIRCULA_TRY(codes);
  for (const auto& added : codes->currencies()) {
    if (added.code() == currency) return std::optional(added.decimals());
  }
  return std::nullopt;
}

// Unlike a node's response, proven fields omit amounts of 0.
Result<std::string> currency_field(std::string_view kind, const boost::json::object& fields, bool is_proven) {
  const auto of = [&](auto deal) -> Result<std::string> {
    CIRCULA_TRY(is_proven ? ledger::message_from_json(fields, deal)
                          : decode_subject_into({{"fields", fields}}, deal, Amounts::kRequired));
    return deal.currency();
  };
  if (kind == "listing") return of(ledger::proto::ListingState());
  if (kind == "order") return of(ledger::proto::OrderState());
  return kind == "contract" ? of(ledger::proto::ContractState()) : text_at(fields, "currency");
}

bool determines_minor_units(const std::string& text, const std::string& currency) {
  const auto point = text.find('.');
  return text.ends_with(" " + currency) ||
         (point != std::string::npos && text.size() - point - 1 == ledger::currency_decimals(currency));
}

Result<void> verify_deal_currency(Names& names, const std::string& deal, const std::string& currency,
                                  const std::string& text) {
  CIRCULA_TRY(const auto policy, policy_if_named(names.client().context()));
  if (!policy) return {};
  CIRCULA_TRY(const auto kind, subject_kind(deal));
  CIRCULA_TRY(const auto subject, subject_key(names, kind + "/" + deal));
  const SubjectState state = NameProofs(policy, &names.client()).state(subject);
  const auto proven = currency_field(kind, state.fields, /*is_proven=*/true);
  if (!state.unverified && proven && *proven == currency) return {};
  return error(Code::E_USAGE,
               UserMessage("the node did not prove that {} is in {}; if it is, write the amount as \"{} {}\"",
                           short_id(deal), currency, text, currency));
}

}  // namespace

Result<std::uint64_t> amount_in_currency(Names& names, const std::string& currency, const std::string& text,
                                         bool allows_zero) {
  CIRCULA_TRY(const auto added_decimals, decimals_of_added_currency(names, currency));
  CIRCULA_TRY(const auto minor, parse_amount(text, currency, allows_zero, added_decimals));
  return static_cast<std::uint64_t>(minor);
}

Result<std::string> currency_of_deal(Names& names, const std::string& deal) {
  CIRCULA_TRY(const auto kind, subject_kind(deal));
  CIRCULA_TRY(const auto fields, names.fields(kind + "/" + deal));
  return currency_field(kind, fields, /*is_proven=*/false);
}

Result<std::uint64_t> amount_of_deal(Names& names, const std::string& deal, const std::string& text,
                                     bool allows_zero) {
  CIRCULA_TRY(const auto currency, currency_of_deal(names, deal));
  CIRCULA_TRY(const auto minor, amount_in_currency(names, currency, text, allows_zero));
  if (minor != 0 && !determines_minor_units(text, currency)) {
    CIRCULA_TRY(verify_deal_currency(names, deal, currency, text));
  }
  return minor;
}

std::string minor_amount_text(std::uint64_t minor, const Result<std::string>& currency) {
  return currency && std::in_range<std::int64_t>(minor)
             ? amount_text(static_cast<std::int64_t>(minor), *currency)
             : tr("{} minor units", minor);
}

}  // namespace circula::cli
