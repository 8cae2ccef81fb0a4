#include "cli/statements/proven_sales.h"

#include <boost/json.hpp>

#include "client/proofs/proven_entries.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/agreements/event_refund.h"
#include "ledger/format/canonical.h"
#include "ledger/format/subject.h"
#include "ledger/format/subject_key.h"

namespace circula::cli {
namespace {

constexpr std::size_t kEffectsPerRequest = 1'000;  // the node's limit

Error lacks_entry(const ledger::ShortId& event, std::uint64_t index) {
  return error(Code::E_PROOF, UserMessage("the history of event {} does not contain entry {}",
                                          crypto::to_hex(event.view()), index));
}

Result<void> add_entry(ProvenSale& sale, const ledger::ShortId& event, std::uint64_t index,
                       const ledger::ProvenEntry& entry) {
  const ledger::SubjectKey key = ledger::event_key(event);
  const auto own = std::ranges::find(entry.effects, key, &ledger::Receipt::Effect::subject);
  if (own == entry.effects.end()) return lacks_entry(event, index);
  CIRCULA_TRY(const auto effect, ledger::decode_effect(own->effect));
  if (effect.type == ledger::kEffectEventRefunded) {
    CIRCULA_TRY(const auto refund,
                ledger::parse_canonical<ledger::proto::EventRefunded>(crypto::as_bytes(effect.fields)));
    sale.refunds[effect.seq] = {index, refund.amount_minor()};
    return {};
  }
  std::vector<ledger::SubjectEffect> effects;
  for (const ledger::Receipt::Effect& one : entry.effects) {
    if (one.subject.starts_with(key) || one.subject.starts_with("income/"))
      effects.push_back({one.subject, one.effect});
  }
  sale.entry = index;
  CIRCULA_TRY(sale.event, ledger::read_event(effects));
  return {};
}

class SalesReader {
 public:
  SalesReader(NodeClient& client, const crypto::Policy& policy,
              const std::function<Result<void>(const ProvenSale&)>& visit)
      : client_(client), policy_(policy), visit_(visit) {}

  Result<void> run(const SaleEntries& entries) {
    CIRCULA_TRY(read(entries));
    CIRCULA_TRY(const auto missing, locate_missing());
    CIRCULA_TRY(read(missing));
    if (sales_.empty()) return {};
    return error(Code::E_PROOF, UserMessage("the node did not prove the whole history of event {}",
                                            crypto::to_hex(sales_.begin()->first.view())));
  }

 private:
  // Visits and forgets each sale as soon as it is whole.
  Result<void> read(const SaleEntries& entries) {
    EntriesQuestion question{{}, ledger::EntryDetail::kEffects, {}, "event,income"};
    std::map<ledger::ShortId, std::uint64_t> last_entries;
    for (const auto& [index, event] : entries) {
      question.indexes.insert(index);
      last_entries[event] = index;
    }
    const auto take = [&](const ledger::EntryProofs& proofs, const std::string&) -> Result<void> {
      for (const auto& [index, entry] : proofs.entries) {
        const ledger::ShortId& event = entries.at(index);
        ProvenSale& sale = sales_[event];
        CIRCULA_TRY(add_entry(sale, event, index, entry));
        const bool has_gaps = !sale.refunds.empty() && sale.refunds.rbegin()->first != sale.refunds.size();
        if (index != last_entries[event] || sale.entry == 0 || has_gaps) continue;
        CIRCULA_TRY(visit_(sale));
        sales_.erase(event);
      }
      return {};
    };
    return each_proven_entries(client_, question, policy_, take);
  }

  // The node's word is enough here: a wrong entry leaves its gap open.
  Result<SaleEntries> locate_missing() {
    std::vector<std::pair<ledger::ShortId, std::uint64_t>> gaps;
    for (const auto& [event, sale] : sales_) {
      for (std::uint64_t seq = 0; seq < sale.refunds.rbegin()->first; ++seq) {
        if (seq == 0 ? sale.entry == 0 : !sale.refunds.contains(seq)) gaps.emplace_back(event, seq);
      }
    }
    SaleEntries missing;
    for (std::size_t first = 0; first < gaps.size(); first += kEffectsPerRequest) {
      const auto some = std::span(gaps).subspan(first, std::min(kEffectsPerRequest, gaps.size() - first));
      boost::json::array effects;
      for (const auto& [event, seq] : some)
        effects.push_back(
            boost::json::object{{"subject", ledger::event_key(event)}, {"seq", std::to_string(seq)}});
      const std::string body = boost::json::serialize(boost::json::object{{"effects", effects}});
      CIRCULA_TRY(const auto located, client_.post_bytes("/v1/history/entries", crypto::as_bytes(body)));
      const boost::json::array& indexes = array_at(located, "entries");
      if (indexes.size() != some.size()) return malformed_field("entries");
      for (std::size_t at = 0; at < some.size(); ++at) {
        const auto index = crypto::u64_from_decimal(
            indexes[at].is_string() ? std::string_view(indexes[at].get_string()) : "");
        if (!index) return malformed_field("entries");
        missing[*index] = some[at].first;
      }
    }
    return missing;
  }

  NodeClient& client_;
  std::optional<crypto::Policy> policy_;
  const std::function<Result<void>(const ProvenSale&)>& visit_;
  std::map<ledger::ShortId, ProvenSale> sales_;  // not whole yet
};

}  // namespace

Result<void> each_proven_sale(NodeClient& client, const crypto::Policy& policy, const SaleEntries& entries,
                              const std::function<Result<void>(const ProvenSale&)>& visit) {
  if (entries.empty()) return {};
  CIRCULA_TRY(client.open_session());
  return SalesReader(client, policy, visit).run(entries);
}

}  // namespace circula::cli
