import { inBothLanguages } from "../language.ts";

export const words = inBothLanguages(
  {
    title: "Create a staff key",
    summary: "For the staff of an exchange. Your key and your passphrase stay on this computer.",
    connectFirst: "If the exchange is already open, connect this app to it first.",
    oidHint: "The exchange's code, with 18 characters.",
    sm2: "Use SM2, if the exchange requires the Chinese national standard",
    send: "Send your staff file",
    sendHow:
      "Send this file to the person who runs the exchange's servers, and read them the code. It contains no secret. You can sign in once they have added you.",
    saveFile: "Save staff file",
  },
  {
    title: "创建员工密钥",
    summary: "供数据交易机构的员工使用。密钥和口令只保存在这台电脑上。",
    connectFirst: "如数据交易机构已开业，请先连接本应用。",
    oidHint: "数据交易机构的代码，共 18 位。",
    sm2: "使用 SM2（数据交易机构要求使用国密算法时选择）",
    send: "发送员工文件",
    sendHow: "请把此文件发给数据交易机构的运维人员，并口头告知核对码。文件不含机密。对方添加后，您即可登录。",
    saveFile: "保存员工文件",
  },
);
