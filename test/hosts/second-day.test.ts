/** Tests recovery from outages on three hosts. STORM_LAB_PAUSE_SECONDS sets the length of a pause. */
import { describe } from "node:test";
import { quickJava } from "../interop/engines/engine.ts";
import { startNamedHosts } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { Outages, outageNames, smallDisks } from "./second-day/outages.ts";
import { describeSecondDay } from "./second-day/word-counts.ts";

const pauseMs = Number(process.env.STORM_LAB_PAUSE_SECONDS ?? 15) * 1000;

describe("two word counts on three hosts with outages", { skip: hostsSkipped }, () => {
  describeSecondDay(
    outageNames,
    async () => new Outages(await startNamedHosts(smallDisks, `pace: classroom\n${quickJava}`), pauseMs),
  );
});
