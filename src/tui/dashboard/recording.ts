/** Records the screen as an asciicast (version 2), which asciinema plays. */
import type { Runtime } from "../../runtime/index.ts";

interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** The maximum size of a recording: enough for more than an hour of a busy screen. */
const bytesMax = 64 * 1024 * 1024;

/**
 * `failed` is called when the recording cannot continue:
 * the disk is full, or the recording has reached its maximum size.
 */
export async function beginRecording(
  { fs, clock }: Runtime,
  path: string,
  { columns: width, rows: height }: Size,
  failed: (error: unknown) => void,
) {
  const file = await fs.open(path, "create-new");
  const startMs = clock.monotonicMs();
  let size = `${width}x${height}`;
  let end = 0;
  let written: Promise<void> = Promise.resolve();
  const write = (value: unknown): void => {
    const bytes = new TextEncoder().encode(`${JSON.stringify(value)}\n`);
    const at = end;
    if (at + bytes.length > bytesMax) {
      failed(new Error(`a recording is limited to ${bytesMax} bytes`));
      return;
    }
    end += bytes.length;
    written = written.then(() => file.write(bytes, at)).catch(failed);
  };
  const writeEvent = (kind: "o" | "r", data: string): void =>
    write([(clock.monotonicMs() - startMs) / 1000, kind, data]);
  const timestamp = Math.floor(clock.nowMs() / 1000);
  write({ version: 2, width, height, timestamp, env: { TERM: "xterm-256color" } });
  return {
    output: (text: string, { columns, rows }: Size): void => {
      if (size !== `${columns}x${rows}`) writeEvent("r", `${columns}x${rows}`);
      size = `${columns}x${rows}`;
      writeEvent("o", text);
    },
    end: async (): Promise<void> => {
      await written;
      await file.close();
    },
  };
}
