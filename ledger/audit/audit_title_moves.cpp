#include <fmt/core.h>

#include <algorithm>
#include <map>

#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.pb.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_table.h"
#include "ledger/decisions/matter.h"
#include "ledger/format/membership.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/record_key.h"
#include "ledger/members/successors.h"

namespace circula::ledger {
namespace {

// What the entry moves: the effect's fields by right/<title>/<H, U or O>. A surrender has the fields of a transfer.
using RightMoves = std::map<SubjectKey, std::string>;

template <class Asked>
RightMoves moves_asked_for(const Asked& asked) {
  proto::RightTransferred move;
  move.set_from(asked.from());
  *move.mutable_to() = asked.to();
  move.set_ppm(asked.ppm());
  return {{right_key(short_id(asked.subject()), right_letter(asked.right())), move.SerializeAsString()}};
}

// From rules 3, moving shares ends pending changes and deregistrations.
bool ends_with_a_move(const proto::TitleRequestState& request) {
  return request.status() == proto::TITLE_REQUEST_STATUS_ENDED &&
         (request.has_change() || request.has_deregister());
}

// Since rules 2 no share moves without the signatures of its holder and the registrar. What holders have agreed to moves
// once, as they said, when the registrar has answered.
class TitleMoves final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    RightMoves moves;
    std::map<SubjectKey, proto::TitleRequestState> requests;
    each_effect(
        entry, {"config/", "key/", "certificate/", "right/", "title_request/"},
        [&](const SubjectKey& key, const Effect& effect) {
          if (key.starts_with("title_request/")) {
            requests[key] = read_effect<proto::TitleRequestState>(effect);
          } else if (effect.type == kEffectRightTransferred || effect.type == kEffectRightSurrendered) {
            moves[key] = effect.fields;
          } else if (effect.type == kEffectRightEnforced && !registrar_has_signed(entry, id_in_key(key))) {
            findings.add("I19", entry.height,
                         fmt::format("{} was transferred without the signature of {}", key, "its registrar"),
                         entry.index);
          } else {
            follow(key, effect);
          }
        });
    if (rules_ == 1) return;
    for (const auto& [key, request] : requests) answer(entry, key, request, moves, findings);
    const bool was_agreed =
        std::ranges::any_of(requests, [](const auto& one) { return !ends_with_a_move(one.second); });
    for (const auto& [key, move] : moves) {
      const auto find = [&, &subject = key](const std::string& who) {
        findings.add("I19", entry.height,
                     fmt::format("{} was transferred without the signature of {}", subject, who),
                     entry.index);
      };
      if (!registrar_has_signed(entry, id_in_key(key))) find("its registrar");
      // Who has agreed before has signed then.
      proto::RightTransferred said;
      if (!was_agreed && (!said.ParseFromString(move) || !has_signed(entry, said.from()))) find("its holder");
    }
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override {
    memory(rules_, successors_, executives_, registrars_, waiting_);
  }

 private:
  void follow(const SubjectKey& key, const Effect& effect) {
    if (effect.type == kEffectVotersSet) {
      rules_ = rules_of(read_effect<proto::VotersSet>(effect).configuration());
    } else if (effect.type == kEffectSuccessors) {
      successors_ = read_effect<proto::Successors>(effect);
    } else if (effect.type == effect_number::kCertificateIssued) {
      const auto issued = read_effect<proto::CertificateIssued>(effect);
      registrars_[id_in_field(issued.asset())] = issued.registrar();
    } else if (effect.type == kEffectKeyAdded) {
      const auto added = read_effect<proto::KeyAdded>(effect);
      if (added.usage() == proto::KEY_USAGE_OFFICER || added.usage() == proto::KEY_USAGE_CDO)
        executives_[key] = added.oid();
    } else if (effect.type == kEffectKeyRevoked) {
      executives_.erase(key);
    }
  }

  void answer(const AuditedEntry& entry, const SubjectKey& key, const proto::TitleRequestState& request,
              const RightMoves& moves, AuditFindings& findings) {
    const auto asked = waiting_.find(key);
    RightMoves due;
    if (request.status() == proto::TITLE_REQUEST_STATUS_AGREED) {
      waiting_[key] = request;
    } else if (asked == waiting_.end()) {
      findings.add("I19", entry.height, fmt::format("{} was decided although it was not pending", key),
                   entry.index);
      return;
    } else {
      if (request.status() == proto::TITLE_REQUEST_STATUS_COUNTED) {
        if (asked->second.has_transfer()) due = moves_asked_for(asked->second.transfer());
        if (asked->second.has_surrender()) due = moves_asked_for(asked->second.surrender());
      }
      waiting_.erase(asked);
    }
    if (moves != due && !ends_with_a_move(request))
      findings.add("I19", entry.height, fmt::format("the shares transferred do not match {}", key),
                   entry.index);
  }

  // The one that has certified it, or whoever has taken over from that one. An exchange hands on what it has looked up with
  // its members.
  [[nodiscard]] bool registrar_has_signed(const AuditedEntry& entry, const std::string& title) const {
    const std::string* found = registrars_.find(title);
    if (found == nullptr) return false;
    const std::string registrar = successor_of(successors_, *found, proto::ORG_KIND_REGISTRAR);
    return has_signed(entry, registrar) ||
           has_signed(entry, successor_of(successors_, registrar, proto::ORG_KIND_EXCHANGE));
  }
  [[nodiscard]] bool has_signed(const AuditedEntry& entry, const std::string& oid) const {
    if (entry.record == nullptr) return false;
    const auto is_its_own = [&](const std::string& public_key) {
      const auto key = executives_.find(key_key(PublicKey::from(crypto::as_bytes(public_key))));
      return key != executives_.end() && key->second == oid;
    };
    const proto::Record& record = entry.record->fields;
    return is_its_own(record.author()) || std::ranges::any_of(record.signers(), is_its_own);
  }

  std::uint32_t rules_ = 1;
  proto::Successors successors_;
  std::map<SubjectKey, std::string> executives_;     // whose an officer's or cdo's key is
  AuditTable<std::string, std::string> registrars_;  // by title
  std::map<SubjectKey, proto::TitleRequestState> waiting_;
};

}  // namespace

std::unique_ptr<AuditRule> make_title_moves_rule() { return std::make_unique<TitleMoves>(); }

}  // namespace circula::ledger
