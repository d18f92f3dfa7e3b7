/** Checks that a command loads only the code that it needs, although one program has many roles. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { pathToFileURL } from "node:url";
import { programEntryPoints } from "../../scripts/program/build.ts";
import { join } from "../../src/platform/base/paths.ts";
import { assertEvery, createTemporaryDirectory, repositoryRoot, startStormLab, timeouts } from "../kit/index.ts";

const dist = join(repositoryRoot, "dist");

describe("the CLI, before it dispatches a command", () => {
  it("has loaded no package except commander and the character width table for the help", () => {
    const { packages, chunks } = listLoadedModules("cli.js");
    assert.deepEqual(packages, ["commander", "get-east-asian-width"]);
    assert.ok(chunks.length > 1, "it is cut into chunks at all");
  });

  it("has not loaded the simulated world", () => {
    const hasWorld = (name: string) => readChunk(name).includes("// src/runtime/simulated/world.ts");
    assert.ok(listAllChunks("cli.js").some(hasWorld));
    assert.deepEqual(listLoadedModules("cli.js").chunks.filter(hasWorld), []);
  });

  it("has loaded less than half of its code", () => {
    const loaded = listLoadedModules("cli.js").chunks;
    const all = listAllChunks("cli.js");
    assert.ok(sumBytes(loaded) < 0.5 * sumBytes(all), `${sumBytes(loaded)} of ${sumBytes(all)} bytes`);
  });
});

describe("the package that topologies import", () => {
  it("loads no third-party package on import", () => {
    assert.deepEqual(listLoadedModules("index.js").packages, []);
  });

  for (const name of ["index", "trident", "lab", "zeromq", "zookeeper"])
    it(`exports the same names from the ${name}.js chunk as from the source`, async () => {
      const load = (path: string) => import(pathToFileURL(join(repositoryRoot, path)).href);
      const source = await load(programEntryPoints[name] ?? "");
      const built = (await load("dist/loader.js")).loadChunk(listCalls(`${name}.js`, "loadChunk")[0]);
      // Ignore these two names, which only mark a module as CommonJS.
      const names = Object.keys(source).filter((key) => key !== "module.exports" && key !== "__esModule");
      assertEvery(names, (key) => typeof built[key] === typeof source[key]);
    });
});

it("a bundled package prints no deprecation warning, as it would not from node_modules", async () => {
  await using folder = await createTemporaryDirectory();
  writeFileSync(folder.join("cluster.yaml"), "target: containers\n");
  // dockerode reads this address with `url.parse`.
  const env = { STORM_LAB_HOME: folder.join("home"), DOCKER_HOST: "tcp://127.0.0.1:1" };
  await using up = startStormLab(["up", "--dry-run"], { cwd: folder.path, env });
  await up.exit(timeouts.command);
  assert.match(up.stderr, /SL-CONTAINER-ENGINE/);
  assert.doesNotMatch(up.stderr, /DeprecationWarning/);
});

/** Returns what a file of dist loads through static imports before it runs. */
function listLoadedModules(entry: string): { packages: string[]; chunks: string[] } {
  const chunks = new Set<string>();
  const packages = new Set<string>();
  const visit = (name: string): void => {
    if (chunks.has(name)) return;
    chunks.add(name);
    // esbuild names each bundled file in a comment.
    for (const [, bundled = ""] of readChunk(name).matchAll(/^\/\/ node_modules\/((?:@[^/]+\/)?[^/]+)/gm))
      packages.add(bundled);
    for (const next of listCalls(name, "loadChunk")) visit(next);
  };
  visit(entry);
  return { packages: [...packages].sort(), chunks: [...chunks] };
}

function listAllChunks(entry: string): string[] {
  const chunks = new Set([entry]);
  for (const name of chunks) for (const next of listCalls(name, "(?:load|import)Chunk")) chunks.add(next);
  return [...chunks];
}

/** Finds the calls of a loader function in a built file, and returns the argument of each. */
function listCalls(name: string, pattern: string): string[] {
  return [...readChunk(name).matchAll(new RegExp(`\\b${pattern}\\("([^"]+)"\\)`, "g"))].map(
    ([, argument = ""]) => argument,
  );
}

function readChunk(name: string): string {
  return readFileSync(join(dist, name), "utf8");
}

function sumBytes(names: readonly string[]): number {
  return names.map((name) => readChunk(name).length).reduce((total, length) => total + length, 0);
}
