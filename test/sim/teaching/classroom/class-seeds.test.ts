import assert from "node:assert/strict";
import { test } from "node:test";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { type Program, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { createClassHandler } from "../../../../src/teaching/classroom/class-handler.ts";
import { ClassStore } from "../../../../src/teaching/classroom/index.ts";
import { messageBytes } from "../../../../src/teaching/classroom/messages.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { createStudentProgram, readSharedProgress } from "./student-program.ts";

const students = 60;
const eventsEach = 15;
const faultsMs = 12_000;
const port = 7800;
const folder = "/class";

const teacher: Program = async (runtime) => {
  const store = (await ClassStore.open(runtime, folder)) ?? (await ClassStore.create(runtime, folder, port));
  await runtime.links.reply(`tcp://0.0.0.0:${port}`, createClassHandler(runtime, store), messageBytes);
  return new Promise<number>(() => {});
};

/**
 * Causes crashes, power failures and partitions on both sides until `faultsMs`. After that there are no more faults.
 */
function injectFaults(world: SimulatedWorld, hosts: readonly string[], startAgain: (host: string) => void): void {
  const random = new SeededRandom(world.seed);
  for (let atMs = 500; atMs < faultsMs; atMs += 150 + random.below(500)) {
    world.at(atMs, () => {
      const host = random.below(4) === 0 ? "teacher" : (hosts[random.below(hosts.length)] as string);
      const running = world.processes.filter((process) => process.host.name === host);
      const kind = random.below(4);
      if (kind === 0) for (const { pid } of running) world.killAtOperation(pid, 1 + random.below(60));
      else if (kind === 1) world.crashHost(host);
      else if (kind === 2) world.partition([host], host === "teacher" ? hosts : ["teacher"]);
      else world.heal();
      startAgain(host);
    });
  }
  world.at(faultsMs, () => world.heal());
}

test("the class board matches the progress of 60 students after crashes and partitions", async (t) => {
  for (const seed of generateSeeds({ smoke: 2 })) {
    t.diagnostic(`seed ${seed}`);
    const world = new SimulatedWorld({ seed, logLevel: "error" });
    const hosts = Array.from({ length: students }, (_, index) => `desk${index + 1}`);
    const student = createStudentProgram({ host: "teacher", port }, eventsEach);
    const finished = new Set<string>();
    const start = (host: string): void => {
      if (host === "teacher") world.start({ host, name: host, program: teacher });
      else
        world.start({
          host,
          name: host,
          args: [host],
          program: async (...given) => {
            const code = await student(...given);
            finished.add(host);
            return code;
          },
        });
    };
    // A dead process is started again a little later.
    const isUp = (host: string): boolean => finished.has(host) || world.processes.some(({ name }) => name === host);
    const restartDeadHosts = (): void => {
      for (const host of ["teacher", ...hosts]) if (!isUp(host)) start(host);
      world.at(world.nowMs + 700, restartDeadHosts);
    };
    restartDeadHosts();
    injectFaults(world, hosts, () => {});
    await world.until(() => finished.size === students, { what: "all students are heard", deadlineMs: 300_000 });
    const { runtime } = world.start({ host: "teacher", name: "board" });
    const store = await world.finish(ClassStore.open(runtime, folder), { what: "the book" });
    assert.equal(store?.students.length, students);
    for (const { name, progress } of store?.students ?? []) {
      const own = world.start({ host: name, name: "reader" }).runtime;
      assert.deepEqual(progress, await world.finish(readSharedProgress(own), { what: "the student's own file" }), name);
    }
  }
});
