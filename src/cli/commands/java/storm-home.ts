/** Gets Apache Storm for Java topologies: onto this machine, and into clusters whose nodes need it. */
import { dirname, resolve } from "node:path";
import {
  type ApacheSoftware,
  getSoftware,
  getText,
  isThere,
  kindOf,
  packSoftware,
  softwareIn,
  stormBlobKey,
  stormMajorIn,
} from "../../../../provision/index.ts";
import { namesIn, type Runtime } from "../../../base/index.ts";
import { keepBlob, type NimbusClient } from "../../../client/index.ts";
import type { CommandContext } from "../../command.ts";
import { clusterHome } from "../cluster/place.ts";
import { uploadBar } from "../submitted.ts";
import { commandSay } from "../texts.ts";
import { stormTooOld } from "./jar-errors.ts";

/** `asked`: the value of --storm-home, or undefined. Without it, STORM_HOME counts, and then `usual`: a version, an archive or a folder. */
export function stormAsked(asked: unknown, usual: string): ApacheSoftware {
  const source = String(asked ?? process.env.STORM_HOME ?? "") || usual;
  const isPath = kindOf(source) !== "version" && !source.includes("://");
  return softwareIn(clusterHome(), "apache-storm", isPath ? resolve(source) : source);
}

/** Returns the version in the names of Storm's jars, or null. Storm 1 has only storm-core. */
export async function readStormVersion({ fs }: Runtime, home: string): Promise<string | null> {
  const versions = (await namesIn(fs, `${home}/lib`)).map(
    (name) => /^storm-(?:client|core)-(\d.*)\.jar$/.exec(name)?.[1],
  );
  return versions.find((version) => version !== undefined) ?? null;
}

/** Returns its folder, and first downloads it if it is missing. Throws SL-APACHE-HOME for a folder of Storm 0 or 1. */
export async function stormHome(
  { globals, stderr }: CommandContext,
  runtime: Runtime,
  software: ApacheSoftware,
): Promise<string> {
  const version = await readStormVersion(runtime, software.home);
  if (version !== null && (stormMajorIn(version) ?? 2) < 2) throw stormTooOld(software.home, version);
  if (await isThere(runtime, software)) return software.home;
  const say = commandSay({ globals });
  const size = kindOf(software.source) === "version" ? ` ${say("stormSize")}` : "";
  stderr.write(`${getText(software)[globals.language]}${size}\n`);
  await getSoftware(runtime, software, (bytes) => {
    if (stderr.interactive) stderr.write(`\r${say("gotBytes", { megabytes: Math.round(bytes / 1e6) })}`);
  });
  if (stderr.interactive) stderr.write("\r\u001b[K");
  return software.home;
}

/** Stores Apache Storm in the cluster, once, for the nodes that run Java topologies. `home`: the folder of Storm on this machine. */
export async function giveStorm(
  context: CommandContext,
  runtime: Runtime,
  client: NimbusClient,
  home: string,
  version: string,
): Promise<void> {
  const pack = `${clusterHome()}/apache/${stormBlobKey(version)}.${runtime.processes.pid}`;
  const packed = async () => {
    const isRight = (await runtime.fs.stat(`${home}/lib/storm-client-${version}.jar`)) !== null;
    const right = isRight ? home : await stormHome(context, runtime, stormAsked(version, version));
    await runtime.fs.makeDirectory(dirname(pack));
    try {
      await packSoftware(runtime, right, pack);
      const bytes = await runtime.fs.readFile(pack);
      const megabytes = Math.round(bytes.length / 1e6);
      context.stderr.write(`${commandSay(context)("givesStorm", { version, megabytes })}\n`);
      return bytes;
    } finally {
      await runtime.fs.remove(pack);
    }
  };
  await keepBlob(client, stormBlobKey(version), packed, uploadBar(context));
}
