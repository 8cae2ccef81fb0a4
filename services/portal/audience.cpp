#include "services/portal/audience.h"

#include <fmt/format.h>
#include <boost/algorithm/string/split.hpp>
#include <boost/json.hpp>

namespace circula::cli::portal {
namespace {

// A recent response suffices, because the caller's access to the thread has just been checked.
Result<bool> supervises(const Call& call, const std::string& oid) {
  const std::string target = fmt::format("/v1/readers?of=org/{0}&with={0}&keys={1}", oid, call.caller.key);
  auto answer = call.site.nodes.recent(target);
  if (!answer) {
    CIRCULA_TRY(answer, call.site.nodes.get_or_recent(target));
  }
  return only_key(*answer).access() == "supervisor";
}

Result<bool> is_reader(const Call& call, const Readers& readers, const std::set<std::string>& audience) {
  if (audience.contains(call.caller.oid)) return true;
  // No party has joined since, so the caller does not owe its access to a new one.
  if (readers.access == "supervisor" && std::ranges::includes(audience, readers.parties)) return true;
  for (const std::string& oid : audience) {
    CIRCULA_TRY(const bool is_supervised, supervises(call, oid));
    if (is_supervised) return true;
  }
  return false;
}

}  // namespace

void store_audience(Sql& sql, const std::string& thread, std::int64_t seq,
                    const std::set<std::string>& audience) {
  sql.run("INSERT INTO audiences VALUES (?, ?, ?)", thread, seq, fmt::to_string(fmt::join(audience, ",")));
}

Result<std::set<std::int64_t>> hidden_messages(const Call& call, const std::string& thread,
                                               const Readers& readers) {
  std::map<std::string, std::set<std::int64_t>> by_audience;
  CIRCULA_TRY(call.site.store.read([&](Sql& sql) -> Result<void> {
    for (auto row = sql.query("SELECT * FROM audiences WHERE thread = ?", thread); row.executeStep();)
      by_audience[text_in(row, "parties")].insert(number_in(row, "seq"));
    return {};
  }));
  std::set<std::int64_t> hidden;
  for (auto& [parties, messages] : by_audience) {
    std::vector<std::string> audience;
    boost::split(audience, parties, [](char c) { return c == ','; });
    CIRCULA_TRY(const bool can_read, is_reader(call, readers, {audience.begin(), audience.end()}));
    if (!can_read) hidden.merge(messages);
  }
  return hidden;
}

}  // namespace circula::cli::portal
