/** Checks which server leads after the elections that the student has stepped through. */
import type { FolderCheckContext, StepResult } from "storm-lab/lab";
import { createMissingFileEvidence, walkIn } from "./replay.ts";

const all = 3;
const majority = 2;

export function checkElected(context: FolderCheckContext): Promise<StepResult> {
  return checkLeader(context, "election.steps", all, null);
}

export function checkUpset(context: FolderCheckContext): Promise<StepResult> {
  return checkLeader(context, "upset.steps", majority, "zk1");
}

/** Checks that the given number of servers serve clients, and that one leads (`leader`, if given). */
async function checkLeader(
  context: FolderCheckContext,
  file: string,
  serverCount: number,
  leader: string | null,
): Promise<StepResult> {
  const where = `storm-lab simulate --step election --steps ${file}`;
  const expected = {
    en: `${leader ?? "one server"} is LEADING, and ${serverCount} servers are serving clients`,
    zh: `${leader === null ? "有一个服务器" : `${leader} `}处于 LEADING，${serverCount} 个服务器在服务客户端`,
  };
  const walked = await walkIn(context, file, "election");
  if (walked?.scene.name !== "election") return createMissingFileEvidence(file, expected, where);
  const { servers } = walked.scene.view;
  const serving = servers.filter(({ isServing }) => isServing);
  const leading = serving.find(({ status }) => status?.state === "LEADING");
  const describeStates = (down: string) =>
    servers.map(({ name, status }) => `${name}: ${status?.state ?? down}`).join(", ");
  const met = leading !== undefined && serving.length >= serverCount && (leader === null || leading.name === leader);
  return {
    met,
    expected,
    seen: {
      reason: serving.length < serverCount ? "too-few-serving" : "wrong-leader",
      en: `${describeStates("down")}; servers serving clients: ${serving.length}`,
      zh: `${describeStates("已停止")}；${serving.length} 个在服务客户端`,
    },
    where,
    ...(met ? { actual: leading.name.slice(2) } : {}),
  };
}
