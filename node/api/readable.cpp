#include "node/api/readable.h"

#include "crypto/try.h"
#include "node/api/parameters.h"
#include "node/api/stored_body.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;

// Where the records stand that an id names: one, or those of an envelope.
struct Place {
  std::uint64_t first = 0;
  std::uint64_t count = 0;  // 0: nothing in the log has this id
  bool is_envelope = false;
};

ledger::Result<Place> place_of(const Backend& backend, const Digest& id) {
  auto index = backend.index().record(id);
  if (!index) return index.error();
  if (*index) return Place{**index, 1, false};
  auto envelope = backend.index().envelope(id);
  if (!envelope) return envelope.error();
  if (!*envelope) return Place{};
  return Place{(*envelope)->first_entry(), (*envelope)->records(), true};
}

// Decisions are public subjects. Whoever is to agree to one must be able to read the record that proposed it.
bool is_about_decisions(const ledger::proto::Record& record) {
  constexpr std::uint32_t kGovernType = 37;
  return record.type() == kGovernType;
}

}  // namespace

ledger::Result<FoundRecord> find_record(const Backend& backend, std::uint64_t index,
                                        ledger::EnvelopePtr body) {
  CIRCULA_TRY(auto row, backend.index().entry(index));
  return record_in(backend, index, std::move(row).value_or(ledger::proto::IndexedEntry()), std::move(body));
}

ledger::Result<FoundRecord> record_in(const Backend& backend, std::uint64_t index,
                                      ledger::proto::IndexedEntry row, ledger::EnvelopePtr body) {
  const auto entry = record_entry(row);
  if (!entry) return error(Code::E_NOT_FOUND, "there is no such record");
  if (!body || body->body_hash() != entry->body_hash) {
    auto stored = stored_body(backend, row.height(), row.body());
    if (!stored) return stored.error();
    body = std::move(*stored);
  }
  if (entry->position >= body->records().size()) {
    return error(Code::E_STORAGE_CORRUPT, UserMessage("the stored envelope does not match entry {}", index));
  }
  return FoundRecord{index, std::move(row), *entry, std::move(body)};
}

bool may_read_record(const Backend& backend, const Caller& caller, const FoundRecord& found) {
  if (caller.reads_everything()) return true;
  const ledger::proto::Record& fields = found.record().fields;
  return is_about_decisions(fields) ? !caller.oid().empty()
                                    : caller.may_read(parties_of_record(backend, fields, found.row));
}

ledger::Result<FoundRecords> readable_records(const Backend& backend, const Request& request,
                                              const Caller& caller) {
  auto id = id_in_path(backend, request);
  if (!id) return id.error();
  ledger::Result<Place> place = *id ? place_of(backend, **id) : Place{};
  if (!place) return place.error();
  if (place->count == 0) {
    if (!caller.reads_everything()) return Caller::not_party();
    return error(Code::E_NOT_FOUND, "there is no such record or envelope");
  }
  FoundRecords found;
  found.is_envelope = place->is_envelope;
  constexpr std::size_t kBytesMax = std::size_t{32} << 20;
  std::size_t bytes = 0;
  for (std::uint64_t n = 0; n < place->count; ++n) {
    auto record =
        find_record(backend, place->first + n, found.records.empty() ? nullptr : found.records.back().body);
    if (!record) return record.error();
    if (!may_read_record(backend, caller, *record)) return Caller::not_party();
    if ((bytes += record->row.ByteSizeLong()) > kBytesMax)
      return error(Code::E_LIMIT,
                   "the envelope's effects are too large for one response; request its records individually");
    found.records.push_back(std::move(*record));
  }
  return found;
}

ledger::Result<ledger::SubjectKey> readable_key(const Backend& backend, std::string_view kind,
                                                const Request& request) {
  return readable_key(backend, kind, request.params.at("id"), Caller::of(backend, request.caller));
}

ledger::Result<ledger::SubjectKey> readable_key(const Backend& backend, std::string_view kind,
                                                std::string_view id, const Caller& caller) {
  const bool is_public = visibility_of(ledger::kind_of(kind)) == Visibility::public_;
  auto key = subject_key_in_path(backend, kind, id, [&](const ledger::SubjectKey& candidate) {
    return caller.may_read_subject(candidate);
  });
  if (!key) {
    const bool tells = is_public || caller.reads_everything();
    return key.error().code == Code::E_NOT_FOUND && !tells ? Caller::not_party() : key.error();
  }
  if (!caller.may_read_subject(*key)) return Caller::not_party();
  return key;
}

}  // namespace circula::node::api
