// genesis assemble|finish: from the members' public files to a chain that all founders have signed. `sign`
// signs the draft between the two (sign_command.cpp).
//
// The draft is a genesis file with the signatures so far, so that it can travel, and be merged, in any order.
#include <algorithm>
#include <boost/json.hpp>
#include <map>

#include "cli/consortium/founding_gaps.h"
#include "cli/consortium/founding_switches.h"
#include "cli/consortium/founding_terms.h"
#include "cli/consortium/node_setup.h"
#include "cli/shell/command.h"
#include "cli/shell/member.h"
#include "cli/shell/shell.h"
#include "cli/summaries/genesis_view.h"
#include "client/files/local_file.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/format/genesis.h"
#include "ledger/format/genesis_file.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/storage/durable_file.h"
#include "ledger/values/feature.h"
#include "ledger/values/nearest_name.h"
#include "node/peers/host_port.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

struct NamedMember {
  MemberFile member;
  std::string path;
  std::vector<std::string> names;  // by any of these the options may call it
};

std::string last_component(const std::string& path) {
  const auto slash = path.find_last_of('/');
  return slash == std::string::npos ? path : path.substr(slash + 1);
}

// "sh.member.json" and ".../sh/member.json" are both called sh.
std::string stem(const std::string& path) {
  constexpr std::string_view kSuffix = ".member.json";
  const std::string file = last_component(path);
  if (file.ends_with(kSuffix)) return file.substr(0, file.size() - kSuffix.size());
  return last_component(ledger::parent_directory(path));
}

Result<std::vector<NamedMember>> read_members(const std::vector<std::string>& paths) {
  std::vector<NamedMember> members;
  for (const std::string& path : paths) {
    CIRCULA_TRY(auto member, read_member(path));
    const auto& organisation = member.organisation;
    members.push_back({member, path, {stem(path), organisation.oid(), organisation.profile().name()}});
  }
  return members;
}

Result<const NamedMember*> find_member(const std::vector<NamedMember>& members, const std::string& wanted) {
  std::vector<std::string> known;
  std::string there;
  for (const NamedMember& member : members) {
    if (std::find(member.names.begin(), member.names.end(), wanted) != member.names.end()) return &member;
    known.insert(known.end(), member.names.begin(), member.names.end());
    there += (there.empty() ? "" : ", ") + member.names.front();
  }
  return error(Code::E_NOT_FOUND, UserMessage("no member file matches \"{}\" (available: {})", wanted, there)
                                      .followed_by(ledger::nearest_name_hint(wanted, known)));
}

Result<void> add_nodes(const std::vector<NamedMember>& members, const std::vector<std::string>& wanted,
                       proto::MemberRole role, proto::Genesis& genesis) {
  for (const std::string& name : wanted) {
    CIRCULA_TRY(auto found, find_member(members, name));
    const MemberFile& member = found->member;
    if (member.address.empty()) {
      return error(
          Code::E_USAGE,
          UserMessage("{} has no node address; use `circula org init --address`, or set \"address\" in {}",
                      name, found->path));
    }
    const auto address = node::parse_host_port(member.address, "node.address");
    if (!address)
      return error(Code::E_USAGE, UserMessage("{}: {}", found->path, address.error().detail),
                   address.error().field);
    proto::Member& node = *genesis.mutable_configuration()->add_members();
    node = member.node;
    node.set_node_id(static_cast<std::uint32_t>(genesis.configuration().members_size()));
    node.set_role(role);
    node.set_oid(member.organisation.oid());
    proto::AddressHint& hint = *genesis.add_addresses();
    hint.set_node_id(node.node_id());
    hint.set_address(address->text());
  }
  return {};
}

