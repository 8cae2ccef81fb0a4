// The public terms on which an operation's product is sold.
import type { Shape } from "circula";

export type OperationFields = Required<Shape<"OperationState">>;
export type OperatedFields = Required<Shape<"OperatedState">>;

/** An operation's products are free for these purposes. */
export const publicPurposes: readonly string[] = ["public-governance", "public-interest"];
