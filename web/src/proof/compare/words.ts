import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    summary: "Compare with another node",
    how: "Open /checkpoint on another node and paste its text here. You can also choose any proof file from that node.",
    field: "Checkpoint of the other node",
    choose: "Choose a file",
    compare: "Compare",
    comparing: "Comparing…",
    same: (size: string) => `Both nodes have the same ledger, with ${size} entries.`,
    continued: (before: string, now: string) =>
      `The ledgers are consistent. This node has ${now} entries, including all ${before} of the other node.`,
    behind: (own: string, other: string) =>
      `The other node is ahead, with ${other} entries to this node's ${own}. Compare again when this node has caught up.`,
    noCheckpoint: "No checkpoint found. Paste the whole text, including the signature lines.",
    otherLog: "This checkpoint belongs to another chain.",
    otherSigners:
      "Too few trusted voters have signed this checkpoint, so it cannot be compared. The voters may have changed.",
    altered: "The checkpoint has an invalid signature. Download it again.",
    ownUnsigned: "Too few trusted voters have signed this node's checkpoint, so it cannot be compared.",
    unproven:
      "This node did not prove that the two ledgers are consistent. Try again, and notify its operator if this persists.",
    failed: "The comparison failed. Try again.",
    contradiction: "The voters have signed two conflicting ledgers",
    contradictionHow:
      "Do not rely on either node. Save both checkpoints and give them to your regulator as evidence.",
    saveOwn: "Save this node's checkpoint",
    saveOther: "Save the other checkpoint",
  },
  {
    summary: "与其他节点比对",
    how: "所有节点显示的账本应当相同。请打开另一节点的地址并在其后加上“/checkpoint”，将显示的内容粘贴到此处；也可拖入含有该内容的文件，或由该节点出具的任何证明。",
    field: "另一节点的检查点",
    choose: "选择文件",
    compare: "比对",
    comparing: "正在比对……",
    same: (size) => `两个节点显示的是同一账本：共 ${size} 条，指纹相同，并经投票节点签署。`,
    continued: (before, now) =>
      `两个节点显示的是同一账本。另一节点当时有 ${before} 条；本节点包含相同内容，此后增至 ${now} 条。`,
    behind: (own, other) =>
      `另一节点的进度更新：该节点有 ${other} 条，本节点有 ${own} 条。待本节点赶上后请重新比对。`,
    noCheckpoint: "其中没有检查点。请使用完整文本，包括末尾的签名行。",
    otherLog: "这是另一个账本的检查点，无从比对。",
    otherSigners:
      "签署该检查点的、本浏览器已知的投票节点数量不足，因此不能说明任何一个节点的情况。投票节点此后可能已变更。",
    altered: "其中一个签名与文本不符：内容已被更改或损坏。请重新获取。",
    ownUnsigned: "本节点的检查点并非由本浏览器已知的投票节点签署，因此无法比对。",
    unproven:
      "本节点未能证明其账本延续了另一节点的账本。这尚不能说明任何问题：请重试；若仍如此，请告知本节点的运维方。",
    failed: "比对未能完成，请重试。",
    contradiction: "两个节点显示的账本不同，而两者均经投票节点签署。",
    contradictionHow:
      "只有一个可能属实。请保存两个文件，不要依赖其中任何一个节点，并将文件交给监管机构：两者合在一起即可向任何人证明此事。",
    saveOwn: "保存本节点的检查点",
    saveOther: "保存另一节点的检查点",
  },
);
