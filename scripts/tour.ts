/**
 * Records the README's animation in both languages: the wizard starts a real cluster, and a scripted student completes
 * the word-count and DRPC labs in the dashboard. Every frame is a real screen, but the waits and most steps are cut.
 * It needs Chromium and ImageMagick.
 */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createTranslator, type Language, languages } from "../src/platform/i18n/index.ts";
import { dashboardMessages } from "../src/tui/dashboard/index.ts";
import { type ClusterHome, createClusterHome } from "../test/e2e/cluster-processes.ts";
import { doLab, readLab } from "../test/hosts/dashboard-student.ts";
import { createTemporaryDirectory, eventually, findFreeBlock, repositoryRoot, timeouts } from "../test/kit/index.ts";
import { openTerminal } from "../test/tui/dashboard-terminal.ts";
import type { TestTerminal } from "../test/tui/terminal.ts";
import { renderScreen, savePictures } from "./docs/terminal-picture.ts";

interface Frame {
  readonly screen: string;
  readonly shownMs: number;
}

const size = { columns: 110, rows: 32 };
const enter = "\r";
const glanceMs = 1200;
const readingMs = 2500;
/** A screen that has not changed for this long is complete. */
const settledMs = 700;
/** How long a step's check and graph take to catch up. */
const verdictMs = 4000;
/** The steps that appear in the animation, by lab. */
const shownSteps: Readonly<Record<string, readonly string[]>> = {
  "word-count": ["once", "together"],
  drpc: ["client", "once"],
};

async function recordTour(reads: Language): Promise<Frame[]> {
  await using lab = await createClusterHome();
  const args = ["init", "--ports", `${await findFreeBlock()}`];
  await using terminal = openTerminal(lab, args, { size, env: { STORM_LAB_LANG: reads } });
  const frames = await recordWizard(terminal, reads);
  for (const id of Object.keys(shownSteps)) frames.push(...(await recordLab(lab, terminal, reads, id)));
  return frames;
}

/** Accepts every default until the list of labs appears. */
async function recordWizard(terminal: TestTerminal, reads: Language): Promise<Frame[]> {
  const labList = createTranslator(dashboardMessages, reads)("chooseLab");
  const frames: Frame[] = [];
  for (let answered = ""; ; terminal.type(enter)) {
    let seen = { text: "", sinceMs: 0 };
    const findPrompt = () => {
      const { text } = terminal;
      if (text !== seen.text) seen = { text, sinceMs: performance.now() };
      const isPrompt =
        text !== answered && /❯|^\? |\[Y\/n\]/m.test(text) && performance.now() - seen.sinceMs > settledMs;
      return isPrompt || text.includes(labList) ? text : undefined;
    };
    answered = await eventually(findPrompt, timeouts.largeCluster, "the wizard's next question");
    frames.push({ screen: renderScreen(terminal), shownMs: terminal.isAlternate ? glanceMs : readingMs });
    if (answered.includes(labList)) return frames;
  }
}

async function recordLab(lab: ClusterHome, terminal: TestTerminal, reads: Language, id: string): Promise<Frame[]> {
  const { steps } = readLab(id, "typescript", "processes").lab;
  const frames: Frame[] = [];
  const run = (...args: string[]) => lab.run(args);
  // `doLab` calls this twice for each step: when it begins, and when it is done.
  let calls = 0;
  const onScreen = async () => {
    const call = calls++;
    if (!shownSteps[id]?.includes(steps[Math.floor(call / 2)]?.id ?? "")) return;
    await sleep(verdictMs);
    frames.push({ screen: renderScreen(terminal), shownMs: readingMs });
  };
  await doLab(
    { terminal, home: lab.directory.path, target: "processes", language: "typescript", reads, run, onScreen },
    id,
  );
  return frames;
}

async function saveAnimation(frames: readonly Frame[], path: string): Promise<void> {
  await using folder = await createTemporaryDirectory();
  const toPicture = (index: number) => folder.join(`${index}.png`);
  await savePictures(Object.fromEntries(frames.map(({ screen }, index) => [toPicture(index), [screen]])));
  // ImageMagick counts delays in hundredths of a second.
  const inputs = frames.flatMap(({ shownMs }, index) => ["-delay", `${shownMs / 10}`, toPicture(index)]);
  execFileSync("convert", [...inputs, "+dither", "-colors", "16", "-loop", "0", "-layers", "Optimize", path]);
}

for (const reads of languages) {
  const name = reads === "en" ? "tour.gif" : `tour-${reads}.gif`;
  await saveAnimation(await recordTour(reads), join(repositoryRoot, "docs", "screenshots", name));
}
