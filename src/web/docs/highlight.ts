/** Highlights syntax as HTML. */
import { highlightAsHtml } from "../../platform/base/highlight.ts";
import { escapeHtml } from "./escape-html.ts";

/** Chinese characters and their punctuation. A terminal gives each two cells. */
const wideText = /[\p{sc=Han}\u3000-\u303f\uff01-\uff60]+/gu;

/**
 * Returns the HTML of each line. `syntax` is the name of a code fence or a file's extension;
 * an unknown one gets no colours.
 */
export function highlightLines(code: string, syntax: string): string[] {
  return highlightAsHtml(code, syntax)?.split("\n") ?? code.split("\n").map(renderPlainLine);
}

/**
 * Escapes a line, and marks Chinese text so that the style sheet can widen each character to two cells. This keeps
 * columns aligned as in a terminal.
 */
function renderPlainLine(line: string): string {
  return escapeHtml(line).replaceAll(wideText, '<span class="wide">$&</span>');
}
