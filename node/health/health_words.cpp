#include "node/health/health_words.h"

#include <algorithm>

namespace circula::node {
namespace {

struct Text {
  std::string_view english;
  std::string_view chinese;
};

// `symptom` follows the name of the node. Without an impact it is that the node does not count.
struct Row {
  FindingKind kind;
  Text symptom, impact, cause, action;
};

constexpr Text kFewerVoters{"The chain tolerates one failure fewer", "链可承受的故障减少一个"};
constexpr Text kNoOrdering{"The chain has stopped: too few voters remain to order records",
                           "链已停止：剩余投票节点不足，记录无法排序"};
constexpr Text kNoFinality{"Too few voters remain to make records final",
                           "剩余投票节点不足，记录无法最终确认"};
constexpr Text kOnlyReaders{"Only this node's clients are affected", "只影响从该节点读取的用户"};

constexpr Text kMakeRoom{"Free up space under its data_dir; the node resumes automatically",
                         "清理其 data_dir 所在磁盘，节点会自行恢复"};
constexpr Text kRenew{"Renew the files of http.certificate and http.private_key; no restart is required",
                      "更新 http.certificate 和 http.private_key 两个文件，无需重启"};

// Replacing a voter takes a record, which cannot be ordered without a majority.
constexpr Text kRecoverMajority{
    "Start or reconnect the voters whose data is intact. If a majority is permanently lost, see `circula "
    "recover` and `circula restore` in docs/operations/runbook.md",
    "请启动或重新连接数据完好的投票节点。若多数投票节点已永久丢失，"
    "请参阅 docs/zh/runbook.md 中的 circula recover 和 circula restore"};

// That a voter does not count has another reason while its disk still knows what it signed.
constexpr Row kNotConfirmed{FindingKind::kDoesNotCount,
                            {"cannot vote yet", "的投票暂不计入"},
                            {},
                            {"Too few voters have confirmed its state-loss check since it started",
                             "启动后，确认其以往签名的其他投票节点还不够"},
                            {"Start the other voters", "启动其他投票节点"}};

constexpr Row kRows[] = {
    {FindingKind::kKeyRecovery,
     {"reports a pending recovery key for an institution", "发现某机构有待生效的恢复密钥"},
     {"Once the key is valid, its holder controls the institution", "密钥生效后，其持有人将控制该机构"},
     {"An exchange registered a new officer key for the institution",
      "某数据交易机构为该机构登记了新的管理员密钥"},
     {"Unless the institution requested the key, it or its regulator must revoke the key",
      "如非该机构申请，须由该机构或其监管机构撤销此密钥"}},
    {FindingKind::kRuleFault,
     {"reports a fault in a rule", "报告规则执行故障"},
     {"The affected record or deadline was rolled back; the chain continues",
      "受影响的记录或到期处理已回滚，链继续运行"},
     {"The ledger's rules contain a bug", "账本规则存在缺陷"},
     {"Report the bug, and follow docs/operations/runbook.md", "请报告此缺陷，并按 docs/zh/runbook.md 处理"}},
    {FindingKind::kIsolated,
     {"has no contact with any voter", "与所有投票节点失去联系"},
     {"Its data may be out of date, and it cannot submit records", "其数据可能已过时，且无法提交记录"},
     {"Its network is down, the voters are down, or it was removed",
      "其网络中断、投票节点已关闭，或该节点已被移除"},
     {"Check its network, and ask another node whether it is still a member",
      "检查其网络，并向其他节点查询它是否仍是成员"}},
    {FindingKind::kVoterIgnored,
     {"is ignored", "已被忽略"},
     {},
     {"The queried node lists it in ignore_voters", "所查询的节点将其列入了 ignore_voters"},
     {"Remove it from the voters, or delete it from ignore_voters",
      "将其移出投票节点，或从 ignore_voters 中删除"}},
    {FindingKind::kDoesNotCount,
     {"can no longer vote", "的投票不计入"},
     {},
     {"It lost durable state", "其磁盘丢失了它签署过的内容"},
     {"Replace it with a new node", "用新节点替换它"}},
    {FindingKind::kDiskFull,
     {"is not accepting new blocks", "不再接收新区块"},
     {},
     {"Its free disk space is down to the reserve", "其磁盘只剩预留空间"},
     kMakeRoom},
    {FindingKind::kUnreachable,
     {"is unreachable", "无法连接"},
     {},
     {"The node is stopped, the network is down, or its address has changed",
      "节点已关闭、网络中断或地址有误"},
     {"Start it or correct its address; if its disk is lost, replace it with a new node",
      "启动它或更正地址；若磁盘已损坏，用新节点替换它"}},
    {FindingKind::kBehind,
     {"is behind", "落后于其他节点"},
     {},
     {"It was offline, or its disk is slow", "它曾离线，或磁盘较慢"},
     {"Wait for it to catch up; if it does not, check its log and disk",
      "请等待，它会自行赶上；若未赶上，请检查其日志和磁盘"}},
    {FindingKind::kCertificateEnded,
     {"is refused by its clients", "被客户端拒绝连接"},
     {"Nobody can read or send records at this node", "无法通过该节点读取或提交记录"},
     {"Its HTTPS certificate has expired", "其 HTTPS 证书已过期"},
     kRenew},
    {FindingKind::kChainDamaged,
     {"has a damaged copy of the chain", "的链数据已损坏"},
     {"It is no longer a complete backup and may stop at any time", "该节点不再是完整备份，且可能随时停止"},
     {"Stored data is unreadable or fails its checksum", "存储的数据无法读取或校验失败"},
     {"Check its disk and replace the node", "检查其磁盘并替换该节点"}},
    {FindingKind::kStoreRebuilt,
     {"had to rebuild a damaged store in the last 24 hours", "在过去 24 小时内因存储损坏而重建数据"},
     {"No records were lost, but its disk may be failing", "记录未丢失，但其磁盘可能存在故障"},
     {"Data derived from the chain was unreadable or failed its checksum",
      "由链派生的数据无法读取或校验失败"},
     {"Check its disk", "检查其磁盘"}},
    {FindingKind::kDiskLow,
     {"is low on disk space", "的磁盘空间不足"},
     {"It will soon stop accepting blocks", "不久将无法接收新区块"},
     {"Its free disk space is close to the reserve", "其磁盘即将只剩预留空间"},
     kMakeRoom},
    {FindingKind::kDiskFullSoon,
     {"will fill its disk within 30 days", "的磁盘将在 30 天内写满"},
     {"It will then stop accepting blocks", "届时将无法接收新区块"},
     {"Disk usage has grown at this rate in recent days", "按最近几天的速度推算"},
     {"Free up space under its data_dir, or move it to a larger disk",
      "清理其 data_dir 所在磁盘，或迁移到更大的磁盘"}},
    {FindingKind::kCertificateEnds,
     {"needs a new certificate within 30 days", "需在 30 天内更换证书"},
     {"Clients will then refuse to connect", "届时客户端将拒绝连接"},
     {"Its HTTPS certificate is about to expire", "其 HTTPS 证书即将过期"},
     kRenew},
    {FindingKind::kClockOff,
     {"has a clock that differs from the other voters'", "的时间与其他投票节点不一致"},
     {"Blocks that it proposes can be held back", "它提出的区块可能被暂缓"},
     {"Its clock is more than 3 seconds off", "其时钟偏差超过 3 秒"},
     {"Synchronise its clock with NTP", "启用 NTP 校时"}},
    {FindingKind::kProgramTooOld,
     {"runs an outdated version", "的程序版本过旧"},
     {"It will stop at the next upgrade of the rules", "链切换到新规则时它将停止"},
     {"It lacks a rules version that the other nodes support", "其程序缺少其他节点已有的规则"},
     {"Install the version that the other nodes have, and start it again",
      "安装与其他节点相同的版本并重新启动"}},
    {FindingKind::kBudgetLow,
     {"reports an organisation that is close to its budget", "发现某机构的配额即将用尽"},
     {"The node will refuse that organisation's submissions until its budget recovers",
      "配额用尽后，节点将拒绝该机构的提交，直至配额恢复"},
     {"The organisation has used most of its storage or execution time",
      "该机构已用掉大部分存储空间或执行时间"},
     {"Ask the organisation whether the load is intended; if it is, raise its budget",
      "请向该机构确认负载是否正常；如属正常，请提高其配额"}},
    {FindingKind::kCalendarEnds,
     {"reports that the chain's holidays are running out", "发现链上的节假日安排即将到期"},
     {"Notice periods and deadlines will run through public holidays",
      "公示期和各项期限将不再扣除法定节假日"},
     {"The members have not decided the next year's holidays", "成员尚未表决下一年度的节假日"},
     {"Propose them with `circula decide holidays`", "请用 `circula decide holidays` 发起表决"}},
};

Words words(const Text& text) { return {std::string(text.english), std::string(text.chinese)}; }

const Row& row_of(FindingKind kind) { return *std::ranges::find(kRows, kind, &Row::kind); }
const Row& row_of(const Finding& finding, const NodeStatus::Peer& node) {
  const bool is_confirmed_later = finding.kind == FindingKind::kDoesNotCount && !node.has_forgotten;
  return is_confirmed_later ? kNotConfirmed : row_of(finding.kind);
}
bool keeps_from_counting(const Finding& finding) { return row_of(finding.kind).impact.english.empty(); }

const Text& impact_of_lost_voter(const Margin& margin) {
  if (margin.ordering < 0) return kNoOrdering;
  return margin.finality < 0 ? kNoFinality : kFewerVoters;
}

// "tolerates one node failure"
Words survived(int failures) {
  return {failures == 1 ? "tolerates one node failure"
                        : "tolerates " + std::to_string(failures) + " node failures",
          "还能承受 " + std::to_string(failures) + " 个节点故障"};
}

Words missing(int voters) {
  return {voters == 1 ? "one more voter is required" : std::to_string(voters) + " more voters are required",
          "还需 " + std::to_string(voters) + " 个投票节点"};
}

// The most urgent that keeps a voter from counting, and what to do about it.
void add_what_to_do(Words& sentence, const Health& health, const NodeStatus& status) {
  for (const Finding& finding : health.findings) {
    const auto node = std::ranges::find(status.peers, finding.node, &NodeStatus::Peer::node_id);
    if (!keeps_from_counting(finding) || node == status.peers.end() || node->role != "voter") continue;
    const FindingWords found = words_of(finding, *node, health.margin);
    sentence.english += ". " + found.symptom.english + ". " + found.action.english;
    sentence.chinese += "。" + found.symptom.chinese + "。" + found.action.chinese;
    return;
  }
}

Summary with_words(HealthState state, std::string english, std::string chinese) {
  return {state, {std::move(english), std::move(chinese)}};
}

}  // namespace

FindingWords words_of(const Finding& finding, const NodeStatus::Peer& about, const Margin& margin) {
  const Row& row = row_of(finding, about);
  const std::string node = std::to_string(finding.node);
  const Text& impact = !row.impact.english.empty() ? row.impact
                       : about.role == "voter"     ? impact_of_lost_voter(margin)
                                                   : kOnlyReaders;
  const bool needs_majority = margin.ordering < 0 && about.role == "voter" && keeps_from_counting(finding) &&
                              (about.has_forgotten || !about.up);
  return {{"Node " + node + " " + std::string(row.symptom.english),
           "节点 " + node + " " + std::string(row.symptom.chinese)},
          words(impact),
          words(row.cause),
          words(needs_majority ? kRecoverMajority : row.action)};
}

bool counts(const NodeStatus::Peer& node, const Health& health) {
  return !health.margin.text.empty() && node.role == "voter" && node.up &&
         std::ranges::none_of(health.findings, [&node](const Finding& finding) {
           return finding.node == node.node_id && keeps_from_counting(finding);
         });
}

std::string_view word_of(HealthState state) {
  switch (state) {
    case HealthState::kRunning:
      return "running";
    case HealthState::kAtRisk:
      return "at_risk";
    case HealthState::kNotFinal:
      return "not_final";
    case HealthState::kStopped:
      return "stopped";
    case HealthState::kUnknown:
      break;
  }
  return "unknown";
}

Summary summarize(const NodeStatus& status, const Health& health) {
  if (status.role == "left")
    return with_words(HealthState::kUnknown, "This node has left the chain; query another node",
                      "本节点已退出该链，请查询其他节点");
  if (status.is_isolated)
    return with_words(
        HealthState::kUnknown,
        "This node has no contact with any voter, and its data may be out of date; query another node",
        "本节点与所有投票节点失去联系，数据可能已过时，请查询其他节点");
  if (status.role == "guest")
    return with_words(HealthState::kUnknown, "This node is not a member yet; query the node that invited it",
                      "本节点尚未加入，请查询邀请它的节点");
  if (!can_assess_chain(status))
    return with_words(
        HealthState::kUnknown,
        "This node follows the chain through another learner; query a voter for the chain's health",
        "本节点通过其他学习节点同步，请向投票节点查询链的运行状况");
  const Margin& margin = health.margin;
  if (margin.text.empty())
    return with_words(HealthState::kUnknown, "This node has just started; try again in a second",
                      "本节点刚刚启动，请稍后再查询");
  Summary summary;
  if (margin.ordering < 0) {
    const Words more = missing(-margin.ordering);
    summary = with_words(HealthState::kStopped, "Ordering has stopped: " + more.english,
                         "记录已停止排序：" + more.chinese);
  } else if (status.leader == 0) {
    return with_words(HealthState::kStopped, "Ordering is paused until the voters elect a leader",
                      "正在选举领导节点，在此之前记录不会排序");
  } else if (margin.finality < 0) {
    const Words more = missing(-margin.finality);
    summary =
        with_words(HealthState::kNotFinal, "Records are ordered but cannot become final: " + more.english,
                   "记录已排序但无法最终确认：" + more.chinese);
  } else if (const int least = std::min(margin.ordering, margin.finality); least > 0) {
    const Words more = survived(least);
    return with_words(HealthState::kRunning, "Running; " + more.english, "运行正常；" + more.chinese);
  } else if (margin.ordering > 0) {
    summary = with_words(HealthState::kAtRisk, "Running; one more voter failure would stop finality",
                         "仍在运行；再有一个投票节点故障，记录就无法最终确认");
  } else {
    summary = with_words(HealthState::kAtRisk, "Running; one more voter failure would stop the chain",
                         "仍在运行；再有一个投票节点故障就会停止");
  }
  add_what_to_do(summary.words, health, status);
  return summary;
}

}  // namespace circula::node
