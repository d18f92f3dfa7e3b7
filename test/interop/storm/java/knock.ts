/**
 * Connects to a server, sends nothing, and prints whether the server has greeted. Arguments: its address, its port, the
 * source addresses.
 */
import { connect } from "node:net";

const [host = "", port = "", ...sources] = process.argv.slice(2);
for (const localAddress of sources) {
  const socket = connect({ host, port: Number(port), localAddress });
  const isGreeted = await new Promise<boolean>((resolve, reject) => {
    socket.on("data", () => resolve(true));
    socket.on("end", () => resolve(false));
    socket.on("error", reject);
  });
  socket.destroy();
  if (isGreeted) process.stdout.write(`${localAddress}\n`);
}
