import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    toSite: "Continue on the exchange's site",
    orApp: "If you keep your own keys",
    obtain: "Get circula.html and policy.txt from your IT department or your exchange.",
    download: "Download circula.html",
    open: "Open circula.html on your computer. It needs no installation.",
    enter: "Enter this address in the app:",
    chooseKey: "Choose policy.txt, connect, and sign in with your key file.",
    connect: "Connect, and sign in with your key file or recovery code.",
    paste: "To continue where you were, paste this link into the app's search box:",
  },
  {
    toSite: "前往门户网站办理",
    orApp: "自行保管密钥的成员",
    obtain: "向本机构信息部门或数据交易机构获取 circula.html 和 policy.txt。",
    download: "下载 circula.html",
    open: "在电脑上打开 circula.html，无需安装。",
    enter: "在应用中输入此地址：",
    chooseKey: "选择 policy.txt 并连接，然后用密钥文件登录。",
    connect: "连接后，用密钥文件或恢复码登录。",
    paste: "如需回到刚才的页面，请将此链接粘贴到应用的搜索框：",
  },
);
