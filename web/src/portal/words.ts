import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    email: "Email",
    address: "Address",
    notMember: "Not a member yet?",
    apply: "Apply to join",
  },
  {
    email: "电子邮箱",
    address: "地址",
    notMember: "尚未成为成员？",
    apply: "申请加入",
  },
);
