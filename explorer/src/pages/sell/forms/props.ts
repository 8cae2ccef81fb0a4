import type { Progress, Seller, Stage } from "../progress.ts";
import type { Sale } from "./sale.ts";

export interface StageProps {
  readonly stage: Stage;
  readonly seller: Seller;
  readonly progress: Progress | undefined;
  /** Receives the id of the asset or product with which the flow continues. */
  readonly onSigned: (title: string) => void;
}

export interface SaleProps extends StageProps {
  readonly progress: Progress;
  readonly sale: Sale;
}
