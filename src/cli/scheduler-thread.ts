/** The thread in which nimbus calls a user's scheduler. It handles one request, and nimbus then terminates it. */

import { getErrorMessage, isStormLabError } from "../platform/base/index.ts";
import { basename } from "../platform/base/paths.ts";
import type { SchedulerListener, SchedulerRequest, SchedulerThread } from "../storm/nimbus/index.ts";
import { importModule, listUserFrames } from "../storm/user-code/index.ts";
import { connectToFirstThread, findErrorLocations, guardThread } from "./user-code-thread.ts";

const printedMax = 100;

const nimbus = connectToFirstThread<SchedulerListener, SchedulerThread>();
const send = nimbus.notify.onResponse;
const { path, input } = await new Promise<SchedulerRequest>((schedule) => nimbus.listen({ schedule }));
let printed = 0;
const { runtime } = guardThread({
  cpuSecsMax: 2,
  onPrint: (line) => {
    if (printed++ < printedMax) nimbus.notify.onPrint(line);
  },
  onUncaught: reportFailure,
  onHang: (here) => send({ fault: `${formatErrorLocation(here)} does not return` }),
});
await call().catch(reportFailure);

async function call(): Promise<void> {
  const module = await importModule(runtime, path, [path]);
  const schedule = module.schedule ?? module.default;
  if (typeof schedule !== "function") return send({ fault: `${path} exports no function schedule` });
  send({ output: await schedule(input.supervisors, input.topologies) });
}

function reportFailure(thrown: unknown): void {
  const cause = isStormLabError(thrown) && listUserFrames(thrown.cause).length > 0 ? thrown.cause : thrown;
  const [first] = getErrorMessage(cause).split("\n");
  send({ fault: isStormLabError(cause) ? String(first) : `${formatErrorLocation(cause)} throws: ${first}` });
}

/** Returns the innermost location in the user's code, such as `scheduler.ts:12`. */
function formatErrorLocation(thrown: unknown): string {
  const [location] = findErrorLocations(thrown);
  return location === undefined ? basename(path) : `${decodeURIComponent(location.file)}:${location.line}`;
}
