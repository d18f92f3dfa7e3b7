/**
 * Writes the API reference with TypeDoc: one Markdown page for each entry point. docs/design/teaching.md gives the
 * reasons.
 */

import { Application, Converter, type TypeDocOptions } from "typedoc";
import type { PluginOptions } from "typedoc-plugin-markdown";
import { join } from "../src/platform/base/paths.ts";

const root = join(import.meta.dirname, "..");

/** TypeDoc names a module after its path. The keys are those names, and the values are the names of the pages. */
const pageNames: Readonly<Record<string, string>> = { index: "storm-lab", "extensions/trident": "trident" };

/** Replaces the contents of `folder`. Throws if TypeDoc reports an error. */
export async function writeApiReference(folder: string): Promise<void> {
  const options: TypeDocOptions & PluginOptions = {
    entryPoints: [join(root, "src/index.ts"), join(root, "src/extensions/trident/index.ts"), join(root, "src/lab.ts")],
    tsconfig: join(root, "scripts/tsconfig.api.json"),
    plugin: ["typedoc-plugin-markdown"],
    out: folder,
    name: "API reference",
    readme: "none",
    router: "module",
    logLevel: "Warn",
    // `npm run lint` checks the types, and test/tidy/examples.test.ts finds missing comments.
    skipErrorChecking: true,
    validation: { notExported: false },
    disableSources: true,
    excludeExternals: true,
    excludeInternal: true,
    excludeProtected: true,
    hidePageHeader: true,
    hideBreadcrumbs: true,
    useCodeBlocks: true,
    indexFormat: "table",
    parametersFormat: "table",
    interfacePropertiesFormat: "table",
    classPropertiesFormat: "table",
    tableColumnSettings: { hideInherited: true, hideOverrides: true, hideModifiers: true },
  };
  const app = await Application.bootstrapWithPlugins(options);
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    for (const module of project.children ?? []) module.name = pageNames[module.name] ?? module.name;
  });
  const project = await app.convert();
  if (project !== undefined) await app.generateOutputs(project);
  if (project === undefined || app.logger.hasErrors()) throw new Error("TypeDoc could not write the API reference");
}
