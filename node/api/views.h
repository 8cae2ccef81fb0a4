// JSON of what stands in the log, as docs/reference/api.md says. Include it in source files only: it brings Boost.JSON.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <string_view>

#include "crypto/user_message.h"
#include "ledger/format/entry.h"
#include "ledger/format/envelope.pb.h"
#include "ledger/state/index.pb.h"
#include "node/api/access.h"
#include "node/api/context.h"

namespace circula::node::api {

[[nodiscard]] boost::json::string number_text(std::uint64_t number);
[[nodiscard]] boost::json::string hex_text(crypto::ByteView bytes);
[[nodiscard]] boost::json::string base64url_text(crypto::ByteView bytes);
// `name`_ms, and `name` for people.
void put_time(boost::json::object& object, std::string_view name, std::uint64_t time_ms);

[[nodiscard]] Response json_answer(const boost::json::object& object, std::uint16_t status = 200);
// Makes a response cacheable, with the digest of its body as the tag. Caches must revalidate, because a restart from a
// backup can put other content at the same path, and a caller may lose access.
enum class Keep : std::uint8_t { kPublic, kPrivate };
void keep_for_ever(Response& response, Keep keep);

// How an outcome stands in every answer: outcome, code, retryable; with `details` what was found.
void put_outcome(boost::json::object& object, ledger::Code code);
// Where the receipt of a record is, unless it came out of time: that spends nothing, and has no place by its
// id.
void put_receipt(boost::json::object& view, const std::string& record_id,
                 std::optional<ledger::Code> outcome);
void put_details(boost::json::object& object, const UserMessage& detail, const std::string& field);
// The code, detail and message of a refusal that an action would meet.
[[nodiscard]] boost::json::object refusal_view(const ledger::Error& refusal);

// An entry of the log, without its bytes.
[[nodiscard]] boost::json::object entry_view(std::uint64_t index, const ledger::proto::IndexedEntry& row);
// Whether the caller may read the subject of an effect, or is named in one of the few effects that allow this.
[[nodiscard]] bool may_see_effect(const Caller& caller, const ledger::SubjectKey& subject,
                                  crypto::ByteView effect);
[[nodiscard]] boost::json::object effect_view(const Backend& backend, const Caller& caller,
                                              const ledger::SubjectKey& subject, crypto::ByteView effect);
// type, name, seq, fields and bytes of an effect.
void put_effect(boost::json::object& object, const Backend& backend, crypto::ByteView effect);
// What was signed: author, signers, times, body.
void put_record(boost::json::object& object, const Backend& backend, const ledger::proto::Record& record);

// The entry of a record, or nothing when the index has no such entry there.
[[nodiscard]] std::optional<ledger::RecordEntry> record_entry(const ledger::proto::IndexedEntry& row);
// Ledger time of the block at a height; 0 when there is none.
[[nodiscard]] std::uint64_t block_time(const Backend& backend, std::uint64_t height);

}  // namespace circula::node::api
