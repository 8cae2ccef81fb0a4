// What a path names, if the caller may read it. Whoever may not is told the same whether or not it is there
// (invariant 2 of api.h): every handler that shows a record or a subject comes through here.
#pragma once

#include <string_view>
#include <vector>

#include "ledger/format/entry.h"
#include "ledger/format/envelope.h"
#include "ledger/state/index.pb.h"
#include "node/api/access.h"
#include "node/http/http_message.h"

namespace circula::node::api {

// A record's entry with the envelope that brought it.
struct FoundRecord {
  std::uint64_t index = 0;
  ledger::proto::IndexedEntry row;
  ledger::RecordEntry entry;
  ledger::EnvelopePtr body;

  [[nodiscard]] const ledger::SignedRecord& record() const { return body->records().at(entry.position); }
};

// Without an access check. `body` is that of the record before, or none: the records of an envelope come out of one
// decoded body. E_NOT_FOUND if the entry is not a record's.
[[nodiscard]] ledger::Result<FoundRecord> find_record(const Backend& backend, std::uint64_t index,
                                                      ledger::EnvelopePtr body);
// The same for an entry that has been read.
[[nodiscard]] ledger::Result<FoundRecord> record_in(const Backend& backend, std::uint64_t index,
                                                    ledger::proto::IndexedEntry row,
                                                    ledger::EnvelopePtr body);

[[nodiscard]] bool may_read_record(const Backend& backend, const Caller& caller, const FoundRecord& found);

// One record, or those of an envelope; never empty.
struct FoundRecords {
  std::vector<FoundRecord> records;
  bool is_envelope = false;
};
// By the path's {id}. E_NOT_PARTY; E_NOT_FOUND only for who reads everything.
[[nodiscard]] ledger::Result<FoundRecords> readable_records(const Backend& backend, const Request& request,
                                                            const Caller& caller);

// The key that the path's {id*} names, whether or not there is such a subject: on public kinds, and for who
// reads everything; else only of one that names the caller's organisation.
[[nodiscard]] ledger::Result<ledger::SubjectKey> readable_key(const Backend& backend, std::string_view kind,
                                                              const Request& request);
[[nodiscard]] ledger::Result<ledger::SubjectKey> readable_key(const Backend& backend, std::string_view kind,
                                                              std::string_view id, const Caller& caller);

}  // namespace circula::node::api
