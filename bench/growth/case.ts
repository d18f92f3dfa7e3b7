/** Measures one part of the growth benchmark at one size: `node bench/growth/case.ts PART STEP`. */
import { parts } from "./parts.ts";

const [name = "", step = "1"] = process.argv.slice(2);
const part = parts[name];
if (part === undefined) throw new Error(`nothing is called ${JSON.stringify(name)}: ${Object.keys(parts).join(" | ")}`);
const figures = await part.measure(Number(step));
process.stdout.write(`${JSON.stringify(figures)}\n`, () => process.exit(0));
