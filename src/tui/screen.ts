/**
 * Terminal input and output. Keys are read with blessed, and only this file uses that package. The output uses only
 * sequences of ECMA-48 and xterm, so no terminfo is needed.
 */
import program from "blessed/lib/program.js";

export interface Screen {
  readonly columns: number;
  readonly rows: number;
  /** Paints lines with their SGR sequences, each as wide as the screen. Only changed lines are written. */
  paint(lines: readonly string[], cursor: { readonly x: number; readonly y: number } | null): void;
  /** Forces the next `paint` to redraw every line. */
  forget(): void;
  /** Enables click and wheel reports. While they are off, the terminal uses the mouse to select text. */
  useMouse(isOn: boolean): void;
  /** Copies all output to `listener`, starting with a full redraw. Null stops the recording. */
  record(listener: ((output: string) => void) | null): void;
  /** Copies text to the clipboard of the terminal's user (OSC 52), if the terminal permits it. */
  copy(text: string): void;
  /** Prints a line on the restored terminal, after `close`. */
  print(line: string): void;
  /** Restores the terminal. It may be called several times. */
  close(): void;
}

export interface ScreenListener {
  /** Called with a printable character, or a key name such as `up`, `enter`, `escape` or `C-l`. */
  onKey(key: string): void;
  /** Called with the zero-based column and row. */
  onClick(x: number, y: number): void;
  onResize(): void;
}

/** Reports button presses as text: xterm's modes 1000 and 1006. */
const mouseOn = "\u001b[?1000h\u001b[?1006h";
const mouseOff = "\u001b[?1006l\u001b[?1000l";
const enter = "\u001b[?1049h\u001b[?7l\u001b[?25l\u001b[2J";
const leave = `${mouseOff}\u001b[0m\u001b[?7h\u001b[?25h\u001b[?1049l`;
/** A recording begins with an empty screen without a cursor. */
const fresh = "\u001b[?25l\u001b[?7l\u001b[2J";
const resizeMs = 50;

export function openScreen(listener: ScreenListener): Screen {
  const terminal = program({ tput: false, resizeTimeout: resizeMs });
  const { output } = terminal;
  let painted: readonly string[] = [];
  let isOpen = true;
  let recorder: ((output: string) => void) | null = null;
  const write = (text: string): void => {
    if (output.writable) output.write(text);
    recorder?.(text);
  };
  write(enter);
  terminal.on("keypress", (character, key) => {
    const name = normalizeKey(character, key);
    if (!isOpen || name === null) return;
    // Treat Alt plus a key as Esc followed by that key. Terminals send the same bytes for both, and Alt is unused.
    const [, after] = /^M-(.)$/.exec(name) ?? [];
    if (after === undefined) listener.onKey(name);
    else for (const each of ["escape", after]) listener.onKey(each);
  });
  terminal.on("data", (data) => {
    if (isOpen) for (const event of parseMouseEvents(data.toString("latin1"))) dispatchMouse(event, listener);
  });
  terminal.on("resize", () => {
    painted = [];
    if (isOpen) listener.onResize();
  });
  return {
    get columns() {
      return output.columns || 80;
    },
    get rows() {
      return output.rows || 24;
    },
    paint: (lines, cursor) => {
      if (!isOpen) return;
      const changed = lines.flatMap((line, y) => (line === painted[y] ? [] : [`\u001b[${y + 1};1H${line}\u001b[0m`]));
      painted = lines;
      const cursorSequence = cursor === null ? "\u001b[?25l" : `\u001b[${cursor.y + 1};${cursor.x + 1}H\u001b[?25h`;
      if (changed.length > 0 || cursor !== null) write(changed.join("") + cursorSequence);
    },
    forget: () => {
      painted = [];
      write("\u001b[2J");
    },
    useMouse: (isOn) => write(isOn ? mouseOn : mouseOff),
    record: (onOutput) => {
      recorder = onOutput;
      if (onOutput === null) return;
      painted = [];
      onOutput(fresh);
    },
    copy: (text) => write(`\u001b]52;c;${Buffer.from(text).toString("base64")}\u0007`),
    print: (line) => write(`${line}\n`),
    close: () => {
      if (!isOpen) return;
      isOpen = false;
      write(leave);
      terminal.destroy();
    },
  };
}

/** Returns a key's name, or null to ignore the key. For example, blessed reports Enter as both `return` and `enter`. */
function normalizeKey(
  character: string | undefined,
  key: { name?: string; full?: string; ctrl?: boolean; meta?: boolean } | undefined,
) {
  const isPlain = key?.ctrl !== true && key?.meta !== true;
  if (character !== undefined && isPlain && character >= " " && character !== "\u007f") return character;
  if (key?.name === undefined || key.name === "return") return null;
  if (key.name === "linefeed") return "enter";
  return key.full ?? key.name;
}

interface MouseEvent {
  readonly button: number;
  readonly x: number;
  readonly y: number;
}

/** One chunk may contain several events during fast scrolling. Button releases are ignored. */
function parseMouseEvents(data: string): MouseEvent[] {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: each mouse event starts with ESC.
  const found = data.matchAll(/\u001b\[<(\d+);(\d+);(\d+)M/g);
  return [...found].map(([, button, x, y]) => ({ button: Number(button), x: Number(x) - 1, y: Number(y) - 1 }));
}

function dispatchMouse({ button, x, y }: MouseEvent, listener: ScreenListener): void {
  if (button === wheelUp) listener.onKey("wheelup");
  else if (button === wheelUp + 1) listener.onKey("wheeldown");
  else if (button === 0) listener.onClick(x, y);
}

const wheelUp = 64;

/** A fixed-size bitmap font. In each row of a glyph's `map`, a space is an unset pixel. */
export interface BitmapFont {
  readonly width: number;
  readonly glyphs: Readonly<Record<string, { readonly map: readonly string[] }>>;
}

/** Loads Terminus, the 8×14 font that ships with blessed. It covers Latin, Greek and Cyrillic. */
export async function loadTerminusFont(): Promise<BitmapFont> {
  return (await import("blessed/usr/fonts/ter-u14n.json", { with: { type: "json" } })).default;
}
