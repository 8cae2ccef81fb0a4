// Random structural changes to a record. Values come from the chain, from the corpora and from a list of boundaries.
#pragma once

#include "tests/fuzz/execution/samples.h"
#include "tests/search/extremes.h"

namespace circula::ledger::testing {

class Mutator {
 public:
  Mutator(Draw& draw, const Samples& samples, const Inventory& inventory)
      : draw_(draw), samples_(samples), inventory_(inventory) {}

  // Changes one to three fields of the body, or the record's signers, principal, times or expectations.
  void mutate(proto::Record& record, std::uint64_t time_ms);
  // A record from any chain, with its ids replaced by those of this chain.
  [[nodiscard]] proto::Record transplant(std::uint64_t time_ms);

 private:
  void mutate_header(proto::Record& record);
  void mutate_field(const BodyField& field, std::uint64_t time_ms);
  void mutate_list(const BodyField& field);
  void copy_from_sample(const BodyField& field);
  void replace_unknown_ids(google::protobuf::Message& message);
  [[nodiscard]] std::int64_t other_number(const BodyField& field, std::uint64_t time_ms);
  [[nodiscard]] std::string other_string(const BodyField& field);
  [[nodiscard]] std::string id_for(const std::string& field_name);
  [[nodiscard]] std::string any_name(const std::string& kind);

  Draw& draw_;
  const Samples& samples_;
  const Inventory& inventory_;
};

// Sorts the signers, and removes duplicates and the author.
void normalise_signers(proto::Record& record);

}  // namespace circula::ledger::testing
