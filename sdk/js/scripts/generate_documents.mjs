// Generates the templates and words of definitions/documents as separate modules, so that a page loads only those that it uses.
// @ts-check
import { read, writeModule } from "./files.mjs";

const kinds = [
  "page",
  "income",
  "account",
  "right",
  "extract",
  "pledges",
  "certificate",
  "subject",
  "record",
  "audit",
  "turnover",
  "assets",
  "operation",
  "title",
];
const templates = Object.fromEntries(kinds.map((kind) => [kind, read(`definitions/documents/${kind}.html`)]));

/** @typedef {Record<string, object> & { standards: object, purchase_report: object, timeline: object }} Lists */
/** @type {{ coded: string[], ends: string[], en: Lists, zh: Lists }} */
const { coded, ends, en, zh } = JSON.parse(read("definitions/documents/words.json"));
const shared = ["rights", "subjects", "terms", "task_actions", "task_outcomes", "purposes", "categories"];
/** @param {(list: string) => boolean} isWanted */
const lists = (isWanted) =>
  [en, zh].map((all) => Object.fromEntries(Object.entries(all).filter(([list]) => isWanted(list))));
const [enTerms, zhTerms] = lists((list) => shared.includes(list) && !list.startsWith("task_"));
const [enTasks, zhTasks] = lists((list) => list.startsWith("task_"));
const isStory = (/** @type {string} */ list) => list.startsWith("story_");
const [enStory, zhStory] = lists(isStory);
const separate = [...shared, "standards", "timeline", "purchase_report"];
const [enWords, zhWords] = lists((list) => !separate.includes(list) && !isStory(list));
/** @param {unknown} value */
const written = (value) => JSON.stringify(value, undefined, 2);

// In two parts, because most pages need only the first.
writeModule("basic_terms", `export const basicTerms = ${written({ en: enTerms, zh: zhTerms })} as const;`);
writeModule("task_terms", `export const taskTerms = ${written({ en: enTasks, zh: zhTasks })} as const;`);
writeModule(
  "terms",
  `import { basicTerms } from "./basic_terms.ts";
import { taskTerms } from "./task_terms.ts";

export const ledgerTerms = {
  en: { ...basicTerms.en, ...taskTerms.en },
  zh: { ...basicTerms.zh, ...taskTerms.zh },
} as const;`,
);
writeModule(
  "timeline_words",
  `export const timelineWords = ${written({ en: en.timeline, zh: zh.timeline })};`,
);
writeModule("story_words", `export const storyWords = ${written({ en: enStory, zh: zhStory })} as const;`);
writeModule(
  "purchase_words",
  `export const purchaseWords = ${written({ en: en.purchase_report, zh: zh.purchase_report })} as const;`,
);
writeModule(
  "standards",
  `/** Short titles of some national standards, by code. Neither the selection nor the wording is official. */
export const standardTitles: Record<"en" | "zh", Readonly<Record<string, string>>> = ${written({ en: en.standards, zh: zh.standards })};`,
);
writeModule(
  "templates",
  `export const templates = ${written(templates)} as const;

export const turnoverShape = ${read("definitions/documents/turnover.json").trim()};

export const style = ${JSON.stringify(read("definitions/documents/style.css"))};`,
);
writeModule(
  "documents",
  `import { basicTerms } from "./basic_terms.ts";

export const words = {
  coded: ${written(coded)},
  ends: ${written(ends)},
  en: { ...basicTerms.en, ...${written(enWords)} },
  zh: { ...basicTerms.zh, ...${written(zhWords)} },
} as const;`,
);
writeModule(
  "summaries",
  `export type Entry = { en: string; zh?: string; about?: string; routine?: boolean };

export const catalogue: Record<"records" | "phrases", Record<string, Entry>> = ${read("definitions/summaries/catalogue.json")};`,
);
