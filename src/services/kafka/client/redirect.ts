/** Redirects a topology's Kafka clients from the usual port to the broker that it stands for. */
import { findKnownServer, isAddressOf } from "../../../runtime/index.ts";
import { formatEndpoint } from "../../endpoint.ts";
import { kafkaPort } from "../port.ts";

/** Replaces the usual loopback address in a comma-separated list with that of `findKnownServer`, if there is one. */
export async function redirectBrokers(bootstrapServers: string): Promise<string> {
  const servers = bootstrapServers.split(",");
  const isUsual = (server: string) => {
    const [host = "", port] = server.trim().split(":");
    return isAddressOf({ host, port: Number(port) }, kafkaPort);
  };
  const known = servers.some(isUsual) ? await findKnownServer("kafka", kafkaPort) : undefined;
  return servers.map((server) => (known && isUsual(server) ? formatEndpoint(known) : server)).join(",");
}
