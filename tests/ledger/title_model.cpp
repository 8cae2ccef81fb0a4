#include "tests/ledger/title_model.h"

#include <algorithm>

namespace circula::ledger::testing {
namespace {

// Registrars, and whether they have a code.
const std::map<std::string, bool>& registrars_of_titles() {
  static const std::map<std::string, bool> all = {
      {"registrar", true}, {"registrar-2", true}, {"registrar-3", false}};
  return all;
}

bool signs(const TitleStep& step, const std::string& who, char usage) {
  return step.signers.contains({who, usage});
}
bool signs_as_executive(const TitleStep& step, const std::string& who) {
  return signs(step, who, 'o') || signs(step, who, 'c');
}
bool signs_by_grade(const TitleStep& step, const std::string& who, unsigned grade) {
  return signs(step, who, 'c') && (grade < 5 || signs(step, who, 'o'));
}
// Of registrars and holders.
bool signs_for_title(const TitleStep& step, const std::string& who, unsigned grade) {
  return grade < 5 ? signs_as_executive(step, who) : signs_by_grade(step, who, grade);
}

bool is_full_table(const TitleShares& table) {
  std::uint64_t sum = 0;
  for (const auto& [holder, ppm] : table) {
    if (ppm == 0) return false;
    sum += ppm;
  }
  return sum == 1'000'000;
}

bool has_letter(const std::string& rights, char right) { return rights.find(right) != std::string::npos; }

bool holds_a_share(const TitleModel::Title& title, const std::string& who) {
  return std::ranges::any_of(title.tables, [&](const auto& table) { return table.second.contains(who); });
}

// The midnight at UTC+8 that ends the n-th day from Monday to Friday after the day of `time_s`: chains of tests have
// no holidays.
std::int64_t working_days_from(std::int64_t time_s, int days) {
  constexpr std::int64_t kEast = 8 * 3600;
  std::int64_t day = (time_s + kEast) / TitleModel::kDaySeconds;
  while (days > 0) {
    ++day;
    if ((day + 3) % 7 < 5) --days;  // day 0 was a Thursday
  }
  return (day + 1) * TitleModel::kDaySeconds - kEast;
}

constexpr int kAcceptDays = 3;
constexpr int kExamineDays = 10;
constexpr int kNoticeDays = 5;
constexpr int kAnswerDays = 10;
constexpr int kMovesWaiting = 4;  // of one giver

}  // namespace

// --- What is asked of the state

std::int64_t TitleModel::named_end(const TitleStep& step) const {
  const auto title = titles.find(step.on);
  const bool adds = step.kind == Kind::kRenew && title != titles.end() && title->second.ends_s != 0;
  return (adds ? title->second.ends_s : time_s) + step.seconds;
}

bool TitleModel::are_related(const std::string& one, const std::string& other) {
  const auto is_pair = [&](const char* parent, const char* child) {
    return (one == parent && other == child) || (one == child && other == parent);
  };
  return one == other || is_pair("registrar-2", "merchant");
}

bool TitleModel::is_frozen(int title) const {
  const Title& state = titles.at(title);
  return std::ranges::any_of(orders, [&](const auto& entry) {
    const Order& order = entry.second;
    const bool is_of_data =
        order.data != 0 && (order.data == state.data || (order.data == state.grouped && broken != 1));
    return !order.is_lifted && (order.title == title || is_of_data);
  });
}

bool TitleModel::has_frozen_title(char data) const {
  return rules >= 3 && listed.contains(data) &&
         std::ranges::any_of(listed.at(data), [&](int title) { return is_frozen(title); });
}

bool TitleModel::has_frozen_twin(const Title& title) const {
  return has_frozen_title(title.data) || has_frozen_title(title.grouped);
}

bool TitleModel::can_be_challenged(const Title& title) const {
  if (title.status == Status::kNotice || in_force(title)) return true;
  return rules >= 3 && (title.status == Status::kCertified || title.status == Status::kCancelled);
}

bool TitleModel::has_objections(int title) const {
  return std::ranges::any_of(objections, [&](const auto& entry) {
    return entry.second.title == title && entry.second.status == Heard::kOpen;
  });
}

std::string TitleModel::check_held_up(int title) const {
  if (is_frozen(title)) return "E_FROZEN";
  return has_objections(title) && broken != 2 ? "E_OBJECTION_OPEN" : "E_OK";
}

std::size_t TitleModel::others_in_force(int title) const {
  std::set<int> others;
  const Title& state = titles.at(title);
  for (const char data : {state.data, state.grouped}) {
    if (const auto list = listed.find(data); list != listed.end())
      others.insert(list->second.begin(), list->second.end());
  }
  others.erase(title);
  return static_cast<std::size_t>(std::ranges::count_if(others, [&](int other) { return in_force(other); }));
}

int TitleModel::open_items(const std::string& organisation) const {
  int items = 0;
  for (const auto& [number, title] : titles) {
    if (title.status != Status::kCertified || (title.lapsed && broken != 3)) continue;
    for (const auto& [right, table] : title.tables) items += table.contains(organisation) ? 1 : 0;
  }
  return items;
}

// --- Time and the end

void TitleModel::begin_block(std::int64_t at_s) {
  time_s = at_s;
  for (auto& [number, title] : titles) {
    if (title.status != Status::kCertified || title.lapsed || title.ends_s > at_s) continue;
    const auto renewal = std::ranges::find_if(requests, [&, on = number](const auto& entry) {
      const Request& request = entry.second;
      return request.asked.kind == Kind::kRenew && request.asked.on == on && request.status == Waits::kAgreed;
    });
    const bool was_asked = renewal != requests.end();
    if (was_asked && (renewal->second.answer_by_s <= title.ends_s || broken == 4)) {
      renewal->second.status = Waits::kCounted;
      title.ends_s = renewal->second.to_s;
    } else {
      title.lapsed = true;
      end(number, Status::kCertified);
    }
  }
}

// What is asked and objected ends with the title.
void TitleModel::end(int title, Status status) {
  titles.at(title).status = status;
  for (auto& [number, request] : requests) {
    const bool waits = request.asked.on == title && request.status == Waits::kAgreed;
    if (waits && broken != 5) request.status = Waits::kEnded;
  }
  for (auto& [number, objection] : objections) {
    if (objection.title == title && objection.status == Heard::kOpen) objection.status = Heard::kEnded;
  }
  const bool has_own_order = std::ranges::any_of(
      orders, [&](const auto& entry) { return entry.second.title == title && !entry.second.is_lifted; });
  if (status != Status::kRefused || (rules >= 3 && has_own_order)) return;
  for (auto& [data, list] : listed) list.erase(title);
}

// --- Records

std::string TitleModel::apply(const TitleStep& step) {
  const bool one_has_left =
      std::ranges::any_of(step.signers, [&](const auto& signer) { return left.contains(signer.first); });
  return one_has_left ? "E_STATE" : apply_signed(step);
}

std::string TitleModel::apply_signed(const TitleStep& step) {
  switch (step.kind) {
    case Kind::kWait:
    case Kind::kTick:
      return "E_OK";
    case Kind::kApply:
      return apply_for(step);
    case Kind::kAdopt:
      return adopt(step);
    case Kind::kAccept:
    case Kind::kExtend:
    case Kind::kNote:
    case Kind::kNotice:
    case Kind::kIssue:
    case Kind::kRefuse:
    case Kind::kRevoke:
    case Kind::kGroup:
      return decide(step);
    case Kind::kTransfer:
    case Kind::kSurrender:
      return move(step);
    case Kind::kChange:
    case Kind::kRenew:
    case Kind::kDeregister:
      return update(step);
    case Kind::kWithdraw:
      return withdraw(step);
    case Kind::kAnswer:
      return answer(step);
    case Kind::kObject:
      return object(step);
    case Kind::kTakeBack:
      return take_back(step);
    case Kind::kResolve:
      return resolve(step);
    case Kind::kFreeze:
      return freeze(step);
    case Kind::kUnfreeze:
      return unfreeze(step);
    case Kind::kLend:
    case Kind::kPassOn:
      return lend(step);
    case Kind::kEndLicence:
      return end_licence(step);
    case Kind::kLeave:
      return leave(step);
  }
  return "E_FORMAT";
}

std::string TitleModel::apply_for(const TitleStep& step) {
  using Basis = TitleStep::Basis;
  if (!step.applicants.contains(step.author)) return "E_FORMAT";
  const auto has_left = [this](const std::string& who) { return left.contains(who); };
  if (std::ranges::any_of(step.applicants, has_left)) return "E_STATE";
  for (const std::string& applicant : step.applicants) {
    if (!signs_by_grade(step, applicant, step.grade)) return "E_POLICY";
  }
  if (std::ranges::any_of(step.partners, has_left)) return "E_STATE";
  for (const std::string& partner : step.partners) {
    if (!signs_as_executive(step, partner)) return "E_POLICY";
  }
  const bool operates = has_letter(step.rights, 'O');
  if (step.basis == Basis::kEntrusted) return "E_RIGHT_SOURCE";
  if (step.basis == Basis::kPublished && operates && !step.replaces_nothing) return "E_RIGHT_SOURCE";
  if (step.basis == Basis::kFused && operates && step.partners.empty()) return "E_RIGHT_SOURCE";
  if (step.source != 0) {
    if (!in_force(step.source)) return "E_SOURCE";
    const Title& source = titles.at(step.source);
    const auto use = source.tables.find('U');
    if (use == source.tables.end() || !use->second.contains(step.author)) return "E_SOURCE";
    if (is_frozen(step.source)) return "E_FROZEN";
    if (rules >= 3 && is_excluded(step.author, step.source)) return "E_EXCLUSIVE";
    if (step.grade < source.grade) return "E_GRADE_LOWERED";
  }
  Title& title = titles[step.number];
  title.author = step.author;
  title.applicants = step.applicants;
  title.rights = step.rights;
  title.grade = step.grade;
  title.data = step.data;
  title.source = step.source;
  title.accept_by_s = working_days_from(time_s, kAcceptDays);
  title.examine_by_s = working_days_from(title.accept_by_s - 1, kExamineDays);
  return "E_OK";
}

std::string TitleModel::adopt(const TitleStep& step) {
  if (step.voucher == 0) return "E_FORMAT";
  if (is_taken(step.voucher, step.number)) return "E_DUPLICATE";
  if (!registrars_of_titles().contains(step.author) && step.author != "exchange") return "E_ROLE";
  if (!signs_for_title(step, step.author, step.grade)) return "E_POLICY";
  const std::string& applicant = *step.applicants.begin();
  if (left.contains(applicant)) return "E_STATE";
  if (are_related(step.author, applicant)) return "E_RELATED";
  for (const auto& [right, table] : step.tables) {
    if (!is_full_table(table)) return "E_PPM";
  }
  if (step.tables.empty()) return "E_FORMAT";
  if (Outcome good = check_holders_of(step); good != "E_OK") return good;
  if (step.seconds <= 0 || step.seconds > kTitleSeconds) return "E_TIME";
  const bool is_stopped = std::ranges::any_of(
      orders, [&](const auto& order) { return order.second.data == step.data && !order.second.is_lifted; });
  if (is_stopped || has_frozen_title(step.data)) return "E_FROZEN";
  if (Outcome good = check_adoption(step); good != "E_OK") return good;
  Title& title = titles[step.number];
  title.status = Status::kCertified;
  title.author = applicant;
  title.applicants = step.applicants;
  for (const auto& [right, table] : step.tables) title.rights += right;
  title.grade = step.grade;
  title.data = step.data;
  title.registrar = step.author;
  title.ends_s = named_end(step);
  title.tables = step.tables;
  title.voucher = step.voucher;
  vouchers[step.voucher] = step.number;
  listed[step.data].insert(step.number);
  return "E_OK";
}

std::string TitleModel::check_adoption(const TitleStep& step) const {
  if (rules < 3) return "E_OK";
  for (const auto& [number, objection] : objections) {
    const Title& title = titles.at(objection.title);
    if (objection.status == Heard::kUpheld && title.status == Status::kRefused && title.data == step.data)
      return "E_DUP_CONTENT";
  }
  std::set<std::string> parties{*step.applicants.begin()};
  for (const auto& [right, table] : step.tables) {
    for (const auto& [holder, ppm] : table) parties.insert(holder);
  }
  const auto competes = [&](int number) {
    const Title& other = titles.at(number);
    for (const auto& [right, table] : other.tables) {
      if (std::ranges::any_of(table, [&](const auto& share) { return !parties.contains(share.first); }))
        return true;
    }
    const bool is_licensed = std::ranges::any_of(licences, [&](const auto& entry) {
      return entry.second.title == number && !entry.second.is_ended && time_s < entry.second.to_s;
    });
    return other.status <= Status::kNotice || in_force(other) || other.status == Status::kRevoked ||
           has_objections(number) || is_licensed;
  };
  if (listed.contains(step.data) && std::ranges::any_of(listed.at(step.data), competes))
    return "E_DUP_CONTENT";
  for (const auto& [right, table] : step.tables) {
    for (const auto& [holder, ppm] : table) {
      if (!signs_by_grade(step, holder, step.grade)) return "E_POLICY";
    }
  }
  return signs_by_grade(step, *step.applicants.begin(), step.grade) ? "E_OK" : "E_POLICY";
}

// A title that is over, or has got another number, does not keep its number.
bool TitleModel::is_taken(int voucher, int title) const {
  const auto last = vouchers.find(voucher);
  if (last == vouchers.end() || last->second == title) return false;
  return in_force(last->second) && titles.at(last->second).voucher == voucher;
}

std::string TitleModel::check_registrar(const TitleStep& step, const Title& title, bool independent) const {
  // An exchange is the registrar of what it has adopted.
  if (!registrars_of_titles().contains(step.author) && title.registrar != step.author) return "E_ROLE";
  if (!signs_for_title(step, step.author, title.grade)) return "E_POLICY";
  if (!title.registrar.empty() && title.registrar != step.author) return "E_SCOPE";
  const bool is_related = std::ranges::any_of(
      title.applicants, [&](const std::string& applicant) { return are_related(step.author, applicant); });
  return independent && is_related ? "E_RELATED" : "E_OK";
}

std::string TitleModel::decide(const TitleStep& step) {
  const auto found = titles.find(step.on);
  if (found == titles.end()) return "E_NOT_FOUND";
  Title& title = found->second;
  if (step.kind == Kind::kIssue && step.voucher != 0 && is_taken(step.voucher, step.on)) return "E_DUPLICATE";
  if (step.kind == Kind::kNote && !in_force(title)) return "E_STATE";
  const bool independent = step.kind == Kind::kNotice || step.kind == Kind::kIssue ||
                           step.kind == Kind::kAccept || step.kind == Kind::kExtend;
  if (Outcome may = check_registrar(step, title, independent); may != "E_OK") return may;
  switch (step.kind) {
    case Kind::kNotice:
      return publish(step, title);
    case Kind::kIssue:
      return issue(step, title);
    case Kind::kGroup:
      return group(step, title);
    case Kind::kNote:
      return note(step, title);
    case Kind::kAccept:
    case Kind::kExtend:
      return run_clock(step, title);
    case Kind::kRefuse:
      if (title.status != Status::kApplied && title.status != Status::kNotice) return "E_STATE";
      title.registrar = step.author;
      end(step.on, Status::kRefused);
      return "E_OK";
    default:
      if (title.status != Status::kCertified && (rules < 3 || title.status != Status::kCancelled))
        return "E_STATE";
      end(step.on, Status::kRevoked);
      return "E_OK";
  }
}

std::string TitleModel::note(const TitleStep& step, Title& title) {
  if (step.voucher == 0) return "E_OK";
  if (is_taken(step.voucher, step.on)) return "E_DUPLICATE";
  title.voucher = step.voucher;
  vouchers[step.voucher] = step.on;
  return "E_OK";
}

std::string TitleModel::run_clock(const TitleStep& step, Title& title) const {
  if (title.status != Status::kApplied) return "E_STATE";
  if (step.kind == Kind::kAccept) {
    if (title.is_accepted || time_s >= title.accept_by_s) return "E_STATE";
    title.is_accepted = true;
    title.examine_by_s = working_days_from(time_s, kExamineDays);
  } else {
    if (title.is_extended) return "E_STATE";
    if (time_s >= title.examine_by_s) return "E_LATE";
    title.is_extended = true;
    title.examine_by_s = working_days_from(title.examine_by_s - 1, kExamineDays);
  }
  return "E_OK";
}

std::string TitleModel::publish(const TitleStep& step, Title& title) {
  if (title.status != Status::kApplied || left.contains(title.author)) return "E_STATE";
  if (!registrars_of_titles().at(step.author)) return "E_CERT_NO";
  title.status = Status::kNotice;
  title.registrar = step.author;
  title.notice_ends_s = step.has_reason ? time_s : working_days_from(time_s, kNoticeDays);
  if (broken != 7) listed[title.data].insert(step.on);
  return "E_OK";
}

std::string TitleModel::check_holders_of(const TitleStep& issue) const {
  for (const char right : {'H', 'U', 'O'}) {
    const auto table = issue.tables.find(right);
    if (table == issue.tables.end()) continue;
    for (const char* holder : {"provider", "vendor-b", "merchant", "broker"}) {  // as their codes ascend
      if (!table->second.contains(holder)) continue;
      if (left.contains(holder)) return "E_STATE";
      if (are_related(issue.author, holder)) return "E_RELATED";
    }
  }
  return "E_OK";
}

std::string TitleModel::issue(const TitleStep& step, Title& title) {
  if (Outcome good = check_holders_of(step); good != "E_OK") return good;
  if (title.status == Status::kApplied) return "E_NOTICE";
  if (title.status != Status::kNotice) return "E_STATE";
  if (time_s < title.notice_ends_s + (broken == 6 ? 1 : 0)) return "E_NOTICE";
  if (left.contains(title.author)) return "E_STATE";
  if (step.seconds <= 0) return "E_TIME";
  for (const auto& [right, table] : step.tables) {
    if (!table.empty() && !has_letter(title.rights, right)) return "E_RIGHT_SOURCE";
  }
  if (has_frozen_twin(title)) return "E_FROZEN";
  if (Outcome held_up = check_held_up(step.on); held_up != "E_OK") return held_up;
  if (step.seconds > kTitleSeconds && step.version == 2) return "E_TIME";
  if (others_in_force(step.on) > 0 && !step.has_reason) return "E_DUP_CONTENT";
  std::map<char, TitleShares> tables;
  for (const char right : title.rights) {
    const auto table = step.tables.find(right);
    if (table == step.tables.end() || !is_full_table(table->second)) return "E_PPM";
    tables[right] = table->second;
  }
  const auto has_stranger = [&](const auto& table) {
    return std::ranges::any_of(table.second,
                               [&](const auto& share) { return !title.applicants.contains(share.first); });
  };
  if (rules >= 3 && std::ranges::any_of(tables, has_stranger)) {
    const auto has_left = [&](const std::string& applicant) { return left.contains(applicant); };
    const auto signs = [&](const std::string& applicant) { return signs_as_executive(step, applicant); };
    if (std::ranges::any_of(title.applicants, has_left)) return "E_STATE";
    if (!std::ranges::all_of(title.applicants, signs)) return "E_POLICY";
  }
  title.status = Status::kCertified;
  title.ends_s = time_s + std::min(step.seconds, kTitleSeconds);
  title.tables.swap(tables);
  title.voucher = step.voucher;
  if (step.voucher != 0) vouchers[step.voucher] = step.on;
  return "E_OK";
}

std::string TitleModel::group(const TitleStep& step, Title& title) {
  if (is_frozen(step.on) || has_frozen_twin(title)) return "E_FROZEN";
  const bool is_over =
      title.status == Status::kCertified ? !in_force(title) : title.status > Status::kCertified;
  if (is_over) return "E_STATE";
  if (!listed.contains(step.data)) return "E_NOT_FOUND";
  if (step.data == (title.grouped == 0 ? title.data : title.grouped)) return "E_DUPLICATE";
  if (rules >= 3 && !registrars_of_titles().contains(step.author) && step.data != title.data) return "E_ROLE";
  if (title.grouped != 0) listed[title.grouped].erase(step.on);
  title.grouped = step.data == title.data ? '\0' : step.data;
  listed[step.data].insert(step.on);
  return "E_OK";
}

// --- Moves

bool TitleModel::any_has_left(const TitleShares& shares) const {
  return std::ranges::any_of(shares, [&](const auto& share) { return left.contains(share.first); });
}

std::string TitleModel::check_parties(const TitleStep& step, unsigned grade) const {
  if (left.contains(step.from) || any_has_left(step.to)) return "E_STATE";
  if (!signs_by_grade(step, step.from, grade)) return "E_POLICY";
  for (const auto& [receiver, ppm] : step.to) {
    if (!signs_by_grade(step, receiver, grade)) return "E_POLICY";
  }
  if (grade >= 5 && !signs_as_executive(step, "regulator")) return "E_GRADE_APPROVAL";
  return step.to.contains(step.from) ? "E_REF" : "E_OK";
}

std::string TitleModel::check_shares(const TitleStep& move, const Title& title) {
  const auto table = title.tables.find(move.right);
  if (table == title.tables.end() || !table->second.contains(move.from)) return "E_NO_RIGHT";
  std::uint64_t sum = 0;
  for (const auto& [receiver, ppm] : move.to) {
    if (ppm == 0) return "E_PPM";
    sum += ppm;
  }
  if (sum != move.ppm || move.ppm > table->second.at(move.from)) return "E_PPM";
  const bool to_holders = std::ranges::all_of(
      move.to, [&](const auto& receiver) { return table->second.contains(receiver.first); });
  return move.kind == Kind::kSurrender && !to_holders ? "E_REF" : "E_OK";
}

bool TitleModel::registrar_gains(const TitleStep& move, const Title& title) {
  return std::ranges::any_of(
      move.to, [&](const auto& receiver) { return are_related(title.registrar, receiver.first); });
}

void TitleModel::carry(const TitleStep& move, Title& title) {
  TitleShares& table = title.tables.at(move.right);
  for (const auto& [receiver, ppm] : move.to) table[receiver] += ppm;
  if ((table[move.from] -= move.ppm) == 0) table.erase(move.from);
  title.has_moved = true;
  for (auto& [number, request] : requests) {
    const bool by_holders = request.asked.kind == Kind::kChange || request.asked.kind == Kind::kDeregister;
    if (rules >= 3 && by_holders && request.asked.on == move.on && request.status == Waits::kAgreed)
      request.status = Waits::kEnded;
  }
}

bool TitleModel::exceeds_unreserved(const TitleStep& move, const Title& title) const {
  std::uint64_t promised = move.ppm;
  for (const auto& [number, request] : requests) {
    const TitleStep& other = request.asked;
    if (request.status == Waits::kAgreed && other.on == move.on && other.from == move.from &&
        other.right == move.right)
      promised += other.ppm;
  }
  return rules >= 3 && promised > title.tables.at(move.right).at(move.from);
}

std::string TitleModel::move(const TitleStep& step) {
  const auto found = titles.find(step.on);
  if (found == titles.end()) return "E_NOT_FOUND";
  Title& title = found->second;
  if (Outcome good = check_parties(step, title.grade); good != "E_OK") return good;
  if (!in_force(title)) return "E_STATE";
  if (Outcome good = check_shares(step, title); good != "E_OK") return good;
  if (registrar_gains(step, title)) return "E_RELATED";
  if (exceeds_unreserved(step, title)) return "E_PPM";
  if (signs_for_title(step, title.registrar, title.grade)) {
    if (Outcome held_up = check_held_up(step.on); held_up != "E_OK") return held_up;
    carry(step, title);
    return "E_OK";
  }
  const auto alike = std::ranges::count_if(requests, [&](const auto& entry) {
    const Request& other = entry.second;
    return other.status == Waits::kAgreed && other.asked.on == step.on && other.asked.from == step.from;
  });
  if (alike >= kMovesWaiting) return "E_LIMIT";
  ask(step);
  return "E_OK";
}

// --- Requests

void TitleModel::ask(const TitleStep& step) {
  requests[step.number] = {step, named_end(step), working_days_from(time_s, kAnswerDays), Waits::kAgreed};
}

// Most of any right, or everybody to give the title up.
bool TitleModel::speaks_for(const TitleStep& step, const Title& title) {
  bool any = false, all = true;
  for (const auto& [right, table] : title.tables) {
    std::uint64_t held = 0;
    for (const auto& [holder, ppm] : table) held += signs_for_title(step, holder, title.grade) ? ppm : 0;
    any = any || held > 500'000;
    all = all && held == 1'000'000;
  }
  return step.kind == Kind::kDeregister ? all : any;
}

std::string TitleModel::update(const TitleStep& step) {
  const auto found = titles.find(step.on);
  if (found == titles.end()) return "E_NOT_FOUND";
  const Title& title = found->second;
  if (!in_force(title)) return "E_STATE";
  if (!speaks_for(step, title)) return "E_NO_RIGHT";
  if (ends_firm_licence(step)) return "E_EXCLUSIVE";
  if (step.kind == Kind::kChange && step.text == title.text) return "E_DUPLICATE";
  if (step.kind == Kind::kRenew) {
    if (time_s < title.ends_s - kRenewalSeconds) return "E_TOO_SOON";
    if (step.seconds <= 0 || step.seconds > kTitleSeconds) return "E_TIME";
  }
  const bool waits = std::ranges::any_of(requests, [&](const auto& entry) {
    const Request& other = entry.second;
    return other.status == Waits::kAgreed && other.asked.on == step.on && other.asked.kind == step.kind;
  });
  if (waits) return "E_DUPLICATE";
  ask(step);
  return "E_OK";
}

std::string TitleModel::withdraw(const TitleStep& step) {
  const auto found = requests.find(step.on);
  if (found == requests.end()) return "E_NOT_FOUND";
  Request& request = found->second;
  if (request.status != Waits::kAgreed) return "E_STATE";
  const std::string& giver = request.asked.from;
  const bool may =
      signs_as_executive(step, request.asked.author) || (!giver.empty() && signs_as_executive(step, giver));
  const bool by_holder = rules >= 3 && request.asked.kind == Kind::kDeregister &&
                         holds_a_share(titles.at(request.asked.on), step.author) &&
                         signs_as_executive(step, step.author);
  if (!may && !by_holder) return "E_POLICY";
  request.status = Waits::kWithdrawn;
  return "E_OK";
}

std::string TitleModel::answer(const TitleStep& step) {
  const auto found = requests.find(step.on);
  if (found == requests.end()) return "E_NOT_FOUND";
  Request& request = found->second;
  if (request.status != Waits::kAgreed) return "E_STATE";
  const Title& title = titles.at(request.asked.on);
  if (Outcome may = check_registrar(step, title, false); may != "E_OK") return may;
  if (step.yes) {
    if (Outcome counts = count(step, request); counts != "E_OK") return counts;
  }
  request.status = step.yes ? Waits::kCounted : Waits::kRefused;
  return "E_OK";
}

std::string TitleModel::check_requesters(const TitleStep& answer, const TitleStep& asked) const {
  if (rules < 3 || (asked.kind != Kind::kChange && asked.kind != Kind::kDeregister)) return "E_OK";
  if (asked.kind == Kind::kChange && left.contains(asked.author)) return "E_STATE";
  const Title& title = titles.at(asked.on);
  TitleStep confirmation = asked;
  confirmation.signers = answer.signers;
  return !title.has_moved || holds_a_share(title, asked.author) || speaks_for(confirmation, title)
             ? "E_OK"
             : "E_NO_RIGHT";
}

std::string TitleModel::count(const TitleStep& step, const Request& request) {
  const TitleStep& asked = request.asked;
  Title& title = titles.at(asked.on);
  const bool moves = asked.kind == Kind::kTransfer || asked.kind == Kind::kSurrender;
  if (!in_force(title)) return "E_STATE";
  if (!moves && are_related(step.author, asked.author)) return "E_RELATED";
  if (asked.kind == Kind::kRenew && broken != 9) {
    title.ends_s = request.to_s;
    return "E_OK";
  }
  if (Outcome held_up = check_held_up(asked.on); held_up != "E_OK") return held_up;
  if (ends_firm_licence(asked)) return "E_EXCLUSIVE";
  if (Outcome good = check_requesters(step, asked); good != "E_OK") return good;
  if (asked.kind == Kind::kRenew) {
    title.ends_s = request.to_s;
  } else if (moves) {
    if (any_has_left(asked.to)) return "E_STATE";
    if (registrar_gains(asked, title)) return "E_RELATED";
    if (Outcome good = check_shares(asked, title); good != "E_OK") return good;
    carry(asked, title);
  } else if (asked.kind == Kind::kChange) {
    title.text = asked.text;
  } else {
    end(asked.on, Status::kCancelled);
  }
  return "E_OK";
}

// --- Objections

std::string TitleModel::object(const TitleStep& step) {
  const auto found = titles.find(step.on);
  if (found == titles.end()) return "E_NOT_FOUND";
  const Title& title = found->second;
  if (!signs_as_executive(step, step.author)) return "E_POLICY";
  if (!can_be_challenged(title)) return "E_STATE";
  if (holds_a_share(title, step.author) || title.applicants.contains(step.author)) return "E_STANDING";
  const bool is_open = std::ranges::any_of(objections, [&](const auto& entry) {
    const Objection& other = entry.second;
    return other.title == step.on && other.objector == step.author && other.status == Heard::kOpen;
  });
  if (is_open || title.heard.contains({step.author, step.text})) return "E_DUPLICATE";
  objections[step.number] = {step.on, step.author, step.text, working_days_from(time_s, kAnswerDays),
                             Heard::kOpen};
  return "E_OK";
}

std::string TitleModel::take_back(const TitleStep& step) {
  const auto found = objections.find(step.on);
  if (found == objections.end()) return "E_NOT_FOUND";
  Objection& objection = found->second;
  if (objection.status != Heard::kOpen) return "E_STATE";
  if (!signs_as_executive(step, objection.objector)) return "E_POLICY";
  objection.status = Heard::kWithdrawn;
  if (broken != 8) titles.at(objection.title).heard.insert({objection.objector, objection.ground});
  return "E_OK";
}

std::string TitleModel::resolve(const TitleStep& step) {
  const auto found = objections.find(step.on);
  if (found == objections.end()) return "E_NOT_FOUND";
  Objection& objection = found->second;
  if (objection.status != Heard::kOpen) return "E_STATE";
  const bool rejects_overdue = rules >= 3 && !step.yes && time_s >= objection.decide_by_s;
  if (!rejects_overdue && are_related(step.author, objection.objector)) return "E_RELATED";
  Title& title = titles.at(objection.title);
  if (time_s < objection.decide_by_s + (broken == 10 ? 1 : 0)) {
    if (Outcome may = check_registrar(step, title, true); may != "E_OK") return may;
  } else {
    if (step.author != "regulator") return "E_LATE";
    if (!signs_as_executive(step, step.author)) return "E_POLICY";
  }
  if (step.yes) {
    objection.status = Heard::kUpheld;
    end(objection.title, title.status == Status::kNotice ? Status::kRefused : Status::kRevoked);
  } else {
    objection.status = Heard::kRejected;
    title.heard.insert({objection.objector, objection.ground});
  }
  return "E_OK";
}

// --- Orders of the regulator

std::string TitleModel::freeze(const TitleStep& step) {
  const bool is_there = step.data != 0 ? listed.contains(step.data) : titles.contains(step.on);
  if (!is_there) return "E_NOT_FOUND";
  if (step.author != "regulator") return "E_ROLE";
  if (!signs_as_executive(step, step.author)) return "E_POLICY";
  orders[step.number] = {step.data != 0 ? 0 : step.on, step.data, false};
  if (rules >= 3 && step.data == 0) listed[titles.at(step.on).data].insert(step.on);
  return "E_OK";
}

std::string TitleModel::unfreeze(const TitleStep& step) {
  const auto found = orders.find(step.on);
  if (found == orders.end()) return "E_NOT_FOUND";
  if (step.author != "regulator") return "E_ROLE";
  if (!signs_as_executive(step, step.author)) return "E_POLICY";
  if (found->second.is_lifted) return "E_STATE";
  found->second.is_lifted = true;
  return "E_OK";
}

// --- Licences: all are for the same act, anywhere

std::string TitleModel::check_above(const TitleStep& step, const Licence& above) const {
  if (step.depth >= above.depth) return "E_NO_SUBLICENCE";
  if (step.yes && !above.is_exclusive) return "E_EXCLUSIVE";
  const bool is_within = time_s + step.later_s >= above.from_s && named_end(step) <= above.to_s;
  return is_within ? "E_OK" : "E_SCOPE_EXCEEDS";
}

// By a licence of somebody else, but for those of whoever passes this one on, or had it before.
bool TitleModel::is_kept_out(const TitleStep& step, int title) const {
  std::set<std::string> above;
  if (step.kind == Kind::kPassOn) {
    for (int next = step.on; next != 0; next = licences.at(next).above)
      above.insert(licences.at(next).licensee);
  }
  return std::ranges::any_of(licences, [&](const auto& entry) {
    const Licence& other = entry.second;
    const bool runs = other.title == title && !other.is_ended && other.to_s > time_s;
    const bool counts = runs && !above.contains(other.licensee) && other.licensee != step.licensee;
    const bool overlaps = other.from_s < named_end(step) && time_s + step.later_s < other.to_s;
    return counts && (step.yes || other.is_exclusive) && overlaps;
  });
}

// Deriving requires a chain of licences that includes every exclusive licensee.
bool TitleModel::is_excluded(const std::string& maker, int title) const {
  std::set<std::string> exclusive;
  std::vector<std::set<std::string>> chains(1);
  for (const auto& [number, licence] : licences) {
    if (licence.title != title || licence.is_ended || time_s < licence.from_s || licence.to_s <= time_s)
      continue;
    if (licence.is_exclusive) exclusive.insert(licence.licensee);
    if (licence.licensee != maker) continue;
    chains.emplace_back();
    for (int next = number; next != 0; next = licences.at(next).above)
      chains.back().insert(licences.at(next).licensee);
  }
  return std::ranges::none_of(chains,
                              [&](const auto& chain) { return std::ranges::includes(chain, exclusive); });
}

bool TitleModel::has_revoked_source(const Title& title) const {
  for (int source = title.source; source != 0; source = titles.at(source).source) {
    if (titles.at(source).status == Status::kRevoked) return true;
  }
  return false;
}

std::string TitleModel::lend(const TitleStep& step) {
  if (step.seconds <= step.later_s) return "E_TERMS";
  const bool passes_on = step.kind == Kind::kPassOn;
  Licence above;
  if (passes_on) {
    const auto found = licences.find(step.on);
    if (found == licences.end()) return "E_NOT_FOUND";
    above = found->second;
    if (above.is_ended || above.to_s <= time_s) return "E_LICENCE_INACTIVE";
  }
  const int on = passes_on ? above.title : step.on;
  const auto found = titles.find(on);
  if (found == titles.end()) return "E_NOT_FOUND";
  const Title& title = found->second;
  if (!in_force(title)) return "E_STATE";
  if (!has_letter(title.rights, 'O')) return "E_RIGHT_SOURCE";
  if (left.contains(step.licensee)) return "E_STATE";
  if (passes_on) {
    if (!signs_as_executive(step, above.licensee)) return "E_POLICY";
  } else {
    std::uint64_t held = 0;
    for (const auto& [holder, ppm] : title.tables.at('O'))
      held += signs_for_title(step, holder, title.grade) ? ppm : 0;
    if (held < (step.yes ? 1'000'000U : 500'001U)) return "E_NO_RIGHT";
    const auto has_signed = [&](const auto& share) {
      return signs_for_title(step, share.first, title.grade);
    };
    const auto lacks_recipient = [&](const auto& numbered) {
      const TitleStep& asked = numbered.second.asked;
      const auto signs = [&](const auto& share) { return signs_as_executive(step, share.first); };
      return numbered.second.status == Waits::kAgreed && asked.on == on && asked.kind == Kind::kTransfer &&
             signs_as_executive(step, asked.from) && !std::ranges::all_of(asked.to, signs);
    };
    if (rules >= 3 && step.yes && std::ranges::any_of(requests, lacks_recipient)) return "E_COSIGN";
    if (rules >= 3 && step.yes && has_letter(title.rights, 'U') &&
        !std::ranges::all_of(title.tables.at('U'), has_signed))
      return "E_NO_RIGHT";
  }
  if (!signs_for_title(step, step.licensee, title.grade)) return "E_POLICY";
  if (Outcome held_up = check_held_up(on); held_up != "E_OK") return held_up;
  if (rules >= 3 && has_revoked_source(title)) return "E_NOT_CERTIFIED";
  if (named_end(step) > title.ends_s) return "E_TERMS";
  if (passes_on) {
    if (Outcome good = check_above(step, above); good != "E_OK") return good;
  }
  if (is_kept_out(step, on)) return "E_EXCLUSIVE";
  Licence& licence = licences[step.number];
  licence.title = on;
  licence.above = passes_on ? step.on : 0;
  licence.licensor = passes_on ? above.licensee : step.author;
  licence.licensee = step.licensee;
  licence.from_s = time_s + step.later_s;
  licence.to_s = named_end(step);
  licence.is_exclusive = step.yes;
  licence.depth = step.depth;
  return "E_OK";
}

bool TitleModel::is_firm(const Licence& licence) const {
  return rules >= 4 && licence.is_exclusive && !licence.is_ended && time_s < licence.to_s &&
         !left.contains(licence.licensee);
}

bool TitleModel::ends_firm_licence(const TitleStep& request) const {
  return request.kind == Kind::kDeregister && std::ranges::any_of(licences, [&](const auto& entry) {
           return entry.second.title == request.on && is_firm(entry.second);
         });
}

std::string TitleModel::end_licence(const TitleStep& step) {
  const auto found = licences.find(step.on);
  if (found == licences.end()) return "E_NOT_FOUND";
  const Licence& licence = found->second;
  if (!signs_as_executive(step, licence.licensee)) {
    if (licence.above != 0) {
      if (!signs_as_executive(step, licence.licensor)) return "E_POLICY";
    } else {
      const Title& title = titles.at(licence.title);
      std::uint64_t held = 0;
      for (const auto& [holder, ppm] : title.tables.at('O'))
        held += signs_for_title(step, holder, title.grade) ? ppm : 0;
      if (held <= 500'000) return "E_NO_RIGHT";
    }
  }
  if (licence.is_ended || licence.to_s <= time_s) return "E_STATE";
  std::set<int> ended = {step.on};
  for (auto& [number, other] : licences) {
    if (!ended.contains(number) && !ended.contains(other.above)) continue;
    if (is_firm(other) && !signs_as_executive(step, other.licensee) && !signs_as_executive(step, "regulator"))
      return "E_POLICY";
    ended.insert(number);
  }
  for (const int number : ended) licences.at(number).is_ended = true;
  return "E_OK";
}

std::string TitleModel::leave(const TitleStep& step) {
  if (!signs(step, step.author, 'o') || !signs_as_executive(step, "exchange")) return "E_POLICY";
  if (open_items(step.author) > 0) return "E_OPEN_ITEMS";
  left.insert(step.author);
  return "E_OK";
}

}  // namespace circula::ledger::testing
