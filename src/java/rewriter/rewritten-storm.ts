/** Applies the patches listed in storm-rewrites.ts to the jars of Apache Storm. */
import { createHash } from "node:crypto";
import { basename, dirname } from "../../platform/base/paths.ts";
import { type FileSystem, replaceFile, systemFeatures } from "../../runtime/index.ts";
import { runTool } from "../../software/index.ts";
import { findSupportSources } from "../../software/javac/index.ts";
import { parseClass } from "../bridge/class-file.ts";
import { JarFile } from "../bridge/jar-file.ts";
import { findStormJars } from "../storm-home.ts";
import { loadSupportClasses, type Toolchain } from "../support/support-classes.ts";
import { findRewriter, type RewriteJob, rewriteClasses } from "./rewrite-classes.ts";
import type { StormRewrite } from "./storm-rewrite.ts";
import { missingTargetError, planRewrite, rewrittenStormVersion, stormRewrites } from "./storm-rewrites.ts";

const workerRows = [
  ...stormRewrites.waits,
  ...stormRewrites["quick-start"],
  ...stormRewrites.compat,
  ...stormRewrites.shutdown,
  ...stormRewrites.windows,
  ...stormRewrites.evidence,
];
const rowsByRole = {
  worker: mergeRows([
    ...workerRows,
    ...stormRewrites["cluster-worker"],
    ...stormRewrites.throughput,
    ...stormRewrites["ack-batches"],
  ]),
  local: mergeRows([...workerRows, ...stormRewrites["short-sleeps"], ...stormRewrites["local-evidence"]]),
};

/**
 * Returns a jar with the changed classes and the wait strategies. It must come before Storm's on the class path.
 * Null means that this is another version of Storm, which runs unchanged. Throws SL-JAVA-REWRITE.
 */
export async function writeRewrittenStorm(toolchain: Toolchain, role: keyof typeof rowsByRole): Promise<string | null> {
  const { fs, random } = toolchain.runtime;
  const rows = rowsByRole[role];
  const jars = await findStormJars(fs, toolchain.stormHome);
  const sources = rows.map((row) => findJar(jars, row) ?? "");
  const rewriter = await findRewriter(toolchain);
  if (rewriter === null || !sources.every(isKnownVersion)) return null;
  // Nodes that share a class archive need the same name, so the inode is left out.
  const stats = (await Promise.all(sources.map((path) => fs.stat(path)))).map((stat) => [stat?.size, stat?.modifiedMs]);
  const realPaths = await Promise.all(sources.map((path) => fs.realPath(path)));
  const inputs = JSON.stringify([rows, (await findSupportSources(fs, "waits")).id, realPaths, stats]);
  const digest = createHash("sha256").update(inputs).digest("hex").slice(0, 8);
  const file = `${toolchain.labHome}/java/rewritten-${role}-${digest}.jar`;
  if ((await fs.stat(file)) !== null) return file;
  const copies = await rewriteClasses(rewriter, await planRewrites(fs, jars, rows));
  const classes = await loadSupportClasses(toolchain, "waits");
  for (const { name, bytes } of copies.flat()) classes.set(`${name}.class`, bytes);
  const { zip } = await import("../../platform/base/zip.ts");
  await fs.makeDirectory(dirname(file));
  // Keep a jar that another supervisor has just written: its worker has it open, and a class archive depends on its
  // mtime.
  if ((await fs.stat(file)) !== null) return file;
  await replaceFile(fs, file, zip(classes), `.${random.uint32()}`);
  // Another node's archive fits only if the jar has the same mtime there, as Storm's own jars do.
  if (systemFeatures.hasPosixTools) await runTool(toolchain.runtime, "touch", ["-r", rewriter.asm, file]);
  return file;
}

/**
 * Plans the rewrites of Storm's `jars`. If the code to patch is missing, throws SL-JAVA-REWRITE for
 * `rewrittenStormVersion`, and skips the patch for other versions.
 */
export async function planRewrites(
  fs: FileSystem,
  jars: readonly string[],
  rows: readonly StormRewrite[],
): Promise<RewriteJob[]> {
  const jobs: RewriteJob[] = [];
  for (const [path, ownRows] of Map.groupBy(rows, (row) => findJar(jars, row))) {
    if (path === undefined) continue;
    const jar = await JarFile.open(fs, path);
    for (const row of ownRows) {
      try {
        jobs.push(planRewrite(row, path, parseClass(jar.read(`org/apache/storm/${row.path}.class`))));
      } catch (error) {
        if (isKnownVersion(path) || !missingTargetError.is(error)) throw error;
      }
    }
  }
  return jobs;
}

/** Returns one row for each class, because each row starts from the original. */
function mergeRows(rows: readonly StormRewrite[]): StormRewrite[] {
  return [...Map.groupBy(rows, ({ path }) => path).values()].map((same) => ({
    ...(same[0] as StormRewrite),
    names: Object.fromEntries(same.flatMap(({ names = {} }) => Object.entries(names))),
    changesFields: same.some(({ changesFields }) => changesFields),
    calls: same.flatMap(({ calls = [] }) => calls),
    conversions: same.flatMap(({ conversions = [] }) => conversions),
  }));
}

function findJar(jars: readonly string[], { jar }: StormRewrite): string | undefined {
  return jars.find((path) => basename(path).startsWith(`${jar}-`));
}

function isKnownVersion(jar: string): boolean {
  return jar.endsWith(`-${rewrittenStormVersion}.jar`);
}
