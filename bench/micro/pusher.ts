/** The child process of `zeromq.ts`: pushes the requested number of frames, until its parent exits. */
import { createZeromqLinks } from "../../src/storm/transport/index.ts";

const [address = "", bytes] = process.argv.slice(2);
const link = createZeromqLinks().push(address);
const frame = Buffer.alloc(Number(bytes), 1);

process.on("message", (frames) => void push(Number(frames)));
process.on("disconnect", () => void link.close());

async function push(frames: number): Promise<void> {
  for (let i = 0; i < frames; i++) await link.send(frame);
}
