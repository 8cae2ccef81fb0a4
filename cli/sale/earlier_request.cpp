#include "cli/sale/earlier_request.h"

#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "client/nodes/subjects.h"
#include "crypto/try.h"
#include "ledger/message_view.h"

namespace circula::cli {
namespace {

using ledger::proto::ApprovalState;

boost::json::array values_in_body(const ledger::proto::Record& record,
                                  const std::vector<std::string_view>& pointers) {
  const boost::json::value body = object_at(
      ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body())), "fields");
  boost::json::array values;
  for (const std::string_view pointer : pointers) {
    boost::system::error_code absent;
    if (const auto* value = body.find_pointer(pointer, absent)) values.push_back(*value);
  }
  return values;
}

// All open requests, followed by the declined ones among the 100 newest.
Result<std::vector<ListedSubject<ApprovalState>>> requests_of(Party& party) {
  const std::string target = "/v1/related?kind=approval&to=org/" + party.oid();
  CIRCULA_TRY(auto requests, list_subjects<ApprovalState>(party.client, target + "&open=1"));
  CIRCULA_TRY(const auto newest, api::as<api::Related>(party.client.get(target)));
  for (const auto& request : newest.subjects()) {
    CIRCULA_TRY(auto state, decode_subject<ApprovalState>(request));
    if (state.status() == ledger::proto::APPROVAL_STATUS_DECLINED)
      requests.push_back({request.id(), std::move(state), {}});
  }
  return requests;
}

}  // namespace

bool is_same_step(const ledger::proto::Record& one, const ledger::proto::Record& other,
                  const std::vector<std::string_view>& pointers) {
  return one.type() == other.type() && values_in_body(one, pointers) == values_in_body(other, pointers);
}

Result<std::optional<EarlierRequest>> find_earlier_request(Party& party, const DraftFile& wanted,
                                                           const std::vector<std::string_view>& pointers) {
  CIRCULA_TRY(const auto records, wanted.decode());
  const ledger::proto::Record& step = records.front();
  CIRCULA_TRY(const auto requests, requests_of(party));
  std::optional<EarlierRequest> other;
  for (const auto& request : requests) {
    ledger::proto::Record record;
    if (!record.ParseFromString(request.state.draft()) || !is_same_step(record, step, pointers) ||
        record.expires_at_ms() <= step.created_at_ms())
      continue;
    CIRCULA_TRY(auto inbox, fetch_approval(party.client, wanted.chain_id, request.id));
    // This compares the verified draft, because it is signed without a review of its own.
    // The command builds `step` itself, so a node cannot substitute a price.
    CIRCULA_TRY(const auto verified, inbox.draft.decode());
    const ledger::proto::Record& draft = verified.front();
    const bool has_same_terms = draft.type() == step.type() && draft.version() == step.version() &&
                                draft.body() == step.body() && draft.on_behalf().empty() &&
                                !inbox.state.signers().empty() && inbox.state.signers(0).oid() == party.oid();
    const bool is_open = inbox.state.status() == ledger::proto::APPROVAL_STATUS_OPEN;
    if (has_same_terms && (is_open || !other)) return std::optional(EarlierRequest{std::move(inbox), true});
    if (is_open && !other) other = EarlierRequest{std::move(inbox), false};
  }
  return other;
}

}  // namespace circula::cli
