// A person's role is the set of the registered keys of a site account.

import { inBothLanguages } from "../language.ts";

export const roleUsages = {
  viewer: ["system"],
  trader: ["system", "cdo"],
  finance: ["system", "cdo", "finance"],
} as const;

export type Role = keyof typeof roleUsages;

export const roleNames = Object.keys(roleUsages) as Role[];

export const isInRole = (role: Role, usage: string) => roleUsages[role].some((one) => one === usage);

/** Undefined for any other set of keys. The operator's clerks have no system key. */
export function roleOf(usages: readonly string[]): Role | undefined {
  const all = new Set(["system", ...usages]);
  return roleNames.find(
    (role) => roleUsages[role].length === all.size && roleUsages[role].every((usage) => all.has(usage)),
  );
}

export const roleWords = inBothLanguages(
  {
    names: { viewer: "Viewer", trader: "Trader", finance: "Finance" },
    powers: {
      viewer: "Reads everything, downloads data and writes messages, but cannot order or pay.",
      trader:
        "Also orders, sells, transfers titles and creates API keys. Payments need a colleague in finance.",
      finance: "Also pays for purchases and requests payouts.",
    },
  },
  {
    names: { viewer: "查看员", trader: "交易员", finance: "财务" },
    powers: {
      viewer: "可查看全部内容、下载数据和发送消息，不能下单或付款。",
      trader: "还可下单、出售、转让产权和创建 API 密钥；付款须由财务同事签署。",
      finance: "还可支付采购款项和申请出金。",
    },
  },
);
