// One run of `circula sell` or `circula buy`: a series of records under a single review.
//
// A run stores no progress. Its command reads the ledger, submits the missing records, and stops at the first one that
// must wait for another organisation or for time to pass. It can therefore be interrupted and repeated at any point.
#pragma once

#include <boost/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "cli/sale/party.h"
#include "cli/shell/shell.h"
#include "client/nodes/subjects.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/tariff.pb.h"
#include "ledger/members/identity.pb.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

inline constexpr Option kWith = {
    "--with", "CONTEXTS",
    "Also act as the organisations of these contexts, whose homes you hold, as on a local chain",
    Take::kList};

struct SaleStep {
  std::string_view action;  // for JSON: "register_asset"
  std::string label;        // translated
  RecordInput record;
  std::vector<std::string_view> identity;  // see is_same_step()
};

// The action that a run waits for.
struct AwaitedAction {
  std::string_view action;
  std::vector<std::string> actors;  // oids; empty if any registrar can act
  std::string text;                 // translated, and introduces the command
  std::vector<std::string> command;
  boost::json::object more = {};
  bool ends_with_purchase = false;
};

// An asset, order or other object with the fields that the node reports. Without an id, it does not exist yet.
template <class State>
struct LedgerObject : ListedSubject<State> {
  [[nodiscard]] bool exists() const { return !this->id.empty(); }
  [[nodiscard]] std::string id_in(int field_number) const {
    return shown_id<State>(this->view, field_number);
  }
  const State* operator->() const { return &this->state; }
};

[[nodiscard]] bool is_live_listing(const ledger::proto::ListingState& listing, ledger::Seconds now);

class SaleRun {
 public:
  // E_TYPE before rules 3.
  [[nodiscard]] static Result<SaleRun> open(Shell& shell, const Arguments& arguments);

  [[nodiscard]] Party& self() const { return *parties_.front(); }
  [[nodiscard]] Names& names() const { return self().names; }
  // Null if the run does not act for such an organisation.
  [[nodiscard]] Party* party(const std::string& oid) const;
  [[nodiscard]] Party* registrar() const;
  [[nodiscard]] std::string described(const std::vector<std::string>& oids) const;
  [[nodiscard]] ledger::Seconds now() const;

  template <class State>
  [[nodiscard]] Result<void> load(LedgerObject<State>& object, const std::string& id) const {
    CIRCULA_TRY(const auto kind, subject_kind(id));
    CIRCULA_TRY(object.view, names().subject(kind + "/" + id));
    CIRCULA_TRY(object.state, decode_subject<State>(object.view));
    object.id = id;
    return {};
  }
  template <class State>
  [[nodiscard]] Result<State> read(const std::string& path) const {
    return read_subject<State>(self().client, path);
  }
  // The subjects of a kind that refer to a subject, the most recently changed first.
  template <class State>
  [[nodiscard]] auto related(const std::string& kind, const std::string& subject) const {
    return list_subjects<State>(self().client, "/v1/related?to=" + subject + "&kind=" + kind + "&limit=1000");
  }
  // E_ROLE unless the organisation that an option names is of this kind.
  [[nodiscard]] Result<void> check_kind(const std::string& oid, ledger::proto::OrgKind kind,
                                        std::string_view option) const;
  // The holders of a product's right to operate.
  [[nodiscard]] Result<std::vector<std::string>> operators(const std::string& product) const;
  [[nodiscard]] Result<ledger::proto::Tariff> tariff(const std::string& listing,
                                                     std::int64_t price_version) const;

  // Adds a translated sentence to the review, which precedes the first signature.
  void plan(const std::string& sentence);
  // Signs with the keys of all parties and submits the record. Returns the id of the object that it created, if any. If
  // signatures are missing, it requests them in the approval inbox, and the run is then waiting.
  [[nodiscard]] Result<std::string> submit(Party& author, const SaleStep& step);
  void wait_for(AwaitedAction action) { awaited_ = std::move(action); }
  [[nodiscard]] bool is_waiting() const { return awaited_.has_value(); }

  // Prints the objects that exist, followed by the awaited action or, if there is none, by `conclusion`.
  struct Row {
    std::string_view key;
    std::string label, id;
  };
  void answer(std::string_view schema, const std::vector<Row>& rows, const std::string& conclusion,
              const boost::json::object& more = {});
  // A wrapped sentence, and below it a command to paste.
  [[nodiscard]] std::string advice(const std::string& sentence, const std::string& command = {}) const;

 private:
  SaleRun(std::vector<std::unique_ptr<Party>> parties, bool again)
      : parties_(std::move(parties)), again_(again) {}

  [[nodiscard]] Result<void> review();
  // Returns the party and the key of the first new signature, or null.
  struct Signer {
    Party* party = nullptr;
    std::string key;
  };
  [[nodiscard]] Result<Signer> sign(DraftFile& draft);
  [[nodiscard]] Result<void> wait_for_signers(Party& author, const SaleStep& step, const DraftFile& draft,
                                              bool has_same_terms);
  void report(const Party& party, std::string_view action, const std::string& label,
              boost::json::object submission);

  std::vector<std::unique_ptr<Party>> parties_;
  bool again_;
  std::string plan_;
  bool is_reviewed_ = false;
  boost::json::array submitted_;
  std::optional<AwaitedAction> awaited_;
};

}  // namespace circula::cli
