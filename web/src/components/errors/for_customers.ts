import { share } from "../../amount.ts";
import { moment } from "../../time.ts";

const isoTime = /\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)/g;
const clauseWithPath = /[;；]?[^;；.。]*\/v1\/[\w./-]*\w(?:[^;；.。]|\.\w)*/g;
const number = /(?<![\w-])(?:\d{1,3}(?:,\d{3})+|\d{1,9})(?![\w-])/g;

/** The node words its errors for programmers. In a sentence about ppm, every number is a share. */
export function forCustomers(text: string): string {
  const plain = text
    .replace(clauseWithPath, "")
    .replace(/([.。])[.。]/g, "$1")
    .replace(/^[.。;；]\s*/, "");
  return plain.includes("ppm")
    ? plain.replace(number, (ppm) => share(ppm.replaceAll(",", ""))).replaceAll(" ppm", "")
    : plain.replace(isoTime, (time) => moment(Date.parse(time)));
}