// Nodes that cannot find each other by these addresses, unless their configurations say otherwise.
std::vector<std::string> doubtful_addresses(const proto::Genesis& genesis) {
  std::vector<std::string> doubts;
  std::map<std::string, std::uint32_t> first;
  std::string on_loopback;
  int elsewhere = 0;
  for (const proto::AddressHint& hint : genesis.addresses()) {
    const auto [other, is_new] = first.emplace(hint.address(), hint.node_id());
    if (!is_new)
      doubts.push_back(
          tr("nodes {} and {} have the same address, {}", other->second, hint.node_id(), hint.address()));
    if (hint.address().starts_with("127.") || hint.address().starts_with("[::1]") ||
        hint.address().starts_with("localhost:"))
      on_loopback += (on_loopback.empty() ? "" : ", ") + std::to_string(hint.node_id());
    else
      ++elsewhere;
  }
  if (!on_loopback.empty() && elsewhere > 0)
    doubts.push_back(tr("other machines cannot reach the loopback address of these nodes: {}", on_loopback));
  return doubts;
}

// "EXCHANGE=BANK/CCY": who keeps the money of an exchange's customers in a currency.
Result<void> add_settlement_banks(const std::vector<NamedMember>& members,
                                  const std::vector<std::string>& wanted, proto::Genesis& genesis) {
  std::map<std::pair<std::string, std::string>, std::string> banks;  // as genesis orders them
  for (const std::string& text : wanted) {
    const auto equals = text.find('=');
    const auto slash = text.rfind('/');
    if (equals == std::string::npos || slash == std::string::npos || slash < equals) {
      return error(Code::E_USAGE,
                   UserMessage("--settlement-bank must have the form EXCHANGE=BANK/CCY, not \"{}\"", text));
    }
    CIRCULA_TRY(auto exchange, find_member(members, text.substr(0, equals)));
    CIRCULA_TRY(auto bank, find_member(members, text.substr(equals + 1, slash - equals - 1)));
    const std::pair venue(exchange->member.organisation.oid(), text.substr(slash + 1));
    if (!banks.emplace(venue, bank->member.organisation.oid()).second)
      return error(Code::E_USAGE, UserMessage("{} has two settlement banks for {}; specify only one",
                                              text.substr(0, equals), venue.second));
  }
  for (const auto& [venue, bank] : banks) {
    proto::SettlementBank& appointed = *genesis.add_settlement_banks();
    appointed.set_exchange(venue.first);
    appointed.set_currency(venue.second);
    appointed.set_bank(bank);
  }
  return {};
}

