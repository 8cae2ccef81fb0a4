#include "cli/submit/submission.h"

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <boost/json.hpp>
#include <csignal>
#include <optional>
#include <thread>

#include "cli/summaries/shown_draft.h"
#include "cli/summaries/telling.h"
#include "client/drafts/hazards.h"
#include "client/drafts/known_outcome.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/nodes/responses.h"
#include "client/proofs/current_checkpoint.h"
#include "client/proofs/current_voters.h"
#include "client/proofs/proven_answer.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/format/subject.h"
#include "ledger/proof/receipt.h"
#include "ledger/proof/receipt_file.h"
#include "ledger/values/object_id.h"
#include "node/messages/catalogue.h"
#include "node/messages/message_json.h"
#include "node/messages/stored_text.h"
#include "node/personal_data_screen.h"
#include "node/runtime/clock.h"

namespace circula::cli {
namespace {

using Clock = std::chrono::steady_clock;

// The longest that one request waits at the node, so that a node that dies is noticed.
constexpr std::chrono::milliseconds kWaitMax{10'000};
constexpr std::chrono::milliseconds kAskAgainPause{200};  // before the same bytes are sent again

// The id of the object that a record created: the subject that bears the record's own id, and that an effect
// of the record's type changed. A contract's licence has the same id.
std::string object_made(const std::string& receipt, const std::string& record_id) {
  const std::string own = record_id.substr(0, 2 * ledger::ObjectId::kSize);
  const auto id = crypto::fixed_from_hex<ledger::ObjectId>(own);
  const auto read = ledger::read_receipt(receipt);
  ledger::proto::Record record;
  if (!id || !read || !record.ParseFromString(std::string(crypto::as_text(read->receipt.record)))) return {};
  std::string other;  // a transfer that waits for the registrar is a request, which is of another type
  for (const ledger::Receipt::Effect& effect : read->receipt.effects) {
    if (effect.subject.starts_with("catalogue/"))
      return ledger::shown_key(effect.subject);  // has a derived id
    const std::size_t slash = effect.subject.find('/');
    if (slash == std::string::npos || effect.subject.substr(slash + 1) != own) continue;
    if (effect.subject.starts_with("protection/")) continue;  // can belong to an asset or a product
    const auto changed = ledger::decode_effect(effect.effect);
    const auto kind = ledger::object_of(effect.subject.substr(0, slash));
    if (!changed || !kind) continue;
    if (changed->type / 100 == static_cast<int>(record.type())) return ledger::object_text(*kind, *id);
    if (*kind == ledger::ObjectKind::kTitleRequest) other = ledger::object_text(*kind, *id);
  }
  return other;
}

std::optional<Code> outcome_in(api::RecordOutcome row) {
  return ledger::code_from_number(static_cast<std::uint16_t>(row.outcome()));
}

// Whether the receipt shows this record with the outcome that the node told. E_PROOF when it shows something
// else or nothing; other errors when nobody here can tell, as after a recovery that the user has not accepted.
Result<void> check_receipt(NodeClient& client, const std::string& text, boost::json::object& row) {
  CIRCULA_TRY(const auto receipt, proven_receipt(client, text));
  Error another = error(Code::E_PROOF, "the receipt is for another record or outcome");
  if (crypto::to_hex(crypto::leaf_hash(receipt.record).view()) != text_at(row, "record")) return another;
  row["index"] = std::to_string(receipt.proof.index);
  // A replayed record was decided before, and keeps that outcome.
  if (outcome_in(row) != Code::E_REPLAY && receipt.outcome != number_at(row, "outcome")) return another;
  row["outcome"] = receipt.outcome;
  row["code"] = receipt.outcome_name;
  return {};
}

// Writes the receipts and adds their paths and the ids of new objects. Whether nothing is left to find out.
Result<bool> keep_receipts(Shell& shell, NodeClient& client, const Home& home,
                           const ledger::Envelope& envelope, bool last_only, boost::json::object& answer) {
  boost::json::value* list = answer.if_contains("records");
  if (list == nullptr || !list->is_array() || list->get_array().size() != envelope.records().size())
    return error(Code::E_UNAVAILABLE, "the node did not report an outcome for every record");
  bool is_settled = true;
  for (std::size_t at = 0; at < envelope.records().size(); ++at) {
    boost::json::value& item = list->get_array()[at];
    if (!item.is_object() ||
        text_at(item.get_object(), "record") != crypto::to_hex(envelope.records()[at].id.view()))
      return error(Code::E_UNAVAILABLE, "the node reported on different records");
    boost::json::object& row = item.get_object();
    const auto outcome = outcome_in(row);
    if (outcome == Code::E_EARLY || outcome == Code::E_EXPIRED) {
      // Out of time: there is no receipt. That a record can still come nobody has to believe before its hour.
      row["verified"] = false;
      is_settled = is_settled && envelope.records()[at].fields.expires_at_ms() <= node::wall_ms();
      continue;
    }
    if (last_only && at + 1 < envelope.records().size()) continue;
    const std::string id = text_at(row, "record");
    const auto fetched = fetch_checked(
        client, "/v1/records/" + id + "/receipt?wait_ms=10000",
        [&](const std::string& text) { return check_receipt(client, text, row); }, Freshness::kAny);
    if (!fetched && fetched.error().code == Code::E_WITHHELD) {
      row["verified"] = is_settled = false;
      row["not_verified"] = fetched.error().detail.text();
      row.erase("receipt");
      continue;
    }
    if (!fetched) return fetched.error();
    const auto& [receipt, proven] = *fetched;
    if (!proven && proven.error().code == Code::E_PROOF) return proven.error();
    // Others vote by now than the trust policy says, or the node makes it up.
    if (!proven && shell.policy_path()) is_settled = false;
    row["verified"] = proven.has_value();
    if (!proven) row["not_verified"] = proven.error().detail.text();
    const std::string path = home.path("receipts/" + id.substr(0, 16) + ".receipt.json");
    if (auto written = write_text(path, receipt); written) {
      row["receipt"] = path;
    } else {  // it can be fetched again: what became of the record counts
      row["not_kept"] = written.error().detail.text();
      is_settled = false;
    }
    if (const std::string made = object_made(receipt, id); !made.empty()) row["id"] = made;
  }
  return is_settled;
}

void lift_first_record(boost::json::object& answer) {
  const auto& records = array_at(answer, "records");
  if (records.empty() || !records.front().is_object()) return;
  const boost::json::object first = records.front().get_object();
  for (const char* key : {"record", "id", "outcome", "code", "index", "receipt", "verified"}) {
    if (const auto* value = first.if_contains(key)) answer[key] = *value;
  }
}

bool reached(const std::string& status, const std::string& wanted) {
  if (wanted == "ordered") return status == "ordered";
  return wanted == "pending" && (status == "ordered" || status == "pending");
}

// Whether the same bytes may soon get another answer.
bool is_passing(const Error& problem) {
  return ledger::outcome_row(problem.code).retryable || problem.code == Code::E_SESSION ||
         problem.code == Code::E_NOT_PARTY;
}

// A removed node never answers differently. Only the text distinguishes it from one that is briefly unavailable.
bool has_left_chain(const Error& problem) {
  return problem.detail.text().find("has left the chain") != std::string::npos;
}

// Whether it tells of the address that was asked, not of the envelope.
bool is_of_address(Code code) {
  return code == Code::E_CHAIN || code == Code::E_EXPECTED_HOST || code == Code::E_NO_ROUTE ||
         code == Code::E_HTTP_METHOD || code == Code::E_REQUEST;
}

// Checked here too, so that a dishonest node cannot use this refusal to have a payment signed twice.
bool is_screened_out(const Error& problem, const OutboxEntry& entry) {
  return problem.code == Code::E_PI_FIELD && node::may_contain_personal_data(*entry.envelope);
}

// That the ledger has passed the last record's expiry: no later block takes it. A node that says so too early
// is found out by the clock here; on a scripted chain only the node knows.
bool has_expired(NodeClient& client, const ledger::Envelope& envelope) {
  const auto clock = api::as<api::LedgerTime>(client.get("/v1/clock"));
  if (!clock) return false;
  const std::uint64_t ledger_ms = clock->ledger_time_ms();
  const std::uint64_t now_ms =
      clock->clock() == "scripted" ? ledger_ms : std::min(ledger_ms, node::wall_ms());
  return std::ranges::all_of(envelope.records(), [now_ms](const ledger::SignedRecord& record) {
    return record.fields.expires_at_ms() <= now_ms;
  });
}

// Translated in advance, because a signal handler must not allocate.
std::atomic<const char*> interruption_text{""};

void prepare_interruption_text() {
  constexpr const char* kEnglish =
      "\nStopped waiting. The record may be in the ledger: run `circula submit --resume` to find out "
      "safely.\n";
  interruption_text = kEnglish;
  if (output_language() == Language::kEnglish) return;
  static const std::string kChinese = node::chinese_catalogue().translate(kEnglish);
  interruption_text = kChinese.c_str();
}

void tell_and_end(int number) {
  const std::string_view text = interruption_text.load();
  (void)!write(STDERR_FILENO, text.data(), text.size());
  std::signal(number, SIG_DFL);
  std::raise(number);
}

// While it lives, Ctrl-C ends the program with what its user has to know.
class InterruptedWait {
 public:
  InterruptedWait() {
    prepare_interruption_text();
    before_ = std::signal(SIGINT, SIG_IGN);
    std::signal(SIGINT, before_ == SIG_DFL ? &tell_and_end : before_);
  }
  ~InterruptedWait() { std::signal(SIGINT, before_); }
  InterruptedWait(const InterruptedWait&) = delete;
  InterruptedWait& operator=(const InterruptedWait&) = delete;

 private:
  void (*before_)(int) = nullptr;
};

std::string submission_row(const std::string& label, const std::string& value) {
  constexpr std::size_t kLabelColumns = 9;
  return "  " + align_left(label, kLabelColumns) + value + "\n";
}

void remove_entry(Shell& shell, const OutboxEntry& entry) {
  if (auto gone = remove_from_outbox(entry); !gone)
    shell.terminal().complain(
        tr("warning: cannot remove a completed submission from the outbox: {}\n", gone.error().detail));
}

}  // namespace

Result<void> check_own_keys(const Home& home, const DraftFile& draft, const Telling& telling) {
  auto missing = draft.missing();
  auto keys = list_keys(home);
  if (!missing) return missing.error();
  if (!keys) return keys.error();
  UserMessage others;
  for (const PublicKey& wanted : *missing) {
    if (std::ranges::find(*keys, wanted, &StoredKey::key) == keys->end())
      others = others.followed_by(signer_text(draft, wanted, telling));
  }
  if (others.empty()) return {};
  return error(Code::E_DRAFT,
               UserMessage("other signatures are required: {}; use `circula draft` instead of `circula "
                           "submit`, then have each party sign the file",
                           others),
               "signatures");
}

Result<Sent> send_entry(Shell& shell, NodeClient& client, const Home& home, const OutboxEntry& entry,
                        const SubmitOptions& options) {
  const InterruptedWait told_when_interrupted;
  const Clock::time_point deadline = Clock::now() + options.timeout;
  Error last = error(Code::E_TIMEOUT, "");
  bool told = false;
  bool expired = false;  // before the last answer
  while (true) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(deadline - Clock::now());
    const auto wait = std::clamp(left, std::chrono::milliseconds(0), kWaitMax);
    const std::string target = "/v1/records?wait=" + options.wait +
                               "&timeout_ms=" + std::to_string(wait.count()) +
                               (home.settings.chain_id.empty() ? "" : "&chain=" + home.settings.chain_id);
    auto answer = client.post_bytes(target, entry.envelope->bytes());
    if (answer) {
      const std::string status = text_at(*answer, "status");
      if (status == "final") {
        const auto settled =
            keep_receipts(shell, client, home, *entry.envelope, options.last_receipt_only, *answer);
        if (!settled) {
          last = settled.error();
          last.detail = UserMessage(
              "the node reports the record as final but gave no valid proof: {}; retry with `circula submit "
              "--resume`",
              last.detail);
          return last;
        }
        if (!*settled) (*answer)["outbox"] = entry.path;
        lift_first_record(*answer);
        return Sent{std::move(*answer), *settled};
      }
      if (reached(status, options.wait)) {
        lift_first_record(*answer);
        return Sent{std::move(*answer)};
      }
      last = error(Code::E_TIMEOUT, UserMessage("the record is \"{}\" and is waiting for {}", status,
                                                node::identify_stored(text_at(*answer, "waits_for"))));
    } else if (is_passing(answer.error())) {
      last = answer.error();
      if (last.retry_after_s > 1 && std::chrono::seconds(last.retry_after_s) > left) break;
      if (!told && !has_left_chain(last))
        shell.terminal().note(tr("Waiting: {} {}", ledger::name(last.code), last.detail));
      told = true;
    } else if ((expired && !is_of_address(answer.error().code)) || is_screened_out(answer.error(), entry)) {
      remove_entry(shell, entry);
      return answer.error();
    } else {
      last = answer.error();
      expired = !is_of_address(last.code) && has_expired(client, *entry.envelope);
      if (!expired) break;
    }
    if (has_left_chain(last) || Clock::now() + kAskAgainPause >= deadline) break;
    // A node that has no estimate sends Retry-After: 1.
    std::this_thread::sleep_for(last.retry_after_s > 1 ? std::chrono::seconds(last.retry_after_s)
                                                       : kAskAgainPause);
  }
  last.detail = last.detail.followed_by(UserMessage(
      "the record may be in the ledger: run `circula submit --resume` to find out safely (saved in {})",
      entry.path));
  return last;
}

void close_entry(Shell& shell, const OutboxEntry& entry, const Sent& sent) {
  if (sent.is_settled) return remove_entry(shell, entry);
  if (text_at(sent.answer, "status") != "final") mark_as_told(entry);
}

Result<void> outcome_of(api::Submission answer) {
  for (const api::RecordOutcome& row : answer.records()) {
    if (row.empty()) continue;
    const auto code = outcome_in(row);
    if (code == Code::E_OK) continue;
    const UserMessage fact("record {}… was refused, and the refusal is in the log",
                           row.record().substr(0, 16));
    const UserMessage cause = node::detail_at(row);
    return error(code.value_or(Code::E_TYPE), cause.empty() ? fact : UserMessage("{}: {}", fact, cause),
                 row.field());
  }
  return {};
}

Result<void> check_before_sending(NodeClient& client, const DraftFile& draft, const SubmitOptions& options) {
  if (!options.anyway) {
    CIRCULA_TRY(check_not_refused(client, draft));
  }
  CIRCULA_TRY(check_hazards(client, draft));
  return options.again ? Result<void>{} : check_not_repeated(client, draft);
}

Result<int> submit_draft(Shell& shell, NodeClient& client, const DraftFile& draft,
                         const SubmitOptions& options) {
  CIRCULA_TRY(auto home, shell.home());
  // A policy that cannot be read is found before anything is sent.
  CIRCULA_TRY(policy_if_named(shell));
  CIRCULA_TRY(auto envelope, draft.seal());
  if (!options.again) {
    if (const auto sent = find_in_outbox(home, envelope, draft.chain_id))
      return error(Code::E_USAGE,
                   UserMessage("an identical record was signed before and may be in the ledger ({}); run "
                               "`circula submit --resume` to find out, or use --again to submit a second one",
                               *sent));
  }
  CIRCULA_TRY(auto entry, put_in_outbox(home, envelope, draft.chain_id));
  CIRCULA_TRY(auto sent, send_entry(shell, client, home, entry, options));
  Names names(client, home);
  Telling telling = telling_of(names);
  telling.texts = options.typed;
  const bool is_on_screen =
      options.reviewed && shell.terminal().is_watched() && !shell.terminal().style().quiet;
  if (!is_on_screen || shell.json() || !outcome_of(sent.answer))
    add_words(*entry.envelope, telling, sent.answer);
  const std::string text = submission_text(shell.terminal(), home, sent.answer);
  sent.answer.insert(options.report.begin(), options.report.end());
  const bool told = shell.tell("submission", sent.answer, text);
  auto outcome = outcome_of(sent.answer);
  if (told || !outcome) close_entry(shell, entry, sent);  // what changed nothing may be tried again
  if (!outcome) return with_names(outcome.error(), telling);
  return 0;
}

void add_words(const ledger::Envelope& envelope, const Telling& telling, boost::json::object& answer) {
  boost::json::value* rows = answer.if_contains("records");
  if (rows == nullptr || !rows->is_array()) return;
  for (std::size_t at = 0; at < std::min(rows->get_array().size(), envelope.records().size()); ++at) {
    const std::string says = words_of(envelope.records()[at].fields, telling).says;
    boost::json::value& row = rows->get_array()[at];
    if (says.empty() || !row.is_object()) continue;
    row.get_object()["says"] = says;
    if (at == 0) answer["says"] = says;
  }
}

std::string submission_text(const Terminal& terminal, const Home& home, const boost::json::object& answer) {
  std::string text;
  std::string remedy =
      tr("If the voters have changed, run `circula policy renew`, then `circula submit --resume`.");
  const std::string status = text_at(answer, "status");
  for (const boost::json::value& item : array_at(answer, "records")) {
    if (!item.is_object()) continue;
    const api::RecordOutcome row = item;
    const bool good = row.outcome() == 0;
    const std::string outcome = row.code() == "E_OK" ? tr("succeeded") : row.code();
    const bool proven = text_at(row, "not_verified").empty();
    text +=
        tr("{} {}  {}  entry {}\n",
           (!good    ? terminal.bad()
            : proven ? terminal.good()
                     : terminal.attention()),
           status, (text_at(row, "id").empty() ? outcome : text_at(row, "id")), std::to_string(row.index()));
    if (!proven) text.insert(text.size() - 1, "  " + tr("(unverified)"));
    if (const std::string says = text_at(row, "says"); !says.empty())
      text += "  " +
              sentence_rows((good ? "" : tr("Not executed: ")) + says + summary_phrase("stop"),
                            {2, 4, terminal.width()}) +
              "\n";
    if (good && status == "final" && flag_at(row, "verified"))
      text += tr("  The record succeeded and is final: a quorum of voters has confirmed it.\n");
    if (status != "final") text += tr("  Not final yet. Run `circula submit --resume` to get the receipt.\n");
    text += submission_row(tr("record"), row.record());
    if (!home.context.empty()) text += submission_row(tr("context"), home.context);
    const std::string receipt = row.receipt();
    if (!receipt.empty() && !receipt.starts_with("/v1/")) {
      std::vector<std::string> verify{"verify", receipt};
      if (const std::string& policy = home.settings.policy; !policy.empty()) {
        const std::string path = home.resolve(policy);
        const auto whole = absolute_path(path);
        verify.insert(verify.end(), {"--policy", whole ? *whole : path});
      }
      text += submission_row(tr("receipt"), receipt) +
              tr("  Verify the receipt offline: {}\n", terminal.command(verify));
    }
    if (const std::string why = text_at(row, "not_verified"); !why.empty()) {
      text += tr("{} Finality is reported by the node, but unverified: {}\n", terminal.attention(),
                 translated_report(why));
      if (receipt.empty())
        remedy = tr("When a regulator or an auditor has confirmed the record, delete that file.");
    }
    if (const std::string why = text_at(row, "not_kept"); !why.empty()) {
      text += tr("{} The receipt could not be written: {}\n", terminal.attention(), translated_report(why));
      remedy = tr("When the receipt can be written, run `circula submit --resume`.");
    }
  }
  if (const std::string kept = text_at(answer, "outbox"); !kept.empty())
    text += tr("  The record stays in the outbox: {}\n  {}\n", kept, remedy);
  if (text.empty()) text = tr("{}  envelope {}\n", status, text_at(answer, "envelope"));
  return text;
}

Result<void> check_own_chain(const Home& home, const Digest& chain_id) {
  const std::string& chain = home.settings.chain_id;
  if (chain.empty())
    return error(Code::E_USAGE, "this home has no chain id; set it with `circula context set --chain HEX`");
  if (chain == crypto::to_hex(chain_id.view())) return {};
  return error(Code::E_CHAIN, UserMessage("the draft is for chain {}, but this home uses chain {}",
                                          crypto::to_hex(chain_id.view()), chain));
}

}  // namespace circula::cli
