/** Creates a project from a template in `labs/projects`. It is an entry point of its own, so that `new` loads nothing else of the labs. */

import { gunzipSync } from "node:zlib";
import { dirname, join } from "../../platform/base/paths.ts";
import type { Language } from "../../platform/i18n/index.ts";
import { copyFolder, type FileSystem } from "../../runtime/index.ts";
import type { LabLanguage } from "./catalog.ts";

export interface ProjectOptions {
  readonly language: LabLanguage;
  /** The project's name, and its new folder in the working directory. */
  readonly name: string;
  /** The language of the README. A template without a translation keeps its English one. */
  readonly locale: Language;
}

/** The name that the projects have in `labs/projects`. */
const templateName = "word-count";
/** npm owns `node_modules`, and removes from it what package.json does not name. So the types have their own folder. */
const typesFolder = ".types";

/** The options refuse what Node cannot run by removing the types, such as an enum. */
const tsconfig = {
  compilerOptions: {
    target: "ESNext",
    lib: ["ESNext"],
    module: "NodeNext",
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    verbatimModuleSyntax: true,
    erasableSyntaxOnly: true,
    skipLibCheck: true,
    types: ["node"],
    typeRoots: [`./${typesFolder}`, "./node_modules/@types"],
    paths: {
      "storm-lab": [`./${typesFolder}/storm-lab/index.d.ts`],
      "storm-lab/trident": [`./${typesFolder}/storm-lab/extensions/trident/index.d.ts`],
      "undici-types": [`./${typesFolder}/undici-types/index.d.ts`],
    },
  },
};

/** `packageFolder` has `labs/` and `dist/`. */
export async function createProject(fs: FileSystem, packageFolder: string, options: ProjectOptions): Promise<void> {
  const { language, name, locale } = options;
  const generated = language === "typescript" ? await generateTypeScriptFiles(fs, packageFolder, name) : [];
  await copyFolder(fs, join(packageFolder, "labs", "projects", language), name);
  const chinese = join(name, "README.zh.md");
  if (locale === "zh" && (await fs.stat(chinese)) !== null) await fs.rename(chinese, join(name, "README.md"));
  await fs.remove(chinese);
  // This template names its topology after the project, and a topology's name has no dots.
  const shownName = language === "typescript" ? name.replaceAll(".", "-") : name;
  for (const file of await fs.list(name)) {
    const path = join(name, file);
    if ((await fs.stat(path))?.kind !== "file") continue;
    const text = Buffer.from(await fs.readFile(path)).toString("utf8");
    await fs.writeFile(path, Buffer.from(text.replaceAll(templateName, shownName)));
  }
  for (const [path, text] of generated) {
    await fs.makeDirectory(dirname(join(name, path)));
    await fs.writeFile(join(name, path), Buffer.from(text));
  }
}

/** Returns texts by path. In the template, these files would count for storm-lab's own sources, and npm would not pack `.gitignore`. */
async function generateTypeScriptFiles(fs: FileSystem, packageFolder: string, name: string) {
  const packed = await fs.readFile(join(packageFolder, "dist", "types.json.gz"));
  const types = JSON.parse(gunzipSync(packed).toString("utf8")) as Readonly<Record<string, string>>;
  // storm-lab must never be a dependency: npm would ask its registry for that name, which is not ours.
  const manifest = { name, private: true, type: "module", scripts: { test: "storm-lab run topology.test.ts" } };
  return new Map([
    ["package.json", `${JSON.stringify(manifest, null, 2)}\n`],
    ["tsconfig.json", `${JSON.stringify(tsconfig, null, 2)}\n`],
    [".gitignore", "node_modules/\n"],
    ...Object.entries(types).map(([path, text]) => [join(typesFolder, path), text] as const),
  ]);
}
