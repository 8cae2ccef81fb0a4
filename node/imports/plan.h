// The import planner (definitions/import/README.md): compares a row of a table with the ledger, and returns its problems or
// its next record. It keeps no state, so the ledger alone determines how far an import has come.
//
// Invariant: a plan depends only on its request and on the facts that it reads. A client that receives those facts
// can therefore compute the plan itself, instead of signing bodies that a node has built.
#pragma once

#include <boost/json/object.hpp>
#include <functional>
#include <optional>
#include <set>

#include "crypto/bytes.h"
#include "crypto/user_message.h"
#include "node/imports/definition.h"

namespace circula::node::imports {

// Returns the fields of a subject, or for a titled_key(), the concatenated ids of the objects with that title.
using Facts = std::function<std::optional<std::string>(const std::string& key)>;

// Identifies the assets or products of one organisation that have a title. `kind` is "asset" or "product".
inline constexpr std::string_view kTitledPrefix = "titled/";
// Followed by a deposit's key, or by an amount, a slash and an account's key. The fact is a JSON list of that deposit, or
// of the account's recent ones with that amount, each with its `subject`, `value_date_s` and `reference` digest in hex.
inline constexpr std::string_view kDepositsPrefix = "deposits/";
// Followed by an organisation's name in one_form(). The facts are the codes of up to 3 organisations, separated by spaces:
// those that have or had this name, and those with a similar one.
inline constexpr std::string_view kNamedPrefix = "named/", kSimilarPrefix = "similar/";
// Followed by the start of the keys of settlement banks or payouts. The fact is those keys, separated by spaces.
inline constexpr std::string_view kKeysPrefix = "keys/";
// Each is followed by a payout's key. The fact is the digest of the bank reference that was recorded with this result.
inline constexpr std::string_view kPaidPrefix = "paid/", kReturnedPrefix = "returned/";
// Followed by an exchange's oid. The fact is its fee in ppm, if the node's settings have one.
inline constexpr std::string_view kFeePrefix = "fee/";
// In seconds.
inline constexpr std::string_view kGenesisTimeFact = "genesis-time";

// The cell that marks a row of deposits as the reversal of one.
inline constexpr const char* kReversalCell = "reversal";
// The texts of a statement's row that may quote a payout.
inline constexpr const char* kPayoutCell = "payout";
// Such a row is a "debit", a credit that is labelled as a "return", or "unclear". An ordinary credit lacks this cell.
inline constexpr const char* kFlowCell = "flow";
// Follows the bank reference of a payout's return, if the bank has repeated that of the debit. The ledger accepts a
// reference only once.
inline constexpr const char* kReturnSuffix = "/RETURN";

[[nodiscard]] std::string titled_key(std::string_view kind, std::string_view owner, std::string_view title);
// The same for its assets with a content digest.
[[nodiscard]] std::string same_content_key(std::string_view owner, std::string_view digest);

struct PlanRequest {
  const Kind& kind;
  const CodeLabels& labels;
  crypto::Digest chain_id{};
  std::string caller;
  std::uint64_t now_ms = 0;
  std::string language;  // preferred in multilingual values
  std::vector<std::string> fixes = {};
  bool has_exact_numbers = false;  // the user has confirmed that no spreadsheet rounded the identifiers
  // survey_rows() sets these.
  bool has_rounded_column = false;
  std::set<std::string> references = {};  // their digests in hex
  std::multimap<std::string, const boost::json::object*> debits =
      {};  // their cells, by a quoted payout's reference
  // By titled key. Finding one can take 1,000 reads, and every row can have the same title.
  mutable std::map<std::string, std::string> registration_nonces = {};
  // Bounds the search for the originals of rounded identifiers.
  mutable std::size_t spare_reads = 20'000;

  [[nodiscard]] bool applies(std::string_view fix) const;
};

// The cell of a price that buyer and seller negotiate.
inline constexpr std::string_view kOnRequest = "on request";

// The records of one day have the same times, so that concurrent imports produce the same record ids.
[[nodiscard]] std::uint64_t records_created_at_ms(std::uint64_t now_ms);
inline constexpr std::uint64_t kImportLifetimeMs = 8ULL * 24 * 3'600'000;

// A fault in a row, or a change to its text. `problem`, `cause` and a step's `stage` are keys of definitions/import/words.json.
struct Problem {
  std::string column, problem;
  std::string value = {}, detail = {};
  std::string fix = {};      // the automatic remedy, if there is one
  std::string cause = {};    // if set, it explains the problem more precisely
  UserMessage refusal = {};  // of the problem "refused", instead of `detail`
};

[[nodiscard]] inline Problem refused_problem(std::string column, std::string_view code, UserMessage why) {
  return {.column = std::move(column),
          .problem = "refused",
          .value = std::string(code),
          .refusal = std::move(why)};
}

struct Step {
  std::string stage;
  std::string party;  // the author; if empty, any organisation with `role`
  std::string role;
  std::vector<std::string> cosigners;
  std::vector<std::string> usages;  // of the author's key, by preference
  std::uint32_t type = 0, version = 1;
  std::string body;
  std::string nonce;  // the idempotency key of a registration
};

// Rows that share a key describe the same object.
struct RowKey {
  std::string column, key;
};

struct RowAmount {
  std::int64_t minor;
  std::string currency;
};

struct RowPlan {
  std::string label;
  std::vector<RowKey> keys;
  std::string subject;              // if the object exists
  std::string exchange;             // whose bank account a statement's row concerns
  std::optional<RowAmount> amount;  // the deposit or price in the row
  std::vector<Problem> problems, fixed;
  std::string waiting;  // why an unfinished row has no step
  std::optional<Step> step;

  [[nodiscard]] std::string_view status() const;
};

// `cells` contains any JSON values, by column name.
[[nodiscard]] RowPlan plan_row(const PlanRequest& request, const Facts& facts,
                               const boost::json::object& cells);

// Notes in the request what its rows show together. Call it before plan_row(), and keep the rows until then.
void survey_rows(PlanRequest& request, const boost::json::array& rows);

}  // namespace circula::node::imports
