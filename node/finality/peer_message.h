// Reads what peers say (node/finality/peer.proto), with a bound for what reading it costs.
//
// Protobuf takes up to twenty times as much memory as an empty element has bytes on the wire, so a frame of
// 4 MiB could cost 80 MiB and hold up the replica while it is parsed. Elements are counted before anything
// is allocated.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "crypto/bytes.h"
#include "ledger/format/envelope.h"
#include "node/finality/peer.pb.h"
#include "node/peers/frame.h"

namespace circula::node {

// Of node/finality/peer.proto. A program that does not name one has version 1.
constexpr std::uint32_t kPeerMessagesVersion = 3;

// Fields, of all messages at every depth together. The smallest that an honest node sends in numbers is a
// envelope's hash.
constexpr std::size_t kPeerElementsMax = kFrameLengthMax / crypto::Digest::kSize;

// False: no message of this type, or one with too many elements.
[[nodiscard]] bool is_cheap_to_read(crypto::ByteView payload, const google::protobuf::Descriptor& type);

// Nothing when it is no message, or one with too many elements.
[[nodiscard]] std::optional<proto::PeerMessage> read_peer_message(crypto::ByteView payload);

// An envelope in one of them.
[[nodiscard]] ledger::Result<ledger::EnvelopePtr> read_envelope(std::string_view bytes,
                                                                const crypto::Digest& chain_id);

}  // namespace circula::node
