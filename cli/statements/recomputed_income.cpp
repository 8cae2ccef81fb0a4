#include "cli/statements/recomputed_income.h"

#include "cli/statements/proven_sales.h"
#include "client/proofs/proven_fields.h"
#include "crypto/encoding.h"
#include "ledger/format/subject.h"
#include "ledger/proof/statement.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

// An organisation's income from one sale, by log index.
using SaleIncome = std::map<std::uint64_t, proto::IncomeBooked>;

class Recomputation {
 public:
  Recomputation(NodeClient& client, const crypto::Policy& policy, std::string oid)
      : client_(client), policy_(policy), oid_(std::move(oid)) {}

  Result<void> check_sale(const ProvenSale& sale, SaleIncome income) {
    for (const auto& [agreement, version] : ledger::versions_needed(sale.event)) {
      CIRCULA_TRY(gather(agreement, version));
    }
    for (const auto& [entry, booked] : income) done_.lines += static_cast<std::size_t>(booked.lines_size());
    done_.partial_sales += sale.event.own_products.empty() ? 0 : 1;
    if (const auto settled = income.extract(sale.entry)) {
      CIRCULA_TRY(const auto distribution, ledger::recompute(sale.event, gathered_));
      CIRCULA_TRY(ledger::check_income(distribution, oid_, settled.mapped()));
    }
    std::vector<std::int64_t> amounts_minor;
    std::map<std::size_t, proto::IncomeBooked> refunded;
    for (const auto& [number, refund] : sale.refunds) {
      if (auto booked = income.extract(refund.entry))
        refunded[amounts_minor.size()] = std::move(booked.mapped());
      amounts_minor.push_back(refund.amount_minor);
    }
    if (refunded.empty()) return {};
    return ledger::check_refunds(sale.event, gathered_, amounts_minor, oid_, refunded);
  }

  Result<void> check_close(const proto::IncomeBooked& booked) {
    for (const proto::IncomeLine& line : booked.lines()) {
      if (line.agreement().size() != ledger::ShortId::kSize)
        return error(Code::E_PROOF, "an income line has no agreement id");
      CIRCULA_TRY(gather(ledger::ShortId::from(crypto::as_bytes(line.agreement())), line.version()));
    }
    done_.lines += static_cast<std::size_t>(booked.lines_size());
    return ledger::check_top_ups(gathered_, oid_, booked);
  }

  [[nodiscard]] const Recomputed& done() const { return done_; }

 private:
  template <class Fields>
  Result<Fields> proven(const ledger::SubjectKey& key) {
    CIRCULA_TRY(const auto answer, proven_answer(client_, key, ledger::AskState{}, policy_));
    CIRCULA_TRY(auto fields, connector::fields_in<Fields>(answer));
    if (!fields) return error(Code::E_PROOF, UserMessage("{} does not exist", key));
    return std::move(*fields);
  }

  // Each subject is requested once.
  Result<void> gather(const ledger::ShortId& agreement, std::uint32_t version) {
    if (gathered_.versions.contains({agreement, version})) return {};
    const ledger::SubjectKey key = "agreement/" + crypto::to_hex(agreement.view());
    if (!gathered_.states.contains(agreement)) {
      CIRCULA_TRY(gathered_.states[agreement], proven<proto::AgreementState>(key));
    }
    CIRCULA_TRY(auto state, proven<proto::AgreementVersionState>(key + "/" + std::to_string(version)));
    if (!state.has_terms()) {
      CIRCULA_TRY(state, proven<proto::AgreementVersionState>(ledger::terms_key(agreement, version)));
    }
    gathered_.versions[{agreement, version}] = state.terms();
    return {};
  }

  NodeClient& client_;
  const crypto::Policy& policy_;
  std::string oid_;
  ledger::GatheredAgreements gathered_;
  Recomputed done_;
};

}  // namespace

Result<Recomputed> recompute_income(NodeClient& client, const ProvenStatement& statement,
                                    const crypto::Policy& policy,
                                    const std::function<void(std::size_t)>& progress) {
  CIRCULA_TRY(auto made, ledger::make_income_statement(statement.proven.in_period(), 0, UINT64_MAX));
  Recomputation recomputation(client, policy, statement.sheet.owner);
  std::map<ledger::ShortId, SaleIncome> incomes;
  SaleEntries entries;
  for (auto& entry : made.entries) {
    if (entry.booked.cause() == proto::INCOME_CAUSE_PERIOD_CLOSE) {
      CIRCULA_TRY(recomputation.check_close(entry.booked));
      continue;
    }
    if (entry.booked.event().size() != ledger::ShortId::kSize)
      return error(Code::E_PROOF, "the event contains an invalid id or number");
    const auto event = ledger::ShortId::from(crypto::as_bytes(entry.booked.event()));
    entries[entry.log_index] = event;
    incomes[event][entry.log_index] = std::move(entry.booked);
  }
  const auto check = [&](const ProvenSale& sale) -> Result<void> {
    CIRCULA_TRY(recomputation.check_sale(sale, std::move(incomes[sale.event.event])));
    if (progress) progress(recomputation.done().lines);
    return {};
  };
  CIRCULA_TRY(each_proven_sale(client, policy, entries, check));
  return recomputation.done();
}

}  // namespace circula::cli
