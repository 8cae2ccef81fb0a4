// The steps that assets and products share: finding a row's object, registering it and certifying it.
#pragma once

#include "ledger/assets/asset.pb.h"
#include "node/imports/row.h"

namespace circula::node::imports {

// The ids for a titled_key().
[[nodiscard]] std::vector<ledger::ObjectId> titled_ids(const Row& row, const std::string& key);

// The object that the column `ledger_id` names, or else the owner's object with the row's title. The caller must check the
// former's existence and owner.
[[nodiscard]] std::optional<ledger::ObjectId> find_title(Row& row, ledger::ObjectKind kind,
                                                         const std::string& owner);

// REQUIRES that find_title() has found nothing.
void plan_registration(Row& row, const std::string& owner, RecordVersion record,
                       const google::protobuf::Message& body);

// The fields that AssetState and ProductState have in common.
struct TitleProgress {
  template <class State>
  explicit TitleProgress(const State& state)
      : status(state.status()),
        registrar(state.registrar()),
        notice_ends_s(state.notice_ends_s()),
        valid_to_s(state.valid_to_s()) {}

  [[nodiscard]] bool is_pending() const {
    return status == proto::ASSET_STATUS_APPLIED || status == proto::ASSET_STATUS_NOTICE;
  }
  [[nodiscard]] bool is_in_force(std::int64_t now_s) const {
    return status == proto::ASSET_STATUS_CERTIFIED && now_s < valid_to_s;
  }
  [[nodiscard]] bool has_ended(std::int64_t now_s) const { return !is_pending() && !is_in_force(now_s); }

  proto::AssetStatus status;
  std::string registrar;
  std::int64_t notice_ends_s, valid_to_s;
};

// REQUIRES progress.is_pending().
void plan_certification(Row& row, const ledger::ObjectId& id, const std::string& owner,
                        const TitleProgress& progress);

// For the title's registrar, or for any registrar if the title has none yet.
void send_as_registrar(Row& row, std::string stage, const std::string& registrar, RecordVersion record,
                       const google::protobuf::Message& body);

}  // namespace circula::node::imports
