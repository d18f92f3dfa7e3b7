/** Renders the API reference from the package's type declarations. See docs/design/teaching.md. This code is pure. */
import { type Declaration, DeclarationFiles, type Definition } from "./declaration-files.ts";

const entryPoints = [
  { name: "storm-lab", page: "storm-lab.md", path: "index.d.ts" },
  { name: "storm-lab/trident", page: "trident.md", path: "trident/index.d.ts" },
  { name: "storm-lab/lab", page: "lab.md", path: "lab.d.ts" },
];

const groups = [
  { title: "Classes", keyword: /^(abstract )?class / },
  { title: "Functions", keyword: /^function / },
  { title: "Variables", keyword: /^const / },
  { title: "Types", keyword: /^(interface|type) / },
];

/** Returns the Markdown pages of docs/api by file name. `texts` has the `.d.ts` files by their paths below `src`. */
export function renderApiReference(texts: ReadonlyMap<string, string>): Map<string, string> {
  const files = new DeclarationFiles(texts);
  const index = entryPoints.map(({ name, page }) => `- [${name}](${page})\n`).join("");
  return new Map([
    ["README.md", `# API reference\n\nThere is one page for each module that you can import.\n\n${index}`],
    ...entryPoints.map(({ name, page, path }) => [page, renderPage(files, name, path)] as const),
  ]);
}

function renderPage(files: DeclarationFiles, title: string, path: string): string {
  const exported = files.listExports(path);
  const supporting = listSupportingTypes(files, exported);
  const names = new Set([...exported, ...supporting].map(({ name }) => name));
  const renderGroup = (heading: string, definitions: readonly Definition[]) => [
    definitions.length === 0 ? "" : `## ${heading}`,
    ...definitions
      .toSorted((one, other) => (one.name < other.name ? -1 : 1))
      .flatMap((definition) => renderDefinition(definition, names)),
  ];
  const byGroup = Map.groupBy(exported, ({ declarations }) =>
    groups.find(({ keyword }) => declarations.some(({ code }) => keyword.test(code))),
  );
  const blocks = [
    `# ${title}`,
    files.readSummary(path),
    ...groups.flatMap((group) => renderGroup(group.title, byGroup.get(group) ?? [])),
    ...renderGroup("Supporting types (not exported)", supporting),
  ];
  return `${blocks.filter((block) => block !== "").join("\n\n")}\n`;
}

/** Returns the additional types that the exports extend or are composed of. */
function listSupportingTypes(files: DeclarationFiles, exported: readonly Definition[]): Definition[] {
  const found = new Map(exported.map((definition) => [definition.name, definition]));
  for (const { path, declarations } of found.values()) {
    const types = declarations.filter(({ code }) => !code.startsWith("function "));
    for (const name of types.flatMap(({ code }) => listTypeNames(code))) {
      const definition = found.has(name) ? undefined : files.find(path, name);
      if (definition !== undefined) found.set(name, definition);
    }
  }
  return [...found.values()].slice(exported.length);
}

/** Renders one definition. `names` lists the definitions on the same page, which can be linked to. */
function renderDefinition({ name, declarations }: Definition, names: ReadonlySet<string>): string[] {
  const render = ({ code, comment }: Declaration) => {
    const linked = listTypeNames(code).filter((type) => type.toLowerCase() !== name.toLowerCase() && names.has(type));
    const links = linked.map((type) => `[${type}](#${type.toLowerCase()})`).join(", ");
    return [renderCode(code), ...renderComment(comment), links === "" ? "" : `See ${links}.`];
  };
  const members = Map.groupBy(
    declarations.flatMap((declaration) => declaration.members),
    (member) => (member.name === "" ? `${name} signature` : `${name}.${member.name}`),
  );
  return [
    `### ${name}`,
    ...declarations.flatMap(render),
    ...[...members].flatMap(([heading, overloads]) => [`#### ${heading}`, ...overloads.flatMap(render)]),
  ];
}

function renderComment(comment: string): string[] {
  const [text = "", ...examples] = comment.split(/^@example\b/m).map((part) => part.trim());
  return [text.replace(/^@param (\w+)/gm, "- `$1`:"), ...examples.map((code) => `Example:\n\n${renderCode(code)}`)];
}

function renderCode(code: string): string {
  return `\`\`\`ts\n${code}\n\`\`\``;
}

function listTypeNames(code: string): string[] {
  return [...new Set(code.replace(/\/\*.*?\*\/|"[^"]*"/gs, "").match(/\b[A-Z]\w+|(?<=typeof )\w+/g))];
}
