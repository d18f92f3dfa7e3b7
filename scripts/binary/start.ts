/**
 * The executable's entry point. It loads embedded chunks on demand, using virtual paths below the executable's own
 * path, where no real file can exist.
 */
import { isAscii } from "node:buffer";
import { statSync } from "node:fs";
import { registerHooks, runMain } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { isMainThread } from "node:worker_threads";
import { wantsStacks } from "../../bin/wants-stacks.mjs";
import packageFile from "../../package.json" with { type: "json" };
import { must } from "../../src/platform/base/index.ts";
import { adoptLauncher, asNodeVariable, readEmbeddedFiles } from "../../src/runtime/index.ts";

adoptLauncher();
const inside = `${pathToFileURL(process.execPath).href}/`;
const program = readEmbeddedFiles("program");
const sourceMaps = wantsStacks() ? readEmbeddedFiles("source-maps") : null;

registerHooks({
  resolve: (specifier, context, next) => {
    const isOurs = specifier.startsWith(inside) || (specifier.startsWith(".") && context.parentURL?.startsWith(inside));
    return isOurs ? { url: new URL(specifier, context.parentURL).href, shortCircuit: true } : next(specifier, context);
  },
  load: (url, context, next) => {
    if (!url.startsWith(inside)) return next(url, context);
    return { format: "module", source: readSource(url.slice(inside.length)), shortCircuit: true };
  },
});

// Set argv[1] to an absolute path, as Node does when it runs a script.
process.argv[1] = process.execPath;
const [, , file = "", ...more] = process.argv;
// Scripts and other machines ask for the version often, so it is answered without loading the program.
if (!isMainThread) void load("thread.js");
else if (["--version", "-V"].includes(file) && more.length === 0)
  process.stdout.write(`storm-lab ${packageFile.version}\n`);
else if (process.env[asNodeVariable] !== undefined && isFile(file)) void runAsNode(file);
else void load("cli.js");

function readSource(name: string): string {
  const bytes = must(program.get(name), name);
  // Decode ASCII as Latin-1, so that V8 stores one byte per character instead of two.
  const code = bytes.toString(isAscii(bytes) ? "latin1" : "utf8");
  const map = sourceMaps?.get(`${name}.map`);
  if (map === undefined) return code;
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${map.toString("base64")}`;
}

function load(name: string): Promise<unknown> {
  if (sourceMaps !== null) process.setSourceMapsEnabled(true);
  return import(`${inside}dist/${name}`);
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

async function runAsNode(path: string): Promise<void> {
  process.argv.splice(1, 2, resolve(path));
  process.execArgv = [];
  await load("own-package.js");
  runMain();
}
