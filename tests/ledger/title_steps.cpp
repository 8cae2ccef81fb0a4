#include "tests/ledger/title_steps.h"

#include <algorithm>
#include <array>
#include <random>

namespace circula::ledger::testing {
namespace {

// Chooses by what the model says is there: mostly what can succeed.
class TitleDraw {
  using Kind = TitleStep::Kind;
  using Status = TitleModel::Status;
  static constexpr std::int64_t kDay = TitleModel::kDaySeconds;

 public:
  TitleDraw(std::uint64_t seed, TitleModel model) : random_(seed), model_(std::move(model)) {}

  std::vector<TitleStep> draw(int records) {
    while (records > 0) {
      if (!steps_.empty() && steps_.back().kind != Kind::kWait && chance(60)) pass(wait());
      // What was said a moment ago does not hold twice.
      const bool again = !steps_.empty() && steps_.back().kind != Kind::kWait && chance(8);
      TitleStep step = again ? steps_.back() : next();
      if (step.kind == Kind::kWait) continue;
      add(std::move(step));
      --records;
    }
    return std::move(steps_);
  }

 private:
  std::uint64_t below(std::uint64_t bound) { return random_() % bound; }
  bool chance(unsigned percent) { return below(100) < percent; }
  std::int64_t days(std::uint64_t least, std::uint64_t most) {
    return static_cast<std::int64_t>(least + below(most - least + 1)) * kDay;
  }
  template <class List>
  auto any_of(const List& list) {
    return *std::next(std::begin(list), static_cast<std::ptrdiff_t>(below(std::size(list))));
  }
  // The number of one of these that fits, seldom of one that does not, or 0.
  template <class Things, class Fits>
  int some(const Things& things, Fits fits) {
    std::vector<int> good;
    const bool all = chance(5);
    for (const auto& [number, thing] : things) {
      if (all || fits(thing)) good.push_back(number);
    }
    return good.empty() ? 0 : any_of(good);
  }
  std::string trader() { return any_of(std::array{"provider", "vendor-b", "broker", "merchant"}); }
  std::string stranger() { return any_of(std::array{"buyer", "department", "merchant", "broker"}); }

  void add(TitleStep step) {
    step.number = static_cast<int>(steps_.size()) + 1;
    if (step.kind == Kind::kWait) {
      model_.begin_block(model_.time_s + step.seconds);
    } else {
      const bool has_signed =
          std::ranges::any_of(step.signers, [&](const auto& signer) { return signer.first == step.author; });
      if (!has_signed) step.signers.insert({step.author, 'f'});
      (void)model_.apply(step);
    }
    steps_.push_back(std::move(step));
  }

  void sign(TitleStep& step, const std::string& who, unsigned grade) {
    if (chance(1)) return;
    step.signers.insert({who, 'c'});
    if (grade >= 5 && !chance(2)) step.signers.insert({who, 'o'});
  }
  void sign_as_executive(TitleStep& step, const std::string& who, unsigned grade) {
    grade < 5 && chance(50) ? (void)step.signers.insert({who, 'o'}) : sign(step, who, grade);
  }

  // --- Time

  std::vector<std::int64_t> deadlines() {
    std::vector<std::int64_t> times;
    for (const auto& [number, title] : model_.titles) {
      if (title.status == Status::kNotice) times.push_back(title.notice_ends_s);
      if (title.status != Status::kCertified || title.lapsed) continue;
      times.push_back(title.ends_s);
      times.push_back(title.ends_s - TitleModel::kRenewalSeconds);
    }
    for (const auto& [number, request] : model_.requests) {
      if (request.status == TitleModel::Waits::kAgreed) times.push_back(request.answer_by_s);
    }
    for (const auto& [number, objection] : model_.objections) {
      if (objection.status == TitleModel::Heard::kOpen) times.push_back(objection.decide_by_s);
    }
    std::erase_if(times, [&](std::int64_t time_s) { return time_s <= model_.time_s; });
    std::ranges::sort(times);
    return times;
  }

