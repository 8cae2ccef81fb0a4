#include "node/chain/invite.h"

#include <algorithm>
#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "ledger/format/canonical.h"
#include "ledger/format/json_text.h"
#include "ledger/format/json_view.h"
#include "ledger/format/membership.h"
#include "ledger/format/signing.h"
#include "node/runtime/whole_file.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::string_view kInviteFormat = "circula-invite-1";
constexpr std::size_t kInviteBytesMax = std::size_t{4} * 1024 * 1024;
constexpr std::chrono::seconds kCoarsestTick{1};  // of a file system's clock

std::string_view text_of(const boost::json::object& object, std::string_view key) {
  const boost::json::value* value = object.if_contains(key);
  return value != nullptr && value->is_string() ? std::string_view(value->get_string()) : std::string_view{};
}

crypto::Bytes invite_statement(const crypto::Digest& chain_id, const proto::Invite& invite) {
  return ledger::statement(ledger::kInviteContext, chain_id, ledger::serialise_canonical(invite));
}

Result<void> check_invite(const InviteFile& file) {
  auto genesis = ledger::Genesis::decode(file.genesis.genesis);
  if (!genesis) return genesis.error();
  if (auto good = genesis->check_signatures(file.genesis.signatures); !good) return good;
  const proto::Invite& invite = file.invite;
  if (auto good = ledger::check_member(invite.guest(), "invite.guest"); !good) return good;
  if (invite.host_key().size() != crypto::PublicKey::kSize)
    return error(Code::E_FORMAT, "a public key must be 32 bytes long", "invite.host_key");
  for (const proto::Neighbour& neighbour : invite.neighbours()) {
    if (neighbour.transport_key().size() != crypto::PublicKey::kSize)
      return error(Code::E_FORMAT, "a public key must be 32 bytes long", "invite.neighbours");
  }
  const ledger::proto::Member* host = ledger::find_member(genesis->configuration(), invite.host());
  if (host != nullptr && host->node_key() != invite.host_key())
    return error(Code::E_KEY_FILE, UserMessage("the genesis has a different key for node {}", invite.host()));
  const crypto::Bytes signed_bytes = invite_statement(genesis->chain_id(), invite);
  const crypto::VerifyJob job{crypto::PublicKey::from(crypto::as_bytes(invite.host_key())), signed_bytes,
                              file.signature};
  if (!crypto::verify_batch({&job, 1}).front())
    return error(Code::E_SIG, UserMessage("node {} has not signed this invite", invite.host()));
  return {};
}

}  // namespace

crypto::Signature sign_invite(const crypto::SigningKey& host_key, const crypto::Digest& chain_id,
                              const proto::Invite& invite) {
  return host_key.sign(invite_statement(chain_id, invite));
}

std::string write_invite(const InviteFile& file) {
  boost::json::object out;
  out["format"] = kInviteFormat;
  out["genesis"] = boost::json::parse(ledger::write_genesis_file(file.genesis));
  out["invite"] = crypto::to_base64(ledger::serialise_canonical(file.invite));
  out["signature"] = crypto::to_base64(file.signature.view());
  out["view"] = ledger::json_view(file.invite);
  return boost::json::serialize(out) + "\n";
}

Result<InviteFile> read_invite(std::string_view text) {
  const auto parsed = ledger::parse_json(text);
  const boost::json::object* object = parsed ? parsed->if_object() : nullptr;
  if (object == nullptr || text_of(*object, "format") != kInviteFormat || !object->contains("genesis"))
    return error(Code::E_FORMAT, "not an invite; create one with `circula node invite`");
  auto genesis = ledger::read_genesis_file(boost::json::serialize(object->at("genesis")));
  if (!genesis) return genesis.error();
  const auto bytes = crypto::from_base64(text_of(*object, "invite"));
  const auto signature =
      crypto::to_fixed<crypto::Signature>(crypto::from_base64(text_of(*object, "signature")), "signature");
  if (!bytes || !signature)
    return error(Code::E_FORMAT, "the invite or its signature is not valid base64", "invite");
  auto invite = ledger::parse_canonical<proto::Invite>(*bytes);
  if (!invite) return invite.error();
  InviteFile file{std::move(*genesis), std::move(*invite), *signature};
  if (auto good = check_invite(file); !good) return good.error();
  return file;
}

std::filesystem::path invites_directory(const std::filesystem::path& data_dir) {
  return data_dir / "invites";
}

bool Guests::look(std::uint64_t wall_ms) {
  const auto expired = [wall_ms](const proto::Invite& invite) { return wall_ms >= invite.expires_at_ms(); };
  bool changed = std::erase_if(invited_, expired) > 0;
  std::error_code failed;
  const auto written_at = std::filesystem::last_write_time(directory_, failed);
  if (failed == std::errc::no_such_file_or_directory && !invited_.empty()) {
    invited_.clear();  // taken back, all of them
    read_at_ = {};
    return true;
  }
  if (failed || written_at == read_at_) return changed;
  // So soon another file may still come with the same time.
  const std::chrono::sys_time<std::chrono::milliseconds> now{std::chrono::milliseconds(wall_ms)};
  const bool is_settled = std::chrono::abs(now - std::chrono::file_clock::to_sys(written_at)) > kCoarsestTick;
  read_at_ = is_settled ? written_at : std::filesystem::file_time_type();
  std::vector<proto::Invite> found;
  for (const auto& entry : std::filesystem::directory_iterator(directory_, failed)) {
    std::error_code unreadable;
    if (entry.path().extension() != ".json" || entry.file_size(unreadable) > kInviteBytesMax || unreadable)
      continue;
    auto file = read_invite(read_whole(entry.path()).value_or(""));
    // Its own signature, or somebody else has put the file there.
    if (!file || expired(file->invite) || file->invite.host() != host_ ||
        file->invite.host_key() != host_key_.text())
      continue;
    if (found.size() < kGuestsMax) found.push_back(std::move(file->invite));
  }
  const auto bytes = [](const proto::Invite& invite) { return invite.SerializeAsString(); };
  changed = changed || !std::ranges::equal(found, invited_, {}, bytes, bytes);
  invited_ = std::move(found);
  return changed;
}

}  // namespace circula::node
