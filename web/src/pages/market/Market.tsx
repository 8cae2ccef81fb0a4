import type { PageProps } from "../../address.ts";
import { isFigure } from "../../market/lines.ts";
import { Lines } from "./lines/Lines.tsx";
import { MarketYear } from "./Year.tsx";

/** `#/market/2023`, and below it, as `#/market/2023/products`, what its figures have counted. */
export default function Market({ path: [year, figure], query, who }: PageProps) {
  if (year && figure && isFigure(figure)) return <Lines year={year} figure={figure} query={query} />;
  return <MarketYear wanted={year} query={query} who={who} />;
}
