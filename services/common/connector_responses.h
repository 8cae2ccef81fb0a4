// Views of a connector's responses (docs/reference/connector.md, docs/reference/folders.md).
#pragma once

#include "client/nodes/json_view.h"

namespace circula::cli::api {

using Numbers = std::vector<std::uint64_t>;

struct OfferedFile : JsonView {
  using JsonView::JsonView;
  [[nodiscard]] auto milestone() const { return read<std::uint64_t>("milestone"); }
  [[nodiscard]] auto name() const { return read<std::string>("name"); }
  [[nodiscard]] auto size_bytes() const { return read<std::uint64_t>("size_bytes"); }
  [[nodiscard]] auto digest() const { return read<std::string>("digest"); }
  [[nodiscard]] auto salt() const { return read<std::string>("salt"); }
};

struct OfferedRevision : JsonView {
  using JsonView::JsonView;
  [[nodiscard]] auto n() const { return read<std::uint64_t>("n"); }
};

struct OfferedRevisions : JsonView {
  using JsonView::JsonView;
  [[nodiscard]] auto first() const { return read<std::uint64_t>("first"); }
  [[nodiscard]] auto newest() const { return read<std::uint64_t>("newest"); }
  [[nodiscard]] auto revisions() const { return read<std::vector<OfferedRevision>>("revisions"); }
  [[nodiscard]] auto withdrawn() const { return read<Numbers>("withdrawn"); }
};

struct Access : JsonView {
  using JsonView::JsonView;
  [[nodiscard]] auto files() const { return read<std::vector<OfferedFile>>("files"); }
  [[nodiscard]] auto withdrawn() const { return read<Numbers>("withdrawn"); }
  [[nodiscard]] auto folder() const { return read<OfferedRevisions>("folder"); }
};

struct HostedFolder : JsonView {
  using JsonView::JsonView;
  [[nodiscard]] auto statement() const { return read<std::string>("statement"); }
  [[nodiscard]] auto time_s() const { return read<std::int64_t>("time_s"); }
  [[nodiscard]] auto withdrawn() const { return read<Numbers>("withdrawn"); }
};

struct ReachedMilestone : JsonView {
  using JsonView::JsonView;
  [[nodiscard]] auto contract() const { return read<std::string>("contract"); }
  [[nodiscard]] auto milestone() const { return read<std::uint64_t>("milestone"); }
  [[nodiscard]] auto buyer() const { return read<std::string>("buyer"); }
};

struct RevisionWithdrawal : JsonView {
  using JsonView::JsonView;
  [[nodiscard]] auto revisions() const { return read<Numbers>("revisions"); }
  [[nodiscard]] auto delivered() const { return read<std::vector<ReachedMilestone>>("delivered"); }
};

struct MissingListing : JsonView {
  using JsonView::JsonView;
  [[nodiscard]] auto listing() const { return read<std::string>("listing"); }
  [[nodiscard]] auto product() const { return read<std::string>("product"); }
  [[nodiscard]] auto seller() const { return read<std::string>("seller"); }
};

struct WithdrawnProduct : JsonView {
  using JsonView::JsonView;
  [[nodiscard]] auto product() const { return read<std::string>("product"); }
};

struct HostLosses : JsonView {
  using JsonView::JsonView;
  [[nodiscard]] auto listings() const { return read<std::vector<MissingListing>>("listings"); }
  [[nodiscard]] auto withdrawals() const { return read<std::vector<WithdrawnProduct>>("withdrawals"); }
  [[nodiscard]] auto reopened_s() const { return read<std::int64_t>("reopened_s"); }
};

}  // namespace circula::cli::api
