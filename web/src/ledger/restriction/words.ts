import { inBothLanguages, type Part } from "../../language.ts";

export const words = inBothLanguages(
  {
    hasFrozen: "has frozen",
    hasRecalled: "has recalled",
    unknown: "Status unavailable",
    frozenBy: (regulator: Part, target: Part, isSource: boolean, verb: string): Part => [
      "Sales are currently blocked: ",
      regulator,
      isSource ? ` ${verb} the source ` : ` ${verb} `,
      target,
      isSource ? " and all products made from it." : ".",
    ],
    causes: {
      E_NOT_CERTIFIED:
        "Sales are currently blocked: the certificate of the product or of a source is no longer valid.",
      E_LICENCE_INACTIVE: "Sales are currently blocked: the licence to a source was revoked or has ended.",
      E_ORG_SUSPENDED: "Sales are currently blocked: the exchange is suspended.",
      E_PUBLIC_ASSET: "This public data is sold only as the products of an authorised operator.",
    },
    refused: "Sales are currently blocked.",
    order: "View the regulatory order",
  },
  {
    hasFrozen: "已冻结",
    hasRecalled: "已召回",
    unknown: "状态未知",
    frozenBy: (regulator, target, isSource, verb) => [
      "目前不可交易：",
      regulator,
      isSource ? `${verb}数据来源` : verb,
      target,
      isSource ? "及其全部衍生产品。" : "。",
    ],
    causes: {
      E_NOT_CERTIFIED: "目前不可交易：本产品或其数据来源的登记凭证已失效。",
      E_LICENCE_INACTIVE: "目前不可交易：数据来源的许可已被撤销或终止。",
      E_ORG_SUSPENDED: "目前不可交易：该数据交易机构已被暂停。",
      E_PUBLIC_ASSET: "该公共数据资源只能通过运营机构的产品提供。",
    },
    refused: "目前不可交易。",
    order: "查看监管命令",
  },
);
