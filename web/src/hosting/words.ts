import { inBothLanguages, type Part } from "../language.ts";

export const words = inBothLanguages(
  {
    title: "Hosted delivery",
    offer: (exchange: Part): Part => [
      exchange,
      " can store your data and deliver every funded order. The upload starts at once, and the exchange can read the files. Skip this for personal data, grade 5 or data that you deliver yourself.",
    ],
    nextRevision: (exchange: Part): Part => [
      "Upload the complete data to ",
      exchange,
      " to publish its next revision. The exchange can read the files.",
    ],
    notHosted: "Personal data and grade 5 are not hosted. You deliver this data yourself.",
    alreadyUploaded:
      "The exchange keeps the files that you have uploaded for 90 days, unless you delete them.",

    drop: "Drop a file or a folder here",
    uploadFiles: "Upload files",
    uploadFolder: "Upload folder",
    resumes: "To resume an interrupted upload, choose the same data again.",
    cannotDrop: "The browser does not let this page read a dropped folder. Use Upload folder.",
    needsKey: "Unlock a CDO key or an officer key to continue.",
    reading: (done: string, total: string) => `Computing digests: ${done} of ${total}`,
    uploading: (done: string, total: string) => `Uploading: ${done} of ${total}. Keep this page open.`,
    waiting: "The exchange's connector is not responding. The upload resumes automatically.",
    stillUploading: "You can continue once the upload above has finished or is cancelled.",
    uploaded: "Data uploaded",
    skipped: (names: Part): Part => ["Skipped, as the files of tools or credentials: ", names],
    hidden: (count: number, names: Part): Part => [
      `Buyers also get hidden files (${count}), such as `,
      names,
    ],

    refused: "The exchange's connector refused the request",
    faults: {
      E_FORMAT:
        'This path is not allowed. A name can have 200 bytes, and a path 1,000. A name cannot contain \\ : * ? " < > | or control characters, end with a dot or a space, or be a device of Windows, such as NUL. Rename it, and choose the data again.',
      E_DUPLICATE:
        "Another path differs from this one only in case or Unicode normalisation. Rename either, and choose the data again.",
      E_LIMIT:
        "The folder is empty, has more than 200,000 files, or their list exceeds 40 MiB. Choose other data.",
      E_FILE: "This file has changed or cannot be read. Cancel, and choose the data again.",
      E_CONNECT: "The exchange's connector is not responding. Check your connection, or ask the exchange.",
      E_PROOF:
        "Proofs do not show that your organisation signed the exchange's newest revision of this product. Nothing was published. Contact the exchange.",
    },

    declaration: "The data contains no personal information, and is below grade 5",
    withListing: "Your confirmation also signs and publishes this data",
    publishing: "Publishing the revision…",
    mandateScope:
      "The mandate lets the exchange record deliveries of this product, and nothing else. That affects money: a delivery that it records is accepted by silence and then settled, and abandoning one refunds the buyer and ends your right to dispute. It covers the product's sales at any exchange, for 3 years. Its limit is the largest order that it covers, and not money to spend. You can revoke it at any time, and withdrawing the listing leads you there.",
    noMandate: "The exchange cannot deliver this product",
    noMandateWhy: "It needs a mandate for deliveries, which you and the exchange sign.",
    grant: "Grant mandate",
    mandateRequested: "Deliveries start once the exchange has signed the mandate.",

    showNewest: "Show newest revision",
    newest: "Newest revision",
    storage: "Storage",
    used: (used: string, quota: string) => `${used} of ${quota} used, for all your products`,
    publish: "Publish revision",
    unpublished: "Buyers receive this data only once you publish it.",
    published: (n: number) => `Revision ${n} is published`,
    unchanged: (n: number) => `The data equals revision ${n}, so no revision was created`,
    allowShrink: {
      title: "Over half of the data is missing",
      why: "A revision replaces the whole folder, and this one has under half the files or bytes of the newest. Check that you chose the complete data.",
    },
    allowWithdrawn: {
      title: "This data was withdrawn",
      why: "It equals the newest revision, which was withdrawn. Check that you chose the corrected data.",
    },
    publishAnyway: "Publish anyway",
    stranded: (version: number) => `Version ${version} would not reach all paying buyers`,
    strandedWhy:
      "These contracts are for an earlier version of the product. Publish each version's data separately.",
    publishFor: (version: number) => `Publish for version ${version}`,

    withdrawData: "Withdraw wrong data",
    wrongFile: "Path of the wrong file",
    wrongFileHint: "Such as hr/salaries.csv. Every revision that has it is withdrawn.",
    revision: "Revision",
    withdrawThese: (numbers: string) => `Withdraw these revisions: ${numbers}?`,
    withdrawWhy:
      "They are deleted, and downloads stop at once. Buyers are told, and can reject a delivery that they have not accepted. New buyers get the newest remaining revision.",
    withdraw: "Withdraw revisions",
    withdrawn: (numbers: string) => `Withdrawn revisions: ${numbers}`,
    afterWithdrawal:
      "Publish the corrected data. If a buyer has already accepted a withdrawn delivery, send it the correct files yourself, or refund it.",
    unused: (size: string) => `Uploads that no revision uses take ${size}.`,
    deleteUploads: "Delete unused uploads",
    deleteUploadsWhy:
      "This includes the uploads of your other products that await registration. You would have to upload those again.",
    deleteNow: "Delete now",
  },
  {
    title: "托管交付",
    offer: (exchange) => [
      exchange,
      " 可存储您的数据，并自动交付已预留款项的订单。选择后立即上传，该机构能够读取文件。含个人信息的数据、5 级数据或自行交付的数据请跳过此项。",
    ],
    nextRevision: (exchange) => [
      "将完整数据上传至 ",
      exchange,
      "，即可发布下一个修订版。该机构能够读取文件。",
    ],
    notHosted: "含个人信息的数据和 5 级数据不能托管，须由您自行交付。",
    alreadyUploaded: "已上传的文件将在交易机构保留 90 天，您也可以立即删除。",

    drop: "将文件或文件夹拖放到此处",
    uploadFiles: "上传文件",
    uploadFolder: "上传文件夹",
    resumes: "上传中断后，重新选择相同的数据即可续传。",
    cannotDrop: "浏览器不允许本页面读取拖入的文件夹，请使用“上传文件夹”。",
    needsKey: "请解锁首席数据官密钥或管理员密钥后继续。",
    reading: (done, total) => `正在计算摘要：${done} / ${total}`,
    uploading: (done, total) => `正在上传：${done} / ${total}。请勿关闭本页面。`,
    waiting: "交易机构的连接器没有响应，恢复后将自动续传。",
    stillUploading: "上方的上传完成或取消后方可继续。",
    uploaded: "数据已上传",
    skipped: (names) => ["以下为工具文件或凭据，已跳过：", names],
    hidden: (count, names) => [`买方还将收到 ${count} 个隐藏文件，例如 `, names],

    refused: "交易机构的连接器拒绝了请求",
    faults: {
      E_FORMAT:
        '不允许使用此路径。名称最长 200 字节，路径最长 1,000 字节。名称不得包含 \\ : * ? " < > | 或控制字符，不得以点或空格结尾，也不得是 NUL 等 Windows 设备名。请重命名后重新选择数据。',
      E_DUPLICATE: "另一路径与此路径仅在大小写或 Unicode 规范化形式上不同。请重命名其中之一后重新选择数据。",
      E_LIMIT: "文件夹为空，文件超过 200,000 个，或文件清单超过 40 MiB。请选择其他数据。",
      E_FILE: "此文件已更改或无法读取。请取消后重新选择数据。",
      E_CONNECT: "交易机构的连接器没有响应。请检查网络，或联系交易机构。",
      E_PROOF: "无法证明交易机构处此产品的最新修订版由本机构签署，未发布任何内容。请联系交易机构。",
    },

    declaration: "数据不含个人信息，且级别低于 5 级",
    withListing: "确认后将同时签署并发布以下数据",
    publishing: "正在发布修订版…",
    mandateScope:
      "该授权委托仅允许交易机构记录此产品的交付，但交付关系到资金：其记录的交付在买方未表态时视为验收并随后结算；放弃交付则会向买方退款，您也不能再提起争议。委托适用于该产品在任何交易机构的销售，为期 3 年。其限额是可交付的最大订单金额，并非可动用的资金。您可随时撤销；摘牌后系统会引导您撤销。",
    noMandate: "交易机构尚不能交付此产品",
    noMandateWhy: "须由您与交易机构共同签署交付的授权委托。",
    grant: "授权交付",
    mandateRequested: "交易机构签署授权委托后即开始交付。",

    showNewest: "查看最新修订版",
    newest: "最新修订版",
    storage: "存储空间",
    used: (used, quota) => `本机构全部产品已用 ${used}，共 ${quota}`,
    publish: "发布修订版",
    unpublished: "发布后买方才能收到此数据。",
    published: (n) => `修订版 ${n} 已发布`,
    unchanged: (n) => `数据与修订版 ${n} 相同，未创建新的修订版`,
    allowShrink: {
      title: "数据减少了一半以上",
      why: "修订版会取代整个文件夹，而本次的文件数或字节数不足最新修订版的一半。请确认所选数据是否完整。",
    },
    allowWithdrawn: {
      title: "此数据已被撤回",
      why: "数据与已撤回的最新修订版相同。请确认所选的是更正后的数据。",
    },
    publishAnyway: "仍然发布",
    stranded: (version) => `版本 ${version} 无法送达全部已付款的买方`,
    strandedWhy: "以下合同对应产品的较早版本。请分别发布各版本的数据。",
    publishFor: (version) => `发布到版本 ${version}`,

    withdrawData: "撤回错误数据",
    wrongFile: "错误文件的路径",
    wrongFileHint: "例如 hr/salaries.csv。含该文件的所有修订版都将被撤回。",
    revision: "修订版",
    withdrawThese: (numbers) => `撤回以下修订版：${numbers}？`,
    withdrawWhy:
      "这些修订版将被删除，下载立即停止。买方会收到通知，并可拒收尚未验收的交付。新的买方将收到剩余的最新修订版。",
    withdraw: "撤回修订版",
    withdrawn: (numbers) => `已撤回的修订版：${numbers}`,
    afterWithdrawal: "请发布更正后的数据。如买方已验收被撤回的交付，请自行向其发送正确的文件，或予以退款。",
    unused: (size) => `未被任何修订版使用的上传文件占用 ${size}。`,
    deleteUploads: "删除未使用的上传文件",
    deleteUploadsWhy: "其中包括本机构其他待登记产品的上传文件，删除后须重新上传。",
    deleteNow: "立即删除",
  },
);
