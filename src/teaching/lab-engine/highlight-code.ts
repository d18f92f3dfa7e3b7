/** Finds the tokens to colour in the code of a lab's text. This code is pure. */
import { parse } from "sugar-high/core";
import * as java from "sugar-high/lang/java";

export interface CodeToken {
  readonly kind: "keyword" | "string" | "class" | "comment" | "plain";
  readonly text: string;
}

/** A code block does not name its language. Java and TypeScript are alike enough for one lexer. */
const syntax = {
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
    (parse(line, syntax).lines[0]?.tokens ?? []).map(({ type, value }) => ({
      kind: colouredKinds.find((kind) => kind === type) ?? "plain",
      text: value,
    })),
  );
}
