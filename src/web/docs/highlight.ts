/** Colours code. Only this file uses sugar-high. */
import { highlight } from "sugar-high";
import { lang } from "sugar-high/lang";
import { escapeHtml } from "./escape-html.ts";

/** Returns the HTML of each line. `syntax` is the name of a code fence or a file's extension; an unknown one gets no colours. */
export function highlightLines(code: string, syntax: string): string[] {
  const known = lang(syntax);
  if (known === undefined || known === "plaintext") return code.split("\n").map(escapeHtml);
  return highlight(code, { lang: known }).split("\n");
}
