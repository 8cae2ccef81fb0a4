#include "cli/proofs/proof_details.h"

#include <boost/json.hpp>
#include <optional>
#include <set>

#include "client/files/local_file.h"
#include "client/proofs/current_checkpoint.h"
#include "client/proofs/proven_entries.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/message_view.h"
#include "ledger/proof/bundle_file.h"
#include "ledger/proof/receipt_file.h"
#include "ledger/values/certificate_number.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli {
namespace {

// A proof that names more, or has events at more moments, is read with codes and without these times.
constexpr std::size_t kSubjectsMax = 200;
constexpr std::size_t kMomentsMax = 200;

// The subjects that have names for what stands in a message.
class Named {
 public:
  void add(const boost::json::value& value) {
    if (const auto* object = value.if_object()) {
      for (const auto& [name, item] : *object) add(item);
    } else if (const auto* array = value.if_array()) {
      for (const boost::json::value& item : *array) add(item);
    } else if (const auto* text = value.if_string()) {
      add_id(std::string(*text));
    }
  }
  void add_subject(const ledger::SubjectKey& subject) {
    std::string part;
    // "account/avail/<oid>@<exchange>/CNY" names two organisations.
    for (const char c : subject + "/") {
      if (c != '/' && c != '@') {
        part += c;
        continue;
      }
      add_id(part);
      part.clear();
    }
    add_id(object_in(subject));
  }
  void add_key(const std::string& key) { subjects_.insert("key/" + crypto::to_hex(crypto::as_bytes(key))); }
  [[nodiscard]] const std::set<ledger::SubjectKey>& subjects() const { return subjects_; }

 private:
  void add_id(const std::string& id) {
    if (ledger::check_oid(id)) {
      subjects_.insert("org/" + id);
    } else if (ledger::parse_certificate_number(id)) {
      subjects_.insert("certificate/" + id);
    } else if (const auto object = ledger::parse_object_name(id);
               object &&
               (object->kind == ledger::ObjectKind::kAsset || object->kind == ledger::ObjectKind::kProduct)) {
      // The same bytes may be meant in a field that does not say which of the two it is.
      subjects_.insert("asset/" + crypto::to_hex(object->id.view()));
      subjects_.insert("product/" + crypto::to_hex(object->id.view()));
    }
  }

  std::set<ledger::SubjectKey> subjects_;
};

Named named_in(const ledger::Receipt& receipt) {
  Named named;
  ledger::proto::Record record;
  if (record.ParseFromArray(receipt.record.data(), static_cast<int>(receipt.record.size()))) {
    named.add_key(record.author());
    for (const std::string& signer : record.signers()) named.add_key(signer);
    named.add(ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body())));
  }
  for (const ledger::Receipt::Effect& effect : receipt.effects) {
    named.add_subject(effect.subject);
    named.add(ledger::effect_view(effect.effect));
  }
  return named;
}

Named named_in(const ledger::Bundle& bundle) {
  Named named;
  named.add_subject(bundle.subject);
  if (bundle.value) {
    if (const auto value = ledger::decode_state_value(*bundle.value))
      named.add(ledger::state_view(bundle.subject, crypto::as_bytes(value->fields)));
  }
  for (const ledger::HistoryRow& leaf : bundle.leaves) named.add(ledger::effect_view(leaf.effect));
  return named;
}

// Proofs that fetch() has got already are not asked for again.
class DetailsFetcher {
 public:
  explicit DetailsFetcher(NodeClient& client) : client_(client) {}

  void fetch(const Named& named) {
    Named next;
    for (const ledger::SubjectKey& subject : named.subjects()) {
      if (!ledger::is_subject_key(subject)) continue;
      if (done_.size() == kSubjectsMax || !done_.insert(subject).second) continue;
      const auto state = fetch_bundle(subject, ledger::AskState{});
      const auto file =
          state ? ledger::read_bundle(*state) : ledger::Result<ledger::BundleFile>(state.error());
      // Of the two that an id may be, one is not there.
      if (!file || !file->bundle.value) continue;
      text_ += *state;
      const auto value = ledger::decode_state_value(*file->bundle.value);
      if (!value) continue;
      const boost::json::object fields = ledger::state_view(subject, crypto::as_bytes(value->fields));
      // Whose key it is, by what the rights to an object stand, and who has issued that.
      for (const char* name : {"oid", "certificate", "registrar"}) {
        if (const auto* further = fields.if_contains(name)) next.add(*further);
      }
    }
    if (!next.subjects().empty()) fetch(next);
  }