Result<int> assemble(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto members, read_members(arguments.list("MEMBER")));
  proto::Genesis message;
  CIRCULA_TRY(add_founding_terms(arguments, message));
  CIRCULA_TRY(add_nodes(members, arguments.list("voters"), proto::MEMBER_ROLE_VOTER, message));
  CIRCULA_TRY(add_nodes(members, arguments.list("learners"), proto::MEMBER_ROLE_LEARNER, message));
  CIRCULA_TRY(add_settlement_banks(members, arguments.list("settlement-bank"), message));
  std::map<std::string, const proto::GenesisOrganisation*> by_oid;
  for (const NamedMember& member : members) {
    const auto& organisation = member.member.organisation;
    if (ledger::has_sm2_key(organisation) && !has_feature(message.rules(), ledger::Feature::kSm2Keys))
      return error(Code::E_USAGE,
                   UserMessage("{} contains SM2 keys, which require rules {}; specify them with --rules",
                               member.path, first_rules(ledger::Feature::kSm2Keys)));
    if (by_oid.emplace(organisation.oid(), &organisation).second) continue;
    const auto first = std::ranges::find(members, organisation.oid(), [](const NamedMember& other) {
      return other.member.organisation.oid();
    });
    return error(Code::E_USAGE,
                 UserMessage("{} and {} both describe {} ({}); omit one of them", first->path, member.path,
                             organisation.oid(), quoted_text(organisation.profile().name())));
  }
  for (const auto& [oid, organisation] : by_oid) *message.add_organisations() = *organisation;
  // Report invalid input before asking any question.
  CIRCULA_TRY(ledger::Genesis::decode(ledger::serialise_canonical(message)));
  CIRCULA_TRY(auto path, place_for_draft(arguments.text("output"), "genesis.draft.json"));
  CIRCULA_TRY(auto switches, choose_switches(shell, arguments, message));
  CIRCULA_TRY(auto genesis, ledger::Genesis::decode(ledger::serialise_canonical(message)));
  CIRCULA_TRY(write_text(path, ledger::write_genesis_file({genesis.bytes(), {}})));
  std::string text;
  for (const NamedMember& member : members) {
    CIRCULA_TRY(auto print, member_fingerprint(member.path));
    text += "  " + print + "  " + quoted_text(member.member.organisation.profile().name()) + "\n";
  }
  boost::json::array founders;
  for (const std::string& oid : genesis.founders()) founders.emplace_back(oid);
  boost::json::array gaps;
  std::string gap_rows;
  for (const Gap& gap : founding_gaps(genesis.message())) {
    const std::string decision = "circula " + std::string(gap.decision);
    gap_rows += "  " + sentence_rows(translated(gap.what), {2, 2, shell.terminal().width()}) + "\n      " +
                decision + "\n";
    gaps.push_back(boost::json::object{{"what", gap.what.text()}, {"decision", decision}});
  }
  if (!gap_rows.empty()) {
    gap_rows = tr("\nLimitations of this consortium, and the commands that remove them\n") + gap_rows;
    if (!has_feature(genesis.message().rules(), ledger::Feature::kResolutions))
      gap_rows += tr("  `circula decide` is not available under rules 1: see `circula rules upgrade`\n");
  }
  for (const std::string& doubt : doubtful_addresses(genesis.message()))
    shell.terminal().complain(shell.terminal().attention() + " " + doubt + "\n");
  std::string next = tr("\n{}: each founder must sign this file or a copy of it\n  {}\n", path,
                        shell.terminal().command({"sign", path}));
  shell.answer("genesis_draft",
               {{"draft", path},
                {"chain_id", crypto::to_hex(genesis.chain_id().view())},
                {"fingerprint", genesis.fingerprint()},
                {"founders", std::move(founders)},
                {"rules", message.rules()},
                {"switches", std::move(switches)},
                {"gaps", std::move(gaps)}},
               tr("Fingerprints of the member files\n") + text + "\n" +
                   genesis_summary(genesis, shell.terminal().width()) + gap_rows + next);
  return 0;
}

// Of the founder that finishes the genesis; the others have `node join`. Nothing when this home runs none.
Result<std::optional<NodeReady>> set_up_own_node(Shell& shell, const ledger::GenesisFile& file) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto directory, node_directory(home, {}));
  CIRCULA_TRY(auto node, founding_node(home, directory, file));
  if (!node) return std::nullopt;
  CIRCULA_TRY(auto ready, set_up_node(home, *node, {directory, {}}));
  return ready;
}

