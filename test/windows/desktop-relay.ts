/**
 * Imitates the network of Docker Desktop, whose engine runs in a virtual machine. Each role is a process:
 *
 *   engine TUNNEL          on the engine's network: connects to the port that the first two bytes name
 *   laptop TUNNEL SOCKET   on the laptop's network: serves the engine's API, and the ports published at 127.0.0.1
 *   pipe FILE              under Wine: serves that API at Docker's named pipe, creates FILE, and exits once it is gone
 */
import { once } from "node:events";
import { existsSync, watchFile, writeFileSync } from "node:fs";
import { get } from "node:http";
import { connect, createServer, type Server, type Socket } from "node:net";

const [role, path = "", socketPath = ""] = process.argv.slice(2);
const host = "127.0.0.1";
const apiPort = 2375;
const announce = () => process.stdout.write("ready\n");

/** Pipes two sockets together. As with a named pipe, a client that half-closes receives nothing more. */
function join(client: Socket, server: Socket): void {
  client.on("error", () => server.destroy()).pipe(server);
  server.on("error", () => client.destroy()).pipe(client);
}

function publish(port: number): Server {
  return createServer({ allowHalfOpen: true }, (client) => {
    const tunnel = connect(path);
    tunnel.write(Uint8Array.of(port >> 8, port));
    join(client, tunnel);
  }).listen(port, host);
}

if (role === "pipe")
  createServer((client) => join(client, connect(apiPort, host))).listen("//./pipe/docker_engine", () => {
    writeFileSync(path, "");
    watchFile(path, () => existsSync(path) || process.exit(0));
  });

if (role === "engine")
  createServer({ allowHalfOpen: true }, (client) => {
    client.once("readable", () => join(client, connect((client.read(2) as Buffer).readUInt16BE(), host)));
  }).listen(path, announce);

if (role === "laptop") {
  const published = new Map<number, Server>();
  const update = async () => {
    const answer = await fetch(`http://${host}:${apiPort}/containers/json`);
    const rows = (await answer.json()) as { Ports: { IP?: string; PublicPort: number }[] }[];
    const ports = rows.flatMap(({ Ports }) => Ports.flatMap(({ IP, PublicPort }) => (IP === host ? [PublicPort] : [])));
    for (const port of ports) if (!published.has(port)) published.set(port, publish(port));
    for (const [port, server] of published) if (!ports.includes(port) && published.delete(port)) server.close();
  };
  await once(createServer((client) => join(client, connect(socketPath))).listen(apiPort, host), "listening");
  const filters = encodeURIComponent(JSON.stringify({ event: ["start", "die"] }));
  const [events] = await once(get({ socketPath, path: `/events?filters=${filters}` }), "response");
  announce();
  for await (const _ of events) await update();
}
