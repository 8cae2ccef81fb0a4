import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    address: "Address",
    asked: "Sent. You can follow it under To do, Waiting for others.",
    notMember: "Not a member yet?",
    apply: "Apply to join",
  },
  {
    address: "地址",
    asked: "已发送。可在“待办”的“等待他方”中查看进展。",
    notMember: "尚未成为成员？",
    apply: "申请加入",
  },
);
