// Guards let one family restrict the records of others. A rule calls Execution::permit() with an action and its
// target. The guards registered for that action run in the order of their families, until one vetoes it.
//
// Invariants
//  1. a guard changes nothing and does not depend on the signers, because it also runs without a record: for
//     deadlines, and for an object's effective status (restrictions.h);
//  2. the guards' order, actions and reads are part of consensus, as is the position of each permit() in its rule.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "ledger/values/object_id.h"
#include "ledger/values/outcome.h"

namespace circula::ledger {

class Execution;

enum class Action : std::uint8_t {
  kAdopt,        // take over an external certificate for the data
  kCertify,      // issue the title's certificate
  kGroup,        // group the title with others to the same data
  kChange,       // change or deregister the title; add a version to a product, or retire it
  kTransfer,     // transfer or surrender shares of a right
  kLicense,      // grant a standalone licence
  kDerive,       // use as an asset's source or a product's input
  kList,         // create or resume a listing
  kSell,         // place or accept a purchase order; sign, enlarge or report a contract
  kReport,       // report a contract, which needs no listing
  kPlaceHold,    // reserve money for a milestone
  kReleaseHold,  // release a hold, or let it expire
  kDeliver,      // start or complete a delivery
  kTerminate,    // terminate a delivery or a contract
  kSettle,       // settle a milestone
  kSpendHold,    // pay an account's hold to others
  kPayOrRepay,   // end a milestone's hold in any way, or refund its settlement
  kReclaimHold,  // terminate a started, paid milestone without its seller
  kAcquireUse,   // become a holder of right U
  kUsePurchase,  // use as a product's input under a purchased licence
  kProvide,      // give a recipient the data: by a sale, a standalone licence or a share of a right
  kAddVersion,   // extend a product, and thus its standalone licences, by the new version
  kDispose,      // transfer, surrender or pledge a number of one holder's shares
  kDeregister,   // request or approve the title's deregistration
  kRetire,       // retire the product
  kLendDirect,   // grant a standalone licence outside an authorised operation
  kReclassify,   // approve a change of the asset's class
  kPayAnywhere,  // order a payout to a bank account that is not registered
  kExpire,       // let the title expire; after a veto, it is extended
};

// The object of an action. Constructing a target reads no subject.
struct Target {
  enum class Kind : std::uint8_t { kTitle, kVersion, kNewest, kData, kAccount, kMilestone };

  // An asset or product, rather than one of its versions.
  static Target title(const ObjectId& id) { return {Kind::kTitle, id}; }
  // A product version with its lineage, or an asset as version 0.
  static Target at_version(const ObjectId& id, std::uint32_t version) {
    return {Kind::kVersion, id, version};
  }
  // A product's newest version with its lineage, or an asset.
  static Target newest(const ObjectId& id) { return {Kind::kNewest, id}; }
  // All titles to the data with this digest.
  static Target data(std::string digest) { return {.kind = Kind::kData, .digest = std::move(digest)}; }
  // A holder's shares of right 'H', 'U' or 'O'.
  static Target shares(const ObjectId& id, char letter, std::string holder, std::uint64_t count) {
    return {.kind = Kind::kTitle, .id = id, .oid = std::move(holder), .right = letter, .ppm = count};
  }
  // A milestone of an exchange contract.
  static Target of_milestone(const ObjectId& deal, std::uint32_t n) {
    return {.kind = Kind::kMilestone, .contract = deal, .milestone = n};
  }
  // An organisation's money at one exchange, in one currency.
  static Target account(std::string oid, std::string exchange, std::string currency) {
    return {.kind = Kind::kAccount,
            .oid = std::move(oid),
            .exchange = std::move(exchange),
            .currency = std::move(currency)};
  }

  // This title or version, with the organisation that derives from it or acquires it.
  [[nodiscard]] Target by(std::string actor) && {
    oid = std::move(actor);
    return std::move(*this);
  }

  // This title or version, as provided by one organisation to another, for the purposes of a licence if there is one.
  [[nodiscard]] Target provided(std::string from, std::string to, std::vector<std::string> licensed = {}) && {
    provider = std::move(from);
    purposes = std::move(licensed);
    return std::move(*this).by(std::move(to));
  }
  // This title or these shares, as transferred or surrendered to a list of proto::Holder.
  [[nodiscard]] Target passed(std::string from, const auto& holders) && {
    provider = std::move(from);
    for (const auto& holder : holders) recipients.push_back(holder.oid());
    return std::move(*this);
  }
  // This version, as sold by an exchange contract.
  [[nodiscard]] Target under(const ObjectId& deal) && {
    contract = deal;
    return std::move(*this);
  }

  Kind kind;
  ObjectId id = {};
  std::uint32_t version = 0;
  std::string digest = {};
  std::string oid = {}, exchange = {}, currency = {};
  std::string provider = {};
  std::vector<std::string> purposes = {}, recipients = {};
  std::optional<ObjectId> contract = {};
  std::uint32_t milestone = 0;
  char right = 0;
  std::uint64_t ppm = 0;
};

// The origin of a restriction, for display.
struct VetoCause {
  std::string object;      // the object that imposes it, such as a regulatory order
  std::string imposed_by;  // an organisation
  std::string restricted;  // the restricted title: "as-…" or "pd-…"
  bool inherited = false;  // that title is in the target's lineage
};

struct Veto {
  Error refusal;  // permit() sets the field
  std::optional<VetoCause> cause = {};
};

struct Guard {
  std::span<const Action> actions;
  std::optional<Veto> (*check)(Execution&, const Target&);
};

}  // namespace circula::ledger
