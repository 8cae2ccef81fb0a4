#include "ledger/assets/rights.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/custody.h"
#include "ledger/assets/title.h"
#include "ledger/assets/title_request.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/values/apportion.h"
#include "ledger/values/currency.h"

namespace circula::ledger {
namespace {

using Holders = google::protobuf::RepeatedPtrField<proto::Holder>;

// What a transfer and a surrender have in common.
struct Move {
  const std::string& subject;
  proto::RightKind right;
  const std::string& from;
  const Holders& to;
  std::uint32_t ppm;
  std::string field;  // "transfer" or "surrender"
};

template <class Body>
Move move_of(const Body& body, std::string field) {
  return {body.subject(), body.right(), body.from(), body.to(), body.ppm(), std::move(field)};
}

Result<void> check_form(const Move& move) {
  if (move.subject.size() != ShortId::kSize)
    return error(Code::E_FORMAT, "the asset or product id must be 16 bytes", move.field + ".subject");
  if (move.right == proto::RIGHT_KIND_UNSPECIFIED)
    return error(Code::E_FORMAT, "the right must be H, U or O", move.field + ".right");
  if (move.to.empty()) return error(Code::E_FORMAT, "at least one recipient is required", move.field + ".to");
  return check_holders(move.to, move.field + ".to");
}

// The organisations and their signatures: every party accepts what it gives or gets.
Result<void> require_parties(Execution& execution, const Move& move, const Registered& subject) {
  std::vector<std::pair<std::string, std::string>> parties = {{move.from, move.field + ".from"}};
  for (int item = 0; item < move.to.size(); ++item)
    parties.emplace_back(move.to[item].oid(), move.field + ".to[" + std::to_string(item) + "].oid");
  for (const auto& [oid, field] : parties) {
    if (auto active = active_organisation(execution, oid, field); !active) return active.error();
  }
  const std::uint32_t grade = subject.grade();
  for (const auto& [oid, field] : parties) {
    if (auto signed_by = require_for_grade(execution, oid, grade, field); !signed_by) return signed_by;
  }
  return require_grade_approval(execution, subject);
}

Result<void> check_references(const Move& move) {
  for (int item = 0; item < move.to.size(); ++item) {
    if (move.to[item].oid() == move.from)
      return error(Code::E_REF, UserMessage("{} cannot transfer a share to itself", move.from),
                   move.field + ".to[" + std::to_string(item) + "].oid");
  }
  return {};
}

Result<void> check_in_force(Execution& execution, const Move& move) {
  const auto subject = find_certified(execution, move.subject, move.field + ".subject");
  return subject ? Result<void>() : subject.error();
}

// Whether `from` has what is moved, and the parts add up.
Result<void> check_shares(const proto::RightState& table, const Move& move) {
  const std::uint32_t held = held_ppm(table, move.from);
  if (held == 0) {
    return error(Code::E_NO_RIGHT,
                 UserMessage("{} holds no share of right {}", move.from, right_letter(move.right)),
                 move.field + ".from");
  }
  const bool each = std::ranges::all_of(move.to, [](const proto::Holder& part) { return part.ppm() > 0; });
  if (!each || sum_ppm(move.to) != move.ppm) {
    return error(
        Code::E_PPM,
        UserMessage("the recipients' shares must be at least 1 ppm each and total {} ppm; they total {}",
                    move.ppm, sum_ppm(move.to)),
        move.field + ".to");
  }
  if (move.ppm > held) {
    return error(Code::E_PPM,
                 UserMessage("{} holds only {} ppm and cannot transfer {} ppm", move.from, held, move.ppm),
                 move.field + ".ppm");
  }
  return {};
}

// A new holder of important data owes no risk assessment for earlier years.
void note_new_holders(Execution& execution, const Move& move, const proto::RightState& before) {
  if (!execution.rules().has(Feature::kDuties) || move.right != proto::RIGHT_KIND_HOLDING) return;
  const auto title = read_registered(execution, short_id(move.subject));
  if (!title || title->grade() < kGradeImportant) return;
  for (const proto::Holder& part : move.to) {
    if (held_ppm(before, part.oid()) == 0) begin_custody(execution, title->id(), part.oid());
  }
}

// Takes, gives and writes the table. REQUIRES: check_shares().
Result<void> move_shares(Execution& execution, const Move& move, std::uint16_t effect_type,
                         const google::protobuf::Message& effect,
                         std::map<std::string, int> open_items = {}) {
  const ShortId subject = short_id(move.subject);
  std::map<std::string, std::uint32_t> shares;
  const proto::RightState before = right_table(execution, subject, move.right);
  for (const proto::Holder& holder : before.holders()) shares[holder.oid()] = holder.ppm();
  if ((shares[move.from] -= move.ppm) == 0) {
    shares.erase(move.from);
    --open_items[move.from];
  }
  for (const proto::Holder& part : move.to) {
    std::uint32_t& share = shares[part.oid()];
    if (share == 0) ++open_items[part.oid()];
    share += part.ppm();
  }
  if (shares.size() > static_cast<std::size_t>(kHoldersMax)) {
    return error(Code::E_LIMIT, UserMessage("a right can have at most 64 holders, not {}", shares.size()),
                 move.field + ".to");
  }

  proto::RightState table;
  for (const auto& [oid, ppm] : shares) {
    proto::Holder& holder = *table.add_holders();
    holder.set_oid(oid);
    holder.set_ppm(ppm);
  }
  assume(is_whole(table.holders()), "a move keeps the sum of the shares");
  execution.change(right_key(subject, right_letter(move.right)), effect_type, effect, table);
  note_new_holders(execution, move, before);
  adjust_open_items(execution, open_items);
  return {};
}

template <class Effect>
Result<void> write_move(Execution& execution, const Move& move, std::uint16_t effect_type) {
  CIRCULA_TRY(permit_recipients(execution, short_id(move.subject), move.right, move.from, move.to,
                                move.field + ".to"));
  Effect effect;
  effect.set_from(move.from);
  *effect.mutable_to() = move.to;
  effect.set_ppm(move.ppm);
  return move_shares(execution, move, effect_type, effect);
}

Result<void> check_price(const CodeBook& codes, const proto::RightsTransfer& body) {
  if (body.price_minor() == 0 && body.currency().empty()) return {};
  if (body.price_minor() < 1 || body.price_minor() > kAmountMax)
    return error(Code::E_AMOUNT, UserMessage("the price must be 1 to {} minor units", kAmountMax),
                 "transfer.price_minor");
  return codes.check_current_currency(body.currency(), "transfer.currency");
}

// A registrar registers nothing that it gains by.
Result<void> check_gainers(Execution& execution, const Registered& subject, const Move& move) {
  const std::string registrar = registrar_in_charge(execution, subject);
  for (const proto::Holder& part : move.to) {
    if (auto good = check_unrelated(execution, registrar, part.oid(), move.field); !good) return good;
  }
  return {};
}

Result<void> permit_disposal(Execution& execution, const Move& move, std::uint64_t ppm,
                             const std::string& field) {
  return execution.permit(Action::kDispose,
                          Target::shares(short_id(move.subject), right_letter(move.right), move.from, ppm)
                              .passed(move.from, move.to),
                          field);
}

// The error omits the reserved amount, because pending transfers are private.
Result<void> check_unreserved(Execution& execution, const Registered& subject, const Move& move) {
  const std::uint32_t held = held_ppm(right_table(execution, subject.id(), move.right), move.from);
  const std::uint64_t committed = move.ppm + reserved_ppm(execution, subject, move.right, move.from);
  if (committed <= held) return permit_disposal(execution, move, committed, move.field + ".ppm");
  return error(
      Code::E_PPM,
      UserMessage(
          "{} cannot transfer {} ppm because pending transfers reserve its shares; withdraw them first",
          move.from, move.ppm),
      move.field + ".ppm");
}

// Since rules 2 a move counts when the registrar has signed: with the parties, or in its answer, which `asked` waits for.
Result<bool> waits_for_registrar(Execution& execution, const Registered& subject, const Move& move,
                                 proto::TitleRequestState asked) {
  if (!execution.rules().has(Feature::kRegisteredTransfers)) return false;
  if (auto good = check_gainers(execution, subject, move); !good) return good.error();
  CIRCULA_TRY(check_unreserved(execution, subject, move));
  if (!registrar_has_signed(execution, subject)) {
    CIRCULA_TRY(ask_registrar(execution, subject, std::move(asked)));
    return true;
  }
  if (execution.rules().has(Feature::kApprovalPolicies))
    execution.note_signed(registrar_in_charge(execution, subject), kExecutive);
  CIRCULA_TRY(execution.permit(Action::kTransfer, Target::title(subject.id()), move.field + ".subject"));
  proto::TitleState title = title_of(execution, subject);
  if (end_holder_requests(execution, title))
    write_title(execution, subject.id(), kEffectTitleAnswered, title);
  return false;
}

Result<void> transfer(Execution& execution, const proto::RightsTransfer& body) {
  const Move move = move_of(body, "transfer");
  if (auto good = check_form(move); !good) return good;
  if (!body.contract().empty() && body.contract().size() != ShortId::kSize)
    return error(Code::E_FORMAT, "the contract id must be 16 bytes", "transfer.contract");
  const auto subject = find_registered(execution, move.subject, "transfer.subject");
  if (!subject) return subject.error();
  if (auto signed_by = require_parties(execution, move, *subject); !signed_by) return signed_by;
  if (auto good = check_references(move); !good) return good;
  if (!body.contract().empty()) {
    const SubjectKey contract = contract_key(short_id(body.contract()));
    if (!execution.exists(contract))
      return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", contract), "transfer.contract");
  }
  if (auto good = check_in_force(execution, move); !good) return good;
  if (auto good = check_price(execution.codes(), body); !good) return good;
  const proto::RightState table = right_table(execution, subject->id(), move.right);
  if (auto good = check_shares(table, move); !good) return good;
  proto::TitleRequestState asked;
  *asked.mutable_transfer() = body;
  const auto waits = waits_for_registrar(execution, *subject, move, std::move(asked));
  if (!waits) return waits.error();
  if (*waits) return {};
  return write_move<proto::RightTransferred>(execution, move, kEffectRightTransferred);
}

Result<void> check_co_holders(const proto::RightState& table, const Move& move) {
  for (const proto::Holder& part : move.to) {
    if (held_ppm(table, part.oid()) == 0)
      return error(Code::E_REF, UserMessage("{} is not a co-holder; use a transfer instead", part.oid()),
                   move.field + ".to");
  }
  return {};
}

Result<void> surrender(Execution& execution, const proto::RightsSurrender& body) {
  const Move move = move_of(body, "surrender");
  if (auto good = check_form(move); !good) return good;
  const auto subject = find_registered(execution, move.subject, "surrender.subject");
  if (!subject) return subject.error();
  if (auto signed_by = require_parties(execution, move, *subject); !signed_by) return signed_by;
  if (auto good = check_references(move); !good) return good;
  if (auto good = check_in_force(execution, move); !good) return good;
  const proto::RightState table = right_table(execution, subject->id(), move.right);
  if (auto good = check_shares(table, move); !good) return good;
  if (auto good = check_co_holders(table, move); !good) return good;
  proto::TitleRequestState asked;
  *asked.mutable_surrender() = body;
  const auto waits = waits_for_registrar(execution, *subject, move, std::move(asked));
  if (!waits) return waits.error();
  if (*waits) return {};
  return write_move<proto::RightSurrendered>(execution, move, kEffectRightSurrendered);
}

Result<void> apply_rights(Execution& execution, const proto::Rights& body) {
  switch (body.op_case()) {
    case proto::Rights::kTransfer:
      return transfer(execution, body.transfer());
    case proto::Rights::kSurrender:
      return surrender(execution, body.surrender());
    case proto::Rights::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

constexpr RecordType kRightsRecords[] = {
    record_type<proto::Rights, apply_rights>(11, 1, "RIGHTS").with(kByGrade)};
constexpr EffectType kRightsEffects[] = {
    effect_type<proto::RightOpened>(kEffectRightOpened, "opened"),
    effect_type<proto::RightTransferred>(kEffectRightTransferred, "transferred"),
    effect_type<proto::RightSurrendered>(kEffectRightSurrendered, "surrendered"),
};
constexpr SubjectFields kRightsSubjects[] = {
    subject_fields<proto::RightState>(SubjectKind::kRight, "right/", title_at_stake)};

}  // namespace

const Family kRightsFamily = {"rights", kRightsRecords, kRightsEffects, kRightsSubjects, {}};

namespace {

// The receivers may have left, and the giver may have given to others meanwhile.
Result<void> check_again(Execution& execution, const Registered& subject, const Move& move,
                         const proto::RightState& table) {
  for (const proto::Holder& part : move.to) {
    if (auto active = active_organisation(execution, part.oid(), move.field); !active) return active.error();
  }
  if (auto good = check_gainers(execution, subject, move); !good) return good;
  CIRCULA_TRY(check_shares(table, move));
  return permit_disposal(execution, move, move.ppm, move.field);
}

}  // namespace

Result<void> count_transfer(Execution& execution, const Registered& subject,
                            const proto::RightsTransfer& body, const std::string& field) {
  const Move move = move_of(body, field);
  const proto::RightState table = right_table(execution, subject.id(), body.right());
  if (auto good = check_again(execution, subject, move, table); !good) return good;
  return write_move<proto::RightTransferred>(execution, move, kEffectRightTransferred);
}

Result<void> count_surrender(Execution& execution, const Registered& subject,
                             const proto::RightsSurrender& body, const std::string& field) {
  const Move move = move_of(body, field);
  const proto::RightState table = right_table(execution, subject.id(), body.right());
  if (auto good = check_again(execution, subject, move, table); !good) return good;
  if (auto good = check_co_holders(table, move); !good) return good;
  return write_move<proto::RightSurrendered>(execution, move, kEffectRightSurrendered);
}

Result<void> write_seized_shares(Execution& execution, const ShortId& subject, proto::RightKind right,
                                 const proto::RightSeized& effect) {
  const std::string id(subject.text());
  return move_shares(execution, {id, right, effect.from(), effect.to(), effect.ppm(), "seize"},
                     kEffectRightSeized, effect);
}

Result<void> write_enforced_shares(Execution& execution, const ShortId& subject, proto::RightKind right,
                                   const proto::RightEnforced& effect,
                                   std::map<std::string, int> open_items) {
  const std::string id(subject.text());
  return move_shares(execution, {id, right, effect.from(), effect.to(), effect.ppm(), "enforce"},
                     kEffectRightEnforced, effect, std::move(open_items));
}

Result<void> require_grade_approval(Execution& execution, const Registered& subject) {
  if (subject.grade() < kGradeImportant) return {};
  const RegionAndIndustry place = supervised_place(execution, subject);
  const UserMessage anybody =
      place.region.empty() ? "a national regulator" : UserMessage("a regulator of region {}", place.region);
  const auto approved =
      execution.require(signer_with(execution, {.in = place}, kExecutive).value_or(anybody.text()),
                        kExecutive, "signers", Code::E_GRADE_APPROVAL);
  if (approved) return {};
  // require() took the description for an organisation's code, which is not translated.
  Error refusal = approved.error();
  std::vector<UserMessage::Argument> arguments = refusal.detail.arguments();
  std::ranges::replace(arguments, UserMessage::Argument(anybody.text()), UserMessage::Argument(anybody));
  refusal.detail = UserMessage::of(refusal.detail.id(), std::move(arguments));
  return refusal;
}

Result<void> permit_recipients(Execution& execution, const ShortId& subject, proto::RightKind right,
                               const std::string& from, const Holders& recipients, const std::string& field) {
  if (recipients.empty()) return {};
  const proto::RightState table = right_table(execution, subject, right);
  for (const proto::Holder& recipient : recipients) {
    if (held_ppm(table, recipient.oid()) > 0) continue;
    const Target target = Target::title(subject).provided(from, recipient.oid());
    if (right == proto::RIGHT_KIND_USE) {
      CIRCULA_TRY(execution.permit(Action::kAcquireUse, target, field));
    }
    CIRCULA_TRY(execution.permit(Action::kProvide, target, field));
  }
  return {};
}

std::string previous_holder(ByteView effect_bytes) {
  const auto effect = decode_effect(effect_bytes);
  if (!effect) return {};
  const auto from = [&](auto fields) {
    return fields.ParseFromString(effect->fields) ? fields.from() : std::string();
  };
  switch (effect->type) {
    case kEffectRightTransferred:
      return from(proto::RightTransferred());
    case kEffectRightSurrendered:
      return from(proto::RightSurrendered());
    case kEffectRightEnforced:
      return from(proto::RightEnforced());
    case kEffectRightSeized:
      return from(proto::RightSeized());
    default:
      return {};
  }
}

char right_letter(proto::RightKind right) {
  switch (right) {
    case proto::RIGHT_KIND_HOLDING:
      return 'H';
    case proto::RIGHT_KIND_USE:
      return 'U';
    default:
      assume(right == proto::RIGHT_KIND_OPERATION, "the right is specified");
      return 'O';
  }
}

proto::RightState right_table(Execution& execution, const ShortId& subject, proto::RightKind right) {
  return execution.read<proto::RightState>(right_key(subject, right_letter(right)))
      .value_or(proto::RightState());
}

std::vector<std::string> holders_of(Execution& execution, const ShortId& subject, proto::RightKind right) {
  const proto::RightState table = right_table(execution, subject, right);
  std::vector<std::string> oids;
  for (const proto::Holder& holder : table.holders()) oids.push_back(holder.oid());
  return oids;
}

std::uint32_t held_ppm(const proto::RightState& table, std::string_view oid) {
  for (const proto::Holder& holder : table.holders()) {
    if (holder.oid() == oid) return holder.ppm();
  }
  return 0;
}

Result<void> check_holders(const Holders& holders, const std::string& field) {
  if (holders.size() > kHoldersMax)
    return error(Code::E_LIMIT, UserMessage("a right can have at most 64 holders, not {}", holders.size()),
                 field);
  for (int item = 0; item < holders.size(); ++item) {
    const bool ascending = item == 0 || holders[item - 1].oid() < holders[item].oid();
    if (holders[item].oid().empty() || !ascending)
      return error(Code::E_FORMAT, "organisations must be in ascending order, without duplicates",
                   field + "[" + std::to_string(item) + "].oid");
  }
  return {};
}

std::int64_t sum_ppm(const Holders& holders) {
  std::int64_t sum = 0;
  for (const proto::Holder& holder : holders) sum += holder.ppm();
  return sum;
}

bool is_whole(const Holders& holders) { return sum_ppm(holders) == kWholePpm; }

void open_right(Execution& execution, const ShortId& subject, proto::RightKind right,
                const std::string& certificate, const Holders& holders) {
  assume(is_whole(holders), "the caller has checked the sum of the shares");
  proto::RightOpened effect;
  effect.set_certificate(certificate);
  *effect.mutable_holders() = holders;
  proto::RightState table;
  *table.mutable_holders() = holders;
  execution.change(right_key(subject, right_letter(right)), kEffectRightOpened, effect, table);
}

}  // namespace circula::ledger
