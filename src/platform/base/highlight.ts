/** Highlights syntax, for a terminal and as HTML. Only this file uses sugar-high. */
import { highlight } from "sugar-high";
import { parse } from "sugar-high/core";
import { lang } from "sugar-high/lang";
import * as java from "sugar-high/lang/java";

export interface CodeToken {
  readonly kind: "keyword" | "string" | "class" | "comment" | "plain";
  readonly text: string;
}

/** A lab's code block does not name its language. Java and TypeScript are alike enough for one lexer. */
const labSyntax = {
  ...java,
  keywords: new Set([...java.keywords, "async", "await", "export", "function", "let", "of", "true", "false"]),
  templateStrings: true,
};
const colouredKinds = ["keyword", "string", "class", "comment"] as const;
/** Matches a line that ends a statement, opens a block, or begins with a call. */
const programLine = /[;{]( *\/\/.*)?$|^ *(new )?[\w.]+\(/m;

/** Returns the tokens of each line, or no lines if the block is not a program, but commands, settings or data. */
export function highlightCode(block: string): CodeToken[][] {
  if (!programLine.test(block)) return [];
  return block.split("\n").map((line) =>
    (parse(line, labSyntax).lines[0]?.tokens ?? []).map(({ type, value }) => ({
      kind: colouredKinds.find((kind) => kind === type) ?? "plain",
      text: value,
    })),
  );
}

/** `syntax` is the name of a code fence or a file's extension. Returns null if it has no colours. */
export function highlightAsHtml(code: string, syntax: string): string | null {
  const known = lang(syntax);
  return known === undefined || known === "plaintext" ? null : highlight(code, { lang: known });
}
