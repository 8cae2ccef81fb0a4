// Who holds a right, and whether a certificate stands.
#include "cli/display/known_names.h"
#include "cli/display/subject_words.h"
#include "cli/documents/sheet.h"
#include "cli/proofs/dated_proof.h"
#include "cli/proofs/proven_pledges.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "crypto/try.h"
#include "ledger/assets/rights.h"
#include "ledger/proof/title.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

json::array holder_list(const ledger::HolderShares& shares, const KnownNames& names) {
  json::array list;
  for (const auto& [oid, ppm] : shares) {
    json::object holder = named(oid, names);
    holder["share"] = share_text(ppm);
    holder["more"] = list.size() + 1 < shares.size();
    list.push_back(std::move(holder));
  }
  return list;
}

std::string day_of_seconds(ledger::Seconds time) { return ledger::format_time(time).substr(0, 10); }

// Whether it stood when its own proof was made.
json::object standing(const Certificate& certificate, const Beside& beside) {
  const ledger::Seconds end = certificate.state.valid_to_s();
  return json::object{{"number", certificate.number},
                      {"registrar", named(certificate.state.registrar(), beside.details.names)},
                      {"issued", day_of_seconds(certificate.state.issued_at_s())},
                      {"until", beside.version == 1 ? day_of_seconds(end) : last_valid_text(end)},
                      {"in_force", certificate.is_in_force()},
                      {"revoked", certificate.is_revoked()},
                      {"revoked_on", day_of_seconds(certificate.state.revoked_at_s())},
                      {"proven_for", minute_text(ledger::ledger_ms(certificate.at))}};
}

json::array change_list(const std::vector<ledger::TitleLine>& changes, const Beside& beside) {
  json::array list;
  for (const ledger::TitleLine& line : changes) {
    json::object change{{"step", word(beside.language, "steps", ledger::to_string(line.step))},
                        {"to", holder_list(line.to, beside.details.names)},
                        {"after", holder_list(line.after, beside.details.names)},
                        {"entry", std::to_string(line.log_index)}};
    const auto time = beside.details.times_ms.find(line.log_index);
    if (time != beside.details.times_ms.end()) change["date"] = day_text(time->second);
    if (!line.from.empty()) change["from"] = named(line.from, beside.details.names);
    list.push_back(std::move(change));
  }
  return list;
}

void add_cutoff(json::object& values, const ledger::Bundle& bundle) {
  const Cutoff cutoff = cutoff_of(bundle);
  if (cutoff.height)
    values["block"] = std::to_string(*cutoff.height);
  else
    values["time"] =
        cutoff.before_ms ? cutoff_text(*cutoff.before_ms) : minute_text(bundle.block.entry.time_ms);
}

}  // namespace

Result<json::object> right_values(const ledger::BundleVerdict& verdict, const Beside& beside) {
  const ledger::SubjectKey& subject = verdict.bundle->subject;
  const std::string object = object_in(subject);
  json::object values{{"object", named(object, beside.details.names)},
                      {"right", word(beside.language, "rights", subject.substr(subject.size() - 1))}};
  CIRCULA_TRY(const auto proven, proven_holders(verdict));
  json::array changes = change_list(proven.changes, beside);
  const Cutoff cutoff = cutoff_of(*verdict.bundle);
  add_cutoff(values, *verdict.bundle);
  values["unproven"] = !proven.holders;
  values["held"] = proven.holders && !proven.holders->empty();
  const Certificate* certificate = beside.details.certificate_of(object);
  values["over"] = certificate != nullptr && has_ended_by(*certificate, cutoff);
  if (certificate != nullptr) values["certificate"] = standing(*certificate, beside);
  values["holders"] = holder_list(proven.holders.value_or(ledger::HolderShares()), beside.details.names);
  values["has_changes"] = !changes.empty();
  values["changes"] = std::move(changes);
  return values;
}

Result<json::object> pledges_values(const ledger::BundleVerdict& verdict, const Beside& beside) {
  CIRCULA_TRY(const auto listed, proven_pledges(*verdict.facts));
  const KnownNames& names = beside.details.names;
  json::array pledges;
  for (const ledger::proto::PledgedShare& share : listed.pledges()) {
    pledges.push_back(json::object{
        {"pledge", ledger::object_text(ledger::ObjectKind::kPledge, ledger::short_id(share.pledge()))},
        {"right", word(beside.language, "rights", std::string(1, ledger::right_letter(share.right())))},
        {"holder", named(share.holder(), names)},
        {"lender", named(share.lender(), names)},
        {"share", share_text(share.ppm())}});
  }
  json::object values{{"object", named(object_in(verdict.bundle->subject), names)},
                      {"pledged", !pledges.empty()}};
  values["pledges"] = std::move(pledges);
  add_cutoff(values, *verdict.bundle);
  return values;
}

json::object certificate_values(const ledger::BundleVerdict& verdict, const Beside& beside) {
  const ledger::SubjectKey& subject = verdict.bundle->subject;
  Certificate certificate{subject.substr(subject.find('/') + 1), {}, 0};
  (void)certificate.state.ParseFromString(verdict.facts->value->fields);
  certificate.at = static_cast<ledger::Seconds>(verdict.bundle->block.entry.time_ms / 1000);
  json::object values = standing(certificate, beside);
  const auto id = ledger::short_id(certificate.state.asset());
  values["object"] = named(ledger::object_text(ledger::ObjectKind::kProduct, id), beside.details.names);
  return values;
}

}  // namespace circula::cli