  // The times of the events, each shown by a period of a millisecond.
  void fetch_times(const ledger::Bundle& bundle) {
    // One moment of a longer history could itself be too long for a bundle.
    if (!status_ || !policy_ || bundle.leaves.size() > ledger::kBundleLeavesMax) return;
    EntriesQuestion question{{}, ledger::EntryDetail::kBlocks};
    for (const ledger::HistoryRow& leaf : bundle.leaves) question.indexes.insert(leaf.log_index);
    std::set<std::uint64_t> moments_ms;
    status_ = each_proven_entries(client_, question, *policy_, [&](const auto& proofs, const auto&) {
      for (const auto& [index, entry] : proofs.entries) moments_ms.insert(entry.time_ms);
      return Result<void>();
    });
    if (moments_ms.size() > kMomentsMax) return;
    for (const std::uint64_t time_ms : moments_ms) {
      const auto proof = fetch_bundle(bundle.subject, ledger::AskPeriod{time_ms, time_ms + 1});
      if (proof) text_ += *proof;
    }
  }

  [[nodiscard]] FetchedDetails take() { return {std::move(text_), status_}; }

 private:
  // Gives up after the first failure: while a required witness is down, every request would wait for its timeout.
  Result<std::string> fetch_bundle(const ledger::SubjectKey& subject,
                                   const ledger::BundleQuestion& question) {
    if (!policy_) status_ = policy_.error();
    if (!status_) return status_.error();
    auto bundle = current_bundle(client_, subject, question, *policy_);
    if (bundle && *policy_ && !bundle->verdict.good()) bundle = bundle->verdict.result().error();
    if (bundle) return std::move(bundle->text);
    if (bundle.error().code != Code::E_WITHHELD) status_ = bundle.error();
    return bundle.error();
  }

  NodeClient& client_;
  Result<std::optional<crypto::Policy>> policy_ = policy_if_named(client_.context());
  Result<void> status_;
  std::set<ledger::SubjectKey> done_;
  std::string text_;
};

}  // namespace

void ProofDetails::add(const ledger::Bundle& bundle, const ledger::BundleFacts& facts) {
  for (const ledger::HistoryRow& row : facts.answer) {
    for (const ledger::BlockProof& block : bundle.blocks) {
      const bool is_in_block = row.log_index >= block.entry.first && row.log_index < block.index();
      if (is_in_block) times_ms[row.log_index] = block.entry.time_ms;
    }
    const auto* period = std::get_if<ledger::AskPeriod>(&bundle.question);
    if (period != nullptr && period->to_ms == period->from_ms + 1) times_ms[row.log_index] = period->from_ms;
  }
  if (!facts.value) return;
  names.add_proven(bundle.subject, facts.value->fields);
  if (facts.value->kind != ledger::SubjectKind::kCertificate) return;
  Certificate certificate{bundle.subject.substr(bundle.subject.find('/') + 1), {}, 0};
  certificate.at = static_cast<ledger::Seconds>(bundle.block.entry.time_ms / 1000);
  const auto known = certificates.find(certificate.number);
  const bool is_newer = known == certificates.end() || known->second.at < certificate.at;
  if (is_newer && certificate.state.ParseFromString(facts.value->fields))
    certificates[certificate.number] = std::move(certificate);
}

const Certificate* ProofDetails::certificate_of(const std::string& object) const {
  const auto id = ledger::parse_object_name(object);
  if (!id) return nullptr;
  for (const auto& [number, certificate] : certificates) {
    if (certificate.state.asset() == id->id.text()) return &certificate;
  }
  return nullptr;
}

std::string ProofDetails::time_of(std::uint64_t log_index) const {
  const auto found = times_ms.find(log_index);
  return found == times_ms.end() ? std::string{} : ledger::format_time_ms(found->second);
}

std::string details_path(const std::string& proof_file) { return proof_file + ".details"; }

std::size_t add_details(std::string_view text, const VerifyBundle& verify, ProofDetails& details) {
  constexpr std::string_view kEnd = "\n}\n";  // of a bundle: everything in it is indented
  std::size_t failed = 0;
  while (!text.empty()) {
    const auto end = text.find(kEnd);
    const std::size_t size = end == std::string_view::npos ? text.size() : end + kEnd.size();
    const ledger::BundleVerdict verdict = verify(text.substr(0, size));
    if (verdict.good())
      details.add(*verdict.bundle, *verdict.facts);
    else
      ++failed;
    text.remove_prefix(size);
  }
  return failed;
}

FetchedDetails fetch_details(NodeClient& client, std::span<const std::string_view> proofs, bool with_times) {
  DetailsFetcher fetcher(client);
  for (const std::string_view proof : proofs) {
    if (const auto receipt = ledger::read_receipt(proof)) {
      fetcher.fetch(named_in(receipt->receipt));
    } else if (const auto bundle = ledger::read_bundle(proof)) {
      fetcher.fetch(named_in(bundle->bundle));
      if (with_times) fetcher.fetch_times(bundle->bundle);
    }
  }
  return fetcher.take();
}

Result<void> write_proof(NodeClient& client, const std::string& path, std::string_view proof,
                         Details wanted) {
  if (auto written = write_text(path, proof); !written) return written.error();
  if (!file_bytes(path)) return {};  // a pipe has nothing beside it
  const FetchedDetails details = fetch_details(client, std::span(&proof, 1), true);
  CIRCULA_TRY(write_text(details_path(path), details.text));
  return wanted == Details::kAll ? details.status : Result<void>();
}

}  // namespace circula::cli
