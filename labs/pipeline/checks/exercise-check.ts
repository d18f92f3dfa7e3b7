/**
 * Checks the exercise: it sends deliveries, kills the workers in the middle of a write, and sends more. The topic
 * shows how far a trial has come. If two checks repeat a part of it, the right result stays the same.
 */
import {
  type CheckContext,
  describeNotRunning,
  pause,
  refuse,
  reportBehind,
  type StepResult,
  type StepVerdict,
  type UiTopology,
} from "storm-lab/lab";
import {
  compareAfterKill,
  compareBeforeKill,
  type Delivery,
  type Difference,
  formatDelivery,
  generateDeliveryPlan,
} from "./deliveries.ts";
import { readStored, readTopic, sendLines } from "./services.ts";
import { waitForCommit } from "./spout-commit.ts";

const topology = "slowest";
const topic = "deliveries";
/** Enough for a spout that commits twice a second, as in this lab, and less than Jedis's timeout of 2 seconds. */
const inFlightMs = 1500;
/** Redis resumes by itself after this time, if the check is interrupted. */
const pauseMsMax = 15_000;

const report = ({ isBehind, seen }: Difference) => (isBehind ? reportBehind(seen) : refuse(seen));

/** A spout needs its topic at its start, and `submit` creates none in the student's own Kafka. */
export async function createTopic({ cluster }: CheckContext): Promise<void> {
  await (await cluster.openServices()).createTopics([topic]);
}

export async function checkSlowest(context: CheckContext): Promise<StepResult> {
  const expected = {
    en: "Redis has the slowest delivery time for each shop, even after a worker is killed",
    zh: "Redis 里有每家店最慢的一次配送时间，worker 被杀之后也正确",
  };
  return {
    ...(await runTrial(context)),
    expected,
    where: `storm-lab kafka read ${topic}   storm-lab logs ${topology}`,
  };
}

async function runTrial(context: CheckContext): Promise<StepVerdict> {
  const { cluster } = context;
  const running = await cluster.findTopology(topology);
  if (running === null) return refuse(describeNotRunning(topology));
  // The id ends with a counter and the time of the submission, so each submission gets an input of its own.
  const [counter = 0, seconds = 0] = running.id.split("-").slice(-2).map(Number);
  const trial = generateDeliveryPlan(seconds + counter);
  const lines = new Set(await readTopic(cluster, topic));
  const isSent = (deliveries: readonly Delivery[]) => deliveries.every((each) => lines.has(formatDelivery(each)));
  const send = (deliveries: readonly Delivery[]) => sendLines(cluster, topic, deliveries.map(formatDelivery));
  if (!isSent(trial.before)) {
    await send(trial.before);
    return reportBehind({
      en: "new deliveries were sent; the next check will read Redis",
      zh: "已发送新的配送记录，下次检查会读取 Redis",
    });
  }
  const { totals } = await readStored(cluster, String(running.configuration["lab.redis.key"]));
  if (isSent(trial.after)) {
    const difference = compareAfterKill(trial, totals);
    const seen = {
      en: "the values for all shops are correct, even after the worker was killed",
      zh: "每家店的结果都正确，杀掉 worker 之后也是如此",
    };
    return difference === null ? { met: true, seen } : report(difference);
  }
  const difference = compareBeforeKill(trial, totals);
  if (difference !== null) return report(difference);
  // A replay of everything would hide a state that is only in memory.
  await waitForCommit(context, () => hasNoLag(context, running));
  const isSame = (await cluster.findTopology(topology))?.id === running.id;
  if (!isSame || (await killInFlight(context, () => send(trial.inFlight))) === 0)
    return reportBehind({ en: "the topology has no workers to kill yet", zh: "topology 还没有可以杀掉的 worker" });
  await send(trial.after);
  return reportBehind({
    en: "the workers were killed; the next check will read Redis",
    zh: "已杀掉 worker，下次检查会读取 Redis",
  });
}

/** Kills the workers while Redis holds back the writes for what `send` sends. Returns the number of workers. */
async function killInFlight({ cluster, runtime }: CheckContext, send: () => Promise<void>): Promise<number> {
  const services = await cluster.openServices();
  await services.pauseRedisWrites(pauseMsMax);
  try {
    await send();
    await pause(runtime.timers, inFlightMs);
    return await cluster.killWorkers(topology);
  } finally {
    await services.pauseRedisWrites(0);
  }
}

async function hasNoLag({ cluster }: CheckContext, { id }: UiTopology): Promise<boolean> {
  const lags = (await cluster.ui.getPipeline(id)).components.filter(({ lag }) => lag !== undefined);
  return lags.length > 0 && lags.every(({ lag }) => lag === 0);
}
