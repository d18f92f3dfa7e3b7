/**
 * Runs one case in its own process, since V8's type feedback from one case would slow the next: `node
 * bench/micro/case.ts NAME`.
 */
import { cases } from "./cases.ts";
import { timeCase } from "./harness.ts";

const make = cases[process.argv[2] ?? ""];
if (make === undefined) throw new Error(`no case is called ${process.argv[2]}: ${Object.keys(cases).join(" | ")}`);
const micro = await make();
process.stdout.write(`${JSON.stringify(await timeCase(micro))}\n`);
await micro.close?.();
