// Seeded changes to tables: mostly such that the file stays readable, so that they reach beyond the first check.
import { strFromU8, unzipSync } from "fflate";
import { vocabulary } from "../../src/generated/table_vocabulary.ts";
import { readCsv } from "../../src/tables/table_csv.ts";
import { columnName } from "./readers.ts";
import { escaped, xlsx, zipped } from "./workbooks.ts";

const characters = [
  ...'"""\',,;;\t|\n\n\r  ..--+()/:#%&<>=`01259Eex¥$元万，：（）－１éßİ\u00a0\u3000\u200b\ufeff\u2028\u0085\x01😀',
];
const values =
  '0|-5|(5.00)|1,234.50|1.234,50|5 DR|0.001|1.2E+17|2.5%|1.5万|46146|2026-05-04|04/05/2026|2026-05-04 23:30Z|合计|单位：万元|单位：分|币种：USD|金额（千元）|#N/A|--|="007"'.split(
    "|",
  );
const words = [
  vocabulary.headings,
  vocabulary.directions,
  vocabulary.statuses,
  vocabulary.currencies,
  vocabulary.labels,
].map((table) => Object.values(table).flatMap((list) => list.split("|")));
const formatTokens =
  '0|0|00|#,##0|.00|.|,|,|%|;|;|\\.|!.|"万"|"元"|"%"|¥|[$USD]|[$$-409]|-|(|)|[Red]|[>=100]|[<0]|@|General|yyyy|E+00|?/?|_ |* |"|\\'.split(
    "|",
  );
const formats = [
  0,
  0,
  0,
  4,
  9,
  14,
  49,
  '0\\.0,"万元"',
  '0.00"万元"',
  "#,##0,",
  '"$"0.00',
  '"¥"0.00',
  "000000",
  ";;;",
  "0.00;0.00",
];
const attributeValues = [
  "",
  "0",
  "1",
  "2",
  "true",
  "false",
  "-1",
  "0.1",
  "99",
  "hidden",
  "s",
  "n",
  "str",
  "e",
  "A1",
  "B3",
  "IW2",
  "A1:B3",
  "B2:B9",
  "4294967296",
];

const { CIRCULA_TABLE_SEEDS: seedCount = "2" } = process.env;
export const seeds = Array.from({ length: Number(seedCount) }, (_, seed) => seed);

export class Mutator {
  #state: number;

  constructor(seed: number) {
    this.#state = seed;
  }

  /** A Weyl sequence through the finaliser of MurmurHash3. */
  below(bound: number): number {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 16), 0x85ebca6b);
    mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
    return ((mixed ^ (mixed >>> 16)) >>> 0) % bound;
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)] as Item;
  }

  /** Replaces one match of a global pattern, if there is any. */
  #replace(text: string, pattern: RegExp, replacement: (found: string) => string): string {
    const all = [...text.matchAll(pattern)];
    if (all.length === 0) return text;
    const { index, 0: found } = this.pick(all);
    return text.slice(0, index) + replacement(found) + text.slice(index + found.length);
  }

  #word(): string {
    return this.pick(this.below(2) ? values : this.pick(words));
  }

  #number(): string {
    const cents = this.below(10 ** (1 + this.below(9)));
    const large = 10 ** this.below(10);
    return String(
      this.pick([cents / 100, cents / 100 + large - large, -cents / 7, cents * 10 ** (this.below(30) - 18)]),
    );
  }

  #formatCode(): string {
    return Array.from({ length: 1 + this.below(7) }, () => this.pick(formatTokens)).join("");
  }

  #edit(text: string, more: readonly (() => string)[]): string {
    return this.pick([
      () => this.#replace(text, /./gsu, (found) => this.pick(["", found]) + this.pick(["", ...characters])),
      () => this.#replace(text, /\d/g, () => String(this.below(10))),
      ...more,
    ])();
  }

  csv(text: string): string {
    const cell = /[^,;\t|\n]+/g;
    return this.#edit(text, [
      () => this.#replace(text, cell, () => this.pick(["", this.#word(), this.#word()])),
      () =>
        this.#replace(text, cell, (found) =>
          this.pick([`"${found}"`, ` "${found}" `, `"${found}`, `${found}"`, `"${found}\n,,""x"`]),
        ),
      () => this.#replace(text, /.*\n/g, (line) => this.pick(["", line + line, `${this.#word()}\n${line}`])),
      () => text.replaceAll("\n", () => `,${this.#word()}\n`),
    ]);
  }

  xml(text: string): string {
    return this.#edit(text, [
      () =>
        this.#replace(text, /(?<=>)[^<]+/g, () =>
          this.pick([this.#number(), escaped(this.#word()), "_x000D_", "<![CDATA[1]]>2"]),
        ),
      () => this.#replace(text, /(?<==")[^"]*(?="[ />?])/g, () => this.pick(attributeValues)),
      () => this.#replace(text, /(?<=formatCode=")[^"]*/g, () => escaped(this.#formatCode())),
      () =>
        this.#replace(text, /<(\w+)[^<>]*(?:\/>|>[^<]*<\/\1>)/g, (found) => this.pick(["", found + found])),
    ]);
  }

  /** Changes the XML of one part. */
  workbook(bytes: Uint8Array): Uint8Array {
    const parts = Object.fromEntries(
      Object.entries(unzipSync(bytes)).map(([name, part]) => [name, strFromU8(part)]),
    );
    const name = this.pick(Object.keys(parts).filter((one) => /^xl\/(?!theme)/.test(one)));
    return zipped({ ...parts, [name]: this.xml(parts[name] ?? "") });
  }

  /** The table as a workbook, with some cells formatted, struck through, merged or hidden. */
  dressedUp(csv: string): Uint8Array {
    const rarely = (text: string) => (this.below(8) ? "" : text);
    const rows = readCsv(csv, ",").rows.map(({ number, cells }) => {
      const content = cells.map(({ text }) =>
        /^-?\d+(\.\d+)?$/.test(text)
          ? `<c s="${this.pick([0, 0, 0, 0, 2, 2, 2, 1, 3])}"><v>${rarely(this.#number()) || text}</v></c>`
          : `<c t="inlineStr" ${rarely(rarely('s="1"'))}><is><t>${escaped(text)}</t></is></c>`,
      );
      return `<row r="${number}" ${rarely('hidden="1"')}>${content.join("")}</row>`;
    });
    const corner = () => columnName(this.below(4)) + (1 + this.below(rows.length + 1));
    const merges = [0, 1].map(() => rarely(`<mergeCell ref="${corner()}:${corner()}"/>`));
    const column = 1 + this.below(4);
    return xlsx({
      rows: rows.join(""),
      layout:
        rarely(`<cols><col min="${column}" max="${column}" hidden="1"/></cols>`) +
        `<mergeCells>${merges.join("")}</mergeCells>` +
        rarely(`<headerFooter><oddHeader>${escaped(this.#word())}</oddHeader></headerFooter>`),
      formats: [this.pick(formats), this.#formatCode()],
      state: rarely(rarely("hidden")),
    });
  }

  bytes(original: Uint8Array): Uint8Array {
    const bytes = Uint8Array.from(original);
    bytes[this.below(bytes.length)] = this.below(256);
    return this.below(8) ? bytes : bytes.subarray(0, this.below(bytes.length));
  }
}
