/** Measures upper bounds for this machine: counting, the codec and the network, each in isolation. */
import { median, runForFigures } from "../kit.ts";
import type { Timing } from "../micro/harness.ts";
import { runBareAckedLoop, runBareLoop } from "../word-count/bare.ts";
import type { OtherCase } from "./cases.ts";
import { measureRoundTrips } from "./round-trips.ts";

const loopMs = 500;

export const yardsticks: readonly OtherCase[] = [
  loopCase("bare loop, 1 thread", runBareLoop),
  loopCase("bare loop, 1 thread, acked", runBareAckedLoop),
  microCase("codec alone, there and back", "frame there and back: words"),
  microCase("ZeroMQ alone, 64 KiB frames", "ZeroMQ alone: frames of 64 KiB"),
  {
    name: "ZeroMQ alone, round trips",
    sides: ["storm-lab"],
    lines: [{ figure: "p50 ms" }, { figure: "p99 ms" }, { figure: "p99.9 ms" }],
    measure: async () => ({ figures: await measureRoundTrips(), processes: [] }),
  },
];

function loopCase(name: string, run: (ms: number) => number): OtherCase {
  const measure = () => {
    run(loopMs);
    return Promise.resolve({ figures: { "1000/s": run(loopMs) / 1000 }, processes: [] });
  };
  return { name, sides: ["storm-lab"], lines: [{ figure: "1000/s" }], measure };
}

/** Creates a case that runs the micro benchmark named `of` (see `npm run bench -- micro`). */
function microCase(name: string, of: string): OtherCase {
  const script = new URL("../micro/case.ts", import.meta.url);
  const measure = async () => {
    const { ns } = await runForFigures<Timing>(script, of);
    return { figures: { "1000/s": 1e6 / median(ns) }, processes: [] };
  };
  return { name, sides: ["storm-lab"], lines: [{ figure: "1000/s" }], measure };
}
