/** The other process of `zeromq.ts`: pushes as many frames as it is told to, until the first process ends. */
import { createZeromqLinks } from "../../src/storm/transport/index.ts";

const [address = "", bytes] = process.argv.slice(2);
const link = createZeromqLinks().push(address);
const frame = Buffer.alloc(Number(bytes), 1);

process.on("message", (frames) => void push(Number(frames)));
process.on("disconnect", () => void link.close());

async function push(frames: number): Promise<void> {
  for (let i = 0; i < frames; i++) await link.send(frame);
}