Result<int> finish(Shell& shell, const Arguments& arguments) {
  // A chain is founded once: a mistyped home would leave this founder without its node.
  if (auto home = shell.home(); arguments.has("home") && home && !exists(home->directory))
    return error(Code::E_NOT_FOUND, UserMessage("the home {} does not exist", home->directory));
  ledger::GenesisFile all;
  for (const std::string& path : arguments.list("DRAFT")) {
    CIRCULA_TRY(auto text, read_text(path));
    auto file = ledger::read_genesis_file(text);
    if (!file)
      return error(file.error().code, UserMessage("{}: {}", path, file.error().detail), file.error().field);
    if (!all.genesis.empty() && file->genesis != all.genesis)
      return error(Code::E_DRAFT, UserMessage("{} is a draft of another genesis", path));
    all.genesis = file->genesis;
    all.signatures.insert(file->signatures.begin(), file->signatures.end());
  }
  CIRCULA_TRY(auto genesis, ledger::Genesis::decode(all.genesis));
  CIRCULA_TRY(genesis.check_signatures(all.signatures));
  const std::string path = arguments.text("output", "genesis.json");
  const std::string policy = ledger::parent_directory(path) + "/policy.txt";
  if (exists(path))
    return error(Code::E_FILE,
                 UserMessage("{} already exists; to start a node on that chain, run `circula node join {}`",
                             path, path));
  CIRCULA_TRY(write_text_once(policy, ledger::policy_file(genesis)));
  CIRCULA_TRY(write_text(path, ledger::write_genesis_file(all)));
  const std::string id = crypto::to_hex(genesis.chain_id().view());
  std::string next = tr("\nSend {} to the other founders. Each starts its node with: {}\n", path,
                        shell.terminal().command({"node", "join", path}));
  const auto own = set_up_own_node(shell, all);
  if (!own)
    shell.terminal().complain(tr("{} Cannot create the files of this home's node: {}\n",
                                 shell.terminal().attention(), own.error().detail));
  else if (*own)
    next = "\n" + (*own)->text + tr("  Start the node: {}\n", shell.next_command({"node", "run"})) + next;
  shell.answer("genesis",
               {{"genesis", path},
                {"policy", policy},
                {"chain_id", id},
                {"fingerprint", genesis.fingerprint()},
                {"origin", genesis.message().origin()},
                {"config", own && *own ? (*own)->config : ""}},
               aligned_rows({{tr("chain"), id},
                             {tr("fingerprint"), tr("{} (compare it by telephone)", genesis.fingerprint())},
                             {tr("genesis"), path},
                             {tr("policy"), tr("{} (needed to verify proofs)", policy)}},
                            0) +
                   next);
  return 0;
}

constexpr Option kAssembleOptions[] = {
    {"MEMBER", "", "The member.json file of each organisation", Take::kList, true},
    {"--voters", "NAMES", "Members that run voters, in order of node id", Take::kList, true},
    {"--learners", "NAMES", "Members that run learners", Take::kList},
    {"--settlement-bank", "BANK", "Appoint an exchange's settlement bank, as EXCHANGE=BANK/CCY", Take::kList},
    {"--profile", "PROFILE", "Use the waiting periods for production (default) or rehearsal"},
    {"--clock", "CLOCK", "Ledger clock: wall (real time, the default) or scripted (advances on command)"},
    {"--origin", "NAME", "Name the chain, as a URL without a scheme"},
    {"--time", "TIME", "Start a scripted clock at TIME"},
    {"--finality-extra", "N", "Require N cosignatures beyond the quorum"},
    {"--rules", "N", "Rules version: 5 (default), 4, 3 or 1; 2 only for scripted and rehearsal chains"},
    {"--switches", "NAMES",
     "Turn on compliance switches: all (recommended), none, or any of risk-required, compliance-required and "
     "operation-required (default: ask on a terminal; a script must choose for a production chain)",
     Take::kList},
    {"--holidays", "DATES",
     "Weekday holidays, such as 2026-10-01/2026-10-07, `none`, or `official` for China's calendar (the "
     "default of a production chain)",
     Take::kList},
    {"--workdays", "DATES", "Working days that fall on weekends", Take::kList},
    {"--generated-keys", "", "Mark the keys as generated from a seed (never for production)", Take::kFlag},
    {"-o,--output", "FILE", "Write the draft to FILE (default: genesis.draft.json)"},
};
constexpr Option kFinishOptions[] = {
    {"DRAFT", "", "Signed draft, or the founders' separately signed copies", Take::kList, true},
    {"-o,--output", "FILE",
     "Write the genesis to FILE, and policy.txt to the same directory (default: genesis.json)"},
};

const Command kGenesisCommands[] = {
    {"genesis assemble", "Assemble a genesis draft from member files", kAssembleOptions, &assemble,
     "*.member.json --voters a,b,c,d --profile production --origin ledger.example.org/main"},
    {"genesis finish", "Write the signed genesis, trust policy and node files", kFinishOptions, &finish,
     "genesis.draft.json -o genesis.json"},
};

}  // namespace

std::span<const Command> genesis_commands() { return kGenesisCommands; }

}  // namespace circula::cli
