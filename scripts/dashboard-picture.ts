/**
 * Takes the pictures of the dashboard for the READMEs. A word count runs on a real cluster, and loses its workers. Chromium then draws the
 * cells of the pseudo-terminal. This takes about four minutes.
 */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { IBufferCell } from "@xterm/headless";
import { createClusterHome } from "../test/e2e/cluster-processes.ts";
import { repositoryRoot } from "../test/kit/index.ts";
import { openDashboard } from "../test/tui/dashboard-terminal.ts";
import type { TestTerminal } from "../test/tui/terminal.ts";
import { TestBrowser } from "../test/web/browser.ts";

const size = { columns: 120, rows: 34 };
/** The curve shows three minutes, and the fault should be in its second half. */
const beforeFaultMs = 110_000;
const afterFaultMs = 60_000;
const palette = ["#14161b", "#f2564d", "#3fc56b", "#e5c04b", "#4d9cf5", "#c678dd", "#38c2d4", "#e6e6e6"];
const ground = palette[0];
const ink = palette[7];
const style = `body { margin: 0 } main { width: max-content; padding: 8px; background: ${ground} } div { display: flex }
i { height: 19px; font: 16.6px/19px "DejaVu Sans Mono", monospace; white-space: pre; text-align: center }`;

function renderCell(cell: IBufferCell): string {
  const colours = [
    cell.isFgDefault() ? ink : (palette[cell.getFgColor()] ?? ink),
    cell.isBgDefault() ? ground : palette[cell.getBgColor()],
  ];
  const [front, back] = cell.isInverse() ? colours.reverse() : colours;
  const text = cell.getChars().replace(/[&<]/, (mark) => `&#${mark.charCodeAt(0)};`);
  const weight = cell.isBold() ? 700 : 400;
  return `<i style="width: ${cell.getWidth() * 10}px; color: ${front}; background: ${back}; font-weight: ${weight}">${text}</i>`;
}

function renderScreen({ cells }: TestTerminal): string {
  return `<style>${style}</style><main>${cells.map((row) => `<div>${row.map(renderCell).join("")}</div>`).join("")}</main>`;
}

async function recordScreens(): Promise<Record<string, string>> {
  await using lab = await createClusterHome();
  await lab.up();
  await lab.run([
    "submit",
    join(repositoryRoot, "labs", "01-five-minutes", "starter", "topology.ts"),
    "--name",
    "word-count",
  ]);
  await using english = openDashboard(lab, [], { size });
  await using chinese = openDashboard(lab, [], { size, env: { STORM_LAB_LANG: "zh" } });
  await english.waitFor(/in all/);
  await sleep(beforeFaultMs);
  await lab.run(["fault", "kill", "worker"]);
  await sleep(afterFaultMs);
  return { dashboard: renderScreen(english), "dashboard-zh": renderScreen(chinese) };
}

const screens = await recordScreens();
await using browser = await TestBrowser.launch();
const page = await browser.open("about:blank");
for (const [name, html] of Object.entries(screens)) {
  await page.setContent(html);
  await page.locator("main").screenshot({ path: join(repositoryRoot, "docs", "screenshots", `${name}.png`) });
}
