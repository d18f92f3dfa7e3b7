/**
 * Takes the pictures of the web page and of the dashboard. A word count runs on a real cluster. For the dashboard it
 * loses its workers, and Chromium draws the cells of the pseudo-terminal. This takes about four minutes.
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

async function takePagePictures(url: string): Promise<void> {
  await using browser = await TestBrowser.launch();
  for (const [name, locale] of Object.entries({ topology: "en-US", "topology-zh": "zh-CN" })) {
    const page = await browser.open(url, { locale, reducedMotion: "reduce", viewport: { width: 1280, height: 860 } });
    await page.locator("td a", { hasText: "word-count" }).click();
    await page.locator(".edge.moving").first().waitFor();
    await page.screenshot({ path: toPicturePath(name) });
  }
}

function toPicturePath(name: string): string {
  return join(repositoryRoot, "docs", "screenshots", `${name}.png`);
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
  await takePagePictures((await lab.run(["open", "--print"])).trim());
  await lab.run(["fault", "kill", "worker"]);
  await sleep(afterFaultMs);
  return { dashboard: renderScreen(english), "dashboard-zh": renderScreen(chinese) };
}

const screens = await recordScreens();
await using browser = await TestBrowser.launch();
const page = await browser.open("about:blank");
for (const [name, html] of Object.entries(screens)) {
  await page.setContent(html);
  await page.locator("main").screenshot({ path: toPicturePath(name) });
}
