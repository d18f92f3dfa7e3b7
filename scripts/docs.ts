/** `npm run docs` writes the pages of docs/ that are made from the sources, and NOTICE. */

import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildGrafanaDashboards } from "../provision/index.ts";
import { commandTable, globalOptionSpecs } from "../src/cli/index.ts";
import { languages } from "../src/platform/i18n/index.ts";
import { knownKeys } from "../src/storm/conf/index.ts";
import { features } from "../src/storm/user-code/index.ts";
import { differenceGroups } from "../test/differential/differences/index.ts";
import { modules } from "../test/tidy/modules.ts";
import { renderBookPages } from "./docs/book-pages.ts";
import { renderCommandsPage } from "./docs/commands-page.ts";
import { fillCoursePlan } from "./docs/course-plan.ts";
import { renderDashboardKeys, renderDashboardPage } from "./docs/dashboard-page.ts";
import { renderDifferencesPage } from "./docs/differences-page.ts";
import { renderFeatureTable } from "./docs/engines-page.ts";
import { readExplanations } from "./docs/error-definitions.ts";
import { renderErrorCodeType, renderErrorsPage, renderExplanationsJson } from "./docs/errors-page.ts";
import { renderBookFigures } from "./docs/figures/index.ts";
import { renderModulesTable } from "./docs/modules-table.ts";
import { renderNotice } from "./docs/notice.ts";
import { renderKeyTables, renderStormYamlPage } from "./docs/storm-yaml-page.ts";
import { replaceGeneratedPart } from "./docs/translations.ts";

const docs = join(dirname(fileURLToPath(import.meta.url)), "..", "docs");
const explanations = readExplanations(join(docs, ".."));
writeFileSync(join(docs, "..", "src", "cli", "error-explanations.json"), renderExplanationsJson(explanations));
writeFileSync(join(docs, "..", "src", "platform", "base", "error-code.ts"), renderErrorCodeType(explanations));
writeFileSync(join(docs, "..", "NOTICE"), renderNotice());
writeFileSync(join(docs, "dashboard.md"), renderDashboardPage());
writeFileSync(join(docs, "storm-yaml.md"), renderStormYamlPage(knownKeys));
const generatedParts = {
  "design/modules.md": renderModulesTable(modules),
  "dashboard.zh.md": renderDashboardKeys("zh"),
  "engines.md": renderFeatureTable(features, "en"),
  "engines.zh.md": renderFeatureTable(features, "zh"),
  "storm-yaml.zh.md": renderKeyTables(knownKeys, "zh"),
};
for (const [name, part] of Object.entries(generatedParts))
  writeFileSync(join(docs, name), replaceGeneratedPart(readFileSync(join(docs, name), "utf8"), part));
for (const [name, text] of Object.entries(buildGrafanaDashboards())) writeFileSync(join(docs, "grafana", name), text);
for (const language of languages) {
  const ending = language === "en" ? "md" : `${language}.md`;
  const plan = join(docs, `course-plan.${ending}`);
  writeFileSync(plan, fillCoursePlan(readFileSync(plan, "utf8"), language));
  writeFileSync(join(docs, `errors.${ending}`), renderErrorsPage(explanations, language));
  writeFileSync(join(docs, `differences.${ending}`), renderDifferencesPage(differenceGroups, language));
  writeFileSync(join(docs, `commands.${ending}`), renderCommandsPage(commandTable, globalOptionSpecs, language));
}
for (const [path, text] of [...renderBookPages(), ...(await renderBookFigures())])
  writeFileSync(join(docs, "..", path), text);
