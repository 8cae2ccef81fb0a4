// A product's sample: a Frictionless tabular data resource with inline data (docs/reference/portal.md#samples).
// It is the document behind the product's `schema` digest, so a portal cannot alter it.

export const fieldTypes = ["string", "integer", "number", "boolean", "date", "datetime"] as const;

export const sampleLimits = { bytes: 1 << 20, fields: 256, rows: 20, example: 4000 };

export interface SampleField {
  readonly name: string;
  readonly type: (typeof fieldTypes)[number];
  readonly description?: string | undefined;
}

export interface Sample {
  readonly fields: readonly SampleField[];
  readonly rows: readonly (readonly string[])[];
  /** Of a call to an API. With it, there need not be a table. */
  readonly example?: string | undefined;
}

export const sampleText = ({ fields, rows, example }: Sample) =>
  JSON.stringify({ schema: { fields }, data: [fields.map(({ name }) => name), ...rows], example });

const isField = (field: Partial<SampleField> | null) =>
  typeof field?.name === "string" &&
  fieldTypes.some((type) => type === field.type) &&
  typeof (field.description ?? "") === "string";

/** A number keeps the digits that the file has, which a float may not hold. */
const asWritten = (_: string, value: unknown, context?: { source?: string }) =>
  typeof value === "number" || typeof value === "boolean" ? (context?.source ?? String(value)) : value;

/** Undefined for any other text, and for a sample beyond the limits. */
export function readSample(text: string): Sample | undefined {
  if (new Blob([text]).size > sampleLimits.bytes) return undefined;
  try {
    const { schema, data, example } = JSON.parse(text, asWritten);
    const call = typeof example === "string" && example.length <= sampleLimits.example ? example : "";
    const fields: SampleField[] = schema.fields;
    const [header, ...rows]: (string | null)[][] = data;
    const isRow = (row: unknown) =>
      Array.isArray(row) &&
      row.length === fields.length &&
      row.every((cell) => typeof (cell ?? "") === "string");
    const fits =
      (fields.length > 0 || call) && fields.length <= sampleLimits.fields && rows.length <= sampleLimits.rows;
    if (!fits || ![header, ...rows].every(isRow)) return undefined;
    if (!fields.every((field, at) => isField(field) && field.name === header?.[at])) return undefined;
    return { fields, rows: rows.map((row) => row.map((cell) => cell ?? "")), ...(call && { example: call }) };
  } catch {
    return undefined;
  }
}
