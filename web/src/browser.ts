// Differences between customers' browsers.

const firstIn = (names: Readonly<Record<string, RegExp>>) =>
  Object.entries(names).find(([, pattern]) => pattern.test(navigator.userAgent))?.[0];

const embedded = { WeChat: /MicroMessenger/, DingTalk: /DingTalk/, Feishu: /Lark\// };

/** These browsers silently drop a file that a page creates. */
export const isEmbedded = () => firstIn(embedded) !== undefined;

export const deviceName = () =>
  [
    firstIn({ iPhone: /iPhone/, Android: /Android/, Windows: /Windows/, Mac: /Mac/, Linux: /Linux/ }),
    firstIn({ ...embedded, Edge: /Edg/, Firefox: /Firefox/, Chrome: /Chrome/, Safari: /Safari/ }) ?? "?",
  ]
    .filter(Boolean)
    .join(" · ");
