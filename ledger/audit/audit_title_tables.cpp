#include <fmt/core.h>

#include <map>
#include <set>

#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.pb.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_table.h"

namespace circula::ledger {
namespace {

using RightLetters = std::set<char>;

// A certificate opens a table for each right that was applied for, and for no other. What rules 1 took in has all three
// rights, and no title/ before a record of rules 2 is about it.
class TitleTables final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    std::set<std::string> certified;
    std::map<std::string, RightLetters> opened;
    each_effect(
        entry, {"title/", "certificate/", "right/"}, [&](const SubjectKey& key, const Effect& effect) {
          if (key.starts_with("title/")) {
            const RightLetters rights = rights_in(read_effect<proto::TitleState>(effect));
            if (!rights_.insert(id_in_key(key), rights) && *rights_.find(id_in_key(key)) != rights)
              findings.add("I18", entry.height,
                           fmt::format("the rights of {} differ from the application", key), entry.index);
          } else if (effect.type == effect_number::kCertificateIssued) {
            certified.insert(id_in_field(read_effect<proto::CertificateIssued>(effect).asset()));
          } else if (effect.type == kEffectRightOpened) {
            opened[id_in_key(key)].insert(key.back());
          }
        });
    for (const std::string& id : certified) opened.try_emplace(id);
    for (const auto& [id, tables] : opened) {
      const RightLetters* title = rights_.find(id);
      const RightLetters rights = title == nullptr ? RightLetters{'H', 'U', 'O'} : *title;
      if (!certified.contains(id)) {
        findings.add("I18", entry.height,
                     fmt::format("title/{} received holder tables without a certificate", id), entry.index);
      } else if (tables != rights) {
        findings.add("I18", entry.height,
                     fmt::format("title/{} received holder tables for \"{}\" but has the rights \"{}\"", id,
                                 text(tables), text(rights)),
                     entry.index);
      }
    }
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(rights_); }

 private:
  static RightLetters rights_in(const proto::TitleState& title) {
    RightLetters letters;
    for (const int right : title.rights()) letters.insert(right_letter(static_cast<proto::RightKind>(right)));
    return letters;
  }
  static std::string text(const RightLetters& letters) { return {letters.begin(), letters.end()}; }

  AuditTable<std::string, RightLetters> rights_;  // by title
};

}  // namespace

std::unique_ptr<AuditRule> make_title_tables_rule() { return std::make_unique<TitleTables>(); }

}  // namespace circula::ledger
