// `circula bill-run`: an exchange settles all accepted bills of a month's metered contracts.
#include <boost/json.hpp>
#include <filesystem>

#include "cli/metering/batch_command.h"
#include "client/files/data_digest_file.h"
#include "client/nodes/responses.h"
#include "client/text/amount.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/trade/settlement.pb.h"

namespace circula::cli {
namespace {

constexpr std::uint32_t kSettleBillRecord = 23;

// One file for all contracts, or a directory with a file for each.
struct Invoices {
  std::optional<Digest> common;
  std::multimap<std::string, std::string> by_contract;

  [[nodiscard]] Result<Digest> of(const std::string& contract) const {
    if (common) return *common;
    if (by_contract.count(contract) == 1) return plain_digest(by_contract.find(contract)->second);
    return error(Code::E_FILE,
                 UserMessage("--invoices must contain exactly one file named like {}.pdf", contract));
  }
};

Result<Invoices> find_invoices(const std::string& path) {
  Invoices invoices;
  std::error_code no_directory;
  for (const auto& file : std::filesystem::directory_iterator(path, no_directory))
    invoices.by_contract.emplace(file.path().stem(), file.path());
  if (no_directory) {
    CIRCULA_TRY(invoices.common, plain_digest(path));
  }
  return invoices;
}

Result<ContractStep> settling_step(const MeteredContract& contract, api::Task task,
                                   const Invoices& invoices) {
  CIRCULA_TRY(const auto id, ledger::parse_object_id(ledger::ObjectKind::kContract, contract.id));
  CIRCULA_TRY(const auto amount, task.bill_minor());
  ContractStep step{contract,
                    amount_text(amount, contract.currency),
                    {{"amount_minor", std::to_string(amount)}, {"currency", contract.currency}}};
  const auto invoice = invoices.of(contract.id);
  if (!invoice) {
    step.refusal = invoice.error();
    return step;
  }
  ledger::proto::Settle body;
  body.set_contract(std::string(id.text()));
  body.set_milestone(contract.milestone);
  body.set_amount_minor(amount);
  body.mutable_invoice()->set_suite(1);
  body.mutable_invoice()->set_digest(std::string(invoice->text()));
  step.bodies = {ledger::serialise_canonical(body)};
  step.is_due = !task.has_blocked();
  return step;
}

const boost::json::object* settling_task(const MeteredContract& contract,
                                         const boost::json::object& subject) {
  for (const api::Task task : array_at(subject, "tasks")) {
    if (task.action().starts_with("settle") && task.milestone() == contract.milestone) return &task.json();
  }
  return nullptr;
}

Result<int> settle_bills(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto invoices, find_invoices(arguments.text("invoices")));
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home);
  CIRCULA_TRY(const auto month, billing_month(names, arguments.text("month", "last")));
  CIRCULA_TRY(client.open_session());
  ContractBatch batch{{kSettleBillRecord, 1, {}, {"finance"}},
                      "bill-run",
                      tr("Accepted bills for {} that you can settle:\n", ledger::month_key(month.from)),
                      {{"month", ledger::month_key(month.from)}},
                      tr("Settle these bills?")};
  const auto add_step = [&](const MeteredContract& contract,
                            const boost::json::object& subject) -> Result<void> {
    if (const boost::json::object* task = settling_task(contract, subject)) {
      CIRCULA_TRY(batch.steps.emplace_back(), settling_step(contract, *task, invoices));
    }
    return {};
  };
  CIRCULA_TRY(each_metered_contract(client, "/v1/tasks?kind=contract&limit=1000&for=" + home.settings.oid,
                                    month, add_step));
  return run_contract_batch(shell, names, arguments, std::move(batch));
}

constexpr Option kBillRunOptions[] = {
    {"--invoices", "PATH", "Use this directory of invoices named by contract id, or one file for all bills",
     Take::kValue, true},
    {"--month", "MONTH", "Settle this month: 2026-03, this or last (default: last)"},
    kBatchDryRun,
    kBatchKey,
    kBatchSigner,
};
const Command kBillRunCommands[] = {
    {"bill-run", "Settle a month's accepted bills for metered use", kBillRunOptions, &settle_bills,
     "--month 2026-03 --invoices invoices",
     "Exits with 4 if a contract was refused. The others are submitted, and it is safe to run the command "
     "again."},
};

}  // namespace

std::span<const Command> bill_run_commands() { return kBillRunCommands; }

}  // namespace circula::cli
