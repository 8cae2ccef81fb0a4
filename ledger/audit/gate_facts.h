// The classifications, attestations and terms that the audit of gates needs, rebuilt from effects. Ids are
// hexadecimal, as in subject keys. The protection/ subjects are ignored, because the gates themselves rely on them.
#pragma once

#include "ledger/assets/product.pb.h"
#include "ledger/attestations/attestation.pb.h"
#include "ledger/audit/guarantee_facts.h"
#include "ledger/members/terms.h"

namespace circula::ledger {

class GateFacts {
 public:
  using Version = GuaranteeFacts::Version;  // version 0 of a product combines all its versions

  struct Data {
    std::uint32_t grade = 0;
    int personal = 0;  // a PersonalInformation; 0 unless the data is personal
    std::set<std::string> assets = {};
    std::set<Version> lowered = {};
    void include(const Data& other);
    void remember(AuditMemory& memory) { memory(grade, personal, assets, lowered); }
  };
  struct Title {
    std::string applicant;
    std::set<std::string> applicants;
    std::uint32_t newest = 0;
    void remember(AuditMemory& memory) { memory(applicant, applicants, newest); }
  };

  void follow(const CheckedEntry& entry);
  void remember(AuditMemory& memory) { memory(data_, titles_, regions_, attestations_, terms_); }

  // False until the chain has rules 3.
  [[nodiscard]] bool in_use() const { return terms_.ByteSizeLong() != 0; }
  [[nodiscard]] const Data& data(const Version& version) const { return data_.value_or_empty(version); }
  [[nodiscard]] const Title& title(const std::string& id) const { return titles_.value_or_empty(id); }
  [[nodiscard]] bool is_important(const std::string& title) const;
  [[nodiscard]] bool is_abroad(const std::string& oid) const;
  [[nodiscard]] const proto::Terms& terms() const { return terms_; }
  // Null unless the attestation is in force.
  [[nodiscard]] const proto::AttestationState* attestation(const SubjectKey& key, std::int64_t time_s) const;

 private:
  void follow_titles(const CheckedEntry& entry);
  void add_version(const Version& version, const proto::ProductDescription& description);

  AuditTable<Version, Data> data_;
  AuditTable<std::string, Title> titles_;
  std::map<std::string, std::string> regions_;
  AuditTable<SubjectKey, proto::AttestationState> attestations_;
  proto::Terms terms_;
};

}  // namespace circula::ledger
