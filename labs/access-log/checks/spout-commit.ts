/** Lets a KafkaSpout commit before its worker is killed. Otherwise the new spout would replay everything. */
import { type CheckContext, waitFor } from "storm-lab/lab";

/** By default, KafkaSpout commits its offsets every 30 seconds. */
const commitSecs = 35;

/** Waits for one commit period. Returns true if `endsEarly`, which is asked every second, has cut the wait short. */
export async function waitForCommit(
  { runtime, onPhase }: CheckContext,
  endsEarly: () => Promise<boolean>,
): Promise<boolean> {
  onPhase?.({
    en: `waiting ${commitSecs} seconds for the spout to commit before killing the workers`,
    zh: `给 spout ${commitSecs} 秒提交 offset，然后杀掉 worker`,
  });
  const wait = { what: "the spout's commit", intervalMs: 1000, timeoutMs: commitSecs * 1000, isExact: true };
  return (await waitFor(runtime, wait, endsEarly)) === true;
}
