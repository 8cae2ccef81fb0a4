#include "ledger/proof/recompute.h"

#include <algorithm>
#include <limits>
#include <set>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/income.h"
#include "ledger/format/canonical.h"
#include "ledger/revenue/guarantee.h"
#include "ledger/revenue/refund.h"
#include "ledger/trade/settlement.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

ShortId id_of(const std::string& bytes) { return ShortId::from(crypto::as_bytes(bytes)); }

Error differs(std::string field, UserMessage what) {
  return error(Code::E_PROOF, std::move(what), std::move(field));
}

std::string line_place(const std::string& path, std::size_t line) {
  return path + "[" + std::to_string(line) + "]";
}

template <class Fields>
Result<Fields> read_fields(const Effect& effect, const std::string& subject) {
  auto fields = parse_canonical<Fields>(crypto::as_bytes(effect.fields));
  if (!fields) return differs(subject, fields.error().detail);
  return fields;
}

bool has_id(const std::string& bytes) { return bytes.size() == ShortId::kSize; }

// As the engine leaves it: of a few units at most, and in sum nothing.
bool is_carry(const proto::CarryRead& read) {
  constexpr std::int64_t kCarryMost = 1'000 * kWholePpm;
  Wide sum = 0;
  for (const std::int64_t part : read.carry_ppm()) {
    if (part > kCarryMost || part < -kCarryMost) return false;
    sum += part;
  }
  return sum == 0;
}

// The event comes from outside here; everything below takes it as it is.
Result<void> check_values(const RecordedEvent& event) {
  bool good = has_id(event.settled.product()) && has_id(event.settled.agreement());
  for (const proto::CounterRead& read : event.counters) good &= has_id(read.agreement()) && read.value() > 0;
  for (const proto::CarryRead& read : event.carries) good &= has_id(read.agreement()) && is_carry(read);
  for (const auto& [path, node] : event.nodes) {
    good &= has_id(node.product()) && has_id(node.agreement());
    for (const proto::NodeLine& line : node.lines())
      good &= line.royalty_product().empty() || has_id(line.royalty_product());
  }
  if (good) return {};
  return differs("event", "the event contains an invalid id or number");
}

// Whether this version shared income at the time. A version that began, or an end that was set, in the same
// second may have come after the event in the log: then the one before it counts too.
bool was_in_force(const proto::AgreementState& agreement, std::uint32_t version, std::int64_t time_s) {
  if (version < 1 || version > static_cast<std::uint32_t>(agreement.versions_size())) return false;
  const int item = static_cast<int>(version) - 1;
  const proto::VersionPeriod& period = agreement.versions(item);
  if (period.from_s() > time_s || (period.to_s() != 0 && period.to_s() < time_s)) return false;
  return item + 1 == agreement.versions_size() || agreement.versions(item + 1).from_s() >= time_s;
}

// The versions that the nodes name, once they are found to be those that had to be taken.
class StatedVersions final : public AgreementSource {
 public:
  Result<void> read(const RecordedEvent& event, const GatheredAgreements& gathered) {
    for (const auto& [path, node] : event.nodes) {
      if (auto good = read(event, path, node, gathered); !good) return good;
    }
    if (!event.own_products.empty()) replace_other_products(event);
    return {};
  }

  [[nodiscard]] const RevenueAgreement* in_force(std::string_view product, std::int64_t) const override {
    const auto found = by_product_.find(product);
    return found == by_product_.end() ? nullptr : &found->second;
  }
  // Refunds ask by number.
  [[nodiscard]] const RevenueAgreement* version(std::string_view agreement,
                                                std::int64_t number) const override {
    for (const auto& [product, terms] : by_product_) {
      if (terms.id == agreement && terms.version == number) return &terms;
    }
    return nullptr;
  }

 private:
  // Even a visible node may share counters with a withheld one, unless it leads to the reader's income.
  void replace_other_products(const RecordedEvent& event) {
    SplitPayee nobody;
    nobody.share_ppm = kWholePpm;
    RevenueAgreement placeholder;
    placeholder.steps = {SplitStep{{nobody}}};
    for (const auto& [path, node] : event.nodes) {
      for (const proto::NodeLine& line : node.lines()) {
        if (!line.royalty_product().empty() && !event.own_products.contains(line.royalty_product()))
          by_product_[product_name(id_of(line.royalty_product()))] = placeholder;
      }
    }
  }

