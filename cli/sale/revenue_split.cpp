#include "cli/sale/revenue_split.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/records/contract_defaults.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "ledger/revenue/revenue_agreement.h"
#include "node/runtime/percentage.h"

namespace circula::cli {
namespace {

constexpr std::uint32_t kAllPpm = 1'000'000;

}  // namespace

boost::json::object RevenueSplit::terms() const {
  boost::json::array steps, shares;
  if (fee_ppm != 0)
    steps.push_back(boost::json::object{
        {"percent", boost::json::object{{"payee", exchange}, {"base", "gross"}, {"rate_ppm", fee_ppm}}}});
  for (const Payee& payee : payees)
    shares.push_back(boost::json::object{{"party", payee.oid}, {"share_ppm", payee.ppm}});
  steps.push_back(boost::json::object{{"split", boost::json::object{{"payees", std::move(shares)}}}});
  return {{"rounding", contract_default<std::string>("/rounding")}, {"steps", std::move(steps)}};
}

Result<RevenueSplit> read_revenue_split(const Arguments& arguments, const std::string& seller,
                                        const std::string& exchange, std::uint32_t fee_ppm,
                                        const OidResolver& resolve) {
  const auto fee = arguments.has("commission") ? node::percentage_ppm(arguments.text("commission")) : fee_ppm;
  if (!fee)
    return error(Code::E_USAGE, UserMessage("--commission must be a percentage such as 2% or 0.5%, not {}",
                                            quoted_text(arguments.text("commission"))));
  RevenueSplit split{exchange, *fee, {}};
  std::uint32_t remainder = kAllPpm;
  for (const std::string& text : arguments.list("share")) {
    const auto equals = text.rfind('=');
    const auto ppm =
        equals == std::string::npos ? std::nullopt : node::percentage_ppm(text.substr(equals + 1));
    if (!ppm || *ppm == 0)
      return error(
          Code::E_USAGE,
          UserMessage("--share must have the form @org=30%, with a percentage from 0.0001% to 100%, not {}",
                      quoted_text(text)));
    CIRCULA_TRY(auto oid, resolve(text.substr(0, equals)));
    if (oid == seller)
      return error(
          Code::E_USAGE,
          UserMessage("--share {} names the seller, who receives the remainder; omit it", quoted_text(text)));
    if (std::ranges::count(split.payees, oid, &RevenueSplit::Payee::oid) != 0)
      return error(Code::E_USAGE,
                   UserMessage("--share {} repeats a payee; name each payee once", quoted_text(text)));
    if (*ppm > remainder)
      return error(Code::E_USAGE, UserMessage("--share {} takes the total above 100%; reduce the shares",
                                              quoted_text(text)));
    remainder -= *ppm;
    split.payees.push_back({std::move(oid), *ppm});
  }
  std::ranges::sort(split.payees, {}, &RevenueSplit::Payee::oid);
  if (remainder != 0) split.payees.insert(split.payees.begin(), {seller, remainder});
  if (split.payees.size() > ledger::kAgreementSplitPayeesMax)
    return error(Code::E_USAGE, UserMessage("--share results in {} payees, but a split can have at most {}",
                                            split.payees.size(), ledger::kAgreementSplitPayeesMax));
  return split;
}

}  // namespace circula::cli
