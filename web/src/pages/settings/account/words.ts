import { inBothLanguages } from "../../../language.ts";

export const words = inBothLanguages(
  {
    changes: {
      password: "Change password",
      mail: "Change email address",
      removal: "Remove device",
      systemKey: "Replace system key",
    },
    passwordChanged: "The password has been changed, and your other devices must sign in again.",
    enterNewMail: "Enter the new address.",
    mailChanged: "The address has been changed.",
    devices: "Remembered devices",
    device: "Device",
    lastUsed: "Last used",
    thisDevice: "This device",
    removed: "The device has been removed.",
    lostDevice: "Lost a phone or computer?",
    lostDeviceWhy:
      "It can read, download and write messages, but cannot order or pay. Remove it above. If somebody has used it, also replace the system key, which they could have copied.",
    needsOfficer: "You will need the recovery code, or your officer's approval. Your API keys keep working.",
  },
  {
    changes: {
      password: "修改密码",
      mail: "更换邮箱",
      removal: "移除设备",
      systemKey: "更换系统密钥",
    },
    passwordChanged: "密码已修改，其他设备须重新登录。",
    enterNewMail: "请输入新的邮箱地址。",
    mailChanged: "邮箱已更换。",
    devices: "已记住的设备",
    device: "设备",
    lastUsed: "最近使用",
    thisDevice: "当前设备",
    removed: "设备已移除。",
    lostDevice: "手机或电脑丢失？",
    lostDeviceWhy:
      "该设备可以查看、下载和发送消息，但不能下单或付款。请在上方将其移除。如已被他人使用，系统密钥可能已被复制，请一并更换。",
    needsOfficer: "下一步需要输入恢复码，或由本机构管理员批准。您的 API 密钥不受影响。",
  },
);