  Result<void> read(const RecordedEvent& event, const std::string& path, const proto::EventNodeState& node,
                    const GatheredAgreements& gathered) {
    const ShortId agreement = id_of(node.agreement());
    const std::string name = agreement_name(agreement) + "@" + std::to_string(node.version());
    const auto state = gathered.states.find(agreement);
    const auto terms = gathered.versions.find({agreement, node.version()});
    if (state == gathered.states.end() || terms == gathered.versions.end())
      return error(Code::E_NOT_FOUND, UserMessage("{} is needed", name), path);
    if (state->second.product() != node.product())
      return differs(path, UserMessage("{} is for a different product", name));
    // On the exchange the whole cascade was pinned when the contract was signed, off it at most its top.
    const std::int64_t pinned_at_s = event.settled.pinned_at_s();
    const bool pinned = path == "0" && event.settled.pinned_version() != 0;
    if (pinned && node.version() != event.settled.pinned_version())
      return differs(path, UserMessage("{} is not the version that the contract pins", name));
    const std::int64_t decides_s = pinned_at_s != 0 ? pinned_at_s : event.settled.time_s();
    if ((pinned_at_s != 0 || !pinned) && !was_in_force(state->second, node.version(), decides_s))
      return differs(path, UserMessage("{} was not in force at the applicable time", name));
    auto read = read_terms(terms->second);
    if (!read) return differs(path, read.error().detail);
    read->id = agreement_name(agreement);
    read->version = node.version();
    read->product = product_name(id_of(node.product()));
    if (auto good = check_terms(*read); !good) return differs(path, good.error().detail);
    const auto [place, fresh] = by_product_.try_emplace(read->product, *read);
    if (!fresh && place->second.version != read->version)
      return differs(path, "the event uses two versions of the same agreement");
    return {};
  }

  std::map<std::string, RevenueAgreement, std::less<>> by_product_;
};

MemoryBook book_of(const RecordedEvent& event) {
  BookChanges found;
  for (const proto::CounterRead& read : event.counters)
    found.counters[{agreement_name(id_of(read.agreement())), read.id(), read.period()}] = {0, read.value()};
  for (const proto::CarryRead& read : event.carries)
    found.carries[{agreement_name(id_of(read.agreement())), read.version(), read.royalty_list()}] = {
        {}, {read.carry_ppm().begin(), read.carry_ppm().end()}};
  MemoryBook book;
  book.apply(found);
  return book;
}

Result<void> compare(const IncomeNode& computed, const proto::EventNodeState& recorded) {
  const proto::EventNodeState expected = node_state(computed);
  for (int line = 0; line < std::max(expected.lines_size(), recorded.lines_size()); ++line) {
    const std::string place = line_place(computed.path, static_cast<std::size_t>(line));
    if (line >= recorded.lines_size()) return differs(place, "the line is missing");
    if (line >= expected.lines_size()) return differs(place, "unexpected line");
    if (serialise_canonical(expected.lines(line)) == serialise_canonical(recorded.lines(line))) continue;
    return differs(place, UserMessage("recorded {}, computed {}", recorded.lines(line).amount_minor(),
                                      expected.lines(line).amount_minor()));
  }
  if (serialise_canonical(expected) == serialise_canonical(recorded)) return {};
  return differs(computed.path, "the node's product, agreement or gross amount differs");
}

// Where all lines of an effect went: on the exchange suspense is as good as an account.
proto::MoneyPlace place_of(const proto::IncomeBooked& booked) {
  if (booked.exchange().empty()) return proto::MONEY_PLACE_REPORTED;
  const bool waits = !booked.lines().empty() && booked.lines(0).went() == proto::MONEY_PLACE_SUSPENSE;
  return waits ? proto::MONEY_PLACE_SUSPENSE : proto::MONEY_PLACE_ACCOUNT;
}

struct ExpectedLine {
  std::string place;
  proto::IncomeLine line;
};

// Adds line `number` of the node when it is the organisation's.
void expect(const IncomeNode& node, std::size_t number, std::int64_t amount_minor, std::string_view oid,
            std::vector<ExpectedLine>& lines) {
  const IncomeLine& line = node.lines[number];
  if (line.kind == IncomeKind::kRoyalty || line.payee != oid) return;
  lines.push_back({line_place(node.path, number), income_line(node, number, amount_minor)});
}

Result<void> compare(const std::vector<ExpectedLine>& expected, const proto::IncomeBooked& booked) {
  int next = 0;
  for (ExpectedLine each : expected) {
    if (next >= booked.lines_size()) return differs(each.place, "the line is missing");
    each.line.set_went(place_of(booked));
    const proto::IncomeLine& line = booked.lines(next++);
    if (serialise_canonical(line) != serialise_canonical(each.line))
      return differs(each.place,
                     UserMessage("computed {}, booked {}", each.line.amount_minor(), line.amount_minor()));
  }
  if (next == booked.lines_size()) return {};
  return differs("lines", "more lines are booked than the event produces");
}

