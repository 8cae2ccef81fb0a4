// Records 1 ORG and 2 KEY in words: who may act, and with which keys.
#include "cli/records/record_words.h"

namespace circula::cli {
namespace {

std::string reason_text(const WordedBody& body) {
  return body.has("reason") ? ", because " + body.quoted("reason") : "";
}

RecordWords admit_words(const WordedBody& admitted, const WordedBody&) {
  return {admitted.below("profile").quoted("name") + " (" + admitted.code("oid") + ") is admitted as " +
              admitted.listed("kinds") + "; whoever has the key " + admitted.key("first_key") +
              " is its first officer",
          ""};
}

RecordWords suspend_words(const WordedBody& suspended, const WordedBody&) {
  return {suspended.organisation("oid") + " is suspended" + reason_text(suspended), ""};
}

RecordWords reinstate_words(const WordedBody& reinstated, const WordedBody&) {
  return {"The suspension of " + reinstated.organisation("oid") + " ends", ""};
}

RecordWords exit_words(const WordedBody& leaving, const WordedBody&) {
  return {leaving.organisation("oid") + " leaves the ledger for good, and can sign nothing more", ""};
}

RecordWords add_key_words(const WordedBody& added, const WordedBody&) {
  const std::string until = added.last_valid("not_after");
  return {"Whoever has the key " + added.key("public_key") + " may sign as " + added.code("usage") +
              " for the author's organisation" + (until.empty() ? "" : ", until " + until),
          ""};
}

RecordWords rotate_key_words(const WordedBody& rotated, const WordedBody&) {
  const std::string until = rotated.last_valid("overlap_until");
  return {"The key " + rotated.key("public_key") + " takes the place of " + rotated.key("replaces") +
              (until.empty() ? "" : ", which still signs until " + until),
          ""};
}

RecordWords revoke_key_words(const WordedBody& revoked, const WordedBody&) {
  const std::string since = revoked.time("compromised_since");
  return {"The key " + revoked.key("public_key") + " never signs again" + reason_text(revoked) +
              (since.empty() ? "" : "; others may have had it since " + since),
          ""};
}

RecordWords recover_key_words(const WordedBody& recovered, const WordedBody&) {
  return {"Whoever has the key " + recovered.key("public_key") + " becomes an officer of " +
              recovered.organisation("oid") + ", which has lost its own officers' keys",
          ""};
}

constexpr WordsOfKind kMemberWords[] = {
    {1, "register", &admit_words},    {1, "suspend", &suspend_words},     {1, "reinstate", &reinstate_words},
    {1, "exit", &exit_words},         {2, "add", &add_key_words},         {2, "rotate", &rotate_key_words},
    {2, "revoke", &revoke_key_words}, {2, "recover", &recover_key_words},
};

}  // namespace

std::span<const WordsOfKind> member_words() { return kMemberWords; }

}  // namespace circula::cli
