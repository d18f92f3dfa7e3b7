/** Tests the comparison with Apache Storm when a measured worker ends. The workers are real processes. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  assertWorkersAlive,
  repeatIfWorkerEnds,
  signalProcesses,
  WorkerEndedError,
} from "../../../bench/peer/worker-processes.ts";
import { posixOnly, startProcess } from "../../kit/index.ts";

describe("a measured worker that has exited", () => {
  it("is named with its role, pid and topology, and signals to it do not throw", {
    skip: posixOnly("SIGSTOP"),
  }, async () => {
    await using child = startProcess("sleep", ["600"]);
    const workers = [{ role: "worker", pid: child.pid }];
    signalProcesses(workers, "SIGSTOP");
    assertWorkersAlive(workers, "words on storm-lab");
    await child.kill();
    signalProcesses(workers, "SIGCONT");
    assert.throws(() => assertWorkersAlive(workers, "words on storm-lab"), {
      message: `the worker with pid ${child.pid} of words on storm-lab has ended`,
    });
  });

  it("causes a retry of its case, with three attempts at most", async () => {
    const printed: string[] = [];
    const measureAfter = (failures: number) => async () => {
      if (failures-- > 0) throw new WorkerEndedError("it has ended");
      return 7;
    };
    assert.equal(await repeatIfWorkerEnds("words", measureAfter(2), (line) => printed.push(line)), 7);
    assert.deepEqual(printed, ["words, attempt 1 of 3: it has ended", "words, attempt 2 of 3: it has ended"]);
    assert.equal(await repeatIfWorkerEnds("words", measureAfter(3), () => {}), undefined);
  });

  it("is the only error after which a case is retried", async () => {
    const measure = () => Promise.reject(new Error("no Java"));
    await assert.rejects(repeatIfWorkerEnds("words", measure, assert.fail), /no Java/);
  });
});
