// A revision is a signed statement rather than a record, because a contract has at most 32 milestones, and a
// product version needs executive signatures. Each statement contains its predecessor's digest, so one
// delivery commits to a whole period.
#include "services/folders/statement.h"

#include <boost/json.hpp>

#include "client/text/json_fields.h"
#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/values/object_id.h"

namespace circula::cli::folders {
namespace {

constexpr std::string_view kStatementType = "circula-revision+jwt";
constexpr std::uint64_t kExactInJavaScript = (std::uint64_t{1} << 53) - 1;

Error malformed_claim(std::string_view name) {
  return ledger::proof_error(UserMessage("the revision's statement has a missing or invalid {}", name));
}

Result<std::uint64_t> number_claim(const boost::json::object& claims, std::string_view name,
                                   std::uint64_t least, std::uint64_t most) {
  const boost::json::value* value = claims.if_contains(name);
  if (value == nullptr || !value->is_int64() || std::cmp_less(value->get_int64(), least) ||
      std::cmp_greater(value->get_int64(), most))
    return malformed_claim(name);
  return static_cast<std::uint64_t>(value->get_int64());
}

template <class Fixed>
Result<Fixed> hex_claim(const boost::json::object& claims, std::string_view name) {
  if (const auto value = crypto::fixed_from_hex<Fixed>(text_at(claims, name))) return *value;
  return malformed_claim(name);
}

Result<Labels> labels_in(const boost::json::object& claims) {
  Labels labels{0, text_at(claims, "due")};
  if (claims.contains("due") && (labels.due.size() < 7 || !ledger::parse_period(labels.due)))
    return malformed_claim("due");
  if (claims.contains("milestone")) {
    CIRCULA_TRY(labels.milestone, number_claim(claims, "milestone", 1, UINT32_MAX));
  }
  if (claims.contains("publisher")) {
    CIRCULA_TRY(labels.publisher, hex_claim<crypto::PublicKey>(claims, "publisher"));
  }
  return labels;
}

}  // namespace

Result<std::string> sign_statement(const Statement& statement, const ledger::KeyHandle& key) {
  boost::json::object claims{{"aud", crypto::to_hex(statement.chain_id.view())},
                             {"sub", statement.folder.id},
                             {"version", statement.folder.version},
                             {"n", statement.n},
                             {"sums", crypto::to_hex(statement.sums.view())},
                             {"files", statement.files},
                             {"bytes", statement.size_bytes},
                             {"iat", statement.time_s},
                             {"jti", crypto::to_hex(crypto::random_fixed<crypto::ShortId>().view())}};
  if (statement.previous) claims["previous"] = crypto::to_hex(statement.previous->view());
  if (statement.hidden != 0) claims["hidden"] = statement.hidden;
  const Labels& labels = statement.labels;
  if (labels.milestone != 0) claims["milestone"] = labels.milestone;
  if (!labels.due.empty()) claims["due"] = labels.due;
  if (labels.publisher) claims["publisher"] = crypto::to_hex(labels.publisher->view());
  return service::sign_jwt(kStatementType, claims, key);
}

Result<Statement> parse_statement(std::string_view text) {
  const auto jwt = service::verify_jwt(kStatementType, text, service::Expires::kNever);
  if (!jwt) return ledger::proof_error("the revision's statement is malformed, or its signature is invalid");
  const boost::json::object& claims = jwt->claims;
  Statement statement{.folder = {text_at(claims, "sub")},
                      .time_s = jwt->issued_s,
                      .key = jwt->key,
                      .digest = crypto::sha256(text)};
  if (!ledger::parse_object_name(statement.folder.id)) return malformed_claim("sub");
  CIRCULA_TRY(statement.chain_id, hex_claim<crypto::Digest>(claims, "aud"));
  CIRCULA_TRY(statement.folder.version, number_claim(claims, "version", 0, UINT32_MAX));
  CIRCULA_TRY(statement.n, number_claim(claims, "n", 1, kRevisionsMax));
  if (statement.n > 1) {
    CIRCULA_TRY(statement.previous, hex_claim<crypto::Digest>(claims, "previous"));
  }
  CIRCULA_TRY(statement.sums, hex_claim<crypto::Digest>(claims, "sums"));
  CIRCULA_TRY(statement.files, number_claim(claims, "files", 1, UINT32_MAX));
  CIRCULA_TRY(check_file_count(statement.files));
  CIRCULA_TRY(statement.size_bytes, number_claim(claims, "bytes", 0, kExactInJavaScript));
  if (claims.contains("hidden")) {
    CIRCULA_TRY(statement.hidden, number_claim(claims, "hidden", 0, statement.files));
  }
  CIRCULA_TRY(statement.labels, labels_in(claims));
  return statement;
}

Result<FileList> files_of(const Statement& statement, std::string_view sums) {
  auto files = crypto::sha256(sums) == statement.sums ? parse_sums(sums) : FileList();
  if (!files)
    return files.error().code == Code::E_LIMIT ? files.error() : ledger::proof_error(files.error().detail);
  if (files->size() == statement.files) return files;
  return ledger::proof_error(
      UserMessage("the list of files does not match the statement of revision {}", statement.n));
}

bool follows(const Statement& statement, const Statement& previous) {
  return statement.previous == previous.digest && statement.n == previous.n + 1 &&
         statement.folder == previous.folder && statement.chain_id == previous.chain_id &&
         statement.time_s >= previous.time_s;
}

Result<void> Chain::append(Statement statement) {
  if (!all_.empty() && !follows(statement, all_.back()))
    return ledger::proof_error(UserMessage("the statement of revision {} does not follow that of revision {}",
                                           statement.n, newest()));
  numbers_.emplace(statement.digest.text(), statement.n);
  all_.push_back(std::move(statement));
  return {};
}

std::uint32_t Chain::number_of(std::string_view digest) const {
  const auto found = numbers_.find(digest);
  return found == numbers_.end() ? 0 : found->second;
}

std::uint32_t Chain::last_before(Seconds time_s) const {
  const auto later = std::ranges::lower_bound(all_, time_s, {}, &Statement::time_s);
  return later == all_.begin() ? 0 : later[-1].n;
}

std::uint32_t Chain::served_up_to(std::uint32_t n) const {
  while (withdrawn.contains(n)) --n;
  return n;
}

const Statement* Chain::at(std::uint32_t n) const {
  return n == 0 || n < first() || n > newest() ? nullptr : &all_[n - first()];
}

}  // namespace circula::cli::folders
