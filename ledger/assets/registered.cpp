#include "ledger/assets/registered.h"

#include "ledger/members/identity.pb.h"
#include "ledger/state/parsed_fields.h"
#include "ledger/state/registry.h"

namespace circula::ledger {
namespace {

const std::string& applicant_of(const proto::AssetState& state) { return state.applicant(); }
const std::string& applicant_of(const proto::ProductState& state) { return state.maker(); }
std::uint32_t grade_of(const proto::AssetState& state) { return state.description().grade(); }
std::uint32_t grade_of(const proto::ProductState& state) { return state.grade(); }

template <class Fields>
const Fields* fields_in(const Registered::SharedState& state) {
  const auto* shared = std::get_if<std::shared_ptr<const Fields>>(&state);
  return shared != nullptr ? shared->get() : nullptr;
}

}  // namespace

Registered::Registered(const ShortId& id, State state) : id_(id) {
  std::visit(
      [this]<class Fields>(Fields& fields) { state_ = std::make_shared<const Fields>(std::move(fields)); },
      state);
}

const proto::AssetState* Registered::asset() const { return fields_in<proto::AssetState>(state_); }
const proto::ProductState* Registered::product() const { return fields_in<proto::ProductState>(state_); }

SubjectKey Registered::key() const { return product() != nullptr ? product_key(id_) : asset_key(id_); }

std::string Registered::text() const {
  return object_text(product() != nullptr ? ObjectKind::kProduct : ObjectKind::kAsset, id_);
}

const std::string& Registered::applicant() const {
  return std::visit([](const auto& state) -> const std::string& { return applicant_of(*state); }, state_);
}
std::uint32_t Registered::grade() const {
  return std::visit([](const auto& state) { return grade_of(*state); }, state_);
}
proto::AssetStatus Registered::status() const {
  return std::visit([](const auto& state) { return state->status(); }, state_);
}
const std::string& Registered::registrar() const {
  return std::visit([](const auto& state) -> const std::string& { return state->registrar(); }, state_);
}
std::int64_t Registered::notice_ends_s() const {
  return std::visit([](const auto& state) { return state->notice_ends_s(); }, state_);
}
bool Registered::notice_over() const {
  return std::visit([](const auto& state) { return state->notice_over(); }, state_);
}
const std::string& Registered::certificate() const {
  return std::visit([](const auto& state) -> const std::string& { return state->certificate(); }, state_);
}

bool Registered::is_in_force(std::int64_t time_s) const {
  const std::int64_t valid_to_s = std::visit([](const auto& state) { return state->valid_to_s(); }, state_);
  return status() == proto::ASSET_STATUS_CERTIFIED && time_s < valid_to_s;
}

void Registered::write(Execution& execution, std::uint16_t effect_type,
                       const google::protobuf::Message& effect) const {
  std::visit([&](const auto& state) { execution.change(key(), effect_type, effect, *state); }, state_);
}

std::string title_in_error(const Execution& execution, const Registered& title) {
  return execution.rules().has(Feature::kFullLineage) ? title.text() : title.key();
}

std::optional<Registered> read_registered(Execution& execution, const ShortId& id) {
  if (auto asset = read_cached<proto::AssetState>(execution, asset_key(id)))
    return Registered(id, std::move(asset));
  if (auto product = read_cached<proto::ProductState>(execution, product_key(id)))
    return Registered(id, std::move(product));
  return std::nullopt;
}

Result<Registered> find_registered(Execution& execution, const std::string& id, const std::string& field) {
  if (id.size() != ShortId::kSize)
    return error(Code::E_FORMAT, "the asset or product id must be 16 bytes", field);
  auto registered = read_registered(execution, short_id(id));
  if (registered) return *std::move(registered);
  return error(Code::E_NOT_FOUND,
               UserMessage("neither {} nor a product with this id exists", asset_key(short_id(id))), field);
}

Result<Registered> find_certified(Execution& execution, const std::string& id, const std::string& field,
                                  Code not_in_force) {
  auto registered = find_registered(execution, id, field);
  if (!registered || registered->is_in_force(execution.time_s())) return registered;
  return error(not_in_force,
               registered->status() == proto::ASSET_STATUS_CERTIFIED
                   ? UserMessage("certificate {} has expired", registered->certificate())
                   : UserMessage("{} is not certified", title_in_error(execution, *registered)),
               field);
}

RegionAndIndustry supervised_place(Execution& execution, const Registered& registered) {
  if (const proto::AssetState* asset = registered.asset())
    return {asset->description().region(), asset->description().industry()};
  return seat_of(execution, registered.applicant());
}

}  // namespace circula::ledger
