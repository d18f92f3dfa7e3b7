/** `npm run docs` writes the pages of docs/ that are made from the sources. */
import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { grafanaDashboards } from "../provision/index.ts";
import { commandTable, errorCodesIn, globalOptionSpecs } from "../src/cli/index.ts";
import { features } from "../src/code/index.ts";
import { knownKeys } from "../src/conf/index.ts";
import { languages } from "../src/language/index.ts";
import { writeApiReference } from "./api-reference.ts";
import { commandsPage } from "./commands-page.ts";
import { dashboardPage } from "./dashboard-page.ts";
import { enginesPage } from "./engines-page.ts";
import { errorsPage } from "./errors-page.ts";
import { stormYamlPage } from "./storm-yaml-page.ts";

const docs = join(dirname(fileURLToPath(import.meta.url)), "..", "docs");
writeFileSync(join(docs, "dashboard.md"), dashboardPage());
writeFileSync(join(docs, "engines.md"), enginesPage(features));
writeFileSync(join(docs, "storm-yaml.md"), stormYamlPage(knownKeys));
for (const [name, text] of Object.entries(grafanaDashboards())) writeFileSync(join(docs, "grafana", name), text);
for (const language of languages) {
  const ending = language === "en" ? "md" : `${language}.md`;
  writeFileSync(join(docs, `errors.${ending}`), errorsPage(errorCodesIn(language), language));
  writeFileSync(join(docs, `commands.${ending}`), commandsPage(commandTable, globalOptionSpecs, language));
}
await writeApiReference(join(docs, "api"));
