#include "crypto/encoding.h"

#include <algorithm>
#include <boost/endian/conversion.hpp>
#include <charconv>

namespace circula::crypto {
namespace {

constexpr std::string_view kHexDigits = "0123456789abcdef";
constexpr std::string_view kBase64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
constexpr std::string_view kBase64Url = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
constexpr std::string_view kBase32 = "0123456789abcdefghjkmnpqrstvwxyz";  // Crockford: no i, l, o, u

using DecodeTable = std::array<std::int8_t, 256>;

constexpr DecodeTable decode_table(std::string_view alphabet) {
  DecodeTable table{};
  for (auto& value : table) value = -1;
  for (std::size_t i = 0; i < alphabet.size(); ++i) {
    table[static_cast<std::uint8_t>(alphabet[i])] = static_cast<std::int8_t>(i);
  }
  return table;
}

constexpr DecodeTable kFromHex = decode_table(kHexDigits);
constexpr DecodeTable kFromBase64 = decode_table(kBase64);
constexpr DecodeTable kFromBase64Url = decode_table(kBase64Url);
constexpr DecodeTable kFromBase32 = decode_table(kBase32);

Error bad_character(std::string_view encoding, std::size_t position) {
  return malformed(UserMessage("{}: unexpected character at position {}", encoding, position));
}

// Regroups bytes into characters of `kBits` bits, most significant first, the last one filled with zeros.
template <unsigned kBits>
std::string encode_bits(ByteView bytes, std::string_view alphabet) {
  constexpr std::uint32_t kMask = (1U << kBits) - 1;
  std::string text((bytes.size() * 8 + kBits - 1) / kBits, '\0');
  char* next = text.data();
  std::uint32_t held = 0;
  unsigned held_bits = 0;
  for (const std::uint8_t byte : bytes) {
    held = (held << 8) | byte;
    for (held_bits += 8; held_bits >= kBits; *next++ = alphabet[(held >> held_bits) & kMask])
      held_bits -= kBits;
  }
  if (held_bits > 0) *next = alphabet[(held << (kBits - held_bits)) & kMask];
  return text;
}

Result<Bytes> decode_bits(std::string_view text, const DecodeTable& table, unsigned bits,
                          std::string_view encoding) {
  Bytes bytes(text.size() * bits / 8);
  std::uint8_t* next = bytes.data();
  std::uint32_t held = 0;
  unsigned held_bits = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::int8_t value = table[static_cast<std::uint8_t>(text[i])];
    if (value < 0) return bad_character(encoding, i);
    held = (held << bits) | static_cast<std::uint32_t>(value);
    held_bits += bits;
    if (held_bits >= 8) {
      held_bits -= 8;
      *next++ = static_cast<std::uint8_t>(held >> held_bits);
    }
  }
  if (held_bits >= bits) return malformed(UserMessage("{}: invalid length {}", encoding, text.size()));
  if ((held & ((1U << held_bits) - 1)) != 0)
    return malformed(UserMessage("{}: padding bits are not zero", encoding));
  return bytes;
}

// Left to itself a vector that grows from nothing moves five times on its way to the length of a row's key.
void make_room(Bytes& out, std::size_t more) {
  constexpr std::size_t kLeastBytes = 64;
  if (out.capacity() - out.size() < more)
    out.reserve(std::max({kLeastBytes, out.size() + more, 2 * out.size()}));
}

template <std::unsigned_integral T>
void put_be(Bytes& out, T value) {
  std::array<std::uint8_t, sizeof value> bytes;
  boost::endian::endian_store<T, sizeof value, boost::endian::order::big>(bytes.data(), value);
  put_bytes(out, bytes);
}

}  // namespace

// Nearly every subject key contains hex, so this avoids the general loop.
std::string to_hex(ByteView bytes) {
  std::string text(2 * bytes.size(), '\0');
  char* next = text.data();
  for (const std::uint8_t byte : bytes) {
    *next++ = kHexDigits[byte >> 4];
    *next++ = kHexDigits[byte & 0xF];
  }
  return text;
}
Result<Bytes> from_hex(std::string_view text) { return decode_bits(text, kFromHex, 4, "hex"); }

std::string to_base64(ByteView bytes) {
  std::string text = encode_bits<6>(bytes, kBase64);
  while (text.size() % 4 != 0) text.push_back('=');
  return text;
}

Result<Bytes> from_base64(std::string_view text) {
  if (text.size() % 4 != 0) {
    return malformed(UserMessage("base64: the length must be a multiple of 4, not {}", text.size()));
  }
  for (int padding = 0; padding < 2 && text.ends_with('='); ++padding) text.remove_suffix(1);
  return decode_bits(text, kFromBase64, 6, "base64");
}

std::string to_base64url(ByteView bytes) { return encode_bits<6>(bytes, kBase64Url); }
Result<Bytes> from_base64url(std::string_view text) {
  return decode_bits(text, kFromBase64Url, 6, "base64url");
}

std::string to_base32(const ShortId& id) { return encode_bits<5>(id, kBase32); }

Result<ShortId> short_id_from_base32(std::string_view text) {
  if (text.size() != kShortIdCharacters) {
    return malformed(UserMessage("id: expected 26 characters, found {}", text.size()));
  }
  return to_fixed<ShortId>(decode_bits(text, kFromBase32, 5, "base32"), "id");
}

bool is_base32_prefix(std::string_view text) {
  return std::all_of(text.begin(), text.end(),
                     [](char c) { return kFromBase32[static_cast<std::uint8_t>(c)] >= 0; });
}

Result<std::uint64_t> u64_from_decimal(std::string_view text) {
  std::uint64_t value = 0;
  const auto [end, code] = std::from_chars(text.data(), text.data() + text.size(), value);
  const bool canonical = !text.empty() && (text.size() == 1 || text[0] != '0');
  if (code != std::errc{} || end != text.data() + text.size() || !canonical) {
    return malformed("expected a 64-bit decimal number without leading zeros");
  }
  return value;
}

void put_u8(Bytes& out, std::uint8_t value) { put_be(out, value); }
void put_u16be(Bytes& out, std::uint16_t value) { put_be(out, value); }
void put_u32be(Bytes& out, std::uint32_t value) { put_be(out, value); }
void put_u64be(Bytes& out, std::uint64_t value) { put_be(out, value); }

void put_bytes(Bytes& out, ByteView bytes) {
  make_room(out, bytes.size());
  out.append_range(bytes);
}

ByteView Reader::bytes(std::size_t count) {
  if (short_ || count > rest_.size()) {
    short_ = true;
    return {};
  }
  const ByteView taken = rest_.first(count);
  rest_ = rest_.subspan(count);
  return taken;
}

Result<void> Reader::finish(std::string_view what) const {
  if (short_) return malformed(UserMessage("{}: truncated data", what));
  if (!rest_.empty()) return malformed(UserMessage("{}: unexpected trailing bytes ({})", what, rest_.size()));
  return {};
}

}  // namespace circula::crypto
