import type { Who } from "../api_types.ts";

export const isRegulator = (who: Who | undefined) => who?.kinds.includes("regulator") ?? false;
export const isSupervisor = (who: Who | undefined) =>
  isRegulator(who) || (who?.kinds.includes("auditor") ?? false);
