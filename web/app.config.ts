import { singleFileConfig } from "./single_file.ts";

// The signing app is the same file for every ledger, so its content security policy cannot name the node.
const allowed = [
  "connect-src https: http://127.0.0.1:* http://localhost:*",
  "worker-src blob:",
  "img-src data:",
];

export default { ...singleFileConfig("circula.html", allowed), mode: "app" };
