import { expect, test, vi } from "vitest";
import { portalsOf } from "../src/documents/portals.ts";

const [home, market] = [
  { url: "https://home.example", operator: "home" },
  { url: "https://market.example", operator: "market" },
];

vi.mock("../src/portal/client.ts", () => ({
  portals: async () => [market, home],
  isPortalDown: async () => false,
  portalFor: async (exchange?: string) => (exchange === "market" ? market : home),
}));
vi.mock("../src/api.ts", () => ({ ask: async () => ({ fields: { exchange: "market" } }) }));

const id = "j05srzwaq43mqd67qgtf2fdhz0";

test.each([
  `contract/ct-${id}`,
  `dispute/${"ab".repeat(16)}`,
  `ls-${id}.919900000000000106`,
  `{"sign":{"order":"or-${id}"}}`,
])("only the exchange's portal hears of %s", async (about) =>
  expect(await portalsOf(about)).toEqual([market]),
);

test("a title's documents are written to the reader's own portal, and sought at all", async () => {
  expect(await portalsOf(`product/pd-${id}/1`)).toEqual([home, market]);
});
