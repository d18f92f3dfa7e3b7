/** Checks that the target engine will accept a topology, while the old engine is still running it. */

import { listJarClasses, requireBytecode } from "../../src/java/index.ts";
import { isStormLabError, type StormLabError } from "../../src/platform/base/index.ts";
import { InvalidTopologyException, isJavaTopology } from "../../src/platform/wire/thrift/index.ts";
import { javaMin, readLocalJavaFacts } from "../../src/software/index.ts";
import { checkConf, checkForOwnEngine, StormConf } from "../../src/storm/conf/index.ts";
import { validateTopology } from "../../src/storm/nimbus/index.ts";
import { checkForApacheStorm, topologyFromThrift, topologyToThrift } from "../../src/storm/user-code/index.ts";
import { createSite, fetchJavaNodes } from "../index.ts";
import { migrateLacksError } from "./migrate-errors.ts";
import type { Migration } from "./migration.ts";
import { readBlobContent } from "./running.ts";
import type { RunningTopology } from "./running-topology.ts";

const lacks = new Set(["SL-TOPOLOGY-FOREIGN", "SL-ENGINE-LACKS", "SL-CONF-REFUSED", "SL-CONF-VALUE", "SL-JAR-JAVA"]);

/** Returns why the other engine cannot run the topology. Null means that it can. */
export async function findIncompatibility(
  migration: Migration,
  running: RunningTopology,
): Promise<StormLabError | null> {
  const { topology, conf } = running;
  const isJava = isJavaTopology(topology);
  try {
    const description = isJava ? null : topologyFromThrift(topology);
    if (migration.to === "apache-storm") {
      if (description !== null) checkForApacheStorm(description);
      return null;
    }
    checkForOwnEngine(
      checkConf(conf, () => "in its configuration"),
      { isJava },
    );
    const cluster = new StormConf(migration.desiredLayout.spec.storm);
    // Validate the user's original groupings, not the direct groupings that replace them on Apache Storm. The file name
    // is only a placeholder.
    const sent = description === null ? topology : topologyToThrift(description, "topology.ts");
    validateTopology(sent, { ...cluster.values, ...conf }, cluster);
    if (isJava) await requireJavaOnNodes(migration, running);
    return null;
  } catch (error) {
    if (isStormLabError(error) && lacks.has(error.code)) return error;
    if (!InvalidTopologyException.is(error)) throw error;
    const messages = {
      what: { en: "the new nimbus would reject the topology", zh: "新的 nimbus 会拒绝这个 topology" },
      why: error.messages.what,
      hint: { en: "change the topology and resubmit it", zh: "请修改该 topology 后重新提交" },
    };
    return migrateLacksError({ ...messages });
  }
}

/**
 * Checks that the nodes' default Java can run the topology. storm-lab's supervisors use the default Java, which may be
 * older than the Java that ran Storm 3.
 */
async function requireJavaOnNodes(migration: Migration, { id, base }: RunningTopology): Promise<void> {
  const { context, layout, kept } = migration;
  const { fs } = context.runtime;
  const facts =
    createSite(context, layout).javaSource === "host"
      ? (await fetchJavaNodes(context, layout)).map(({ inventory }) => inventory.java)
      : [await readLocalJavaFacts(context.runtime, [])];
  const versions = facts.flatMap(({ java, usualJava = java }) =>
    typeof usualJava === "string" ? [] : [usualJava.version],
  );
  const jar = `${kept.folder}.${base.name}.jar`;
  await using cluster = await migration.operations.connect();
  try {
    await fs.writeFile(jar, await readBlobContent(cluster.client, `${id}-stormjar.jar`));
    const fit = versions.filter((version) => version >= javaMin);
    const oldest = fit.length === 0 ? Math.max(0, ...versions) : Math.min(...fit);
    requireBytecode(new Map([[`${base.name}.jar`, await listJarClasses(fs, jar)]]), "", oldest, true);
  } finally {
    await fs.remove(jar);
  }
}
