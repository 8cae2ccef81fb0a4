import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    whatIsSigned: "What is signed",
    everyField: "Every field",
    namesUnverified: "Names and details of related records are reported by the node, unverified.",
    unreadable: (type: string) =>
      `This page cannot read a record of the type ${type}, so do not sign it here. A node with a later program shows it.`,
    validUntil: (moment: string) => `It must be in the ledger before ${moment}.`,
    accepted: "The node says that the ledger would accept this now.",
    firstAccepted:
      "The node says that the ledger would accept the first of these now. What it makes of the rest is known when that is done.",
    refused: "The node says that the ledger would refuse this now, so nobody is asked to sign it.",
    again: "Prepare it again",
    alsoNeeded: (who: string) =>
      `A signature of ${who} is needed as well, and the ledger does not say which organisation that is. The command “circula draft” takes it with --signer.`,

    whoSigns: "Who signs",
    organisation: "Organisation",
    key: "Key",
    signature: "Signature",
    signed: "signed",
    missing: "missing",
    otherKey: "sign with another key",
    usages: {
      cdo: "data officer",
      finance: "finance",
      officer: "officer",
      system: "system",
    },

    elsewhere: "Sign in verify.html",
    elsewhereHow:
      "Keys that sign stay on your computer: no page that comes from a node takes one. The page verify.html signs without any connection.",
    steps: {
      save: "Save the draft.",
      open: "Open verify.html, which came with your program. Never take it from a node.",
      sign: "Drop the draft on it, read it, and sign with your key.",
      drop: "Drop the result here. If others sign as well, send it to them first, or drop here what each of them sends you.",
    },
    save: "Save the draft",
    choose: "Choose a draft",
    orDrop: ", or drop it anywhere on this page.",

    here: "Sign here, since this is a rehearsal",
    hereHow:
      "Drop key files on this page, or choose them: each signs for its organisation. Only a rehearsal on your own computer offers this. Never give a page a key that counts.",
    chooseKeys: "Choose key files",
    passphrase: "Passphrase of the keys",
    sign: "Sign",
    signing: "Opening the keys …",
    notAsked: (file: string) => `“${file}” was not asked to sign. The table says whose key is, and which.`,
    noKeyHere: (file: string) =>
      `“${file}” is a key, and this page takes none. Sign in verify.html, which came with your program.`,
    noDraft: (file: string, why: string) => `“${file}” cannot be used: ${why}`,
    otherDraft: (file: string) =>
      `“${file}” is another draft than the one that stood here. This is what it says:`,

    complete: "All have signed.",
    send: "Send it to the ledger",
    sending: "Sent. Waiting until the voters have confirmed it …",
    stillSending:
      "There is no answer yet. The same signed bytes are sent again until there is one, and count once however often they arrive.",
    done: "This is in the ledger now.",
    notDone: "The ledger has refused this, and nothing has changed.",
    partlyDone: "The ledger has accepted only a part of this.",
    whatWasSigned: "What was signed",
    receipt: "Save the receipt",
    receiptOf: (place: number) => `Save the receipt of part ${place}`,
    earlier: "You sent this earlier, and its answer never came.",
    another: "Begin with a new draft",
  },
  {
    whatIsSigned: "签署内容",
    everyField: "全部字段",
    namesUnverified: "名称和关联记录的信息由节点提供，未经验证。",
    unreadable: (type) => `本页面无法读取类型为 ${type} 的记录，请勿在此签署。程序较新的节点可以显示。`,
    validUntil: (moment) => `须在${moment}之前进入账本。`,
    accepted: "节点表示，账本目前会接受此内容。",
    firstAccepted: "节点表示，账本目前会接受其中第一项。其余各项须待第一项完成后方可知晓。",
    refused: "节点表示，账本目前会拒绝此内容，因此不请任何人签署。",
    again: "重新准备",
    alsoNeeded: (who) =>
      `还需要 ${who} 签署，而账本未说明是哪家机构。可在命令 circula draft 中用 --signer 指定。`,

    whoSigns: "签署方",
    organisation: "机构",
    key: "密钥",
    signature: "签名",
    signed: "已签署",
    missing: "未签署",
    otherKey: "改用其他密钥",
    usages: {
      cdo: "数据负责人",
      finance: "财务",
      officer: "管理员",
      system: "系统",
    },

    elsewhere: "在 verify.html 中签署",
    elsewhereHow: "签署密钥不离开您的电脑：节点提供的页面一律不接收密钥。verify.html 无需联网即可签署。",
    steps: {
      save: "保存草稿。",
      open: "打开随程序提供的 verify.html。切勿使用节点提供的文件。",
      sign: "将草稿拖入该页面，阅读内容，用您的密钥签署。",
      drop: "将结果拖到本页。如还有其他签署方，请先转交给他们，或将各方发来的文件逐一拖到本页。",
    },
    save: "保存草稿",
    choose: "选择草稿",
    orDrop: "，或将其拖到本页任意位置。",

    here: "演练环境，可在此签署",
    hereHow:
      "将密钥文件拖到本页或选择文件，各密钥代表其机构签署。仅本机上的演练环境提供此功能。切勿将正式密钥交给网页。",
    chooseKeys: "选择密钥文件",
    passphrase: "密钥口令",
    sign: "签署",
    signing: "正在打开密钥……",
    notAsked: (file) => `“${file}”不在签署之列。表中列有签署机构及其密钥。`,
    noKeyHere: (file) => `“${file}”是密钥，本页面不接收密钥。请使用随程序提供的 verify.html 签署。`,
    noDraft: (file, why) => `无法使用“${file}”：${why}`,
    otherDraft: (file) => `“${file}”与此前显示的草稿不同，其内容如下：`,

    complete: "各方均已签署。",
    send: "提交账本",
    sending: "已提交，正在等待投票节点确认……",
    stillSending: "尚无应答。系统会重复发送相同的已签署内容，直至有应答；无论送达几次，均只计一次。",
    done: "此内容已进入账本。",
    notDone: "账本已拒绝此内容，没有任何变更。",
    partlyDone: "账本只接受了其中一部分。",
    whatWasSigned: "已签署的内容",
    receipt: "保存回执",
    receiptOf: (place) => `保存第 ${place} 项的回执`,
    earlier: "这是您此前提交的内容，当时没有收到应答。",
    another: "开始新的草稿",
  },
);
