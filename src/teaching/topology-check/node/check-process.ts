/**
 * The process in which a check runs the user's code: the simulator, or one real worker. The first message selects the
 * role.
 */

import { type StormLabError, toErrorData } from "../../../platform/base/index.ts";
import { Channel, type ParentChannel, type Runtime } from "../../../runtime/index.ts";
import { receiveLocalSubmissions } from "../../../storm/user-code/index.ts";
import { createHangDetector, hangError, toWorkerError, uncaughtError } from "../../../storm/worker/index.ts";
import { runCheck } from "../check.ts";
import { TopicRecorder } from "../kafka/topic-recorder.ts";
import type { CheckWorker, CheckWorkerListener, Simulator, SimulatorListener } from "./messages.ts";
import { OutsideAccessError, SimulatedRunner } from "./simulated-runner.ts";
import type { UserCodeHost } from "./user-code-host.ts";
import { CheckWorkerProcess } from "./worker-process.ts";

/** The default time limit for a blocking call in user code. The topology's conf can override it. */
const hangSecs = 10;
const keepAliveMs = 60_000;

/** Serves the parent's requests. It never resolves, because the parent kills this process. */
export async function runCheckProcess(runtime: Runtime, parent: ParentChannel, host: UserCodeHost): Promise<void> {
  const channel = new Channel<SimulatorListener & CheckWorkerListener, Simulator & CheckWorker>(parent);
  receiveLocalSubmissions();
  const { onProgress, onFailure } = channel.notify;
  const fail = (error: StormLabError): void => onFailure(toErrorData(error));
  let simulator: SimulatedRunner | null = null;
  let worker: CheckWorkerProcess | null = null;
  const readLimit = () => (simulator ?? worker)?.conf["storm-lab.executor.hang.secs"] ?? hangSecs;
  host.watchLoop(createHangDetector(hangSecs, (hang) => (hang.isFatal ? fail(hangError(hang)) : undefined), readLimit));
  // Keep the process alive with a timer. The channel must not do so, because the simulator drains the event loop.
  const keepAlive = () => runtime.timers.every(keepAliveMs, () => {});
  const alive = keepAlive();
  const simulate: Simulator["simulate"] = async (source, options) => {
    const claimErrors: UserCodeHost["claimErrors"] = (claim) =>
      host.claimErrors((thrown) => {
        if (!claim(thrown)) fail(uncaughtError(thrown) ?? toWorkerError(thrown));
        return true;
      });
    const runner = await SimulatedRunner.open(
      runtime,
      source,
      { ...host, claimErrors },
      new TopicRecorder(runtime, options),
    );
    simulator = runner;
    alive.cancel();
    const report = await runCheck(runner, options, { signal: new AbortController().signal, onProgress });
    return { report };
  };
  const getWorker = () => (worker ??= new CheckWorkerProcess(runtime, channel, host));
  const handlers: Simulator & CheckWorker = {
    simulate: (source, options) =>
      simulate(source, options)
        .catch((thrown: unknown) => {
          if (thrown instanceof OutsideAccessError) return { outside: thrown.message };
          throw toWorkerError(thrown);
        })
        .finally(keepAlive),
    describe: (source) => getWorker().describe(source),
    load: (...args) => getWorker().load(...args),
    connect: (addresses) => getWorker().connect(addresses),
    start: () => getWorker().start(),
    obey: (command) => getWorker().obey(command),
    finish: () => getWorker().finish(),
  };
  channel.listen(handlers, (thrown) => fail(toWorkerError(thrown)));
  await new Promise(() => {});
}