  // A scripted clock moves at most 40 days in a block.
  void pass(TitleStep wait) {
    constexpr std::int64_t kMost = 40 * kDay;
    for (; wait.seconds > kMost; wait.seconds -= kMost) {
      TitleStep part, tick;
      part.seconds = kMost;
      add(std::move(part));
      tick.kind = Kind::kTick;
      tick.author = "exchange";
      tick.signers = {{"exchange", 'o'}};
      add(std::move(tick));
    }
    add(std::move(wait));
  }

  TitleStep wait() {
    TitleStep step;
    std::vector<std::int64_t> times = deadlines();
    // Years are many blocks.
    if (!chance(5)) {
      std::erase_if(times, [&](std::int64_t time_s) { return time_s > model_.time_s + 400 * kDay; });
    }
    if (!times.empty() && chance(45)) {
      const std::int64_t until_s = chance(75) ? times.front() : any_of(times);
      step.seconds = until_s - model_.time_s - (chance(20) ? 1 : 0);
    } else if (chance(50)) {
      step.seconds = chance(60) ? static_cast<std::int64_t>(below(7'200)) : days(1, chance(85) ? 20 : 200);
    }
    return step;
  }

  // --- Records

  TitleStep next() {
    const auto live = std::ranges::count_if(model_.titles, [](const auto& entry) {
      return entry.second.status <= Status::kCertified && !entry.second.lapsed;
    });
    if (live < 2 ? chance(50) : chance(4)) return application();
    if (chance(1)) return departure();
    if (chance(2)) return adoption();
    if (chance(3)) return clock();
    if (chance(3)) return note();
    const std::uint64_t kind = below(100);
    if (kind < 20) return decision();
    if (kind < 46) return move();
    if (kind < 58) return answer();
    if (kind < 68) return update();
    if (kind < 71) return withdrawal();
    if (kind < 75) return objection();
    if (kind < 82) return resolution();
    if (kind < 84) return freeze();
    if (kind < 89) return unfreeze();
    if (kind < 91) return grouping();
    if (kind < 98) return licence();
    return end_of_licence();
  }

  int title_in_force() {
    return some(model_.titles, [this](const TitleModel::Title& title) { return model_.in_force(title); });
  }
  TitleModel::Title state_of(int title) {
    const auto found = model_.titles.find(title);
    return found == model_.titles.end() ? TitleModel::Title() : found->second;
  }

  TitleStep application() {
    using Basis = TitleStep::Basis;
    TitleStep step;
    step.kind = Kind::kApply;
    step.author = trader();
    step.applicants = {step.author};
    step.data = any_of(std::string("aab"));
    step.rights = any_of(std::array{"HUO", "HUO", "HUO", "HU", "H", "O"});
    step.grade = chance(15) ? 5 : 2;
    if (chance(60)) {
      step.version = 2;
      while (chance(30)) step.applicants.insert(trader());
      if (chance(1)) step.applicants.erase(step.author);
      if (step.applicants.empty()) step.applicants.insert("buyer");
      step.basis = chance(70)   ? Basis::kOwn
                   : chance(50) ? Basis::kPublished
                   : chance(80) ? Basis::kFused
                                : Basis::kEntrusted;
      step.replaces_nothing = chance(70);
      if (step.basis == Basis::kFused && chance(70)) step.partners = {"department"};
    }
    if (chance(20)) step.source = title_in_force();
    if (step.source != 0 && chance(80)) step.grade = std::max(step.grade, state_of(step.source).grade);
    for (const std::string& applicant : step.applicants) sign(step, applicant, step.grade);
    for (const std::string& partner : step.partners) sign_as_executive(step, partner, 2);
    return step;
  }

  std::string registrar_of(const TitleModel::Title& title) {
    if (!title.registrar.empty() && !chance(3)) return title.registrar;
    return chance(75) ? "registrar" : chance(80) ? "registrar-2" : chance(50) ? "registrar-3" : trader();
  }

  // Seldom somebody that the registrar is related to.
  std::string holder_beside(const std::string& registrar) {
    std::string holder = trader();
    if (TitleModel::are_related(registrar, holder) && !chance(3)) holder = "broker";
    return holder;
  }

  TitleShares whole_table(const std::string& registrar) {
    TitleShares table;
    std::uint32_t left = 1'000'000;
    for (std::uint64_t more = below(3); more > 0; --more) {
      const std::uint32_t part = left / static_cast<std::uint32_t>(2 + below(3));
      table[holder_beside(registrar)] += part;
      left -= part;
    }
    table[holder_beside(registrar)] += chance(2) ? left - 1 : left;
    return table;
  }

  TitleStep decision() {
    TitleStep step;
    step.on = some(model_.titles, [this](const TitleModel::Title& title) {
      return title.status == Status::kApplied ||
             (title.status == Status::kNotice && model_.time_s >= title.notice_ends_s);
    });
    if (step.on == 0 && chance(6))
      step.on = some(model_.titles, [](const TitleModel::Title&) { return true; });
    if (step.on == 0) return {};
    const TitleModel::Title title = state_of(step.on);
    const bool is_certified = title.status >= Status::kCertified;
    step.kind = title.status == Status::kApplied  ? Kind::kNotice
                : title.status == Status::kNotice ? Kind::kIssue
                : chance(25)                      ? Kind::kRevoke
                                                  : Kind::kIssue;
    if (!is_certified && chance(5)) step.kind = Kind::kRefuse;
    if (chance(3)) step.kind = any_of(std::array{Kind::kNotice, Kind::kIssue, Kind::kRefuse, Kind::kRevoke});
    step.author = registrar_of(title);
    sign_as_executive(step, step.author, title.grade);
    step.version = chance(60) ? 2 : 1;
    step.has_reason = step.version == 2 && chance(60);
    if (step.kind == Kind::kIssue && step.version == 2 && chance(30))
      step.voucher = 1 + static_cast<int>(below(3));
    if (step.kind != Kind::kIssue) return step;
    for (const char right : title.rights) step.tables[right] = whole_table(step.author);
    for (const std::string& applicant : title.applicants) {
      if (model_.rules >= 3 && !model_.left.contains(applicant) && chance(95))
        step.signers.emplace(applicant, 'o');
    }
    if (chance(2)) step.tables[any_of(std::string("HUO"))] = whole_table(step.author);
    step.seconds = chance(25)   ? days(5, 60)
                   : chance(60) ? days(180, 400)
                   : chance(80) ? TitleModel::kTitleSeconds
                   : chance(70) ? TitleModel::kTitleSeconds + 1
                                : 0;
    return step;
  }

  TitleStep move() {
    TitleStep step;
    step.kind = chance(15) ? Kind::kSurrender : Kind::kTransfer;
    step.on = title_in_force();
    const TitleModel::Title title = state_of(step.on);
    if (title.tables.empty()) return {};
    const auto [right, table] = any_of(title.tables);
    step.right = chance(2) ? any_of(std::string("HUO")) : right;
    const auto [holder, held] = any_of(table);
    step.from = chance(3) ? trader() : holder;
    step.ppm = chance(30) ? held : 1 + static_cast<std::uint32_t>(below(held + (chance(5) ? 10 : 0)));
    std::uint32_t left = step.ppm;
    for (std::uint64_t more = below(2); more > 0 && left > 1; --more) {
      step.to[step.kind == Kind::kSurrender ? any_of(table).first : trader()] += left / 2;
      left -= left / 2;
    }
    step.to[step.kind == Kind::kSurrender && !chance(5) ? any_of(table).first : trader()] += left;
    if (step.to.contains(step.from) && !chance(5)) {
      step.to.erase(step.from);
      step.ppm = 0;
      for (const auto& [receiver, ppm] : step.to) step.ppm += ppm;
      if (step.to.empty()) return {};
    }
    if (chance(2)) ++step.ppm;
    sign(step, step.from, title.grade);
    for (const auto& [receiver, ppm] : step.to) sign(step, receiver, title.grade);
    if (title.grade >= 5 && !chance(5)) step.signers.insert({"regulator", 'o'});
    if (chance(50)) sign_as_executive(step, title.registrar, title.grade);
    step.author = chance(95) ? step.from : chance(50) ? "merchant" : "exchange";
    return step;
  }

  TitleStep update() {
    TitleStep step;
    step.on = title_in_force();
    if (step.on == 0 && !chance(2)) return {};
    const TitleModel::Title title = state_of(step.on);
    const bool ends_soon = title.ends_s - model_.time_s <= TitleModel::kRenewalSeconds;
    step.kind = ends_soon && chance(70) ? Kind::kRenew : chance(60) ? Kind::kChange : Kind::kDeregister;
    if (chance(10)) step.kind = Kind::kRenew;
    step.text = static_cast<int>(below(4));
    step.seconds = chance(70)   ? days(10, 300)
                   : chance(80) ? TitleModel::kTitleSeconds
                   : chance(50) ? TitleModel::kTitleSeconds + 1
                                : 0;
    std::set<std::string> holders;
    for (const auto& [right, table] : title.tables) {
      for (const auto& [holder, ppm] : table) holders.insert(holder);
    }
    for (const std::string& holder : holders) {
      if (step.kind == Kind::kDeregister || chance(80)) sign_as_executive(step, holder, title.grade);
    }
    step.author = holders.empty() || chance(4) ? trader() : any_of(holders);
    return step;
  }

  int waiting_request() {
    return some(model_.requests, [](const TitleModel::Request& request) {
      return request.status == TitleModel::Waits::kAgreed;
    });
  }
  int open_objection() {
    return some(model_.objections, [](const TitleModel::Objection& objection) {
      return objection.status == TitleModel::Heard::kOpen;
    });
  }

  TitleStep withdrawal() {
    TitleStep step;
    const bool of_request = chance(50);
    step.kind = of_request ? Kind::kWithdraw : Kind::kTakeBack;
    step.on = of_request ? waiting_request() : open_objection();
    if (step.on == 0) return {};
    const auto request = model_.requests.find(step.on);
    const auto objection = model_.objections.find(step.on);
    step.author = chance(5)    ? trader()
                  : of_request ? request->second.asked.author
                               : objection->second.objector;
    sign_as_executive(step, step.author, 2);
    return step;
  }

  TitleStep answer() {
    TitleStep step;
    step.kind = Kind::kAnswer;
    step.on = waiting_request();
    if (step.on == 0) return {};
    const TitleModel::Title title = state_of(model_.requests.at(step.on).asked.on);
    step.author = registrar_of(title);
    step.yes = chance(85);
    sign_as_executive(step, step.author, title.grade);
    return step;
  }

  TitleStep objection() {
    TitleStep step;
    step.kind = Kind::kObject;
    step.on = some(model_.titles,
                   [this](const TitleModel::Title& title) { return model_.can_be_challenged(title); });
    if (step.on == 0 && !chance(2)) return {};
    step.author = stranger();
    step.text = 1 + static_cast<int>(below(2));
    // Independent draws would rarely repeat an objection that was withdrawn or rejected.
    const int earlier = some(model_.objections, [](const TitleModel::Objection& objection) {
      return objection.status != TitleModel::Heard::kOpen;
    });
    if (earlier != 0 && chance(50)) {
      const TitleModel::Objection& repeated = model_.objections.at(earlier);
      step.on = repeated.title;
      step.author = repeated.objector;
      step.text = repeated.ground;
    }
    sign_as_executive(step, step.author, 2);
    return step;
  }

  TitleStep resolution() {
    TitleStep step;
    step.kind = Kind::kResolve;
    step.on = open_objection();
    if (step.on == 0) return {};
    const TitleModel::Objection objection = model_.objections.at(step.on);
    const TitleModel::Title title = state_of(objection.title);
    const bool is_late = model_.time_s >= objection.decide_by_s;
    step.author = is_late != chance(4) ? "regulator" : registrar_of(title);
    step.yes = chance(25);
    sign_as_executive(step, step.author, title.grade);
    return step;
  }

  TitleStep freeze() {
    TitleStep step;
    step.kind = Kind::kFreeze;
    if (chance(40)) {
      step.data = any_of(std::string("aab"));
    } else {
      step.on = some(model_.titles, [](const TitleModel::Title&) { return true; });
    }
    step.author = chance(95) ? "regulator" : "auditor";
    sign_as_executive(step, step.author, 2);
    return step;
  }

  TitleStep unfreeze() {
    TitleStep step;
    step.kind = Kind::kUnfreeze;
    step.on = some(model_.orders, [](const TitleModel::Order& order) { return !order.is_lifted; });
    if (step.on == 0) return {};
    step.author = chance(95) ? "regulator" : "auditor";
    sign_as_executive(step, step.author, 2);
    return step;
  }

  TitleStep grouping() {
    TitleStep step;
    step.kind = Kind::kGroup;
    step.on = some(model_.titles,
                   [](const TitleModel::Title& title) { return title.status <= Status::kCertified; });
    if (step.on == 0 && !chance(2)) return {};
    const TitleModel::Title title = state_of(step.on);
    step.data = title.grouped != 0 || title.data == 'b' ? 'a' : 'b';
    if (chance(10)) step.data = any_of(std::string("abc"));
    step.author = registrar_of(title);
    sign_as_executive(step, step.author, title.grade);
    return step;
  }

  int title_to_lend() {
    return some(model_.titles, [this](const TitleModel::Title& title) {
      return model_.in_force(title) && title.tables.contains('O');
    });
  }

  TitleStep licence() {
    TitleStep step;
    const int above = some(model_.licences, [this](const TitleModel::Licence& licence) {
      return licence.depth > 0 && !licence.is_ended && licence.to_s > model_.time_s;
    });
    step.kind = above != 0 && chance(70) ? Kind::kPassOn : Kind::kLend;
    step.on = step.kind == Kind::kPassOn ? above : title_to_lend();
    if (step.on == 0 && !chance(2)) return {};
    const auto from = model_.licences.find(above);
    const TitleModel::Title title = state_of(step.kind == Kind::kPassOn ? from->second.title : step.on);
    step.licensee = any_of(std::array{"buyer", "department", "broker"});
    step.depth = static_cast<unsigned>(below(4));
    step.yes = chance(20);
    const bool is_within = step.kind == Kind::kPassOn && from->second.depth > 0 && chance(80);
    step.later_s = chance(70) ? 0 : days(1, 30);
    step.seconds = step.later_s + days(1, 60);
    if (is_within) {
      step.later_s = std::max<std::int64_t>(from->second.from_s - model_.time_s, 0);
      step.seconds = from->second.to_s - model_.time_s;
      step.depth = from->second.depth - 1;
      step.yes = step.yes && from->second.is_exclusive;
    }
    sign_as_executive(step, step.licensee, title.grade);
    if (step.kind == Kind::kPassOn) {
      step.author = chance(95) ? from->second.licensee : trader();
      sign_as_executive(step, step.author, 2);
      return step;
    }
    step.author = trader();
    const auto table = title.tables.find('O');
    if (table == title.tables.end()) return step;
    step.author = table->second.begin()->first;
    for (const auto& [holder, ppm] : table->second) {
      if (chance(95)) sign_as_executive(step, holder, title.grade);
    }
    return step;
  }

  TitleStep end_of_licence() {
    TitleStep step;
    step.kind = Kind::kEndLicence;
    step.on = some(model_.licences, [this](const TitleModel::Licence& licence) {
      return !licence.is_ended && licence.to_s > model_.time_s;
    });
    if (step.on == 0) return {};
    const TitleModel::Licence licence = model_.licences.at(step.on);
    step.author = chance(40) ? licence.licensee : licence.licensor;
    sign_as_executive(step, step.author, state_of(licence.title).grade);
    return step;
  }

  TitleStep clock() {
    TitleStep step;
    step.kind = chance(50) ? Kind::kAccept : Kind::kExtend;
    step.on =
        some(model_.titles, [](const TitleModel::Title& title) { return title.status == Status::kApplied; });
    if (step.on == 0) return {};
    const TitleModel::Title title = state_of(step.on);
    step.author = registrar_of(title);
    sign_as_executive(step, step.author, title.grade);
    return step;
  }

  TitleStep note() {
    TitleStep step;
    step.kind = Kind::kNote;
    step.on = title_in_force();
    if (step.on == 0) return {};
    const TitleModel::Title title = state_of(step.on);
    step.author = registrar_of(title);
    step.voucher = static_cast<int>(below(4));
    sign_as_executive(step, step.author, title.grade);
    return step;
  }

  TitleStep adoption() {
    TitleStep step;
    step.kind = Kind::kAdopt;
    step.author = chance(60) ? "exchange" : chance(90) ? "registrar-2" : "buyer";
    step.applicants = {holder_beside(step.author)};
    step.data = any_of(std::string("aab"));
    step.grade = chance(15) ? 5 : 2;
    step.voucher = static_cast<int>(chance(3) ? 0 : 1 + below(3));
    for (const char right : std::string(any_of(std::array{"HUO", "HU", "O"})))
      step.tables[right] = whole_table(step.author);
    step.seconds = chance(95) ? days(10, 400) : chance(50) ? TitleModel::kTitleSeconds + 1 : 0;
    sign_as_executive(step, step.author, step.grade);
    if (model_.rules < 3) return step;
    sign(step, *step.applicants.begin(), step.grade);
    for (const auto& [right, table] : step.tables) {
      for (const auto& [holder, ppm] : table) sign(step, holder, step.grade);
    }
    return step;
  }

  TitleStep departure() {
    TitleStep step;
    step.kind = Kind::kLeave;
    step.author = chance(50) ? trader() : stranger();
    step.signers = {{step.author, 'o'}, {"exchange", chance(98) ? 'o' : 'f'}};
    return step;
  }

  std::mt19937_64 random_;
  TitleModel model_;
  std::vector<TitleStep> steps_;
};

std::string shares_text(const TitleShares& shares) {
  std::string text;
  for (const auto& [holder, ppm] : shares) text += " " + holder + "=" + std::to_string(ppm);
  return text;
}

}  // namespace

std::vector<TitleStep> random_title_steps(std::uint64_t seed, TitleModel model, int records) {
  return TitleDraw(seed, std::move(model)).draw(records);
}

std::string kind_of(const TitleStep& step) {
  static constexpr const char* kNames[] = {
      "wait",   "apply",      "accept",   "extend",  "notice",      "issue",     "refuse",
      "revoke", "group",      "note",     "adopt",   "transfer",    "surrender", "change",
      "renew",  "deregister", "withdraw", "answer",  "object",      "take back", "resolve",
      "freeze", "unfreeze",   "lend",     "pass on", "end licence", "leave",     "tick"};
  return kNames[static_cast<std::size_t>(step.kind)];
}

std::string describe(const TitleStep& step) {
  using Kind = TitleStep::Kind;
  std::string text = std::to_string(step.number) + ". " + kind_of(step);
  if (step.kind == Kind::kWait) return text + " " + std::to_string(step.seconds) + " s";
  if (step.on != 0) text += " #" + std::to_string(step.on);
  if (step.data != 0) text += std::string(" data ") + step.data;
  switch (step.kind) {
    case Kind::kApply:
      text += " version " + std::to_string(step.version) + " rights " + step.rights + " grade " +
              std::to_string(step.grade) + " for";
      for (const std::string& applicant : step.applicants) text += " " + applicant;
      if (step.source != 0) text += " derived from #" + std::to_string(step.source);
      break;
    case Kind::kIssue:
    case Kind::kAdopt:
      text += " version " + std::to_string(step.version) + " for " + std::to_string(step.seconds) + " s";
      for (const auto& [right, table] : step.tables) text += std::string("; ") + right + shares_text(table);
      break;
    case Kind::kTransfer:
    case Kind::kSurrender:
      text += std::string(" ") + step.right + " " + std::to_string(step.ppm) + " from " + step.from + " to" +
              shares_text(step.to);
      break;
    case Kind::kRenew:
    case Kind::kLend:
    case Kind::kPassOn:
      text += " " + step.licensee + " for " + std::to_string(step.seconds) + " s, depth " +
              std::to_string(step.depth);
      break;
    case Kind::kChange:
    case Kind::kObject:
      text += " text " + std::to_string(step.text);
      break;
    default:
      break;
  }
  if (step.voucher != 0) text += ", voucher " + std::to_string(step.voucher);
  if (step.has_reason) text += ", with a reason";
  if (step.yes) text += ", yes";
  text += "; by " + step.author + ", signed";
  for (const auto& [who, usage] : step.signers) text += " " + who + "." + usage;
  return text;
}

}  // namespace circula::ledger::testing
