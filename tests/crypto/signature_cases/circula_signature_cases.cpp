// circula-signature-cases: the equation of prepared keys and the single check, over signatures of every kind.
//
//   circula-signature-cases [--seed N=1] [--cases N=1000000] [--from ROUND=0] [--single N=1]
//
// Every case is another signature. Its answer is known from how it was made; of every N-th (--single) the single
// check, which is libsodium's, is asked as well. A line a round says how many have passed, and a later run goes
// on from there with --from. Exit 0; 1 with the first case that differs; 2 for a wrong command line.
#include <charconv>
#include <cstdio>
#include <cstring>
#include <stdexcept>

#include "crypto/encoding.h"
#include "crypto/signature_equation.h"
#include "tests/crypto/signature_cases/signature_cases.h"

namespace {

using namespace circula::crypto;

constexpr std::uint64_t kOfRound = 1U << 18;
constexpr std::size_t kTogether = 64;

struct Options {
  std::uint64_t seed = 1, cases = 1'000'000, from = 0, single = 1;
};

bool read(Options& options, int count, char** words) {
  for (int i = 1; i + 1 < count; i += 2) {
    const std::string_view name = words[i];
    std::uint64_t* const field = name == "--seed"     ? &options.seed
                                 : name == "--cases"  ? &options.cases
                                 : name == "--from"   ? &options.from
                                 : name == "--single" ? &options.single
                                                      : nullptr;
    const char* const end = words[i + 1] + std::strlen(words[i + 1]);
    if (field == nullptr || std::from_chars(words[i + 1], end, *field).ptr != end) return false;
  }
  return count % 2 == 1 && options.single > 0;
}

struct Counts {
  std::uint64_t cases = 0, valid = 0, asked = 0;
};

class Round {
 public:
  Round(const Options& options, std::uint64_t number) : options_(options), cases_(options.seed, number) {
    for (const PublicKey& key : cases_.keys()) {
      if (!is_valid_key(key)) throw std::logic_error("a key that was made is not valid");
      prepared_.emplace_back(decode_point(key).value(), kWidth);
    }
  }

  // False when a case differs; it is printed.
  bool run(Counts& counts) {
    for (std::uint64_t done = 0; done < kOfRound; done += kTogether) {
      if (!compare(counts)) return false;
    }
    return true;
  }

 private:
  static constexpr unsigned kWidth = 4;  // as PreparedKeys has it

  bool compare(Counts& counts) {
    std::vector<SignatureCase> cases;
    for (std::size_t i = 0; i < kTogether; ++i) cases.push_back(cases_.next());
    std::vector<VerifyJob> jobs;
    for (const SignatureCase& one : cases) jobs.push_back(one.job(cases_.keys()[one.key]));
    std::vector<PreparedJob> prepared;
    for (std::size_t i = 0; i < kTogether; ++i) prepared.push_back({&jobs[i], &prepared_[cases[i].key]});
    const std::vector<bool> hold = do_equations_hold(prepared);
    for (std::size_t i = 0; i < kTogether; ++i) {
      const bool is_asked = counts.cases++ % options_.single == 0;
      const bool single = is_asked ? verify_batch({&jobs[i], 1}).front() : cases[i].is_valid;
      counts.valid += cases[i].is_valid ? 1 : 0;
      counts.asked += is_asked ? 1 : 0;
      if (hold[i] == cases[i].is_valid && single == cases[i].is_valid) continue;
      std::printf("DIFFERS: made %s, equation %s, single check %s\nkey %s\nmessage %s\nsignature %s\n",
                  word(cases[i].is_valid), word(hold[i]), is_asked ? word(single) : "not asked",
                  to_hex(jobs[i].key).c_str(), to_hex(jobs[i].message).c_str(),
                  to_hex(jobs[i].signature.view()).c_str());
      return false;
    }
    return true;
  }
  static const char* word(bool is_valid) { return is_valid ? "valid" : "invalid"; }

  const Options& options_;
  SignatureCases cases_;
  std::vector<PointMultiples> prepared_;
};

}  // namespace

int main(int count, char** words) {
  Options options;
  if (!read(options, count, words)) {
    std::fprintf(stderr, "circula-signature-cases [--seed N] [--cases N] [--from ROUND] [--single N]\n");
    return 2;
  }
  if (!init()) return 2;
  Counts counts;
  for (std::uint64_t round = options.from; counts.cases < options.cases; ++round) {
    if (!Round(options, round).run(counts)) return 1;
    const auto number = [](std::uint64_t value) { return static_cast<unsigned long long>(value); };
    std::printf(
        "seed %llu: %llu cases passed, %llu of them valid, %llu asked of the single check; next --from "
        "%llu\n",
        number(options.seed), number(counts.cases), number(counts.valid), number(counts.asked),
        number(round + 1));
    std::fflush(stdout);
  }
  return 0;
}
