/**
 * Sends one harmless request to each port under another account, and prints the responses as JSON. It uses only Node's
 * own sockets. Arguments: the uid, Kafka's port, and then `HOST:PORT` for each port.
 */
import { connect } from "node:net";
import { timeouts } from "../../kit/timeouts.ts";

const http = Buffer.from("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
/** Metadata, version 0, for the topic `orders`, from a client without a name. Source: Kafka's protocol guide. */
const metadata = Buffer.concat([Buffer.from("0000001600030000000000010000000000010006", "hex"), Buffer.from("orders")]);

/** Returns the response in Latin-1, or null if the server kept the connection open without responding. */
function ask(host: string, port: number, isKafka: boolean): Promise<string | null> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    const socket = connect({ host, port, timeout: timeouts.reaction }, () => socket.write(isKafka ? metadata : http));
    socket.on("data", (bytes: Buffer) => {
      chunks.push(bytes);
      if (isKafka) socket.end();
    });
    socket.on("timeout", () => {
      resolve(null);
      socket.destroy();
    });
    socket.on("error", (error: NodeJS.ErrnoException) => error.syscall === "connect" && resolve(`${error.code}`));
    socket.on("close", () => resolve(Buffer.concat(chunks).toString("latin1")));
  });
}

const [uid, kafkaPort, ...targets] = process.argv.slice(2);
process.setuid?.(Number(uid));
const responses = targets.map((target) => {
  const colon = target.lastIndexOf(":");
  const port = target.slice(colon + 1);
  return ask(target.slice(0, colon), Number(port), port === kafkaPort);
});
process.stdout.write(JSON.stringify(await Promise.all(responses)));
