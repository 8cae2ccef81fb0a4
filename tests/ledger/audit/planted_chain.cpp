#include "tests/ledger/audit/planted_chain.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>

#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/audit/audit_directory.h"
#include "ledger/decisions/resolution.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/proof/chain_file.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/edited_book.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::ledger::testing {
namespace {

// By the record, so that the audit does the same once more.
std::map<Digest, Deed>& planted_deeds() {
  static std::map<Digest, Deed> all;
  return all;
}
// Of the next record that has none.
Deed& deed_to_come() {
  static Deed next;
  return next;
}

Result<void> carry_out_deed(Execution& execution, const proto::Resolution&) {
  planted_deeds().try_emplace(execution.record_id(), deed_to_come()).first->second(execution);
  return {};
}

constexpr RecordType kDeedRecords[] = {record_type<proto::Resolution, carry_out_deed>(37, 2, "GOVERN")};

}  // namespace

void set_next_deed(Deed deed) { deed_to_come() = std::move(deed); }
void forget_deeds() { planted_deeds().clear(); }

const Family& family_of_deeds() {
  static const Family planted = {"planted", kDeedRecords, kResolutionFamily.effects,
                                 kResolutionFamily.subjects, kResolutionFamily.due_rules};
  return planted;
}

const RuleBook& book_of_deeds() {
  static const EditedBook rules(kResolutionFamily, family_of_deeds());
  return rules.book();
}

namespace {

std::string without_names(const std::vector<AuditFinding>& findings) {
  std::string out;
  for (const AuditFinding& finding : findings) {
    out += (out.empty() ? "" : "; ") + finding.rule;
    std::istringstream words(finding.text);
    for (std::string word; words >> word;) out += " " + (word.find('/') == std::string::npos ? word : "*");
  }
  return out;
}

}  // namespace

// With the waiting periods of production it begins with rules 2 only when its clock is scripted.
PlantedChain::PlantedChain(proto::Profile profile, std::uint32_t rules)
    : TradeChain(
          Options{.clock = profile == proto::PROFILE_PRODUCTION ? proto::CLOCK_SCRIPTED : proto::CLOCK_WALL,
                  .profile = profile,
                  .rules = rules,
                  .book = &book_of_deeds()}) {}
PlantedChain::~PlantedChain() { forget_deeds(); }

void PlantedChain::plant(Deed deed, std::vector<std::string> signers) {
  set_next_deed(std::move(deed));
  proto::Resolution body;
  body.mutable_enact();
  RecordSpec record = spec("exchange", kGovern, body, std::move(signers));
  record.version = 2;
  must(record);
}

std::string PlantedChain::findings() {
  const auto whole = audit_of(*this);
  if (!whole) return whole.error().detail.text();
  const std::string found = without_names(whole->findings.kept());

  const test::ScratchDirectory scratch;
  AuditOptions options;
  options.rules = &book();
  options.keeps_end = true;
  for (const std::size_t count : {blocks().size() - 1, blocks().size()}) {
    const std::string path = scratch / "chain.export";
    const auto file = ChainFileWriter::create(path, genesis_file(), "").value();
    for (std::size_t at = 0; at < count; ++at) file->block(encode_block(blocks()[at])).value();
    file->finish().value();
    auto part = audit_file(path, options);
    if (!part) return part.error().detail.text();
    std::vector<AuditFinding> all = part->earlier.kept;
    all.insert(all.end(), part->findings.kept().begin(), part->findings.kept().end());
    if (count == blocks().size()) {
      EXPECT_EQ(without_names(all), found) << "from the last block on";
    }
    options.begin = std::move(part->end);
  }
  return found;
}

void write_planted_transfer(Execution& execution, const ShortId& title, const std::string& from,
                            const std::string& to, std::uint32_t ppm) {
  std::map<std::string, std::uint32_t> shares;
  const SubjectKey key = right_key(title, 'O');
  const proto::RightState before = execution.read<proto::RightState>(key).value();
  for (const proto::Holder& holder : before.holders()) shares[holder.oid()] = holder.ppm();
  shares[from] -= ppm;
  shares[to] += ppm;
  proto::RightState after;
  for (const auto& [oid, held] : shares) {
    proto::Holder& holder = *after.add_holders();
    holder.set_oid(oid);
    holder.set_ppm(held);
  }
  proto::RightTransferred effect;
  effect.set_from(from);
  effect.set_ppm(ppm);
  effect.add_to()->set_oid(to);
  effect.mutable_to(0)->set_ppm(ppm);
  execution.change(key, kEffectRightTransferred, effect, after);
}

void write_planted_certificate(Execution& execution, const ShortId& title, const std::string& registrar) {
  constexpr std::uint16_t kIssued = 806;
  proto::CertificateState state;
  state.set_asset(id_text(title));
  state.set_registrar(registrar);
  state.set_issued_at_s(execution.time_s());
  state.set_valid_to_s(execution.time_s() + kYearSeconds);
  proto::CertificateIssued effect;
  effect.set_asset(state.asset());
  effect.set_registrar(registrar);
  effect.set_valid_to_s(state.valid_to_s());
  execution.change(certificate_key("planted"), kIssued, effect, state);
}

}  // namespace circula::ledger::testing
