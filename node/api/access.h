// Who may read what (docs/reference/api.md, "Access control").
//
//   record    the organisations of its author and signers, the one that it acts for, those that were
//             given income by it, and the parties to the transfer or title request that it decides
//   subject   by kind: public; or the organisations that it names, an income's own one, a counter's
//             agreement's; of a contract, its licence and its holds the two sides and the exchange; of an
//             account or a payout its owner, the exchange and the settlement bank; of a deposit the latter
//             two; or nobody but who reads everything
//   and the exchange that admitted one of these organisations, or has taken over from it or from one of
//   them, and a regulator of its region and industry;
//   national regulators and auditors read everything.
//
// All of it is decided by the executed state, so a key that was revoked a block ago reads nothing.
// terms_access.h has the further rules for confidential agreements.
// Thread rule: any thread, but one at a time for each Caller.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "ledger/format/decided.pb.h"
#include "ledger/format/envelope.pb.h"
#include "ledger/format/subject.h"
#include "ledger/members/identity.pb.h"
#include "ledger/money/account.h"
#include "ledger/money/funds.pb.h"
#include "ledger/state/code_book.h"
#include "ledger/state/index.pb.h"
#include "node/api/backend.h"
#include "node/http/route_table.h"

namespace circula::node::api {

// The executed fields of a subject, if there is one. For failed reads see api.h, invariant 5.
template <class Fields>
[[nodiscard]] std::optional<Fields> read(const Backend& backend, const ledger::SubjectKey& key) {
  const auto subject = backend.subject(key);
  Fields fields;
  if (!subject || !*subject || !fields.ParseFromString((*subject)->fields)) return std::nullopt;
  return fields;
}

// A registered key in its period and not revoked.
[[nodiscard]] std::optional<ledger::proto::KeyState> active_key(const Backend& backend,
                                                                const crypto::PublicKey& key);
// The organisation that a key belongs to, active or not; empty: none.
[[nodiscard]] std::string organisation_of(const Backend& backend, const crypto::PublicKey& key);

// The bank that is responsible for the payout whose id is in the key.
[[nodiscard]] std::string bank_of_payout(const Backend& backend, const ledger::SubjectKey& key,
                                         const ledger::proto::PayoutState& payout);

// Visibility of the routes of a subject kind.
[[nodiscard]] Visibility visibility_of(ledger::SubjectKind kind);

using Oids = std::set<std::string>;

[[nodiscard]] Oids parties_of_record(const Backend& backend, const ledger::proto::Record& record,
                                     const ledger::proto::IndexedEntry& entry);
// Of a subject that is of party visibility; also of one that does not exist, as far as its key tells.
[[nodiscard]] Oids parties_of_subject(const Backend& backend, const ledger::SubjectKey& key);
// Whether it is a sale or a contract that only readers of its present parties can read, until it gets an agent or a dispute.
[[nodiscard]] bool is_for_parties_only(const Backend& backend, const ledger::SubjectKey& key);
// Every organisation code that a message has in a text field, at any depth.
[[nodiscard]] Oids organisations_named(const google::protobuf::Message& message);

// The one who asks.
class Caller {
 public:
  // Without a session: nobody, who reads what is public.
  [[nodiscard]] static Caller of(const Backend& backend, const std::optional<crypto::PublicKey>& key);

  // Auditors, and regulators of the whole country.
  [[nodiscard]] bool reads_everything() const { return reads_everything_; }
  [[nodiscard]] bool runs_node() const { return runs_node_; }
  [[nodiscard]] bool is_exchange() const { return is_exchange_; }
  [[nodiscard]] bool is_registrar() const { return is_registrar_; }
  [[nodiscard]] bool is_regulator_in_part() const { return is_regulator_ && !reads_everything_; }
  [[nodiscard]] const std::string& oid() const { return oid_; }
  [[nodiscard]] const ledger::proto::KeyState& key_state() const { return key_state_; }
  [[nodiscard]] const ledger::proto::OrgState& organisation() const { return organisation_; }

  // Whether what lies there is in its region and industry; an auditor has the whole country.
  [[nodiscard]] bool supervises(std::string_view region, std::string_view industry) const;
  // Whether a registrar deals with what this one took on; empty: with what none has taken on.
  [[nodiscard]] bool has_titles_of(const std::string& registrar) const;

  [[nodiscard]] bool may_read(const Oids& parties) const;
  [[nodiscard]] bool may_read_subject(const ledger::SubjectKey& key) const;
  // E_NOT_PARTY, in words that tell nothing of what there is.
  [[nodiscard]] static ledger::Error not_party();

 private:
  explicit Caller(const Backend& backend) : backend_(&backend) {}

  [[nodiscard]] bool may_read_private(const ledger::SubjectKey& key) const;
  [[nodiscard]] bool is_reader_of(const ledger::SubjectKey& key) const;

  const Backend* backend_;
  // The entries of one response name the same accounts and terms many times.
  mutable std::map<ledger::SubjectKey, bool> verdicts_;
  std::string oid_;
  ledger::proto::KeyState key_state_;
  ledger::proto::OrgState organisation_;
  ledger::CodeBook codes_{1};  // say what lies in a regulator's region
  ledger::proto::Successors successors_;
  bool reads_everything_ = false;
  bool runs_node_ = false;
  bool is_exchange_ = false;
  bool is_registrar_ = false;
  bool is_regulator_ = false;  // of a region or an industry, unless it reads everything
};

}  // namespace circula::node::api
