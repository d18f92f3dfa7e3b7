/**
 * Takes screenshots of the web page and of the dashboard. A word count runs on a real cluster. For the dashboard it
 * loses its workers, and Chromium draws the cells of the pseudo-terminal. This takes about four minutes.
 */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createClusterHome } from "../test/e2e/cluster-processes.ts";
import { repositoryRoot } from "../test/kit/index.ts";
import { openDashboard } from "../test/tui/dashboard-terminal.ts";
import { TestBrowser } from "../test/web/browser.ts";
import { renderScreen, savePictures } from "./docs/terminal-picture.ts";

const size = { columns: 120, rows: 34 };
/** The curve shows three minutes, and the fault should be in its second half. */
const beforeFaultMs = 110_000;
const afterFaultMs = 60_000;

async function takePagePictures(url: string): Promise<void> {
  await using browser = await TestBrowser.launch();
  for (const [name, locale] of Object.entries({ topology: "en-US", "topology-zh": "zh-CN" })) {
    const page = await browser.open(url, { locale, reducedMotion: "reduce", viewport: { width: 1366, height: 768 } });
    await page.locator("td a", { hasText: "word-count" }).click();
    await page.locator(".edge.moving").first().waitFor();
    await page.screenshot({ path: toPicturePath(name) });
  }
}

function toPicturePath(name: string): string {
  return join(repositoryRoot, "docs", "screenshots", `${name}.png`);
}

async function recordScreens(): Promise<Record<string, string[]>> {
  await using lab = await createClusterHome();
  await lab.up();
  await lab.run([
    "submit",
    join(repositoryRoot, "labs", "five-minutes", "starter", "topology.ts"),
    "--name",
    "word-count",
  ]);
  await using english = openDashboard(lab, [], { size });
  await using chinese = openDashboard(lab, [], { size, env: { STORM_LAB_LANG: "zh" } });
  await english.waitFor(/\d total, /);
  await sleep(beforeFaultMs);
  await takePagePictures((await lab.run(["open", "--print"])).trim());
  await lab.run(["fault", "kill", "worker"]);
  await sleep(afterFaultMs);
  return {
    [toPicturePath("dashboard")]: [renderScreen(english)],
    [toPicturePath("dashboard-zh")]: [renderScreen(chinese)],
  };
}

await savePictures(await recordScreens());
