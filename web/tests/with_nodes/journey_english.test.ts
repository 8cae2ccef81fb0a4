import { testJourney } from "./journey.ts";

testJourney({ locale: "en-GB", data: "Road sensor readings", name: "Traffic index", settled: "Settled" });
