import { inBothLanguages, type Part } from "../language.ts";

export const words = inBothLanguages(
  {
    actions: {
      signAndSubmit: {
        label: "Sign and submit",
        effect: "No further signature is needed. A submitted record cannot be deleted.",
      },
      submit: {
        label: "Submit",
        effect: "All signatures are present. A submitted record cannot be deleted.",
      },
      request: {
        label: "Sign and send",
        effect: "The other signers receive a request under To do. You cannot withdraw your signature.",
      },
      mixed: {
        label: "Sign and send",
        effect:
          "Records that need only your signature take effect now. The rest go to the other signers' inboxes.",
      },
      sign: {
        label: "Sign",
        effect: "Further signatures are needed after yours. You cannot withdraw your signature.",
      },
      download: {
        label: "Sign and download",
        effect: "This draft cannot be sent as a request. Send the downloaded file to the other signers.",
      },
    },
    recheck: "Check again",
    blocked: "This draft cannot be signed until the problem is fixed.",
    hazard: {
      exception: "Make a deliberate exception",
      name: "Name of the hazard",
      nameHint: (names: string) => `If you intend this result, type: ${names}`,
    },
    unchecked: "The node could not check this draft in advance, so the ledger may still refuse it.",
    othersSign: "Waiting for the other signers.",
    keyNeeded: (keys: Part): Part => ["Required from your organisation: ", keys],
    unlock: "Unlock key",
    unlockOrSend:
      "Unlock the key if you have it. Otherwise sign now, and a colleague can add that signature.",
    unlockToSign: "If a colleague has this key, ask them to sign.",
    noKeysHere: "Choose your key again in this tab. Keys are not shared between tabs or kept after a reload.",
    usualKeyFile: (files: Part): Part => [
      "Usual file name: ",
      files,
      ", or your key backup (circula-….pem) if you applied in a browser",
    ],
    otherKeyFile: (file: string) => `${file} is already unlocked. Choose another key file of the same type.`,
    keyChoiceHint:
      "A request or draft file requires the selected key. By default, any eligible key that you unlock is selected.",
    keySince: (day: string) => `valid since ${day}`,
    keyOf: (owner: Part): Part => ["Signing key of ", owner],
    noKey: (oid: string) => `${oid} has no valid signing key. Ask its officer to register one`,
    unbound: "This draft is not bound to the current state of its title, agreement or deal",
    cannotSign: "Use the signing app to sign",
    cannotSignWhy:
      "To protect your keys, pages served by a node never accept them. Download the draft below, or continue in the app:",

    paused: "Signing is paused until the ledger is running again",
    pausedWhy:
      "Keep this page open: the review appears automatically. If the outage continues, contact your exchange.",
    consequences: "Expected result (unverified)",
    returnsHold: "This is a refund: all the money held for this delivery returns to the buyer.",
    unusual: "Check this before you sign",
    unusualChecked: "I have checked the unusual values above, and they are correct",
    asInSummary: (amount: string) => amount,
    priceUnit: (unit: string) => `One unit is ${unit}.`,
    sampleSplit: (price: string) => `Example: the split of a first sale of ${price}`,
    files: {
      check: "Check a file",
      hint: (names: Part): Part => [
        "Compare your copy of the ",
        names,
        " with this draft. Nothing is uploaded.",
      ],
      matches: (name: string) => `This file matches the ${name} in this draft.`,
      differs: "This file does not match the draft. Ask the sender for the original before you sign.",
      salted: (names: Part): Part => [
        "This page cannot check a copy of the ",
        names,
        ", because the digest is salted.",
      ],
    },
    price: {
      total: (total: string) => `Price: ${total}`,
      amended: (ordered: string, total: string) =>
        `The ledger requires the contract at the order's total, ${ordered}. The amendment below then changes it to ${total}. You sign both together.`,
      differs: "This is not the agreed price",
      differsWhy: (agreed: string, total: string) =>
        `The order's messages agree on ${agreed}, but this draft is for ${total}. Sign it only if you accept ${total}.`,
      unchecked:
        "The order's messages cannot be read at present. If they agree on another price, compare it with this draft yourself.",
    },

    byFile: "Other ways to sign",
    byFileHow:
      "Each signer opens the file in the signing app (To do, Open draft file) or offline in verify.html. Then add the signed copies to submit them.",
    download: "Download draft",
    addCopies: "Add signed copies",
    dropFile: "Choose a draft file, or drop it on this page",
    dropFileHint: "Choose several signed copies of one draft to combine their signatures.",
    keyFile: (file: string) => `${file} is a key file and was not read. Choose a .draft.json file.`,
    tooLarge: (file: string, limit: number) => `${file} exceeds ${limit} MiB. Choose a smaller draft.`,
    notADraft: (file: string) => `${file} is damaged or is not a draft. Choose a .draft.json file.`,
    altered: (file: string) => `${file} was altered after it was signed. Ask for a new copy.`,
    otherDraft: (file: string) => `${file} is a different draft. Open it separately from To do.`,
    otherChain: "This draft belongs to a different ledger. Ask the sender for a new one",

    submitting: "Submitting…",
    retrying:
      "No confirmation yet. Keep this tab open: it retries automatically, and the record takes effect only once.",
    earlier: "Your previous submission was interrupted",
    earlierWhy: "Check its result before you continue, so that you do not repeat it.",
    results: {
      accepted: { title: "Recorded on the ledger", text: "Download the receipt as proof." },
      requested: {
        title: "Sent for signature",
        text: "The request is in the signers' inboxes, and takes effect after the last signature.",
      },
      cosigned: { title: "You have signed", text: "The request takes effect after the last signature." },
      declined: { title: "Request declined", text: "The requester can see your reason." },
      partial: {
        title: "Some records were refused",
        text: "The others were accepted. Enter only the refused ones again.",
      },
      refused: { title: "Refused by the ledger", text: "Nothing has changed." },
    },
    signer: (owner: Part, key: string): Part => [owner, ` (${key})`],
    next: (signers: Part): Part => ["Next to sign: ", signers],
    certificate: (number: string) => `Certificate ${number}`,
    signedText: "Signed instruction",
    viewDeal: "View deal",
    reviewAgain: "Review again",
    view: (kind: string) => `View ${kind.toLowerCase()}`,
    payment: {
      title: "Confirm your purchase",
      pay: "Confirm and pay",
      effect:
        "The exchange holds the money until you accept the delivery. Once delivery starts, you cannot take it back yourself.",
      now: "Paid now",
      budget: "Budget",
      until: (day: string) => `Not exclusive, until ${day}`,
      by: (day: string) => `By ${day}`,
      noDate: "No fixed date",
      months: (count: number, first: string) => `${count} ${count === 1 ? "month" : "months"} from ${first}`,
      acceptance: (days: number) =>
        `Automatic, unless you reject the delivery within ${days} ${days === 1 ? "day" : "days"}`,
      records: "Signed records",
    },
    stillFrozen:
      "These derived titles stay frozen by another regulatory order, so their buyers remain without access:",
    losing: {
      title: (count: number) =>
        `${count} ${count === 1 ? "organisation loses" : "organisations lose"} access`,
      nobody: "Nobody has a current licence that this order affects.",
      effect:
        "Their downloads and API calls are refused until the order is lifted. Their home pages show this, and their exchange's portal notifies them.",
      partial: "The list covers only the licences that you may read, and the first 200 derived products.",
    },
  },
  {
    actions: {
      signAndSubmit: { label: "签署并提交", effect: "无需其他签名。记录提交后不可删除。" },
      submit: { label: "提交", effect: "各方均已签署。记录提交后不可删除。" },
      request: { label: "签署并发起会签", effect: "其他签署方将在待办中收到请求。签名不可撤回。" },
      mixed: { label: "签署并发起会签", effect: "仅需您签署的记录立即生效，其余记录送交其他签署方会签。" },
      sign: { label: "签署", effect: "您签署后仍需其他签名。签名不可撤回。" },
      download: { label: "签署并下载", effect: "此草稿无法在线会签。请将下载的文件发给其他签署方。" },
    },
    recheck: "重新检查",
    blocked: "请先解决上述问题，再签署此草稿。",
    hazard: {
      exception: "确需如此，作为例外处理",
      name: "风险名称",
      nameHint: (names) => `如确需此结果，请输入：${names}`,
    },
    unchecked: "节点未能预检此草稿，提交后仍可能被账本拒绝。",
    othersSign: "等待其他签署方签署。",
    keyNeeded: (keys) => ["需要本机构的", keys],
    unlock: "解锁密钥",
    unlockOrSend: "如您持有该密钥，请解锁；也可先行签署，再由同事会签。",
    unlockToSign: "如密钥由同事持有，请交由同事签署。",
    noKeysHere: "请在本标签页重新选择密钥。密钥不在标签页之间共享，刷新后也不保留。",
    usualKeyFile: (files) => ["文件名通常为 ", files, "；在线申请的，请选择密钥备份（circula-….pem）"],
    otherKeyFile: (file) => `${file} 已解锁，请选择同类的另一个密钥文件。`,
    keyChoiceHint: "会签请求和草稿文件须由所选密钥签署。默认自动选用您已解锁且符合要求的密钥。",
    keySince: (day) => `${day}起有效`,
    keyOf: (owner) => [owner, "的签署密钥"],
    noKey: (oid) => `${oid} 没有有效的签署密钥，请联系其管理员登记`,
    unbound: "该草稿未绑定相关产权、协议或交易的当前状态",
    cannotSign: "请在签署应用中签署",
    cannotSignWhy: "为保护密钥，节点提供的页面不接收密钥。可在下方下载草稿，或按以下步骤在应用中继续办理：",

    paused: "账本恢复运行前，暂时无法签署",
    pausedWhy: "请保持本页打开，恢复后将自动显示核对内容。如长时间未恢复，请联系数据交易机构。",
    consequences: "预计结果（未经验证）",
    returnsHold: "此为退款：为该次交付预留的款项全额退回买方。",
    unusual: "签署前请核实",
    unusualChecked: "我已核实上述异常，确认无误",
    asInSummary: (amount) => amount.replace(/\sCNY$/, "元"),
    priceUnit: (unit) => `计价单位：${unit}。`,
    sampleSplit: (price) => `试算：首笔销售 ${price} 的分配结果`,
    files: {
      check: "比对文件",
      hint: (names) => ["将您持有的", names, "与待签内容比对，文件不会上传。"],
      matches: (name) => `此文件与待签内容中的${name}一致。`,
      differs: "此文件与待签内容不一致。请先向发起方索取原始文件，再签署。",
      salted: (names) => [names, "的摘要已加盐，无法在本页比对。"],
    },
    price: {
      total: (total) => `成交价：${total}`,
      amended: (ordered, total) =>
        `账本要求合同先按订单总价 ${ordered} 订立，随即由下方的变更记录改为 ${total}。两条记录一并签署。`,
      differs: "与协商价格不一致",
      differsWhy: (agreed, total) =>
        `订单消息中商定的价格为 ${agreed}，而待签内容为 ${total}。确认接受 ${total} 后再签署。`,
      unchecked: "暂时无法读取订单消息。如双方另行商定过价格，请自行与待签内容核对。",
    },

    byFile: "其他签署方式",
    byFileHow:
      "各签署方可在签署应用（待办 → 打开草稿文件）或离线的 verify.html 中签署。收齐后添加已签署的副本，即可提交。",
    download: "下载草稿",
    addCopies: "添加已签署的副本",
    dropFile: "选择草稿文件，或将其拖入本页",
    dropFileHint: "同时选择同一草稿的多份已签署副本，可合并签名。",
    keyFile: (file) => `${file} 是密钥文件，未予读取。请选择 .draft.json 文件。`,
    tooLarge: (file, limit) => `${file} 超过 ${limit} MiB，请选择较小的草稿。`,
    notADraft: (file) => `${file} 已损坏或不是草稿。请选择 .draft.json 文件。`,
    altered: (file) => `${file} 在签署后被修改，请重新索取。`,
    otherDraft: (file) => `${file} 是另一份草稿，请从待办单独打开。`,
    otherChain: "此草稿属于其他账本，请向发送方重新索取",

    submitting: "正在提交……",
    retrying: "尚未收到确认。请勿关闭本页，系统将自动重试，记录只会生效一次。",
    earlier: "上一次提交被中断",
    earlierWhy: "请先查看其结果再继续，以免重复办理。",
    results: {
      accepted: { title: "已记入账本", text: "可下载回执留作凭证。" },
      requested: { title: "已送交会签", text: "请求已送达各签署方的待办，全部签署后生效。" },
      cosigned: { title: "您已签署", text: "各方全部签署后生效。" },
      declined: { title: "已拒签", text: "发起方可以看到拒签理由。" },
      partial: { title: "部分记录被拒绝", text: "其余记录已被接受，只需重新办理被拒绝的记录。" },
      refused: { title: "账本已拒绝", text: "未产生任何变更。" },
    },
    signer: (owner, key) => [owner, `（${key}）`],
    next: (signers) => ["待签署方：", signers],
    certificate: (number) => `登记凭证 ${number}`,
    signedText: "已签署的指令",
    viewDeal: "查看交易",
    reviewAgain: "重新核对",
    view: (kind) => `查看${kind}`,
    payment: {
      title: "确认购买",
      pay: "确认付款",
      effect: "款项由数据交易机构保管，验收后支付给卖方。交付开始后，您不能自行取回。",
      now: "本次支付",
      budget: "预算",
      until: (day) => `非独占许可，有效期至${day}`,
      by: (day) => `${day}前`,
      noDate: "未约定日期",
      months: (count, first) => `自${first}起，共 ${count} 个月`,
      acceptance: (days) => `交付后 ${days} 天内未拒收的，视为验收`,
      records: "签署的记录",
    },
    stillFrozen: "以下衍生产品和数据仍被其他监管命令冻结，买方仍无法访问：",
    losing: {
      title: (count) => `${count} 家机构将无法访问数据`,
      nobody: "本命令不涉及任何有效许可。",
      effect: "命令解除前，其下载和接口调用将被拒绝。其首页会显示此情况，数据交易机构的门户也会发出通知。",
      partial: "名单仅含您有权查看的许可，且只统计前 200 个衍生产品。",
    },
  },
);
