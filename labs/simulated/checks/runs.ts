/** Checks that a saved run matches its seed, and inspects its events. */

import { type FolderCheckContext, replayRun, type StepResult, textPrograms } from "storm-lab/lab";
import { createMissingFileEvidence, memoize, readText } from "./replay.ts";

const expectedLeaders = 2;

export async function checkTakeoverFound(context: FolderCheckContext): Promise<StepResult> {
  const where = `${textPrograms.search} leader found.txt`;
  const expected = {
    en: "two nimbus daemons become the leader, one after the other",
    zh: "先后有两个 nimbus 成为 leader",
  };
  const text = await readText(context, "found.txt");
  if (text === null) return createMissingFileEvidence("found.txt", expected, where);
  const again = await memoize("found.txt", text, () => replayRun(text));
  if (again?.isSame !== true) {
    const seen = {
      reason: "not-a-saved-run",
      en: "found.txt does not match the output of `storm-lab simulate --save`",
      zh: "found.txt 不是 storm-lab simulate --save 写出的内容",
    };
    return { met: false, expected, seen, where };
  }
  const leaders = again.events.filter(({ event }) => event === "nimbus-leader").map(({ actor }) => actor);
  const { seed } = again.run;
  const names = leaders.join(", ");
  const seen = {
    reason: "too-few-leaders",
    en: `nimbus leaders with seed ${seed}: ${names}`,
    zh: `种子 ${seed}：${names}`,
  };
  return { met: new Set(leaders).size >= expectedLeaders, expected, seen, where };
}
