/** Redirects a topology's Kafka clients from the usual port to the broker that it stands for. */
import { findKnownServer, isAddressOf } from "../../../runtime/index.ts";
import { formatEndpoint } from "../../endpoint.ts";
import { kafkaPort } from "../port.ts";

/** Replaces the usual loopback address in a comma-separated list with that of `findKnownServer`, if there is one. */
export async function redirectBrokers(bootstrapServers: string): Promise<string> {
  const servers = bootstrapServers.split(",");
  const isUsual = (server: string) => isOnLoopback(server, kafkaPort);
  const known = servers.some(isUsual) ? await findKnownServer("kafka", kafkaPort) : undefined;
  return servers.map((server) => (known && isUsual(server) ? formatEndpoint(known) : server)).join(",");
}

/** Returns true if storm-lab has started one of these brokers, which `redirectBrokers` has returned. */
export async function isManagedBroker(bootstrapServers: string): Promise<boolean> {
  const known = await findKnownServer("kafka", kafkaPort);
  return known?.isManaged === true && bootstrapServers.split(",").some((server) => isOnLoopback(server, known.port));
}

function isOnLoopback(server: string, wantedPort: number): boolean {
  const [host = "", port] = server.trim().split(":");
  return isAddressOf({ host, port: Number(port) }, wantedPort);
}