// Every node except the root results from one royalty line.
bool has_withheld_nodes(const RecordedEvent& event) {
  std::size_t implied = 1;
  for (const auto& [path, node] : event.nodes) {
    for (const proto::NodeLine& line : node.lines()) implied += line.royalty_product().empty() ? 0 : 1;
  }
  return event.nodes.size() < implied && implied <= event.settled.nodes();
}

// The products that pay the income shown among the effects, directly or through royalties. Empty if a node on the
// way to that income is missing, which confidentiality never causes.
Result<std::set<std::string>> products_paying_reader(const RecordedEvent& event,
                                                     std::span<const SubjectEffect> effects) {
  std::set<std::string> products;
  const auto add_with_ancestors = [&](const std::string& path) {
    for (std::string at = path;; at.resize(at.rfind('.'))) {
      const auto node = event.nodes.find(at);
      if (node == event.nodes.end()) return false;
      products.insert(node->second.product());
      if (at.find('.') == std::string::npos) return true;
    }
  };
  bool is_complete = true;
  for (const SubjectEffect& each : effects) {
    if (!each.subject.starts_with("income/")) continue;
    CIRCULA_TRY(const auto effect, decode_effect(each.effect));
    CIRCULA_TRY(const auto booked, read_fields<proto::IncomeBooked>(effect, each.subject));
    for (const proto::IncomeLine& line : booked.lines()) is_complete &= add_with_ancestors(line.path());
  }
  // The other nodes of these products change the same counters.
  for (std::size_t before = 0; before != products.size();) {
    before = products.size();
    for (const auto& [path, node] : event.nodes) {
      if (products.contains(node.product())) is_complete &= add_with_ancestors(path);
    }
  }
  if (!is_complete) products.clear();
  return products;
}

}  // namespace

Result<RecordedEvent> read_event(std::span<const SubjectEffect> effects) {
  RecordedEvent event;
  bool found = false;
  for (const SubjectEffect& each : effects) {
    if (!each.subject.starts_with("event/")) continue;
    const auto effect = decode_effect(each.effect);
    if (!effect) return differs(each.subject, effect.error().detail);
    if (effect->type == kEffectEventSettled) {
      auto settled = read_fields<proto::EventSettled>(*effect, each.subject);
      if (!settled) return settled.error();
      const auto id = crypto::fixed_from_hex<ShortId>(std::string_view(each.subject).substr(6));
      if (!id) return differs(each.subject, "invalid event key");
      event.event = *id;
      event.settled = std::move(*settled);
      found = true;
    } else if (effect->type == kEffectNodeDistributed) {
      auto node = read_fields<proto::NodeDistributed>(*effect, each.subject);
      if (!node) return node.error();
      event.nodes[each.subject.substr(each.subject.rfind('/') + 1)] = node->node();
      event.counters.insert(event.counters.end(), node->counters().begin(), node->counters().end());
      event.carries.insert(event.carries.end(), node->carries().begin(), node->carries().end());
    }
  }
  if (!found) return differs("event", "the entry contains no settlement");
  for (const auto& [path, node] : event.nodes) {
    const SubjectKey key = event_key(event.event, path);
    const bool listed =
        std::ranges::any_of(effects, [&](const SubjectEffect& each) { return each.subject == key; });
    if (!listed) return differs(path, "the node belongs to a different event");
  }
  if (auto good = check_values(event); !good) return good.error();
  if (has_withheld_nodes(event)) {
    CIRCULA_TRY(event.own_products, products_paying_reader(event, effects));
  }
  return event;
}

std::vector<std::pair<ShortId, std::uint32_t>> versions_needed(const RecordedEvent& event) {
  std::set<std::pair<ShortId, std::uint32_t>> needed;
  for (const auto& [path, node] : event.nodes) needed.emplace(id_of(node.agreement()), node.version());
  return {needed.begin(), needed.end()};
}

