/** Calls the driver of any service. */
import type { Runtime } from "../../runtime/index.ts";
import { socketFolderName } from "../endpoint.ts";
import { canBeProxied, type Server, type Service } from "../index.ts";
import { serviceLoaders } from "../loaders.ts";
import { isGreeting } from "../probe.ts";
import { requireServerPrograms } from "../programs/programs.ts";
import type { Endpoint, ServerCommand, ServerOptions } from "../service-definition.ts";
import { requireExposureAgreed } from "./exposure.ts";

const zooKeeperGreeting = { request: "srvr", response: /^Zookeeper version/ };

/** Throws SL-SERVICE-MISSING with all programs that this machine lacks, SL-APACHE-JAVA and SL-SERVICE-EXPOSED. */
export async function requireServers(runtime: Runtime, services: readonly Service[]): Promise<void> {
  await requireServerPrograms(runtime, services);
  for (const service of services) await (await serviceLoaders[service].loadServer()).requireProgram(runtime);
  requireExposureAgreed(runtime.processes, services);
}

/** Creates the server's folders, and returns the command that starts it there. Throws SL-SERVICE-EXPOSED. */
export async function prepareServer(
  runtime: Runtime,
  service: Service,
  options: ServerOptions,
): Promise<ServerCommand> {
  requireExposureAgreed(runtime.processes, [service]);
  await runtime.fs.makeDirectory(options.folder);
  if (canBeProxied(service)) {
    // A killed MySQL leaves its pid in a lock file there, and refuses to start if another process has reused that pid.
    await runtime.fs.remove(`${options.folder}/${socketFolderName}`);
    await runtime.fs.makeDirectory(`${options.folder}/${socketFolderName}`, 0o700);
  }
  const command = await (await serviceLoaders[service].loadServer()).prepare(runtime, options);
  await runtime.fs.makeDirectory(`${options.folder}/data`);
  return command;
}

/** See `ServerDriver.finishStart`. */
export async function finishStart(runtime: Runtime, service: Service, home: string): Promise<void> {
  await (await serviceLoaders[service].loadServer()).finishStart?.(runtime, home);
}

/** See `ServerDriver.isServing`. */
export async function isServing(
  runtime: Runtime,
  server: Server,
  endpoint: Endpoint,
  folder?: string,
): Promise<boolean> {
  if (server === "zookeeper") return isGreeting(runtime, endpoint, zooKeeperGreeting);
  return (await serviceLoaders[server].loadServer()).isServing(runtime, endpoint, folder);
}
