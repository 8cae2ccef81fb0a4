import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    expired: "This sign-in link has expired",
    expiredWhy: "Links are valid for 1 hour. Sign in below, or request a new link.",
    unchecked: "The node could not confirm your session",
    whichKeys: "Key types",
    chooseAll:
      "Any key signs you in. Choose all of yours at once, so that you are not asked again when you sign. If you applied in a browser, your key backup (circula-….pem) replaces the files below.",
    keyUses: {
      cdo: "Chief Data Officer (CDO): data, products, listings, orders and contracts",
      finance: "Finance: funding contracts, deposits and payouts",
      officer: "Officer: keys, membership and governance",
    },
    checkNode: "Check the node address",
    checkNodeWhy: "Sign in only if the address shown is the one that you saw during setup.",
    useApp: "Use the signing app",
    why: "Protect your key",
    whyApp:
      "Never give your key file to a website, including this one. The signing app has the same pages, but runs from your computer, so no server can read your key.",
  },
  {
    expired: "登录链接已失效",
    expiredWhy: "链接有效期为 1 小时。请按下方提示登录，或重新获取链接。",
    unchecked: "节点未能确认您的登录状态",
    whichKeys: "密钥用途",
    chooseAll:
      "任一密钥均可登录。建议一次选中您持有的全部密钥，签署时无需再选。在线申请的，只需选择密钥备份（circula-….pem），无需下列文件。",
    keyUses: {
      cdo: "首席数据官：数据、产品、挂牌、订单和合同",
      finance: "财务：付款、入金和出金",
      officer: "管理员：密钥、成员和治理事项",
    },
    checkNode: "核对节点地址",
    checkNodeWhy: "请确认所示地址与首次连接时的一致，再登录。",
    useApp: "使用签署应用",
    why: "保护您的密钥",
    whyApp:
      "切勿向任何网站（包括本站）提供密钥文件。签署应用的页面与本站相同，但在您的电脑上运行，服务器无法读取密钥。",
  },
);
