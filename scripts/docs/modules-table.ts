/** Writes the table of modules in docs/design/modules.md. */
import type { Module } from "../../test/tidy/modules.ts";

export function renderModulesTable(modules: readonly Module[]): string {
  const rows = modules.map(({ path, job, mayImport, entryPoints }) => {
    const files = entryPoints.map((file) => `\`${file}\``).join(" ");
    return `| \`${path}\` | ${job} | ${mayImport.join(", ") || "–"} | ${files || "–"} |`;
  });
  return `<!-- generated: npm run docs -->

| module | its one job | may import | entry points |
|---|---|---|---|
${rows.join("\n")}

<!-- end -->`;
}
