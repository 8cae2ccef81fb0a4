// Reads the English and Chinese pairs from the sources, because many tables are private to their module.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";

export interface Source {
  readonly file: string;
  readonly text: string;
}

type Pair = readonly [en: string, zh: string];

const root = join(import.meta.dirname, "../..");
export const glossary = "docs/zh/glossary.md";

export function chineseSources(): Source[] {
  const under = (folder: string, names: RegExp) =>
    readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
      .filter((name) => names.test(name))
      .map((name) => `${folder}/${name}`);
  return [
    "README.zh.md",
    ...under("docs/zh", /\.md$/),
    ...under("definitions", /\.json$/),
    ...under("web/src", /\.tsx?$/),
    "ledger/values/outcome_table.inc",
    "node/health/health_words.cpp",
  ]
    .map((file) => ({ file, text: readFileSync(join(root, file), "utf8") }))
    .filter(({ text }) => /\p{Script=Han}/u.test(text));
}

export function pairsIn({ file, text }: Source): Pair[] {
  if (file === glossary) return matches(text, /^\| \*\*(?<zh>.+?)\*\* \| (?<en>.+?) \|/gm);
  if (file.endsWith(".md")) return [];
  if (file.startsWith("definitions/locale/zh/")) return Object.entries<string>(JSON.parse(text));
  if (/\.(cpp|inc)$/.test(file)) {
    const joined = text.replace(/"\n\s*"/g, "");
    return matches(joined, /"(?<en>[ !#-~]+)",\s*"(?<zh>[^"\n]*\p{Script=Han}[^"\n]*)"/gu);
  }
  const pairs: Pair[] = [];
  const visit = (node: ts.Node) => {
    if (ts.isCallExpression(node) && nameOf(node.expression) === "inBothLanguages")
      pairs.push(...zip(node.arguments[0], node.arguments[1]));
    if (file.endsWith("/ledger/places.ts") && ts.isArrayLiteralExpression(node))
      pairs.push(...zip(node.elements[0], node.elements[1]));
    const members = membersOf(node);
    pairs.push(...zip(members.get("en"), members.get("zh")));
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest));
  return pairs;
}

const matches = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(({ groups: { en = "", zh = "" } = {} }): Pair => [en, zh]);

const nameOf = (node: ts.Node) => (ts.isIdentifier(node) || ts.isLiteralExpression(node) ? node.text : "");

function membersOf(node: ts.Node): Map<string, ts.Node> {
  if (ts.isAsExpression(node) || ts.isSatisfiesExpression(node)) return membersOf(node.expression);
  // CSV headings are functions that return a row. Other arrays are sentences, whose word order differs.
  if (ts.isArrowFunction(node) && ts.isArrayLiteralExpression(node.body)) {
    const { elements } = node.body;
    const isRow = elements.every((cell) => ts.isStringLiteral(cell) || ts.isTemplateLiteral(cell));
    return new Map(isRow ? Object.entries([...elements]) : []);
  }
  const properties = ts.isObjectLiteralExpression(node)
    ? node.properties.filter(ts.isPropertyAssignment)
    : [];
  return new Map(properties.map(({ name, initializer }) => [nameOf(name), initializer]));
}

/** The string literals at the same position in two tables. */
function zip(en: ts.Node | undefined, zh: ts.Node | undefined): Pair[] {
  if (!en || !zh) return [];
  if (ts.isStringLiteralLike(en) && ts.isStringLiteralLike(zh)) return [[en.text, zh.text]];
  const translated = membersOf(zh);
  return [...membersOf(en)].flatMap(([name, member]) => zip(member, translated.get(name)));
}
