#include "cli/read/title_attestations.h"

#include <boost/json.hpp>

#include "cli/summaries/telling.h"
#include "client/nodes/responses.h"
#include "client/text/date_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "ledger/format/subject_key.h"

namespace circula::cli {
namespace {

std::string attestation_status(Names& names, api::AttestationState fields, ledger::Seconds now) {
  if (fields.revoked_at_s() != 0)
    return tr("REVOKED by {}: {}", names.described(code_text(fields.revoked_by())),
              quoted_text(fields.reason()));
  const std::int64_t end = fields.to_s();
  const std::string last_day = date_text(last_valid_text(end));
  return end <= now ? tr("EXPIRED after {}", last_day) : tr("valid through {}", last_day);
}

std::string attestation_rows(Names& names, const Telling& telling, api::RelatedSubject subject,
                             std::uint64_t versions, ledger::Seconds now) {
  const auto fields = subject.fields<api::AttestationState>();
  const std::string claim = summary_phrase("attested", fields.json(), telling);
  std::string text = "  " + (claim.empty() ? code_text(fields.kind().text) : as_sentence(claim)) + "\n" +
                     tr("    Issued by {}; {}\n", names.described(code_text(fields.issuer())),
                        attestation_status(names, fields, now));
  if (const std::uint64_t version = fields.scope().version(); version != 0)
    text += tr("    Covers version {} of {}\n", version, versions);
  const std::string key = subject.subject();
  if (subject.version() > 1 && ledger::is_subject_key(key))
    text += tr("    Earlier entries: {}\n", names.client().context().next_command({"history", key}));
  return text;
}

std::string claimed_standards_row(api::AssetState fields, boost::json::object& answer) {
  const auto claimed = fields.description().standards();
  if (claimed.empty()) return {};
  answer["claimed_standards"] = boost::json::value_from(claimed);
  std::vector<std::string> codes;
  for (const std::string& code : claimed) {
    codes.push_back(quoted_text(code));
  }
  return tr("Standards claimed by the applicant: {}\n", enumerated(codes));
}

}  // namespace

std::string add_attestations(Names& names, const std::string& path, api::ProductState fields,
                             ledger::Seconds now, boost::json::object& answer) {
  std::string text = claimed_standards_row(fields.json(), answer);
  // Opens a session if there is a key. Without one, the node omits filings.
  (void)names.client().open_session();
  auto subjects =
      names.client().get_all("/v1/related?kind=attestation,filing&limit=1000&to=" + path, "subjects");
  if (!subjects)
    return text + tr("Attestations are unavailable ({}).\n", ledger::name(subjects.error().code));
  if (subjects->empty()) return text;
  const Telling telling = telling_of(names);
  std::string standards, others;
  for (const api::RelatedSubject subject : *subjects) {
    const auto kind = subject.fields<api::AttestationState>().kind();
    if (kind == "erasure") continue;  // an erasure concerns a licence
    (kind == "conformity" ? standards : others) +=
        attestation_rows(names, telling, subject, fields.versions(), now);
  }
  answer["attestations"] = *std::move(subjects);
  if (!standards.empty()) text += tr("Attested standards (reported by the node, unverified):\n") + standards;
  if (!others.empty()) text += tr("Assessments and filings (reported by the node, unverified):\n") + others;
  return text;
}

}  // namespace circula::cli
