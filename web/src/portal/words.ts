import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    address: "Address",
    notMember: "Not a member yet?",
    apply: "Apply to join",
  },
  {
    address: "地址",
    notMember: "尚未成为成员？",
    apply: "申请加入",
  },
);
