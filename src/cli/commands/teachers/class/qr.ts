/** Shows a text as a QR code in a terminal. Only this file uses the QR package. */
import { renderUnicodeCompact } from "uqr";

/** White on black, whatever the terminal's colours are, so that every camera can read it. */
const colours = "\u001b[97;40m";

export function renderQrCode(text: string): string[] {
  const lines = renderUnicodeCompact(text, { border: 2 }).split("\n");
  return lines.map((line) => `${colours}${line}\u001b[0m`);
}
