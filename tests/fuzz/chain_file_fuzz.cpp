// Exported chains: the input as it is, and as the content of a file whose digest is right, so that an audit
// of it begins. It ends with findings or an error, never with less.
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/audit/audit_directory.h"
#include "tests/fuzz/memory_file.h"

namespace {

void audit(std::string_view content) { (void)circula::ledger::audit_file(memory_file(content)); }

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace crypto = circula::crypto;
  const std::string_view content(reinterpret_cast<const char*>(data), size);
  audit(content);
  crypto::Bytes whole(data, data + size);
  const crypto::Digest digest = crypto::sha256(whole);
  crypto::put_u8(whole, 'Z');
  crypto::put_u32be(whole, crypto::Digest::kSize);
  crypto::put_bytes(whole, digest.view());
  audit(crypto::as_text(whole));
  return 0;
}
