// What the rules of titles say (records 6 to 9, 11, 12 and 33 from rules 2), on std::map and without a line of the
// ledger's code: the reference of assets/title_property_test.cpp. Organisations go by their names, and what a step
// makes by the number of the step.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace circula::ledger::testing {

using TitleShares = std::map<std::string, std::uint32_t>;  // ppm by name

// One record, or time that passes: the records between two waits stand in one block.
struct TitleStep {
  enum class Kind {
    kWait,
    kApply,
    kAccept,
    kExtend,
    kNotice,
    kIssue,
    kRefuse,
    kRevoke,
    kGroup,
    kNote,
    kAdopt,
    kTransfer,
    kSurrender,
    kChange,
    kRenew,
    kDeregister,
    kWithdraw,  // a request
    kAnswer,
    kObject,
    kTakeBack,  // an objection
    kResolve,
    kFreeze,
    kUnfreeze,
    kLend,
    kPassOn,  // a licence
    kEndLicence,
    kLeave,  // an organisation, the ledger
    kTick    // nothing but the time
  };
  enum class Basis { kNone, kOwn, kPublished, kFused, kEntrusted };

  Kind kind = Kind::kWait;
  int number = 0;
  int on = 0;  // the step that made what this one is about
  std::string author;
  std::set<std::pair<std::string, char>> signers;  // name and usage: 'o'fficer, 'c'do, 'f'inance
  unsigned version = 1;                            // of the record, where it has two
  // Waited; that a certificate or a licence lasts; that a renewal adds.
  std::int64_t seconds = 0;
  std::int64_t later_s = 0;  // that a licence begins
  char data = 0;             // applied for, grouped with or frozen

  // Application
  std::set<std::string> applicants, partners;
  std::string rights;  // of "HUO"
  unsigned grade = 2;
  Basis basis = Basis::kNone;  // of version 1
  bool replaces_nothing = false;
  int source = 0;  // that it is derived from

  bool has_reason = false;  // to publish without a period, to issue beside others
  std::map<char, TitleShares> tables;
  int voucher = 0;  // which number of the national register, or none

  char right = 'O';  // that moves
  std::string from;
  TitleShares to;
  std::uint32_t ppm = 0;

  int text = 0;      // that is said of the data from now on; the ground of an objection
  bool yes = false;  // it counts; it is upheld; the licence is exclusive
  std::string licensee;
  unsigned depth = 0;  // how often a licence is passed on
};

class TitleModel {
 public:
  using Kind = TitleStep::Kind;
  enum class Status { kApplied, kNotice, kCertified, kRefused, kRevoked, kCancelled };
  enum class Waits { kAgreed, kCounted, kRefused, kWithdrawn, kEnded };
  enum class Heard { kOpen, kUpheld, kRejected, kWithdrawn, kEnded };
  struct Title {
    Status status = Status::kApplied;
    std::string author;  // of the application
    std::set<std::string> applicants;
    std::string rights;
    unsigned grade = 0;
    char data = 0, grouped = 0;
    std::string registrar;
    std::int64_t accept_by_s = 0, examine_by_s = 0;
    bool is_accepted = false, is_extended = false;
    std::int64_t notice_ends_s = 0;
    std::int64_t ends_s = 0;
    bool lapsed = false;
    bool has_moved = false;  // any of its shares
    std::map<char, TitleShares> tables;
    int source = 0;
    int voucher = 0;
    int text = 0;
    std::set<std::pair<std::string, int>> heard;  // objector and ground
  };
  struct Request {
    TitleStep asked;
    std::int64_t to_s = 0;  // of a renewal
    std::int64_t answer_by_s = 0;
    Waits status = Waits::kAgreed;
  };
  struct Objection {
    int title = 0;
    std::string objector;
    int ground = 0;
    std::int64_t decide_by_s = 0;
    Heard status = Heard::kOpen;
  };
  struct Order {
    int title = 0;
    char data = 0;
    bool is_lifted = false;
  };
  struct Licence {
    int title = 0, above = 0;
    std::string licensor, licensee;
    std::int64_t from_s = 0, to_s = 0;
    bool is_exclusive = false;
    unsigned depth = 0;
    bool is_ended = false;
  };

  static constexpr std::int64_t kDaySeconds = 86'400;
  static constexpr std::int64_t kTitleSeconds = 1827 * kDaySeconds;
  static constexpr std::int64_t kRenewalSeconds = 184 * kDaySeconds;

  // With one of so many rules broken, a model is found out.
  static constexpr int kMutations = 10;
  int broken = 0;

