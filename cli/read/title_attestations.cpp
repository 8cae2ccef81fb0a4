#include "cli/read/title_attestations.h"

#include <boost/json.hpp>

#include "cli/summaries/telling.h"
#include "client/text/date_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "ledger/format/subject_key.h"

namespace circula::cli {
namespace {

std::string attestation_status(Names& names, const boost::json::object& fields, ledger::Seconds now) {
  if (signed_at(fields, "revoked_at_s") != 0)
    return tr("REVOKED by {}: {}", names.described(code_text(text_at(fields, "revoked_by"))),
              quoted_text(text_at(fields, "reason")));
  const std::int64_t end = signed_at(fields, "to_s");
  const std::string last_day = date_text(last_valid_text(end));
  return end <= now ? tr("EXPIRED after {}", last_day) : tr("valid through {}", last_day);
}

std::string attestation_rows(Names& names, const Telling& telling, const boost::json::object& subject,
                             std::uint64_t versions, ledger::Seconds now) {
  const boost::json::object& fields = object_at(subject, "fields");
  const std::string claim = summary_phrase("attested", fields, telling);
  std::string text = "  " + (claim.empty() ? code_text(text_at(fields, "kind")) : as_sentence(claim)) + "\n" +
                     tr("    Issued by {}; {}\n", names.described(code_text(text_at(fields, "issuer"))),
                        attestation_status(names, fields, now));
  if (const std::uint64_t version = number_at(object_at(fields, "scope"), "version"); version != 0)
    text += tr("    Covers version {} of {}\n", version, versions);
  const std::string key = text_at(subject, "subject");
  if (number_at(subject, "version") > 1 && ledger::is_subject_key(key))
    text += tr("    Earlier entries: {}\n", names.client().context().next_command({"history", key}));
  return text;
}

std::string claimed_standards_row(const boost::json::object& fields, boost::json::object& answer) {
  const boost::json::array& claimed = array_at(object_at(fields, "description"), "standards");
  if (claimed.empty()) return {};
  answer["claimed_standards"] = claimed;
  std::vector<std::string> codes;
  for (const boost::json::value& code : claimed) {
    if (code.is_string()) codes.push_back(quoted_text(code.get_string()));
  }
  return tr("Standards claimed by the applicant: {}\n", enumerated(codes));
}

}  // namespace

std::string add_attestations(Names& names, const std::string& path, const boost::json::object& fields,
                             ledger::Seconds now, boost::json::object& answer) {
  std::string text = claimed_standards_row(fields, answer);
  // Opens a session if there is a key. Without one, the node omits filings.
  (void)names.client().open_session();
  auto subjects =
      names.client().get_all("/v1/related?kind=attestation,filing&limit=1000&to=" + path, "subjects");
  if (!subjects)
    return text + tr("Attestations are unavailable ({}).\n", ledger::name(subjects.error().code));
  if (subjects->empty()) return text;
  const Telling telling = telling_of(names);
  std::string standards, others;
  for (const boost::json::value& subject : *subjects) {
    const std::string kind = text_at(object_at(object_in(subject), "fields"), "kind");
    if (kind == "erasure") continue;  // an erasure concerns a licence
    (kind == "conformity" ? standards : others) +=
        attestation_rows(names, telling, object_in(subject), number_at(fields, "versions"), now);
  }
  answer["attestations"] = *std::move(subjects);
  if (!standards.empty()) text += tr("Attested standards (reported by the node, unverified):\n") + standards;
  if (!others.empty()) text += tr("Assessments and filings (reported by the node, unverified):\n") + others;
  return text;
}

}  // namespace circula::cli
