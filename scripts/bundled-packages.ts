/** Prepares packages for being bundled with storm-lab's own code. */
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import type { Plugin } from "esbuild";
import packageFile from "../package.json" with { type: "json" };
import { findDefaultChannel } from "../src/runtime/real/conda-channel.ts";

/**
 * The files of dist/ that others load, by their names without `.js`: `cli` and `thread` are the program,
 * and the others the package.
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

/** One package reads its WebAssembly from a file beside it. This uses the package's build that contains it. */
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

/** mvn-artifact-url needs an HTTP client and an XML parser only for snapshots, for which storm-lab never asks it. */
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
 * @platformatic/kafka runs on every supported Node, but tells npm that it needs a newer one.
 *   Users would get a warning or a refusal when they install storm-lab.
 *   So it is no dependency, and is bundled into dist/ with everything it needs.
 * The others are bundled because every command loads a small part of them, or because only `storm-lab docs` needs
 * a few of their files.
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
