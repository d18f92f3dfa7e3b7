/** Runs a cluster's forwarder. It cannot prompt, so the command that starts it passes its secrets on standard input. */
import { existsSync } from "node:fs";
import { text } from "node:stream/consumers";
import { runForwarder } from "../../../../provision/forwarder/run-forwarder.ts";
import { exitCodes } from "../../../platform/base/index.ts";
import { resolve } from "../../../platform/base/paths.ts";
import { getAllowListPath, releaseMemory } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import { importSecrets, openHostsFor } from "../cluster/open-hosts.ts";
import { type PidFileInput, withPidFile } from "./pid-file.ts";
import { releaseMemoryWhenIdle } from "./release-memory.ts";

export async function serveForwarder(context: CommandContext, input: PidFileInput, planFile: string): Promise<number> {
  const folder = resolve(planFile, "../..");
  // Only a cluster in containers has its allow list on this machine.
  const allowList = [getAllowListPath(folder)].find(existsSync);
  const runtime = context.openRuntime({ name: "forwarder", keepsFilesPrivate: true, allowList });
  const secrets = await text(process.stdin);
  importSecrets(secrets);
  await using hosts = openHostsFor(context, runtime, { isReadOnly: true, isQuiet: true });
  const options = { runtime, hosts, folder, hasSecrets: secrets !== "" };
  releaseMemoryWhenIdle(runtime, releaseMemory, false);
  await withPidFile(runtime, input, () => runForwarder(options, context.interrupted));
  return exitCodes.done;
}
