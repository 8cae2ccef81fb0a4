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
    lostDeviceWhy: {
      powers:
        "Without the password, it can read your organisation's deals, download its purchases, upload documents and write messages. If the password was entered there in the last 10 minutes, it can also order and pay.",
      removal:
        "Remove it above, or change the password. Within a minute, its open tabs stop signing and lose their access. Download links that it has made last up to a day, and its API keys until you revoke them.",
      copy: "If somebody has used it, also replace the system key. A copy keeps the powers without the password, can report deliveries and counts, and can make API keys that spend a metered budget. It cannot pay, change invoice details or revoke other keys.",
    },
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
    lostDeviceWhy: {
      powers:
        "不输入密码时，该设备可以查看本机构的交易、下载已购数据、上传文件和发送消息。如最近 10 分钟内在该设备上输入过密码，还可以下单和付款。",
      removal:
        "请在上方将其移除，或修改密码。一分钟内，其已打开的页面将停止签署并失去访问权限。其生成的下载链接最长有效一天，其创建的 API 密钥在您吊销前一直有效。",
      copy: "如已被他人使用，请一并更换系统密钥。该密钥的副本保有无需密码的各项权限，还可以报告交付和计量，并生成会消耗计量预算的 API 密钥；但不能付款、修改开票信息或吊销其他密钥。",
    },
    needsOfficer: "下一步需要输入恢复码，或由本机构管理员批准。您的 API 密钥不受影响。",
  },
);
