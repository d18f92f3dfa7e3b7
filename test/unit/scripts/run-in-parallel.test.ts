/** Tests how many jobs the test runner starts at once, and what it does when the time is up. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { describe, it } from "node:test";
import type { Job } from "../../../scripts/test/jobs.ts";
import { runInParallel } from "../../../scripts/test/run-in-parallel.ts";
import { timeouts } from "../../kit/index.ts";

const createJob = (name: string, cores = 1, seconds = 0): Job => ({ name, files: [name], cores, seconds });

describe("parallel jobs", () => {
  it("start in order, as long as enough cores are free", async () => {
    const jobs = [createJob("a"), createJob("b", 0.5), createJob("c", 0.5), createJob("d")];
    const events: string[] = [];
    const run = async ({ name }: Job) => {
      events.push(`+${name}`);
      await new Promise(setImmediate);
      events.push(`-${name}`);
    };
    await runInParallel(jobs, run, { cores: 2 });
    assert.equal(events.join(" "), "+a +b +c -a +d -b -c -d");
  });

  it("are left out if they are optional and would not end in time", async () => {
    const optional = [createJob("long", 1, 1e6), createJob("short")];
    const started: string[] = [];
    const options = { cores: 1, optional, withinMs: timeouts.response };
    await runInParallel(
      [createJob("required", 1, 1e6), ...optional],
      async ({ name }) => void started.push(name),
      options,
    );
    assert.deepEqual(started, ["required", "short"]);
  });

  it("are stopped at the deadline only if they are optional", async (context) => {
    context.mock.timers.enable({ apis: ["setTimeout"] });
    const slow = createJob("slower than expected");
    const stopped: string[] = [];
    const run = async ({ name }: Job, signal?: AbortSignal) => {
      if (signal === undefined) return;
      await once(signal, "abort");
      stopped.push(name);
    };
    const ended = runInParallel([createJob("required"), slow], run, {
      cores: 2,
      optional: [slow],
      withinMs: timeouts.response,
    });
    context.mock.timers.tick(timeouts.response);
    await ended;
    assert.deepEqual(stopped, [slow.name]);
  });
});