Result<Distribution> recompute(const RecordedEvent& event, const GatheredAgreements& agreements) {
  StatedVersions stated;
  if (auto read = stated.read(event, agreements); !read) return read.error();
  const std::string product = product_name(id_of(event.settled.product()));
  auto computed = distribute({product, event.settled.time_s(), event.settled.gross_minor()}, stated,
                             book_of(event), kRecordDistributionLimits);
  if (!computed) return differs(computed.error().field, computed.error().detail);
  const bool is_whole = event.own_products.empty();
  if (is_whole &&
      (computed->nodes.size() != event.nodes.size() || event.settled.nodes() != event.nodes.size()))
    return differs("event",
                   UserMessage("computed {} nodes, recorded {}", computed->nodes.size(), event.nodes.size()));
  for (const IncomeNode& node : computed->nodes) {
    if (node.agreement.empty()) continue;  // a placeholder
    const auto recorded = event.nodes.find(node.path);
    if (recorded == event.nodes.end()) return differs(node.path, "the node is missing");
    if (auto same = compare(node, recorded->second); !same) return same.error();
  }
  return computed;
}

Result<void> check_income(const Distribution& distribution, std::string_view oid,
                          const proto::IncomeBooked& booked) {
  std::vector<ExpectedLine> expected;
  for (const IncomeNode& node : distribution.nodes) {
    for (std::size_t i = 0; i < node.lines.size(); ++i)
      expect(node, i, node.lines[i].amount_minor, oid, expected);
  }
  return compare(expected, booked);
}

Result<void> check_refunds(const RecordedEvent& event, const GatheredAgreements& agreements,
                           std::span<const std::int64_t> amounts_minor, std::string_view oid,
                           const std::map<std::size_t, proto::IncomeBooked>& booked) {
  auto sale = recompute(event, agreements);
  if (!sale) return sale.error();
  StatedVersions stated;
  if (auto read = stated.read(event, agreements); !read) return read;
  MemoryBook book = book_of(event);
  book.apply(sale->changes);
  for (std::size_t at = 0; at < amounts_minor.size(); ++at) {
    auto back = refund(sale->nodes, amounts_minor[at], stated, book);
    if (!back) return differs("refund", back.error().detail);
    apply_refund(*back, sale->nodes);
    book.apply(back->changes);
    const auto entry = booked.find(at);
    if (entry == booked.end()) continue;
    std::vector<ExpectedLine> expected;
    for (const RefundNode& reversed : back->nodes) {
      for (const RefundLine& part : reversed.lines)
        expect(sale->nodes[reversed.node], part.line, -part.amount_minor, oid, expected);
    }
    CIRCULA_TRY(compare(expected, entry->second));
  }
  return {};
}

Result<void> check_top_ups(const GatheredAgreements& agreements, std::string_view oid,
                           const proto::IncomeBooked& booked) {
  constexpr std::int64_t kReached = std::numeric_limits<std::int64_t>::max();
  std::set<std::pair<std::string, std::uint32_t>> seen;
  for (int number = 0; number < booked.lines_size(); ++number) {
    const proto::IncomeLine& line = booked.lines(number);
    const std::string place = "lines[" + std::to_string(number) + "]";
    if (!has_id(line.agreement())) return differs(place, "invalid agreement id");
    const auto terms = agreements.versions.find({id_of(line.agreement()), line.version()});
    if (terms == agreements.versions.end())
      return error(Code::E_NOT_FOUND, "the revenue agreement is missing", place);
    const auto state = agreements.states.find(terms->first.first);
    if (state == agreements.states.end())
      return error(Code::E_NOT_FOUND, "the revenue agreement is missing", place);
    if (last_version_before(state->second, booked.event_time_s() + 1) != line.version())
      return differs(place, "the period was not closed under the latest agreement version");
    if (!seen.emplace(line.agreement(), line.line()).second) return differs(place, "duplicate line");
    auto rules = read_terms(terms->second);
    if (!rules) return differs(place, rules.error().detail);
    if (!has_id(state->second.product())) return differs(place, "invalid product id");
    rules->product = product_name(id_of(state->second.product()));
    if (auto good = check_terms(*rules); !good) return differs(place, good.error().detail);
    for (const std::int64_t minor : {line.earned_minor(), line.amount_minor()}) {
      if (minor > kReached / 2 || minor < -kReached / 2)
        return differs(place, "the line's amount is out of range");
    }
    const bool received = line.amount_minor() > 0;
    const std::string_view party = received ? oid : std::string_view(line.for_party());
    const std::string_view guarantor = received ? std::string_view(line.for_party()) : oid;
    const auto owed = top_ups(
        *rules, [&](std::string_view each) { return each == party ? line.earned_minor() : kReached; });
    const bool good = std::ranges::any_of(owed, [&](const TopUp& top_up) {
      return top_up.party == party && top_up.guarantor == guarantor &&
             top_up.amount_minor == (received ? line.amount_minor() : -line.amount_minor());
    });
    if (!good) return differs(place, UserMessage("no guarantee yields the amount {}", line.amount_minor()));
  }
  return {};
}

}  // namespace circula::ledger
