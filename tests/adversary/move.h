// A move builds one record operation, with parameters drawn from the state. It does not check whether the record is
// valid, which is the ledger's job, but states whether an honest member would sign it.
#pragma once

#include <functional>
#include <initializer_list>
#include <string>
#include <vector>

#include "ledger/assets/product.pb.h"
#include "ledger/assets/title.pb.h"
#include "ledger/trade/contract.pb.h"
#include "tests/adversary/world.h"
#include "tests/ledger/asset_records.h"
#include "tests/search/record_operations.h"

namespace circula::ledger::testing {

// One attempt at a move: its target, its signers so far, and the queries that moves share.
struct Turn {
  World& world;
  std::string id;  // the target
  Attempt attempt = {};

  // Asks the organisation to sign, and returns it. The first signer is the author.
  std::string signer(const std::string& oid);
  void holders_sign(const std::string& title, char right = 'O');
  // Honest members sign only if all such conditions hold.
  void honest_if(bool condition) { attempt.honest = attempt.honest && condition; }
  // Whether to try a variant that no honest member signs. Only an author in the coalition does.
  [[nodiscard]] bool cheats();

  [[nodiscard]] bool one_in(int n) { return world.draw.one_in(n); }
  template <class Value>
  [[nodiscard]] Value one_of(std::initializer_list<Value> values) {
    return values.begin()[world.draw.below(std::ssize(values))];
  }
  [[nodiscard]] std::string named(std::initializer_list<const char*> names) {
    return world.chain.oid(one_of(names));
  }
  // One of the organisations, preferably in the coalition; any trader if the list is empty.
  [[nodiscard]] std::string among(const Ids& oids);
  [[nodiscard]] std::string trader();
  [[nodiscard]] std::string anybody();
  // A member that an exchange has admitted, unlike those in genesis; any trader if there is none.
  [[nodiscard]] std::string newcomer();
  [[nodiscard]] std::string exchange() { return named({one_in(12) ? "exchange-2" : "exchange"}); }
  [[nodiscard]] std::string regulator() { return named({one_in(6) ? "regulator-2" : "regulator"}); }
  [[nodiscard]] std::int64_t amount();
  [[nodiscard]] const std::string& currency() const { return world.currency(); }
  [[nodiscard]] proto::DataDigest new_digest() { return data_digest(std::to_string(world.serial())); }
  [[nodiscard]] std::int64_t in_days(std::int64_t days) const {
    return static_cast<std::int64_t>(world.chain.time_ms() / 1000) + days * kDay;
  }
  [[nodiscard]] proto::LicenceTerms licence_terms();

  // A missing subject has default values.
  template <class State>
  [[nodiscard]] State read(const SubjectKey& key) {
    return world.chain.read<State>(key).value_or(State());
  }
  template <class State>
  [[nodiscard]] State read(const std::string& kind, const std::string& object, const std::string& rest = "") {
    return read<State>(kind + "/" + crypto::to_hex(crypto::as_bytes(object)) + rest);
  }
  // The fields that assets and products share. An asset's applicant is in `maker`, and it has no versions.
  [[nodiscard]] proto::ProductState registration(const std::string& title);
  [[nodiscard]] bool is_contested(const std::string& title);  // frozen or objected to
  [[nodiscard]] Ids holders(const std::string& title, char right = 'O');
  [[nodiscard]] std::string agreement_of(const std::string& title);
  [[nodiscard]] std::string bank_of(const std::string& exchange);
};

struct Move {
  // `build` takes the record's body, or the message of the operation within it.
  template <class Operation>
  Move(std::string operation, std::string target_kind, std::size_t frequency,
       void (*build)(Turn&, Operation&))
      : name(std::move(operation)),
        target(std::move(target_kind)),
        weight(frequency),
        message(Operation::descriptor()),
        fill([build](Turn& turn, google::protobuf::Message& part) {
          build(turn, static_cast<Operation&>(part));
        }) {}

  // Sets the turn's record and signers.
  void prepare(Turn& turn) const;

  std::string name;    // type, version and operation: "GOVERN 2 propose bank"
  std::string target;  // a subject prefix; empty if the move has no target
  std::size_t weight;  // relative frequency outside workflows
  const google::protobuf::Descriptor* message;
  std::function<void(Turn&, google::protobuf::Message&)> fill;
};
using Moves = std::vector<Move>;

[[nodiscard]] Moves member_moves();
[[nodiscard]] Moves control_moves();
[[nodiscard]] Moves governance_moves();
[[nodiscard]] Moves operation_moves();
[[nodiscard]] Moves title_moves();
[[nodiscard]] Moves attestation_moves();
[[nodiscard]] Moves rights_moves();
[[nodiscard]] Moves pledge_moves();
[[nodiscard]] Moves share_moves();
[[nodiscard]] Moves recall_moves();
[[nodiscard]] Moves security_moves();
[[nodiscard]] Moves agreement_moves();
[[nodiscard]] Moves trade_moves();
[[nodiscard]] Moves dispute_moves();
[[nodiscard]] Moves money_moves();
[[nodiscard]] Moves clearing_moves();
[[nodiscard]] const Moves& all_moves();

}  // namespace circula::ledger::testing
