#include "ledger/proof/receipt_file.h"

#include "crypto/try.h"
#include "ledger/proof/proof_json.h"
#include "ledger/proof/receipt_signatures.h"

namespace circula::ledger {
namespace {

namespace json = boost::json;

constexpr std::string_view kReceiptFormat = "circula-receipt-1";
constexpr std::string_view kSm2ReceiptFormat = "circula-receipt-2";

std::string write(const ReceiptFile& file) {
  const Receipt& receipt = file.receipt;
  json::array effects;
  for (const Receipt::Effect& effect : receipt.effects) {
    if (effect.withheld)
      effects.push_back(json::object{{"withheld", json_hex(effect.withheld->view())}});
    else
      effects.push_back(json::object{{"subject", effect.subject}, {"effect", json_base64(effect.effect)}});
  }
  return proof_text(json::object{
      {"format", receipt.has_sm2_signature() ? kSm2ReceiptFormat : kReceiptFormat},
      {"shows", file.shows},
      {"does_not_show", file.does_not_show},
      {"outcome", {{"number", json_number(receipt.outcome)}, {"name", receipt.outcome_name}}},
      {"entry", json_base64(receipt.entry)},
      {"record", json_base64(receipt.record)},
      {"effects", std::move(effects)},
      {"envelope", signatures_json(receipt)},
      {"tlog_proof", receipt.proof.format()},
  });
}

}  // namespace

std::string write_receipt(const Receipt& receipt) {
  return write({receipt, receipt.shows().text(), receipt.does_not_show()});
}

Result<ReceiptFile> read_receipt(std::string_view text) {
  auto parsed = parse_proof_text(text);
  if (!parsed) return parsed.error();
  std::optional<Error> fault;
  ProofFields fields(*parsed, "", fault);
  const std::string format = fields.text("format");
  const bool is_sm2 = format == kSm2ReceiptFormat;
  if (!fault && !is_sm2 && format != kReceiptFormat) {
    return error(Code::E_PROOF, UserMessage("unsupported receipt format: expected {}", kReceiptFormat));
  }
  ReceiptFile file;
  Receipt& receipt = file.receipt;
  file.shows = fields.text("shows");
  file.does_not_show = fields.text("does_not_show");
  ProofFields outcome = fields.object("outcome");
  receipt.outcome = static_cast<std::uint16_t>(outcome.number("number"));
  receipt.outcome_name = outcome.text("name");
  receipt.entry = fields.base64("entry");
  receipt.record = fields.base64("record");
  for (ProofFields& effect : fields.objects("effects")) {
    if (effect.has("withheld"))
      receipt.effects.push_back({{}, {}, effect.hex<Digest>("withheld")});
    else
      receipt.effects.push_back({effect.text("subject"), effect.base64("effect"), std::nullopt});
  }
  CIRCULA_TRY(read_signatures(fields.object("envelope"), is_sm2, receipt));
  auto proof = crypto::TlogProof::parse(fields.text("tlog_proof"));
  if (fault) return *fault;
  if (!proof) return error(Code::E_PROOF, proof.error().detail);
  receipt.proof = std::move(*proof);
  if (!receipt.proof.extra.empty())
    return error(Code::E_PROOF, "a receipt's proof must not contain extra data");
  // Numbers that do not fit are cut above; the comparison finds them, and whatever else was not read.
  if (auto same = check_proof_text(text, write(file)); !same) return same.error();
  return file;
}

}  // namespace circula::ledger
