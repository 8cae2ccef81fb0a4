import { to } from "../address.ts";
import { share } from "../amount.ts";
import { linkedColumn, textColumn } from "../ledger/columns.tsx";
import { optionLabel } from "../ledger/labels/labels.ts";
import type { PledgedShare } from "../ledger/pledged.ts";
import { words } from "./pledge_words.ts";

/** The pledged right and share, as a link to the pledge. */
export const pledgeColumn = <Row>(get: (row: Row) => Pick<PledgedShare, "pledge" | "right" | "ppm">) =>
  linkedColumn<Row>(
    textColumn(words().pledge, (row) => `${optionLabel("right", get(row).right)} · ${share(get(row).ppm)}`),
    (row) => to("pledge", get(row).pledge),
  );
