#include "cli/display/subscription_text.h"

#include "client/text/date_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"

namespace circula::cli {

std::string subscription_text(api::Subscription subscription) {
  if (subscription.status() == "unfunded") return tr("The subscription's next period is not funded.");
  if (!subscription.has_paid_until()) return tr("The subscription has ended.");
  const std::string last =
      date_text(last_valid_text(static_cast<ledger::Seconds>(subscription.paid_until_ms() / 1000)));
  if (subscription.status() == "ended") return tr("The subscription ended on {}.", last);
  return subscription.form() == "api" ? tr("Access is paid until {}.", last)
                                      : tr("Updates are paid until {}.", last);
}

}  // namespace circula::cli