  unsigned rules = 2;
  std::int64_t time_s = 0;
  std::map<int, Title> titles;
  std::map<int, Request> requests;
  std::map<int, Objection> objections;
  std::map<int, Order> orders;
  std::map<int, Licence> licences;
  std::map<char, std::set<int>> listed;  // titles by data
  std::set<std::string> left;            // organisations
  std::map<int, int> vouchers;           // the last title by number

  // Does what was due by then.
  void begin_block(std::int64_t at_s);
  // Changes the model and says the outcome's name.
  [[nodiscard]] std::string apply(const TitleStep& step);

  // The end that an issue, a renewal or a licence names.
  [[nodiscard]] std::int64_t named_end(const TitleStep& step) const;
  [[nodiscard]] bool in_force(const Title& title) const {
    return title.status == Status::kCertified && time_s < title.ends_s;
  }
  [[nodiscard]] bool in_force(int title) const {
    const auto found = titles.find(title);
    return found != titles.end() && in_force(found->second);
  }
  [[nodiscard]] bool is_frozen(int title) const;
  [[nodiscard]] bool can_be_challenged(const Title& title) const;
  [[nodiscard]] bool has_objections(int title) const;
  [[nodiscard]] std::size_t others_in_force(int title) const;
  [[nodiscard]] int open_items(const std::string& organisation) const;
  [[nodiscard]] static bool are_related(const std::string& one, const std::string& other);

 private:
  using Outcome = std::string;
  [[nodiscard]] Outcome apply_signed(const TitleStep& step);
  [[nodiscard]] Outcome apply_for(const TitleStep& step);
  [[nodiscard]] Outcome adopt(const TitleStep& step);
  [[nodiscard]] Outcome run_clock(const TitleStep& step, Title& title) const;
  [[nodiscard]] Outcome note(const TitleStep& step, Title& title);
  [[nodiscard]] bool is_taken(int voucher, int title) const;
  [[nodiscard]] Outcome check_holders_of(const TitleStep& issue) const;
  [[nodiscard]] Outcome check_registrar(const TitleStep& step, const Title& title, bool independent) const;
  [[nodiscard]] Outcome check_held_up(int title) const;
  [[nodiscard]] Outcome decide(const TitleStep& step);
  [[nodiscard]] Outcome publish(const TitleStep& step, Title& title);
  [[nodiscard]] Outcome issue(const TitleStep& step, Title& title);
  [[nodiscard]] Outcome group(const TitleStep& step, Title& title);
  [[nodiscard]] static Outcome check_shares(const TitleStep& move, const Title& title);
  [[nodiscard]] static bool registrar_gains(const TitleStep& move, const Title& title);
  [[nodiscard]] bool any_has_left(const TitleShares& shares) const;
  [[nodiscard]] Outcome check_parties(const TitleStep& step, unsigned grade) const;
  [[nodiscard]] bool has_frozen_title(char data) const;
  [[nodiscard]] bool has_frozen_twin(const Title& title) const;
  [[nodiscard]] Outcome check_adoption(const TitleStep& step) const;
  [[nodiscard]] Outcome check_requesters(const TitleStep& answer, const TitleStep& asked) const;
  [[nodiscard]] bool exceeds_unreserved(const TitleStep& move, const Title& title) const;
  void carry(const TitleStep& move, Title& title);
  [[nodiscard]] Outcome move(const TitleStep& step);
  [[nodiscard]] bool has_revoked_source(const Title& title) const;
  [[nodiscard]] static bool speaks_for(const TitleStep& step, const Title& title);
  [[nodiscard]] Outcome update(const TitleStep& step);
  void ask(const TitleStep& step);
  [[nodiscard]] Outcome withdraw(const TitleStep& step);
  [[nodiscard]] Outcome answer(const TitleStep& step);
  [[nodiscard]] Outcome count(const TitleStep& step, const Request& request);
  [[nodiscard]] Outcome object(const TitleStep& step);
  [[nodiscard]] Outcome take_back(const TitleStep& step);
  [[nodiscard]] Outcome resolve(const TitleStep& step);
  [[nodiscard]] Outcome freeze(const TitleStep& step);
  [[nodiscard]] Outcome unfreeze(const TitleStep& step);
  [[nodiscard]] Outcome lend(const TitleStep& step);
  [[nodiscard]] Outcome check_above(const TitleStep& step, const Licence& above) const;
  [[nodiscard]] bool is_excluded(const std::string& maker, int title) const;
  [[nodiscard]] bool is_kept_out(const TitleStep& step, int title) const;
  [[nodiscard]] bool is_firm(const Licence& licence) const;
  [[nodiscard]] bool ends_firm_licence(const TitleStep& request) const;
  [[nodiscard]] Outcome end_licence(const TitleStep& step);
  [[nodiscard]] Outcome leave(const TitleStep& step);
  void end(int title, Status status);
};

}  // namespace circula::ledger::testing
