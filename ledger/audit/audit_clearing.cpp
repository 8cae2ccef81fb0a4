#include "ledger/audit/audit_clearing.h"

#include <fmt/core.h>
#include <set>

#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/clearing/clearing.h"
#include "ledger/money/position.pb.h"

namespace circula::ledger {
namespace {

// Keeps its own books, in which every move is a double entry, and compares the ledger's positions with them.
class ClearingAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    proto::Clearing body;
    if (entry.record != nullptr && entry.record->fields.type() == kRecordClearing &&
        changes_subject(entry, "position/") && body.ParseFromString(entry.record->fields.body()) &&
        body.has_move())
      follow_move(body.move());
    each_effect(entry, {"cycle/"}, [&](const SubjectKey& key, const Effect& effect) {
      if (effect.type == kEffectCycleCut) return follow_cut(key, read_effect<proto::CycleState>(effect));
      follow_report(key, effect.type, read_effect<proto::CyclePaymentReported>(effect));
    });
    each_effect(entry, {"position/"}, [&](const SubjectKey& key, const Effect& effect) {
      const auto changed = read_effect<proto::PositionChanged>(effect);
      Book& book = books_[key];
      book.stated = changed.after();
      book.stated_balance += changed.change_minor();
      touched_.insert(key);
    });
    for (const SubjectKey& key : std::exchange(touched_, {})) {
      if (!books_[key].agrees())
        faults_.push_back(fmt::format("{} does not follow from the moves and cycles", key));
    }
    for (std::string& text : std::exchange(faults_, {}))
      findings.add("I35", entry.height, std::move(text), entry.index);
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(books_, awaited_); }
  [[nodiscard]] std::string memory_name() const override { return "clearing"; }

 private:
  struct Book {
    std::int64_t position = 0, receivable = 0, payable = 0;
    proto::PositionState stated;
    std::int64_t stated_balance = 0;

    void remember(AuditMemory& memory) { memory(position, receivable, payable, stated, stated_balance); }
    [[nodiscard]] bool agrees() const {
      std::int64_t debts = 0;
      for (const proto::ClearingDebt& debt : stated.payables()) debts += debt.amount_minor();
      return stated.position_minor() == position && stated.receivable_minor() == receivable &&
             debts == payable && stated_balance == position + receivable - payable;
    }
  };

  Book& book_of(const std::string& exchange, const std::string& currency) {
    return books_[*touched_.insert(position_key(exchange, currency)).first];
  }

  template <class Payment>
  static std::string report_name(const SubjectKey& cycle, std::uint16_t effect, const Payment& payment) {
    return fmt::format("{}/{}/{}/{}/{}", cycle, effect, payment.from(), payment.to(), payment.amount_minor());
  }

  // The exchange with the largest position of this sign, or an empty string.
  [[nodiscard]] std::string largest(const std::string& currency, int sign) const {
    std::string found;
    std::int64_t most = 0;
    for (const auto& [key, book] : books_) {
      if (!key.ends_with(currency) || sign * book.position <= most) continue;
      most = sign * book.position;
      found = id_in_key(key);
    }
    return found;
  }

  void follow_move(const proto::ClearingMove& move) {
    book_of(move.from(), move.currency()).position -= move.amount_minor();
    Book& target = book_of(move.to(), move.currency());
    target.position += move.amount_minor();
    if (target.position > 0 && target.position + target.receivable > target.stated.limit_minor())
      faults_.push_back(fmt::format("{} is owed more than its clearing limit", move.to()));
  }

  void follow_cut(const SubjectKey& key, const proto::CycleState& cycle) {
    const std::string& currency = cycle.currency();
    bool follows_rule = true;
    for (const proto::CyclePayment& payment : cycle.payments()) {
      Book &debtor = book_of(payment.from(), currency), &creditor = book_of(payment.to(), currency);
      const std::int64_t amount = payment.amount_minor();
      follows_rule = follows_rule && payment.from() == largest(currency, -1) &&
                     payment.to() == largest(currency, 1) &&
                     amount == std::min(-debtor.position, creditor.position);
      debtor.position += amount;
      debtor.payable += amount;
      creditor.position -= amount;
      creditor.receivable += amount;
      awaited_.insert(report_name(key, kEffectCyclePaid, payment));
      awaited_.insert(report_name(key, kEffectCycleReceived, payment));
    }
    if (!follows_rule || !largest(currency, 1).empty())
      faults_.push_back(fmt::format("the payments of {} do not follow the netting rule", key));
  }

  void follow_report(const SubjectKey& key, std::uint16_t effect, const proto::CyclePaymentReported& report) {
    if (awaited_.erase(report_name(key, effect, report)) == 0) {
      faults_.push_back(fmt::format("{} has no outstanding payment that matches the bank's report", key));
    } else if (effect == kEffectCyclePaid) {
      book_of(report.from(), report.currency()).payable -= report.amount_minor();
    } else {
      book_of(report.to(), report.currency()).receivable -= report.amount_minor();
    }
  }

  std::map<SubjectKey, Book> books_;
  std::set<std::string> awaited_;  // reports that the banks have yet to make
  // Of the current entry.
  std::set<SubjectKey> touched_;
  std::vector<std::string> faults_;
};

}  // namespace

std::unique_ptr<AuditRule> make_clearing_rule() { return std::make_unique<ClearingAudit>(); }

}  // namespace circula::ledger
