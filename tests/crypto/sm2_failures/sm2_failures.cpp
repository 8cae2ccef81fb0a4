// Fails each allocation of an SM2 verification in turn. None may make a valid signature invalid.
// It is a separate program, because OpenSSL's allocator can only be replaced before its first use.
#include <openssl/crypto.h>

#include <cstdio>
#include <cstdlib>

#include "crypto/openssl.h"
#include "crypto/sm2.h"

namespace {

long allocations_left = -1;

void* reallocate(void* memory, std::size_t size, const char*, int) {
  return allocations_left-- == 0 ? nullptr : std::realloc(memory, size);
}
void* allocate(std::size_t size, const char* file, int line) { return reallocate(nullptr, size, file, line); }
void release(void* memory, const char*, int) { std::free(memory); }

}  // namespace

int main() {
  using namespace circula::crypto;
  if (CRYPTO_set_mem_functions(allocate, reallocate, release) != 1 || !test_sm2()) return 1;
  const Sm2Key key = Sm2Key::generate();
  const Sm2Signature signature = key.sign({});
  int thrown = 0, rejected = 0;
  for (long allowed = 0; allocations_left < 0; ++allowed) {
    allocations_left = allowed;
    try {
      if (!verify_sm2(key.public_key(), {}, signature)) ++rejected;
    } catch (const LibraryFailure&) {
      ++thrown;
    }
  }
  allocations_left = -1;
  std::printf("%d failures were thrown, and %d rejected the signature\n", thrown, rejected);
  return thrown > 0 && rejected == 0 ? 0 : 1;
}
