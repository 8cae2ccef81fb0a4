import { ApiProblem } from "../api.ts";

/** A problem that the page has found itself. The title is in the user's language. */
export const fault = (code: string, title: string) => new ApiProblem({ code, title, status: 0 });
