/** Wraps standard output and standard error for commands. */
import { styleText } from "node:util";
import type { Colour, Terminal } from "./command.ts";

/** The width for an output that is not a terminal. */
const plainColumns = 80;
const plainRows = 24;

const hideCursor = "\u001b[?25l";
const showCursor = "\u001b[?25h";

/**
 * Colours are on for a terminal, unless NO_COLOR is set or `allowColours` is false. FORCE_COLOR turns them on
 * elsewhere. Writes to a closed pipe are ignored.
 */
export function openTerminal(stream: NodeJS.WriteStream, allowColours: boolean): Terminal {
  // Keep the original, because user code or storm-lab's output capture may replace `stream.write`.
  const writeOut = stream.write.bind(stream);
  const write = (text: string): void => {
    if (stream.writable) writeOut(text);
  };
  let hidden = false;
  const setHidden = (hide: boolean): void => {
    if (hidden === hide) return;
    hidden = hide;
    write(hide ? hideCursor : showCursor);
  };
  process.on("exit", () => setHidden(false));
  return {
    write,
    hideCursor: () => setHidden(true),
    showCursor: () => setHidden(false),
    resetCursor: () => {
      hidden = false;
      if (stream.isTTY === true) write(showCursor);
    },
    style: (colour: Colour, text) => (allowColours ? styleText(colour, text, { stream }) : text),
    interactive: stream.isTTY === true,
    get columns() {
      return stream.columns ?? plainColumns;
    },
    get rows() {
      return stream.rows ?? plainRows;
    },
  };
}
