// circula-hot-paths: what a node does for every record, each once, for scripts/hot-paths to count instructions.
// Prints the names in their order. The same on every run: keys, times and draws are out of names and seeds.
#include <boost/json.hpp>
#include <cstdio>
#include <functional>

#include "crypto/state_tree.h"
#include "node/api/envelope_answer.h"
#include "tests/bench/trade_mix.h"
#include "tests/ledger/offer_records.h"
#include "tests/node/fake_backend.h"

// What is counted is what runs within this function.
static std::function<void()> hot_path;
extern "C" [[gnu::noinline]] void circula_hot_path() { hot_path(); }

namespace circula::bench {
namespace {

constexpr std::size_t kRecordsABlock = 100;
constexpr std::size_t kWarmBlocks = 6;
constexpr std::size_t kShortTimes = 100;  // of what is short: once, the allocator's tidying would decide
constexpr std::size_t kTreeRows = 20'000;
constexpr std::size_t kRowsChanged = 300;  // by such a block

// Once before it counts, for what is only made at first; `path` is told which time it is.
void count(const char* name, const std::function<void(std::size_t time)>& path) {
  path(0);
  hot_path = [&path] { path(1); };
  circula_hot_path();
  std::puts(name);
}

void count_records() {
  ledger::testing::TestChain chain;
  const auto trader = [&chain](const std::string& name) {
    return Trader{chain.oid(name), &chain.key(name + ".cdo")};
  };
  TradeMix mix({chain.genesis().chain_id(), trader("provider"), trader("vendor-b"), trader("registrar")});
  const auto block = [&] {
    std::vector<ledger::EnvelopePtr> bodies;
    for (std::size_t at = 0; at < kRecordsABlock; ++at) {
      auto bytes = mix.envelope(1, chain.time_ms(), TradeMix::Signatures::kBlank);
      bodies.push_back(ledger::Envelope::decode(std::move(bytes), chain.genesis().chain_id()).value());
    }
    return bodies;
  };
  ledger::ExecutedBlock executed;
  for (std::size_t at = 0; at < kWarmBlocks; ++at) executed = chain.execute(block());

  const ledger::Bytes bytes = mix.envelope(1, chain.time_ms(), TradeMix::Signatures::kGood);
  ledger::EnvelopePtr envelope;
  count("decode 100 envelopes", [&](std::size_t) {
    for (std::size_t n = 0; n < kShortTimes; ++n)
      envelope = ledger::Envelope::decode(bytes, chain.genesis().chain_id()).value();
  });
  count("admit it", [&](std::size_t) {
    (void)crypto::verify_batch(envelope->signature_jobs());
    (void)chain.ledger().is_listed(*envelope).value();
    (void)chain.ledger().is_spent(*envelope, chain.time_ms()).value();
  });
  const std::vector<ledger::EnvelopePtr> blocks[] = {block(), block()};
  count("execute a block of trades", [&](std::size_t time) { executed = chain.execute(blocks[time]); });

  const node::testing::FakeBackend backend(chain);
  const ledger::RecordOutcome& record = executed.outcomes.back();
  node::EnvelopeStatus status;
  status.envelope_id = record.envelope_id;
  status.status = node::Status::kFinal;
  status.height = executed.height;
  status.first_entry = record.log_index;
  status.records = 1;
  count("encode 100 answers", [&](std::size_t) {
    for (std::size_t n = 0; n < kShortTimes; ++n)
      (void)boost::json::serialize(node::api::envelope_answer(backend, status, node::api::Details::kWith));
  });
}

// Both paths verify their signatures and execute one block. The manual records could share it, as their ids are known.
void count_purchases() {
  using namespace ledger::testing;
  constexpr std::int64_t kPrice = 10'000;
  TradeChain chain({.rules = ledger::kNewestRules});
  const OnSale sale = chain.put_on_sale("provider", "roads", kPrice, all_to(chain.oid("provider")));
  chain.fund("buyer", 10 * kPrice);
  chain.must(offer_spec(sale.listing, offer_terms(chain)));
  std::vector<ledger::EnvelopePtr> manual[2], purchase[2];
  for (std::size_t time = 0; time < 2; ++time) {
    const auto add = [&](RecordSpec record) {
      record.binds_state = false;
      return ledger::ShortId::from(manual[time]
                                       .emplace_back(chain.envelope({record}))
                                       ->records()[0]
                                       .id.view()
                                       .first(ledger::ShortId::kSize));
    };
    const auto order = add(chain.order_spec("buyer", sale.listing, kPrice, 1, 1, kDay));
    add(chain.order_accept_spec("provider", order));
    const auto contract = add(chain.sign_spec(chain.sign_body(order, {kPrice}), "provider", "buyer"));
    add(chain.hold_spec("buyer", contract, 1, kPrice));
    purchase[time] = {chain.envelope({buy_spec(buy_body(chain, sale.listing))})};
  }
  const auto run = [&](const std::vector<ledger::EnvelopePtr>& block) {
    for (const auto& envelope : block) (void)crypto::verify_batch(envelope->signature_jobs());
    for (const auto& outcome : chain.execute(block).outcomes) require_ok(outcome.error);
  };
  count("order, accept, sign and hold", [&](std::size_t time) { run(manual[time]); });
  count("buy", [&](std::size_t time) { run(purchase[time]); });
}

void count_state_tree() {
  cli::Draw draw(1);
  const auto rows = [&draw](std::size_t count) {
    std::vector<crypto::HashedStateChange> changes(count);
    for (crypto::HashedStateChange& change : changes) {
      for (std::uint8_t& byte : change.key_hash) byte = static_cast<std::uint8_t>(draw.next());
      change.value_hash = change.key_hash;
    }
    return changes;
  };
  crypto::StateTree tree;
  tree.apply(rows(kTreeRows));
  const std::vector<crypto::HashedStateChange> changes[] = {rows(kRowsChanged), rows(kRowsChanged)};
  count("update the state tree", [&](std::size_t time) { tree.apply(changes[time]); });
}

}  // namespace
}  // namespace circula::bench

int main() {
  if (!circula::crypto::init()) return 1;
  circula::bench::count_records();
  circula::bench::count_state_tree();
  circula::bench::count_purchases();
  return 0;
}
