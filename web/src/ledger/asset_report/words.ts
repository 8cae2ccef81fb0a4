import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    report: "Data asset report",
    asOf: (time: string) => `Titles held as of ${time}`,
    validThrough: (day: string) => `Valid until ${day}`,
    scope: "Scope of the proofs",
    proven: "Proven",
    oldestProof: "Oldest proof",
    download: "Download with proofs",
    tooLarge: "The report has too many proofs for one document. Download it as CSV.",
    myData: "Open my data",
  },
  {
    report: "数据资产报告",
    asOf: (time) => `截至 ${time} 持有的数据产权`,
    validThrough: (day) => `有效期至 ${day}`,
    scope: "证明范围",
    proven: "已证明",
    oldestProof: "最早证明的时间",
    download: "下载（含证明）",
    tooLarge: "报告的证明过多，无法放入一个文件。请下载 CSV。",
    myData: "查看我的数据",
  },
);
