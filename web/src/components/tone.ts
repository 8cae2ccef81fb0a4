import { CircleCheck, CircleMinus, CircleX, Clock, Info, Snowflake, TriangleAlert } from "lucide-preact";

/** Each status has its own icon, so that colour is never the only signal. "down" also covers failures. */
export const toneIcons = {
  valid: CircleCheck,
  pending: Clock,
  frozen: Snowflake,
  overdue: TriangleAlert,
  warning: TriangleAlert,
  down: CircleX,
  inactive: CircleMinus,
  info: Info,
} as const;

export type Tone = keyof typeof toneIcons;
