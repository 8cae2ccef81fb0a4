// Founds a world, and registers a test for each client.
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Client, Trial } from "./trial.ts";
import { foundWorld, type World } from "./world.ts";

const timeout = 3_600_000;

/** Returns the world, which exists once the tests run. */
export function testClients(clients: readonly Client[]): () => World {
  let world: World;
  const trials = clients.map((client) => ({ name: client.name, trial: new Trial(client, () => world) }));
  beforeAll(async () => {
    world = await foundWorld();
    await world.live(async (moment) => {
      for (const { trial } of trials) await trial.record(moment);
    });
  }, timeout);
  afterAll(() => world?.end());

  for (const { name, trial } of trials) {
    test(name, { timeout }, async ({ annotate }) => {
      await trial.run();
      await annotate(`${trial.lies} lies`);
      expect(trial.faults.join("\n")).toBe("");
    });
  }
  return () => world;
}
