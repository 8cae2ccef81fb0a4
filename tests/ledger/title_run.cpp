#include "tests/ledger/title_run.h"

#include <algorithm>
#include <exception>

#include "crypto/encoding.h"
#include "ledger/assets/objection.pb.h"
#include "ledger/assets/reg_order.pb.h"
#include "ledger/members/clock.pb.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/title_records.h"
#include "tests/ledger/title_steps.h"

namespace circula::ledger::testing {
namespace {

constexpr const char* kInTitles[] = {"provider", "vendor-b",   "broker",    "merchant",
                                     "buyer",    "department", "registrar", "regulator"};

std::string digest_of_data(char data) { return data_digest(std::string(1, data)).digest(); }

proto::RightKind right_kind(char letter) {
  return letter == 'H'   ? proto::RIGHT_KIND_HOLDING
         : letter == 'U' ? proto::RIGHT_KIND_USE
                         : proto::RIGHT_KIND_OPERATION;
}

proto::TitleBasis basis_of(TitleStep::Basis basis) {
  switch (basis) {
    case TitleStep::Basis::kOwn:
      return proto::TITLE_BASIS_OWN;
    case TitleStep::Basis::kPublished:
      return proto::TITLE_BASIS_PUBLISHED;
    case TitleStep::Basis::kFused:
      return proto::TITLE_BASIS_FUSED;
    case TitleStep::Basis::kEntrusted:
      return proto::TITLE_BASIS_ENTRUSTED;
    default:
      return proto::TITLE_BASIS_UNSPECIFIED;
  }
}

proto::AssetStatus status_of(TitleModel::Status status) {
  static const std::map<TitleModel::Status, proto::AssetStatus> all = {
      {TitleModel::Status::kApplied, proto::ASSET_STATUS_APPLIED},
      {TitleModel::Status::kNotice, proto::ASSET_STATUS_NOTICE},
      {TitleModel::Status::kCertified, proto::ASSET_STATUS_CERTIFIED},
      {TitleModel::Status::kRefused, proto::ASSET_STATUS_REFUSED},
      {TitleModel::Status::kRevoked, proto::ASSET_STATUS_REVOKED},
      {TitleModel::Status::kCancelled, proto::ASSET_STATUS_CANCELLED}};
  return all.at(status);
}

// Of an issue or an adoption.
template <class Body>
google::protobuf::RepeatedPtrField<proto::Holder>& table_of(Body& body, char right) {
  return right == 'H'   ? *body.mutable_holding()
         : right == 'U' ? *body.mutable_use()
                        : *body.mutable_operation();
}

std::string voucher_number(int voucher) {
  return voucher == 0 ? "" : "SJ351202607000" + std::to_string(voucher);
}

std::string text_for(int text) { return text == 0 ? "" : "text " + std::to_string(text); }

// Binds a move to the state that it finds after the earlier records of its block.
RecordSpec reviewed_after(TestChain& chain, std::vector<SignedRecord> records, RecordSpec move) {
  if (move.type != kRights || !chain.ledger().rules().has(Feature::kReviewedState)) return move;
  move.binds_state = false;
  records.emplace_back().fields = parse_canonical<proto::Record>(chain.record_bytes(move)).value();
  const DryRun run = chain.ledger().dry_run(records, chain.time_ms()).value().back();
  if (!run.missing_expectation.empty()) move.expects[run.missing_expectation] = 0;
  return move;
}

}  // namespace

// --- Records

std::string TitleRun::id_of(int step) const {
  const auto found = ids_.find(step);
  return found == ids_.end() ? std::string(ShortId::kSize, 'x') : id_text(found->second);
}

RecordSpec TitleRun::spec_of(const TitleStep& step, std::uint16_t type, std::uint16_t version,
                             const google::protobuf::Message& body) const {
  RecordSpec record;
  for (const auto& [who, usage] : step.signers) {
    const std::string key = who + (usage == 'o' ? "" : usage == 'c' ? ".cdo" : ".finance");
    if (record.author.empty() && who == step.author) {
      record.author = key;
    } else {
      record.signers.push_back(key);
    }
  }
  record.type = type;
  record.version = version;
  record.body = serialise_canonical(body);
  return record;
}

void TitleRun::set_table(const TitleShares& shares,
                         google::protobuf::RepeatedPtrField<proto::Holder>& holders) const {
  std::map<std::string, std::uint32_t> by_oid;
  for (const auto& [who, ppm] : shares) by_oid[chain_.oid(who)] = ppm;
  for (const auto& [oid, ppm] : by_oid) {
    proto::Holder& holder = *holders.Add();
    holder.set_oid(oid);
    holder.set_ppm(ppm);
  }
}

RecordSpec TitleRun::application_of(const TitleStep& step) {
  proto::AssetRegister body = asset_body(std::string(1, step.data));
  proto::AssetDescription& description = *body.mutable_description();
  description.set_grade(step.grade);
  description.clear_rights_claimed();
  for (const char right : step.rights) description.add_rights_claimed(right_kind(right));
  if (step.source != 0) {
    description.mutable_sources(0)->set_how(proto::SOURCE_KIND_DERIVED);
    description.mutable_sources(0)->set_asset(id_of(step.source));
  }
  descriptions_[step.number] = description;
  if (step.version == 1) return spec_of(step, kAssetRegister, 1, body);
  proto::TitleApplication application;
  *application.mutable_description() = description;
  const auto add = [this](const std::set<std::string>& names,
                          google::protobuf::RepeatedPtrField<std::string>& oids) {
    for (const std::string& name : names) *oids.Add() = chain_.oid(name);
    std::ranges::sort(oids);
  };
  add(step.applicants, *application.mutable_applicants());
  add(step.partners, *application.mutable_partners());
  application.set_basis(basis_of(step.basis));
  application.set_replaces_nothing(step.replaces_nothing);
  return spec_of(step, kAssetRegister, 2, application);
}

RecordSpec TitleRun::adoption_of(const TitleStep& step) {
  proto::TitleDecision decision;
  proto::TitleAdoption& adopt = *decision.mutable_adopt();
  *adopt.mutable_description() = asset_body(std::string(1, step.data)).description();
  adopt.mutable_description()->set_grade(step.grade);
  descriptions_[step.number] = adopt.description();
  adopt.set_applicant(chain_.oid(*step.applicants.begin()));
  adopt.set_national_no(voucher_number(step.voucher));
  adopt.set_valid_to_s(model_.named_end(step));
  for (const auto& [right, table] : step.tables) set_table(table, table_of(adopt, right));
  *adopt.mutable_extract() = data_digest("extract");
  return spec_of(step, kCertify, 2, decision);
}

RecordSpec TitleRun::decision_of(const TitleStep& step) const {
  using Kind = TitleStep::Kind;
  const ShortId id = ShortId::from(crypto::as_bytes(id_of(step.on)));
  const std::string reason = step.has_reason ? "as the papers show" : "";
  proto::TitleDecision decision;
  if (step.kind == Kind::kRefuse) return spec_of(step, kCertify, 1, refuse_body(id));
  if (step.kind == Kind::kRevoke) return spec_of(step, kCertify, 1, revoke_body(id));
  if (step.kind == Kind::kAccept) {
    decision.mutable_accept()->set_subject(id_of(step.on));
  } else if (step.kind == Kind::kExtend) {
    decision.mutable_extend()->set_subject(id_of(step.on));
    decision.mutable_extend()->set_reason("papers are missing");
  } else if (step.kind == Kind::kNote) {
    decision.mutable_note()->set_subject(id_of(step.on));
    decision.mutable_note()->set_national_no(voucher_number(step.voucher));
  } else if (step.kind == Kind::kGroup) {
    decision.mutable_group()->set_subject(id_of(step.on));
    decision.mutable_group()->set_data(digest_of_data(step.data));
  } else if (step.kind == Kind::kNotice) {
    if (step.version == 1) return spec_of(step, kCertify, 1, notice_body(id));
    decision.mutable_notice()->set_subject(id_of(step.on));
    decision.mutable_notice()->set_waived_because(reason);
  } else {
    proto::Certify first;
    proto::CertifyIssue& issue = *first.mutable_issue();
    issue.set_subject(id_of(step.on));
    issue.set_valid_to_s(model_.named_end(step));
    for (const auto& [right, table] : step.tables) set_table(table, table_of(issue, right));
    if (step.version == 1) return spec_of(step, kCertify, 1, first);
    *decision.mutable_issue()->mutable_issue() = issue;
    decision.mutable_issue()->set_beside_because(reason);
    decision.mutable_issue()->set_national_no(voucher_number(step.voucher));
  }
  return spec_of(step, kCertify, 2, decision);
}

RecordSpec TitleRun::move_of(const TitleStep& step) const {
  proto::Rights body;
  const auto fill = [&](auto& op) {
    op.set_subject(id_of(step.on));
    op.set_right(right_kind(step.right));
    op.set_from(chain_.oid(step.from));
    set_table(step.to, *op.mutable_to());
    op.set_ppm(step.ppm);
  };
  step.kind == TitleStep::Kind::kTransfer ? fill(*body.mutable_transfer()) : fill(*body.mutable_surrender());
  return spec_of(step, kRights, 1, body);
}

RecordSpec TitleRun::update_of(const TitleStep& step) const {
  using Kind = TitleStep::Kind;
  constexpr std::uint16_t kAssetUpdate = 7;
  proto::TitleUpdate body;
  if (step.kind == Kind::kChange) {
    body.mutable_change()->set_subject(id_of(step.on));
    proto::AssetDescription& description = *body.mutable_change()->mutable_description();
    const auto before = descriptions_.find(step.on);
    description = before == descriptions_.end() ? asset_body("a").description() : before->second;
    description.set_summary(text_for(step.text));
  } else if (step.kind == Kind::kRenew) {
    body.mutable_renew()->set_subject(id_of(step.on));
    body.mutable_renew()->set_to_s(model_.named_end(step));
  } else if (step.kind == Kind::kDeregister) {
    body.mutable_deregister()->set_subject(id_of(step.on));
  } else {
    body.mutable_withdraw()->set_title_request(id_of(step.on));
  }
  return spec_of(step, kAssetUpdate, 1, body);
}

RecordSpec TitleRun::objection_of(const TitleStep& step) const {
  using Kind = TitleStep::Kind;
  constexpr std::uint16_t kObjection = 9;
  proto::Objection body;
  if (step.kind == Kind::kObject) {
    body.mutable_open()->set_subject(id_of(step.on));
    body.mutable_open()->set_ground(static_cast<proto::ObjectionGround>(step.text));
    body.mutable_open()->set_note("it is ours");
  } else if (step.kind == Kind::kTakeBack) {
    body.mutable_withdraw()->set_objection(id_of(step.on));
  } else {
    proto::ObjectionResolve& resolve = *body.mutable_resolve();
    resolve.set_objection(id_of(step.on));
    resolve.set_upheld(step.yes);
    resolve.set_reason("as the papers show");
    *resolve.mutable_document() = data_digest("ruling");
  }
  return spec_of(step, kObjection, 1, body);
}

RecordSpec TitleRun::order_of(const TitleStep& step) const {
  constexpr std::uint16_t kRegOrder = 33;
  proto::RegOrder body;
  if (step.kind == TitleStep::Kind::kFreeze) {
    proto::RegFreeze& freeze = *body.mutable_freeze();
    step.data == 0 ? freeze.set_subject(id_of(step.on)) : freeze.set_data(digest_of_data(step.data));
    freeze.set_reason("an inquiry");
    *freeze.mutable_document() = data_digest("order");
  } else {
    body.mutable_unfreeze()->set_reg_order(id_of(step.on));
    body.mutable_unfreeze()->set_reason("it is over");
  }
  return spec_of(step, kRegOrder, 1, body);
}

RecordSpec TitleRun::licence_of(const TitleStep& step) const {
  using Kind = TitleStep::Kind;
  if (step.kind == Kind::kEndLicence)
    return spec_of(step, kLicence, 1, taken_back_body(ShortId::from(crypto::as_bytes(id_of(step.on)))));
  proto::Licence body;
  proto::LicenceGrant& grant = *body.mutable_grant();
  step.kind == Kind::kLend ? grant.set_subject(id_of(step.on)) : grant.set_grant(id_of(step.on));
  grant.set_licensee(chain_.oid(step.licensee));
  proto::LicenceTerms& terms = *grant.mutable_terms();
  terms.add_acts(proto::LICENCE_ACT_DERIVE);
  if (step.depth > 0) terms.add_acts(proto::LICENCE_ACT_SUBLICENSE);
  std::ranges::sort(*terms.mutable_acts());
  terms.set_onward_depth(step.depth);
  terms.add_purposes("research");
  terms.set_from_s(model_.time_s + step.later_s);
  terms.set_to_s(model_.named_end(step));
  terms.set_exclusivity(step.yes ? proto::EXCLUSIVITY_EXCLUSIVE : proto::EXCLUSIVITY_NONE);
  terms.add_modes(proto::DELIVERY_MODE_FILE);
  return spec_of(step, kLicence, 1, body);
}

RecordSpec TitleRun::record_of(const TitleStep& step) {
  using Kind = TitleStep::Kind;
  switch (step.kind) {
    case Kind::kApply:
      return application_of(step);
    case Kind::kAdopt:
      return adoption_of(step);
    case Kind::kTransfer:
    case Kind::kSurrender:
      return move_of(step);
    case Kind::kChange:
    case Kind::kRenew:
    case Kind::kDeregister:
    case Kind::kWithdraw:
      return update_of(step);
    case Kind::kObject:
    case Kind::kTakeBack:
    case Kind::kResolve:
      return objection_of(step);
    case Kind::kFreeze:
    case Kind::kUnfreeze:
      return order_of(step);
    case Kind::kLend:
    case Kind::kPassOn:
    case Kind::kEndLicence:
      return licence_of(step);
    case Kind::kTick: {
      proto::ClockMove body;
      body.set_to_ms(chain_.time_ms());
      return spec_of(step, kClock, 1, body);
    }
    case Kind::kLeave:
      return spec_of(step, kOrg, 1, exit_of(chain_.oid(step.author)));
    case Kind::kAnswer: {
      proto::TitleDecision body;
      body.mutable_answer()->set_title_request(id_of(step.on));
      body.mutable_answer()->set_refused(!step.yes);
      body.mutable_answer()->set_reason(step.yes ? "" : "papers are missing");
      return spec_of(step, kCertify, 2, body);
    }
    default:
      return decision_of(step);
  }
}

// --- What holds after each block

std::string TitleRun::check_tables(const ShortId& id, const TitleModel::Title& title, Stopped& now) {
  for (const char right : {'H', 'U', 'O'}) {
    const auto state = chain_.read<proto::RightState>(right_key(id, right));
    const std::string table = std::string("table ") + right;
    if (state.has_value() != title.tables.contains(right)) return table + " is there, or is not";
    if (!state) continue;
    std::uint64_t sum = 0;
    for (const proto::Holder& holder : state->holders()) {
      now.tables[right][chain_.name_of(holder.oid())] = holder.ppm();
      sum += holder.ppm();
    }
    if (sum != 1'000'000) return table + " has another sum";
    if (now.tables[right] != title.tables.at(right)) return table + " has other holders";
  }
  return {};
}

TitleDifference TitleRun::check_title(int number, const TitleModel::Title& title) {
  const std::string where = "#" + std::to_string(number);
  const ShortId id = ids_.at(number);
  const proto::AssetState asset = asset_state(chain_, id);
  const auto state = chain_.read<proto::TitleState>(title_key(id)).value_or(proto::TitleState());
  if (asset.status() != status_of(title.status))
    return {"status", where + " is " + proto::AssetStatus_Name(asset.status())};
  if (!asset.certificate().empty()) {
    const auto certificate = chain_.read<proto::CertificateState>(certificate_key(asset.certificate()));
    const bool is_revoked = title.status != TitleModel::Status::kCertified;
    if (!certificate || certificate->valid_to_s() != title.ends_s || certificate->revoked() != is_revoked)
      return {"certificate", where};
  }
  if (asset.valid_to_s() != title.ends_s)
    return {"end", where + " ends " + std::to_string(asset.valid_to_s())};
  constexpr std::int64_t kLongest = TitleModel::kTitleSeconds + TitleModel::kRenewalSeconds;
  if (asset.valid_to_s() > model_.time_s + kLongest) return {"lasts too long", where};
  if (state.lapsed() != title.lapsed) return {"lapsed", where};
  if (state.national_no() != voucher_number(title.voucher)) return {"national number", where};
  if (state.examine_by_s() != title.examine_by_s) return {"examination", where};
  if (asset.description().summary() != text_for(title.text)) return {"description", where};

  Stopped now;
  for (const std::string& order : state.reg_orders()) now.orders.insert(order);
  for (const std::string& data : {state.data(), state.grouped()}) {
    if (data.empty()) continue;
    const auto list = chain_.read<proto::DataState>(data_key(Digest::from(crypto::as_bytes(data))));
    if (list) now.orders.insert(list->reg_orders().begin(), list->reg_orders().end());
  }
  if (now.orders.empty() == model_.is_frozen(number)) return {"frozen", where};
  if (std::string fault = check_tables(id, title, now); !fault.empty()) return {std::move(fault), where};
  const Stopped before = std::exchange(stopped_[number], now);
  const bool stood = std::ranges::any_of(
      before.orders, [&](const std::string& order) { return now.orders.contains(order); });
  if (stood && before.tables != now.tables) return {"moved while it was frozen", where};
  return {};
}

TitleDifference TitleRun::check_lists() {
  std::map<std::string, int> waiting, open;
  for (const auto& [number, request] : model_.requests) {
    const auto state = chain_.read<proto::TitleRequestState>(title_request_key(ids_.at(number)));
    const int status = static_cast<int>(request.status) + proto::TITLE_REQUEST_STATUS_AGREED;
    if (!state || state->status() != status) return {"request", "#" + std::to_string(number)};
    waiting[state->subject()] += request.status == TitleModel::Waits::kAgreed ? 1 : 0;
  }
  for (const auto& [number, objection] : model_.objections) {
    const auto state = chain_.read<proto::ObjectionState>(objection_key(ids_.at(number)));
    const int status = static_cast<int>(objection.status) + proto::OBJECTION_STATUS_OPEN;
    if (!state || state->status() != status) return {"objection", "#" + std::to_string(number)};
    open[state->subject()] += objection.status == TitleModel::Heard::kOpen ? 1 : 0;
  }
  for (const auto& [number, title] : model_.titles) {
    const auto state = chain_.read<proto::TitleState>(title_key(ids_.at(number)));
    const bool same = state && state->title_requests_size() == waiting[id_of(number)] &&
                      state->objections_size() == open[id_of(number)];
    if (!same) return {"lists of the title", "#" + std::to_string(number)};
  }
  for (const auto& [data, titles] : model_.listed) {
    const auto list =
        chain_.read<proto::DataState>(data_key(Digest::from(crypto::as_bytes(digest_of_data(data)))));
    std::set<std::string> ids;
    for (const int number : titles) ids.insert(id_of(number));
    if (!list || ids != std::set<std::string>(list->assets().begin(), list->assets().end()))
      return {"titles to the data", std::string(1, data)};
  }
  for (const auto& [number, licence] : model_.licences) {
    if (licence.to_s <= model_.time_s) continue;
    const auto state = chain_.read<proto::GrantState>(grant_key(ids_.at(number)));
    if (!state || (state->ended_at_s() != 0) != licence.is_ended)
      return {"licence", "#" + std::to_string(number)};
  }
  return {};
}

TitleDifference TitleRun::check_all() {
  for (const auto& [number, title] : model_.titles) {
    if (TitleDifference found = check_title(number, title); !found.what.empty()) return found;
  }
  if (TitleDifference found = check_lists(); !found.what.empty()) return found;
  for (const char* organisation : kInTitles) {
    const auto items = static_cast<int>(chain_.open_items(organisation));
    if (items != model_.open_items(organisation))
      return {"open items", std::string(organisation) + " has " + std::to_string(items) + ", not " +
                                std::to_string(model_.open_items(organisation))};
  }
  return {};
}

// --- Sequences

TitleRun::TitleRun() {
  proto::Org body;
  body.mutable_update()->set_oid(chain_.oid("merchant"));
  body.mutable_update()->mutable_profile()->set_name("merchant");
  body.mutable_update()->mutable_profile()->set_parent(chain_.oid("registrar-2"));
  require_ok(chain_.submit(spec("merchant", kOrg, body, {"registrar-2"})));
  chain_.keep();
  start_.rules = chain_.ledger().rules().number();
  start_.time_s = static_cast<std::int64_t>(chain_.time_ms() / 1000);
}

TitleDifference TitleRun::run_block(const Steps& steps) {
  std::vector<EnvelopePtr> bodies;
  std::vector<std::string> expected;
  const auto lapsed = [this] {
    return std::ranges::count_if(model_.titles, [](const auto& entry) { return entry.second.lapsed; });
  };
  const auto counted = [this] {
    return std::ranges::count_if(model_.requests, [](const auto& entry) {
      return entry.second.status == TitleModel::Waits::kCounted;
    });
  };
  const auto lapsed_before = lapsed(), counted_before = counted();
  model_.begin_block(static_cast<std::int64_t>(chain_.time_ms() / 1000));
  seen_["title lapses"] += static_cast<std::size_t>(lapsed() - lapsed_before);
  seen_["title is renewed by silence"] += static_cast<std::size_t>(counted() - counted_before);
  if (model_.rules >= 4 && counted() != counted_before) {  // dry runs do not process deadlines
    proto::ClockMove tick;
    tick.set_to_ms(chain_.time_ms());
    require_ok(chain_.submit(spec("exchange", kClock, tick)));
    model_.begin_block(model_.time_s);
  }
  std::vector<SignedRecord> successful;
  for (const TitleStep* step : steps) {
    bodies.push_back(chain_.envelope({reviewed_after(chain_, successful, record_of(*step))}));
    ids_.insert_or_assign(step->number,
                          ShortId::from(bodies.back()->records()[0].id.view().first(ShortId::kSize)));
    expected.push_back(model_.apply(*step));
    if (expected.back() == "E_OK") successful.push_back(bodies.back()->records()[0]);
    ++seen_[kind_of(*step) + " " + expected.back()];
  }
  const ExecutedBlock block = chain_.execute(bodies);
  for (std::size_t item = 0; item < steps.size(); ++item) {
    const Error& found = block.outcomes.at(item).error;
    if (name(found.code) == expected[item]) continue;
    return {kind_of(*steps[item]) + ": " + std::string(name(found.code)) + ", the reference says " +
                expected[item],
            "#" + std::to_string(steps[item]->number) + " " + found.field + ": " + found.detail.text()};
  }
  return check_all();
}

TitleDifference TitleRun::run(const std::vector<TitleStep>& steps, bool audits) {
  chain_.rewind();
  model_ = start_;
  ids_.clear();
  descriptions_.clear();
  stopped_.clear();
  try {
    Steps block;
    for (std::size_t item = 0; item <= steps.size(); ++item) {
      const bool ends = item == steps.size() || steps[item].kind == TitleStep::Kind::kWait;
      if (!ends) {
        block.push_back(&steps[item]);
        continue;
      }
      if (!block.empty()) {
        if (TitleDifference found = run_block(block); !found.what.empty()) return found;
      }
      block.clear();
      if (item < steps.size()) chain_.advance_ms(static_cast<std::uint64_t>(steps[item].seconds) * 1000);
    }
    if (audits) {
      if (std::string findings = findings_in(chain_); !findings.empty())
        return {"audit: " + findings.substr(0, findings.find(',')), std::move(findings)};
    }
  } catch (const std::exception& thrown) {
    return {"the chain stops", thrown.what()};
  }
  return {};
}

std::vector<TitleStep> TitleRun::shortest(std::vector<TitleStep> steps, const std::string& what) {
  for (std::size_t size = std::max<std::size_t>(steps.size() / 2, 1); size > 0;) {
    bool shorter = false;
    for (std::size_t from = 0; from < steps.size();) {
      std::vector<TitleStep> fewer = steps;
      const std::size_t to = std::min(from + size, steps.size());
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(from),
                  fewer.begin() + static_cast<std::ptrdiff_t>(to));
      if (run(fewer, what.starts_with("audit")).what == what) {
        steps.swap(fewer);
        shorter = true;
      } else {
        from = to;
      }
    }
    if (size > 1 || !shorter) size /= 2;
  }
  return steps;
}

}  // namespace circula::ledger::testing
