import type { SigningContext } from "./context.ts";
import type { Prepared } from "./prepare.ts";
import type { ProvenNames } from "./prove_names.ts";

export type Reviewed = Prepared & ProvenNames & { readonly context: SigningContext };
