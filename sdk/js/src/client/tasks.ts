import type { Answer, Query, Shape } from "./answers.ts";
import { ask, type LedgerNode } from "./node.ts";

/** Yields each subject with its pending actions, as reported by the node. Private subjects require a session. */
export async function* listTasks(
  node: LedgerNode,
  filter: Pick<Query<"listTasks">, "for" | "of" | "kind"> = {},
): AsyncGenerator<Shape<"TaskSubject">> {
  let query: string | undefined = String(new URLSearchParams(filter));
  while (query !== undefined) {
    const page: Answer<"listTasks"> = await ask(node, `/v1/tasks?${query}`);
    yield* page.subjects;
    query = page.next?.split("?")[1];
  }
}

/** Yields each page of duties and recipients, as reported by the node. Requires a session. */
export async function* listDuties(
  node: LedgerNode,
  filter: Pick<Query<"listDuties">, "for" | "of" | "status"> = {},
): AsyncGenerator<Answer<"listDuties">> {
  let query: string | undefined = String(new URLSearchParams(filter));
  while (query !== undefined) {
    const page: Answer<"listDuties"> = await ask(node, `/v1/duties?${query}`);
    yield page;
    query = page.next?.split("?")[1];
  }
}
