#include "node/api/market_question.h"

#include <algorithm>
#include <boost/url/encode.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

#include "crypto/encoding.h"
#include "ledger/format/json_field.h"
#include "ledger/values/calendar.h"
#include "ledger/values/organisation_code.h"
#include "node/api/parameters.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;
using views::MarketMonthsAsked;

constexpr int kYearsMax = 10;

ledger::Result<std::string> month_parameter(const Request& request, const std::string& name,
                                            const std::string& otherwise) {
  const std::string text = request.query_value(name).value_or(otherwise);
  constexpr std::size_t kCharacters = 7;
  if (text.size() == kCharacters && ledger::parse_period(text)) return text;
  return error(Code::E_REQUEST, UserMessage("{} must be a month, such as 2023-05", name), name);
}

std::string years_before(const std::string& month, int years) {
  const std::string year = std::to_string(std::stoi(month.substr(0, 4)) - years);
  return std::string(4 - std::min<std::size_t>(4, year.size()), '0') + year;
}

ledger::Result<std::string> exchange_named(const std::string& text) {
  if (text == "reported") return std::string();
  if (text == views::kAnyExchange || ledger::check_oid(text)) return text;
  return error(Code::E_REQUEST,
               UserMessage("invalid exchange \"{}\"; use comma-separated exchange codes, \"any\" for all "
                           "exchanges, or \"reported\" for reported deals",
                           text),
               "exchange");
}

ledger::Result<ledger::proto::OrgKind> role_named(const std::string& text) {
  const auto& kinds = *ledger::proto::OrgKind_descriptor();
  for (int at = 0; at < kinds.value_count(); ++at) {
    if (ledger::enum_text(*kinds.value(at)) == text)
      return static_cast<ledger::proto::OrgKind>(kinds.value(at)->number());
  }
  return error(
      Code::E_REQUEST,
      UserMessage("invalid role \"{}\"; use comma-separated organisation kinds, such as provider,bank", text),
      "role");
}

// What is named in a list with commas; nothing without the parameter.
template <class Named>
ledger::Result<std::vector<Named>> list_parameter(const Request& request, const std::string& name,
                                                  ledger::Result<Named> (*named)(const std::string&)) {
  std::vector<Named> all;
  const auto text = request.query_value(name);
  if (!text) return all;
  if (request.query_value("figure") != "sales")
    return error(Code::E_REQUEST, UserMessage("{} applies only to figure=sales", name), name);
  for (std::size_t begin = 0, end = 0; end != std::string::npos; begin = end + 1) {
    end = text->find(',', begin);
    auto one = named(text->substr(begin, end - begin));
    if (!one) return one.error();
    all.push_back(std::move(*one));
  }
  return all;
}

}  // namespace

ledger::Result<MarketMonthsAsked> read_market_question(const Request& request, const std::string& now) {
  const auto to = month_parameter(request, "to", now);
  if (!to) return to.error();
  const auto from = month_parameter(request, "from", years_before(*to, 1) + "-01");
  if (!from) return from.error();
  if (*from > *to) return error(Code::E_REQUEST, "\"from\" must not be later than \"to\"", "from");
  if (*from < years_before(*to, kYearsMax) + to->substr(4))
    return error(Code::E_REQUEST, UserMessage("the period must not exceed {} years", kYearsMax), "from");
  return MarketMonthsAsked{*from, *to, now};
}

ledger::Result<views::MarketLinesAsked> read_lines_question(const Request& request, const std::string& now) {
  views::MarketLinesAsked asked;
  asked.figure = request.query_value("figure").value_or("");
  if (!views::is_market_figure(asked.figure))
    return error(Code::E_REQUEST,
                 "figure must be institutions, products, listed, certified, dormant or sales", "figure");
  const auto to = month_parameter(request, "to", now);
  if (!to) return to.error();
  asked.to = std::min(*to, now);
  const auto from = month_parameter(request, "from", asked.to);
  if (!from) return from.error();
  asked.from = *from;
  const auto limit = limit_parameter(request);
  if (!limit) return limit.error();
  asked.limit = *limit;
  asked.of = request.query_value("of");
  auto exchanges = list_parameter(request, "exchange", &exchange_named);
  if (!exchanges) return exchanges.error();
  asked.exchanges = std::move(*exchanges);
  auto roles = list_parameter(request, "role", &role_named);
  if (!roles) return roles.error();
  asked.roles = std::move(*roles);
  const auto after = crypto::from_base64url(request.query_value("cursor").value_or(""));
  if (!after) return error(Code::E_CURSOR, "the cursor does not belong to this query", "cursor");
  asked.after = crypto::as_text(*after);
  return asked;
}

std::string next_lines(const Request& request, const views::MarketLinesAsked& asked, const std::string& end) {
  std::string next = "/v1/market/lines?figure=" + asked.figure;
  for (const char* choice : {"of", "exchange", "role"}) {
    if (const auto text = request.query_value(choice))
      next += std::string("&") + choice + "=" + boost::urls::encode(*text, boost::urls::unreserved_chars);
  }
  return next + "&from=" + asked.from + "&to=" + asked.to + "&limit=" + std::to_string(asked.limit) +
         "&cursor=" + crypto::to_base64url(crypto::as_bytes(end));
}

}  // namespace circula::node::api
