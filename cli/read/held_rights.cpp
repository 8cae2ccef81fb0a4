#include "cli/read/held_rights.h"

#include <algorithm>
#include <boost/json.hpp>
#include <map>

#include "cli/shell/time_option.h"
#include "client/proofs/proven_answer.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"

namespace circula::cli {
namespace {

// The second of which an answer with --as-of speaks: the last one before its bound, or that at which the
// block of a height was posted.
Result<ledger::Seconds> requested_moment(NodeClient& client, const Arguments& arguments) {
  CIRCULA_TRY(const auto bound, as_of_option(arguments));
  constexpr std::string_view kHeight = "height:";
  if (bound.text.starts_with(kHeight)) {
    CIRCULA_TRY(auto block, client.get("/v1/blocks/" + bound.text.substr(kHeight.size())));
    return static_cast<ledger::Seconds>(number_at(block, "time_ms") / 1000);
  }
  CIRCULA_TRY(auto time, ledger::parse_time(bound.text));
  return time - (bound.and_at ? 0 : 1);
}

boost::json::array holders_list(Names& names, const ledger::HolderShares& shares) {
  boost::json::array list;
  for (const auto& [oid, ppm] : shares) {
    list.push_back(boost::json::object{{"oid", oid}, {"name", names.display(oid)}, {"ppm", ppm}});
  }
  return list;
}

// "asset/as-…" of "right/as-…/O".
std::string object_path(const std::string& path) {
  if (!path.starts_with("right/")) return path;
  const auto begin = path.find('/') + 1;
  const std::string id = path.substr(begin, path.rfind('/') - begin);
  return (id.starts_with("pd-") ? "product/" : "asset/") + id;
}

}  // namespace

bool is_about_rights(const std::string& path) {
  return path.starts_with("right/") ||
         ((path.starts_with("asset/") || path.starts_with("product/")) && std::ranges::count(path, '/') == 1);
}

Result<std::optional<Certificate>> certificate_of(NodeClient& client, Names& names, const std::string& path,
                                                  const Arguments& arguments,
                                                  const std::optional<crypto::Policy>& policy) {
  CIRCULA_TRY(const auto object, names.fields(object_path(path)));
  Certificate certificate{text_at(object, "certificate"), {}, 0};
  if (certificate.number.empty()) return std::optional<Certificate>{};
  const ledger::SubjectKey subject = "certificate/" + certificate.number;
  if (policy) {
    CIRCULA_TRY(auto answer, proven_answer(client, subject, ledger::AskState{}, *policy));
    if (!answer.facts.value || !certificate.state.ParseFromString(answer.facts.value->fields))
      return error(Code::E_PROOF,
                   UserMessage("the node reports certificate {}, but its proof does not contain it",
                               certificate.number));
    certificate.at = static_cast<ledger::Seconds>(answer.as_of_ms / 1000);
  } else {
    CIRCULA_TRY(const auto fields, names.fields(subject));
    CIRCULA_TRY(ledger::message_from_json(fields, certificate.state));
    certificate.at = static_cast<ledger::Seconds>(names.time_ms() / 1000);
  }
  if (arguments.has("as-of")) {
    CIRCULA_TRY(const auto moment, requested_moment(client, arguments));
    certificate.at = std::min(certificate.at, moment);
  }
  // Then there was none yet.
  if (certificate.at < certificate.state.issued_at_s()) return std::optional<Certificate>{};
  return std::optional(std::move(certificate));
}

Result<ledger::Seconds> as_of_time(NodeClient& client, Names& names, const Arguments& arguments) {
  const auto now = static_cast<ledger::Seconds>(names.time_ms() / 1000);
  if (!arguments.has("as-of")) return now;
  CIRCULA_TRY(const auto moment, requested_moment(client, arguments));
  return std::min(now, moment);
}

Result<std::string> as_of_text(Names& names, const Arguments& arguments) {
  if (!arguments.has("as-of")) return std::string();
  CIRCULA_TRY(const auto bound, as_of_option(arguments));
  const std::string date = date_text(arguments.text("as-of"));
  const std::string requested = bound.and_at ? date : tr("the end of {}", date);
  const auto now = static_cast<ledger::Seconds>(names.time_ms() / 1000);
  if (const auto time = ledger::parse_time(bound.text); time && *time > now)
    return tr("  as of {} (the ledger has not reached {})", date_text(ledger::format_time(now)), requested);
  return tr("  as of {}", requested);
}

Result<HeldRight> held_right(Names& names, const boost::json::array& rows,
                             const std::vector<ledger::HistoryRow>& history,
                             const std::optional<Certificate>& certificate) {
  CIRCULA_TRY(auto lines, ledger::chain_of_title(history));
  // A node that named another one, or none, would hide that this one is revoked.
  if (!lines.empty() && (!certificate || certificate->number != lines.front().certificate))
    return error(Code::E_PROOF,
                 UserMessage("the right was registered under certificate {}, but the node reports {}",
                             lines.front().certificate, certificate ? certificate->number : "(none)"));
  boost::json::array entries;
  std::map<std::uint64_t, std::string> times;
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const ledger::TitleLine& line = lines[at];
    const boost::json::object& row = object_in(rows[at]);
    boost::json::object entry{
        {"seq", std::to_string(line.seq)},      {"entry", std::to_string(line.log_index)},
        {"time", text_at(row, "time")},         {"record", text_at(row, "record")},
        {"step", ledger::to_string(line.step)}, {"ppm", line.ppm},
        {"to", holders_list(names, line.to)},   {"after", holders_list(names, line.after)}};
    if (!line.from.empty()) entry["from"] = line.from;
    if (!line.certificate.empty()) entry["certificate"] = line.certificate;
    times[line.log_index] = text_at(row, "time");
    entries.push_back(std::move(entry));
  }
  const ledger::HolderShares holders = lines.empty() ? ledger::HolderShares{} : lines.back().after;
  const bool stands = !certificate || certificate->is_in_force();
  HeldRight right;
  right.json["holders"] = holders_list(names, holders);
  right.json["lines"] = std::move(entries);
  right.text =
      title_text(
          lines, [&times](std::uint64_t entry) { return times.at(entry); }, names_for_people(names)) +
      (stands ? tr("  Holders\n") : tr("  Last holders\n")) + holders_text(holders, names_for_people(names));
  return right;
}

}  // namespace circula::cli
