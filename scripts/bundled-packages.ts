/** Prepares packages for being bundled with storm-lab's own code. */
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import type { Plugin } from "esbuild";
import packageFile from "../package.json" with { type: "json" };
import { findDefaultChannel } from "../src/runtime/real/conda-channel.ts";

/**
 * The entry points in dist/, by name without `.js`. `cli` and `thread` belong to the command-line program; the others
 * are the library's exports.
 */
export const programEntryPoints: Readonly<Record<string, string>> = {
  cli: "src/cli/main.ts",
  thread: "src/cli/thread.ts",
  index: "src/index.ts",
  trident: "src/extensions/trident/index.ts",
  lab: "src/lab.ts",
  zeromq: "src/storm/transport/zeromq/library.ts",
  zookeeper: "src/zookeeper/client/package-library.ts",
};

/** Older packages load Node's modules with `require`, which an ES module has to create for itself. */
export function withRequire(contents: Uint8Array): Uint8Array {
  const text = Buffer.from(contents).toString("latin1");
  if (!text.includes("typeof require")) return contents;
  const line = 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url); ';
  return Buffer.from(line + text, "latin1");
}

/** Redirects a package that reads its WebAssembly from a separate file to its build with inlined WebAssembly. */
export const wasmInside: Plugin = {
  name: "wasm inside",
  setup: ({ onResolve }) => {
    onResolve({ filter: /^@platformatic\/wasm-utils$/ }, ({ path, importer }) => ({
      path: createRequire(importer)
        .resolve(path)
        .replace(/index\.js$/, "bundled.js"),
    }));
  },
};

/**
 * The Kafka client compiles 38 JSON schemas when it is loaded, but uses them only in its strict mode. This plugin
 * defers each compilation until the first use.
 */
export const lazyKafkaSchemas: Plugin = {
  name: "lazy Kafka schemas",
  setup: ({ onLoad }) => {
    onLoad({ filter: /@platformatic.kafka.dist.utils\.js$/ }, async ({ path }) => ({
      contents: `${await readFile(path, "utf8")}
const compileNow = ajv.compile.bind(ajv);
ajv.compile = (schema) => function validate(value) {
  const compiled = compileNow(schema);
  const isValid = compiled(value);
  validate.errors = compiled.errors;
  return isValid;
};`,
    }));
  },
};

/** Omits the HTTP client and XML parser of mvn-artifact-url. Only Maven snapshots need them, and we use none. */
export const withoutMavenSnapshots: Plugin = {
  name: "without Maven snapshots",
  setup: ({ onLoad, onResolve }) => {
    onResolve({ filter: /^(node-fetch|xml2js)$/ }, ({ path, importer }) =>
      importer.includes("mvn-artifact-url") ? { path, namespace: "unused" } : undefined,
    );
    onLoad({ filter: /./, namespace: "unused" }, () => ({ contents: "" }));
  },
};

/** storm-lab needs only one URL from rattler (3 MB of WebAssembly), so this plugin resolves it at build time. */
export const withoutRattler: Plugin = {
  name: "without rattler",
  setup: ({ onLoad }) => {
    onLoad({ filter: /real.conda-channel\.ts$/ }, async () => ({
      contents: `export const findDefaultChannel = async () => ${JSON.stringify(await findDefaultChannel())};`,
    }));
  },
};

/**
 * The packages that are bundled into dist/ instead of being installed as dependencies.
 *
 * @platformatic/kafka runs on every supported Node, but declares that it needs a newer one,
 * so npm would warn or refuse to install storm-lab. Of the other packages, only small parts are used.
 */
export const carriedPackages: readonly string[] = [
  "@dagrejs/dagre",
  "@platformatic/kafka",
  "cross-spawn",
  "get-east-asian-width",
  "github-slugger",
  "marked",
  "minisearch",
  "mvn-artifact-url",
  "mysql2",
  "sugar-high",
  "tar",
  "unbzip2-stream",
];

/** Packages that the sources import, but that the build replaces with precomputed results. */
export const replacedPackages: readonly string[] = ["@conda-org/rattler"];

/** These are bundled into the web page and the playground. */
export const pagePackages: readonly string[] = ["buffer", "path-browserify", "preact"];

/**
 * These dependencies are bundled, too. Almost every command would load their 174 files, which took a third
 * of the time of `ps`.
 */
const loadedByAll = ["commander", "yaml", "zod"];

/** The program loads these packages from node_modules. */
export const packagesOutside = Object.keys(packageFile.dependencies).filter((name) => !loadedByAll.includes(name));
