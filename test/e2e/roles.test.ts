/** Checks that a command loads only the code that it needs, although one program has many roles. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { join } from "../../src/platform/base/paths.ts";
import { repositoryRoot } from "../kit/index.ts";

const dist = join(repositoryRoot, "dist");

describe("the CLI, before it dispatches a command", () => {
  it("has loaded no package except commander, and the table of widths that help needs", () => {
    const { packages, chunks } = listLoadedModules("cli.js");
    assert.deepEqual(packages, ["commander", "get-east-asian-width"]);
    assert.ok(chunks.length > 1, "it is cut into chunks at all");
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
    for (const specifier of listStaticImports(name)) {
      if (specifier.startsWith("./")) visit(specifier.slice(2));
      else if (!specifier.startsWith("node:")) packages.add(specifier);
    }
  };
  visit(entry);
  return { packages: [...packages].sort(), chunks: [...chunks] };
}

function listAllChunks(entry: string): string[] {
  const chunks = new Set([entry]);
  for (const name of chunks) {
    for (const [, next = ""] of readChunk(name).matchAll(/"\.\/((?:chunk-|[\w-]+-)[A-Z0-9]+\.js)"/g)) chunks.add(next);
  }
  return [...chunks];
}

function listStaticImports(name: string): string[] {
  return [...readChunk(name).matchAll(/^(?:import|export)\s*(?:[^"']*?\sfrom\s*)?["']([^"']+)["'];$/gm)].map(
    ([, specifier = ""]) => specifier,
  );
}

function readChunk(name: string): string {
  return readFileSync(join(dist, name), "utf8");
}

function sumBytes(names: readonly string[]): number {
  return names.map((name) => readChunk(name).length).reduce((total, length) => total + length, 0);
}
