/** Writes docs/decisions/README.md, the index of the decisions, from their titles. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export function renderDecisionsPage(folder: string): string {
  const names = readdirSync(folder).filter((name) => /^\d{3}-/.test(name));
  const items = names.sort().map((name) => {
    const [heading = ""] = readFileSync(join(folder, name), "utf8").split(/\r?\n/);
    return `- [${heading.replace(/^# /, "")}](${name})`;
  });
  return `# Decisions

Made by \`npm run docs\` from the titles in this folder.
Each decision records a choice that was arguable: its context, what was refused, and what follows.
A decision describes the present code. One that was replaced is merged into its successor, so some numbers are missing.

${items.join("\n")}
`;
}
