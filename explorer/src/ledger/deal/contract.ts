import type { Shape } from "circula";

export type Contract = Shape<"ContractState">;
export type Milestone = Shape<"MilestoneState">;
