// The records of a grown market, without end: of sixty records three make a certified asset, which is seven new
// subjects, and the others move shares in assets that are there, the oldest as likely as the newest. One in ten records
// moves the holding right of the very first asset, which so gets a long history.
//
// The same seed, keys and times make the same records. Thread rule: one thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "crypto/ed25519.h"
#include "demo/generator/generator_draw.h"
#include "ledger/format/envelope.h"

namespace circula::bench {

// Who trades: an organisation by its code and its key for data.
struct Trader {
  std::string oid;
  const crypto::SigningKey* key = nullptr;
};

class TradeMix {
 public:
  static constexpr std::uint64_t kRecordsAnAsset = 60;

  struct Market {
    crypto::Digest chain_id{};
    Trader seller, buyer, registrar;
  };
  explicit TradeMix(Market market, std::uint64_t seed = 1) : market_(std::move(market)), draw_(seed) {}

  // One that an earlier mix has made. The first is the busy one.
  void trade_in(const ledger::ShortId& asset) { assets_.push_back({asset, 0}); }

  // From now on all records are deposits into one account, which so gets a long statement.
  struct Account {
    std::string owner, exchange;
    Trader bank;
  };
  void deposit_into(Account account) { account_ = std::move(account); }

  // From now on, 4 of every 200 records create an asset with an agreement, and the rest report and settle 98 deals.
  struct DealParties {
    Trader customer;
    const crypto::SigningKey* customer_finance = nullptr;
    const crypto::SigningKey* seller_finance = nullptr;
  };
  void report_deals(DealParties parties) { parties_ = std::move(parties); }

  // From now on all records belong to this step. An application takes two: the registration and the notice.
  enum class Step : std::uint8_t { kApplication, kCertificate, kTransfer };
  void make_only(Step step) { only_ = step; }

  // The next records in one envelope. Where nobody will check them, signatures are left blank: they take most
  // of the time.
  enum class Signatures : std::uint8_t { kGood, kBlank };
  [[nodiscard]] ledger::Bytes envelope(std::size_t records, std::uint64_t time_ms, Signatures signatures);

 private:
  // Both hold shares of each right; `lent` has a bit for each whose last move went to the buyer.
  struct Asset {
    ledger::ShortId id{};
    std::uint8_t lent = 0;
    ledger::ShortId agreement{};
  };
  using Signers = std::vector<const crypto::SigningKey*>;
  struct Record {
    ledger::Bytes bytes;
    Signers keys;
  };
  [[nodiscard]] Record next(std::uint64_t time_ms);
  [[nodiscard]] Record registered(std::uint64_t time_ms);
  [[nodiscard]] Record published(std::uint64_t time_ms);
  [[nodiscard]] Record certified(std::uint64_t time_ms);
  [[nodiscard]] Record moved(std::uint64_t time_ms);
  [[nodiscard]] Record deposited(std::uint64_t time_ms);
  [[nodiscard]] Record agreed(std::uint64_t time_ms);
  [[nodiscard]] Record contracted(std::uint64_t time_ms);
  [[nodiscard]] Record settled(std::uint64_t time_ms);
  [[nodiscard]] Record signed_by(Signers keys, std::uint64_t time_ms, std::uint32_t type,
                                 const ledger::Bytes& body);
  [[nodiscard]] std::string drawn_bytes(std::size_t count);

  Market market_;
  std::optional<Account> account_;
  std::optional<DealParties> parties_;
  ledger::ShortId unsettled_{};  // the latest contract
  cli::Draw draw_;
  std::uint64_t count_ = 0;
  std::uint64_t registered_ = 0;
  std::optional<Step> only_;
  std::vector<ledger::ShortId> pending_;  // registered, not certified yet
  std::vector<Asset> assets_;
};

}  // namespace circula::bench
