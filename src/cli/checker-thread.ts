/** The thread that tests a student's code. It handles one request, and the main thread then terminates it. */

import { pathToFileURL } from "node:url";
import { basename } from "../platform/base/paths.ts";
import { findModuleVariable, importModule, resolvePackageToThisProgram } from "../storm/user-code/index.ts";
import {
  type CheckerListener,
  type CheckerRequest,
  type CheckerThread,
  type Part,
  PartChecker,
  withVariable,
} from "../teaching/lab-engine/parts/index.ts";
import { connectToFirstThread, findErrorLocations, guardThread } from "./user-code-thread.ts";

const parent = connectToFirstThread<CheckerListener, CheckerThread>();
const sendVerdict = parent.notify.onVerdict;
const { partPath, path, world, seeds } = await new Promise<CheckerRequest>((judge) => parent.listen({ judge }));
resolvePackageToThisProgram();
const { part } = (await import(pathToFileURL(partPath).href)) as { readonly part: Part };
// Resolve symbolic links, because stack traces contain the real path.
const url = import.meta.resolve(pathToFileURL(path).href);
const findErrorLines = (thrown: unknown) => findErrorLocations(thrown, url).map(({ line }) => line);
const checkRun = new PartChecker(part, basename(path), findErrorLines, () => renewTime());
const { runtime, renewTime } = guardThread({
  // The limit is generous, because one run of the student's code normally takes milliseconds.
  cpuSecsMax: 0.8,
  onPrint: (line) => checkRun.recordOutput(line),
  onUncaught: (thrown) => sendVerdict(checkRun.abort("throws", thrown)),
  onHang: (here) => {
    if (findErrorLines(here).length > 0) sendVerdict(checkRun.abort("hangs", here));
  },
});
const reimport = async () => (await import(`${url}?again`)) as Readonly<Record<string, unknown>>;
const globals = new Set(Object.keys(globalThis));
const verdict = await checkRun.judge(() => importModule(runtime, path, [path]), reimport, world, seeds);
const global = Object.keys(globalThis).find((name) => !globals.has(name));
sendVerdict(
  withVariable(verdict, global === undefined ? await findModuleVariable(runtime, [path]) : `globalThis.${global}`),
);
