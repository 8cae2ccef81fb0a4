import type { ComponentChildren } from "preact";
import { count } from "../../amount.ts";
import { inBothLanguages } from "../../language.ts";
import { numberWord } from "../title/words.ts";

type Part = ComponentChildren;

export const words = inBothLanguages(
  {
    title: "Case",
    cases: "Cases",
    waiting: (all: number, overdue: number): string =>
      all === 0
        ? "No case waits for a decision."
        : `${several(all, "case")} ${all === 1 ? "has" : "have"} a deadline${overdue === 0 ? "" : `, and ${overdue === all ? (all === 1 ? "it is" : "all are") : overdue === 1 ? "one is" : `${count(overdue)} are`} overdue`}.`,
    yours: (all: number): string =>
      all === 0 ? "" : ` ${all === 1 ? "One waits" : `${count(all)} wait`} for you.`,
    find: "Title or certificate number",
    openCase: "Open its case",
    from: "From",
    turn: "Whose turn",
    you: "yours",
    deadline: "Until",
    late: (on: string) => `${on}, overdue`,
    waits: "What waits",
    openCases: "Cases with a deadline",
    standing: "Orders that stand",
    noStanding: "No order stands.",
    onlyObjections: "Applications and requests are listed for regulators and auditors.",
    which: "Several titles match. Which one is it about?",
    open: "Open the case",
    unknown: "No title matches.",
    unknownHow: "Take a title's name, the number of its certificate, or a file that it covers.",

    stopped: (by: Part, since: string): Part => [
      "An order of ",
      by,
      ` has stopped this data since ${since}. `,
    ],
    objected: (by: Part, until: string): Part => [by, ` objects, and that is to be decided by ${until}. `],
    overdue: (by: Part, until: string): Part => [by, ` objects, and that was to be decided by ${until}. `],
    covered: (titles: number, made: number, buyers: number) => {
      const cover =
        titles === 0
          ? "No title to this data is in force"
          : titles === 1
            ? "One title covers this data"
            : `${numberWord(titles)} titles cover this data`;
      const products =
        made === 0
          ? "nothing has been made of it"
          : `${several(made, "product or title", "products and titles")} ${made === 1 ? "was" : "were"} made of it`;
      const sold =
        buyers === 0
          ? "nobody has bought it"
          : `${several(buyers, "organisation")} ${buyers === 1 ? "has" : "have"} bought it`;
      return `${cover}, ${products}, and ${sold}.`;
    },

    unread: (reads: string): string =>
      reads === "all"
        ? "You read everything that the ledger has about it."
        : reads === "supervised"
          ? "Contracts between parties outside your region and industry are not yours to read. They are missing here, also from the file."
          : "Contracts of others are not yours to read. They are missing here, also from the file.",

    titles: "Titles to the data",
    name: "Title",
    holders: "Holders",
    state: "State",
    certificate: "Certificate",
    states: {
      none: "none",
      applied: "applied for",
      notice: "in public notice",
      refused: "refused",
      in_force: "in force",
      lapsed: "lapsed",
      revoked: "revoked",
      deregistered: "given up",
    },

    objections: "Objections",
    noObjections: "Nobody has objected.",
    objector: "Who objects",
    ground: "Ground",
    decideBy: "To be decided by",
    outcome: "Outcome",
    outcomes: {
      open: "open",
      upheld: "upheld",
      rejected: "rejected",
      withdrawn: "withdrawn",
      ended: "ended with the title",
    },

    orders: "Orders of regulators",
    noOrders: "No regulator has ordered anything about it.",
    regulator: "Regulator",
    reason: "Reason",
    since: "Since",
    lifted: "Lifted",
    reach: "Reaches",
    allTitles: "all titles to the data",
    withProducts: "and what was made of it",

    made: "What was made of it",
    noMade: "Nothing has been made of it.",
    maker: "Maker",
    more: (most: string) => `These are the first ${most}. The ledger has more.`,

    deals: "Who has bought it",
    noDeals: "There is no contract that you may read.",
    buyer: "Buyer",
    seller: "Seller",
    product: "What",
    on: "Signed",
    amount: "Amount",

    timeline: "What happened",
    day: "Day",
    happening: "Event",
    about: "About",
    by: "By",
    happenings: {
      applied: "title applied for",
      refused: "title refused",
      certified: "certificate issued",
      revoked: "certificate ended",
      moved: "rights moved",
      made: "made of it",
      bought: "contract signed",
      objected: "objection",
      upheld: "objection upheld",
      rejected: "objection rejected",
      withdrawn: "objection withdrawn",
      ended: "objection ended with the title",
      ordered: "stopped by an order",
      lifted: "order lifted",
    },

    save: "Save it all as one file",
    handIn:
      "The file has the proof of everything below. Whoever gets it drops it on verify.html, with the ledger's trust policy, and needs neither a node nor a network.",
    saving: "Collecting names and times …",
    missing: (some: string) =>
      `${some} proofs could not be had, and are missing from the file. Save it again later.`,
    print: "Print this page",
  },
  {
    title: "案件",
    cases: "案件",
    waiting: (all, overdue) =>
      all === 0
        ? "没有待处理的案件。"
        : `${count(all)}\u00a0个案件有处理期限${overdue === 0 ? "" : `，其中\u00a0${count(overdue)}\u00a0个已逾期`}。`,
    yours: (all) => (all === 0 ? "" : `有\u00a0${count(all)}\u00a0个待您处理。`),
    find: "数据名称或凭证编号",
    openCase: "打开案件",
    from: "提出方",
    turn: "处理方",
    you: "您",
    deadline: "期限",
    late: (on) => `${on}，已逾期`,
    waits: "待处理事项",
    openCases: "有期限的案件",
    standing: "有效的监管命令",
    noStanding: "没有有效的监管命令。",
    onlyObjections: "登记申请和权利人的请求仅向监管机构和审计机构列出。",
    which: "有多项登记符合，请选择：",
    open: "打开案件",
    unknown: "没有符合的登记。",
    unknownHow: "可使用数据名称、凭证编号或其涵盖的文件。",

    stopped: (by, since) => [by, `自${since}起责令暂停这些数据。`],
    objected: (by, until) => [by, `提出异议，应于${until}前处理。`],
    overdue: (by, until) => [by, `提出异议，本应于${until}前处理，现已逾期。`],
    covered: (titles, made, buyers) =>
      `${titles === 0 ? "这些数据没有有效的产权登记" : `${count(titles)}\u00a0项有效登记涵盖这些数据`}，` +
      `${made === 0 ? "尚无由其形成的产品" : `由其形成\u00a0${count(made)}\u00a0项产品或登记`}，` +
      `${buyers === 0 ? "无人购买" : `${count(buyers)}\u00a0家机构已购买`}。`,

    unread: (reads) =>
      reads === "all"
        ? "您可查看账本中与其有关的全部内容。"
        : reads === "supervised"
          ? "当事方均不在您所辖地区和行业的合同，您无权查看；本页和文件中均不包含。"
          : "他方的合同您无权查看；本页和文件中均不包含。",

    titles: "涵盖这些数据的登记",
    name: "产权",
    holders: "权利人",
    state: "状态",
    certificate: "凭证编号",
    states: {
      none: "无",
      applied: "已申请",
      notice: "公示中",
      refused: "不予登记",
      in_force: "有效",
      lapsed: "已失效",
      revoked: "已撤销",
      deregistered: "已注销",
    },

    objections: "异议",
    noObjections: "没有异议。",
    objector: "异议人",
    ground: "理由",
    decideBy: "处理期限",
    outcome: "结果",
    outcomes: {
      open: "未决",
      upheld: "成立",
      rejected: "不成立",
      withdrawn: "已撤回",
      ended: "随登记终止",
    },

    orders: "监管命令",
    noOrders: "没有与其有关的监管命令。",
    regulator: "监管机构",
    reason: "理由",
    since: "起始",
    lifted: "解除",
    reach: "范围",
    allTitles: "涵盖这些数据的全部登记",
    withProducts: "及由其形成的产品",

    made: "由其形成的产品和登记",
    noMade: "尚无由其形成的产品或登记。",
    maker: "制作方",
    more: (most) => `以上为前 ${most} 项，账本中还有更多。`,

    deals: "购买方",
    noDeals: "没有您可查看的合同。",
    buyer: "买方",
    seller: "卖方",
    product: "标的",
    on: "签署日期",
    amount: "金额",

    timeline: "经过",
    day: "日期",
    happening: "事件",
    about: "标的",
    by: "相关方",
    happenings: {
      applied: "申请登记",
      refused: "不予登记",
      certified: "发放凭证",
      revoked: "凭证终止",
      moved: "权利变动",
      made: "由其形成",
      bought: "签署合同",
      objected: "提出异议",
      upheld: "异议成立",
      rejected: "异议不成立",
      withdrawn: "撤回异议",
      ended: "异议随登记终止",
      ordered: "责令暂停",
      lifted: "解除命令",
    },

    save: "全部保存为一个文件",
    handIn:
      "文件包含以下全部内容的证明。收件人将其与账本的信任策略一起拖到 verify.html 上即可核验，无需节点和网络。",
    saving: "正在收集名称和时间……",
    missing: (some) => `有 ${some} 项证明未能取得，文件中不包含。请稍后重新保存。`,
    print: "打印本页",
  },
);

function several(number: number, one: string, many = `${one}s`): string {
  return `${count(number)}\u00a0${number === 1 ? one : many}`;
}
