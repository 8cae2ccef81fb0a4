#include "ledger/format/organisation_profile.h"

#include "ledger/format/data_digest.h"
#include "ledger/values/classification_code.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::uint32_t kLevelMax = 5;  // of a department: a township

}  // namespace

Result<void> check_profile(std::uint32_t rules, const proto::OrgProfile& profile, const std::string& field) {
  if (profile.name().empty())
    return error(Code::E_FORMAT, "an organisation requires a name", field + ".name");
  if (auto good = check_name(rules, profile.name(), kProfileNameBytesMax, field + ".name"); !good)
    return good;
  if (auto good = check_region(rules, profile.region(), field + ".region"); !good) return good;
  if (auto good = check_industry(rules, profile.industry(), field + ".industry"); !good) return good;
  if (profile.level() > kLevelMax) return error(Code::E_FORMAT, "the level must be 1 to 5", field + ".level");
  if (profile.has_licence()) {
    if (auto good = check_data_digest(profile.licence(), field + ".licence"); !good) return good;
  }
  if (!profile.has_contact()) return {};
  if (!profile.contact().salted())
    return error(Code::E_PI_FIELD, "the digest of a contact must be salted", field + ".contact");
  return check_data_digest(profile.contact(), field + ".contact");
}

}  // namespace circula::ledger
