/** The first JavaScript of each executable. It unpacks the files of the npm package, and starts them as npm would. */
import { realpathSync, statSync } from "node:fs";
import { createRequire, runMain } from "node:module";
import { localize } from "../../bin/language.mjs";
import { renderError } from "../../bin/modern-node.mjs";
import { wantsStacks } from "../../bin/wants-stacks.mjs";
import { keepWindowOpen } from "../../src/cli/keep-window-open.ts";
import { isStormLabError, isWindows } from "../../src/platform/base/index.ts";
import { isAbsolute, join, resolve } from "../../src/platform/base/paths.ts";
import { adoptLauncher, asNodeVariable } from "../../src/runtime/real/launcher.ts";
import { type PartName, type PayloadPart, unpackPayload } from "../../src/runtime/real/payload.ts";
import { executableFormat } from "../../src/software/executable-format.ts";

/** The build defines these. The parts are JSON, which parses faster than JavaScript. */
declare const built: { readonly version: string; readonly digest: string; readonly parts: string };

const [, , first = "", ...more] = process.argv;
// Scripts and other machines ask for the version often, so it is answered without loading the program.
if (["--version", "-V"].includes(first) && more.length === 0) process.stdout.write(`storm-lab ${built.version}\n`);
else unpack().then(run, fail);

function unpack(): Promise<string> {
  const { STORM_LAB_SELF: self, XDG_CACHE_HOME: named = "", LOCALAPPDATA = "", HOME = "" } = process.env;
  const usual = isWindows ? LOCALAPPDATA : `${HOME}/.cache`;
  const cache = resolve(isAbsolute(named) ? named : usual, executableFormat.cacheFolder, built.digest);
  const payload = {
    file: self === undefined ? process.execPath : realpathSync.native(self),
    folders: isWindows ? [cache] : [__dirname, cache],
    parts: JSON.parse(built.parts) as PayloadPart[],
  };
  adoptLauncher(payload);
  const names = listNeededParts();
  const unpackProgram = () => unpackPayload(payload, names);
  // Best effort: without source maps, a stack only has other file names.
  return wantsStacks() ? unpackPayload(payload, [...names, "source-maps"]).catch(unpackProgram) : unpackProgram();
}

function listNeededParts(): PartName[] {
  // Only storm-lab passes other options for Node. It has checked the many folders of the other parts already.
  if (process.execArgv.some((flag) => flag !== executableFormat.briefCommandFlag)) return ["program"];
  // On a host, `up` would wait for hundreds of files that no daemon reads.
  return first === "serve-node" ? ["program", "resources"] : ["program", "resources", "course"];
}

function run(folder: string): void {
  const command = join(folder, "bin", "storm-lab.mjs");
  if (process.env[asNodeVariable] !== undefined && statSync(first, { throwIfNoEntry: false })?.isFile() === true) {
    process.argv.splice(1, 2, realpathSync(first));
    // `fork` passes these on, and an executable takes Node's options only in this form.
    process.execArgv = process.execArgv.length === 0 ? [] : [`--node-options=${process.execArgv.join(" ")}`];
    createRequire(command)("./own-package.mjs");
  } else process.argv[1] = command;
  runMain();
}

function fail(error: unknown): void {
  if (!isStormLabError(error)) throw error;
  const { what, why, hint } = error.messages;
  process.stderr.write(renderError(error.code, what, why, hint));
  process.exitCode = error.exitCode;
  // Without its files, the program cannot ask Windows whether this was a double click.
  if (isWindows && first === "" && process.stdin.isTTY) void keepWindowOpen(localize);
}
