// Ledger objects as a node reports them, in their generated types. client/proofs/proven_fields.h verifies them instead.
//
// A malformed field or a missing amount is E_UNAVAILABLE. Fields and enum values of newer releases are left unset, and so
// are withheld values other than texts and amounts.
#pragma once

#include <boost/json.hpp>

#include "client/nodes/node_client.h"
#include "crypto/try.h"
#include "ledger/trade/contract.pb.h"

namespace circula::cli {

// NodeClient applies this to every answer. An amount that is added to a released message must therefore be `optional`.
[[nodiscard]] Result<void> check_reported_amounts(const boost::json::value& answer);

// kUnused leaves all amounts unset, so that a withheld one cannot stop work that needs none.
enum class Amounts : std::uint8_t { kRequired, kUnused };

// `subject` is an answer from /v1/subjects, or an item of a list of subjects.
[[nodiscard]] Result<void> decode_subject_into(const boost::json::object& subject,
                                               google::protobuf::Message& state, Amounts amounts);

template <class State>
[[nodiscard]] Result<State> decode_subject(const boost::json::object& subject,
                                           Amounts amounts = Amounts::kRequired) {
  State state;
  CIRCULA_TRY(decode_subject_into(subject, state, amounts));
  return state;
}

// `path` is below /v1/subjects.
template <class State>
[[nodiscard]] Result<State> read_subject(NodeClient& client, const std::string& path) {
  CIRCULA_TRY(const auto subject, client.get("/v1/subjects/" + path));
  return decode_subject<State>(subject);
}

template <class State>
struct ListedSubject {
  std::string id;
  State state;
  boost::json::object view;  // with what the node derives from the state, such as tasks
};

// All pages of a list of subjects of one kind.
template <class State>
[[nodiscard]] Result<std::vector<ListedSubject<State>>> list_subjects(NodeClient& client,
                                                                      const std::string& target,
                                                                      Amounts amounts = Amounts::kRequired) {
  CIRCULA_TRY(auto items, client.get_all(target, "subjects"));
  std::vector<ListedSubject<State>> listed;
  for (boost::json::value& item : items) {
    CIRCULA_TRY(auto state, decode_subject<State>(item.get_object(), amounts));
    listed.push_back({text_at(item.get_object(), "id"), std::move(state), std::move(item.get_object())});
  }
  return listed;
}

// An id field as the node spells it, because its bytes do not tell an asset from a product.
template <class State>
[[nodiscard]] std::string shown_id(const boost::json::object& subject, int field_number) {
  return text_at(object_at(subject, "fields"), State::descriptor()->FindFieldByNumber(field_number)->name());
}

[[nodiscard]] inline std::string sold_title(const boost::json::object& contract) {
  using ledger::proto::ContractState;
  return shown_id<ContractState>(contract, ContractState::kProductFieldNumber);
}

}  // namespace circula::cli
