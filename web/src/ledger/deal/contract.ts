import type { Shape } from "circula";
import { isoDay, month } from "../../time.ts";

export type Contract = Shape<"ContractState">;
export type Milestone = Shape<"MilestoneState">;

/** The name of a metered milestone's month. */
export const monthOf = ({ due_s }: Milestone) => month(isoDay(`${due_s}000`).slice(0, 7));
