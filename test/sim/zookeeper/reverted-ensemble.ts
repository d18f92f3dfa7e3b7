/** Reverts two of three servers to an earlier copy of their disks, so that they use the same zxids a second time. */
import { listFiles } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { writeFolder } from "../../../src/teaching/homework/index.ts";
import { openZooKeeper } from "../../../src/zookeeper/index.ts";
import { type Member, SimulatedEnsemble } from "./ensemble.ts";

/** Returns the ensemble after its third server has joined the two reverted ones. */
export async function revertTwo(thirdWrites: number, revertedWrites: number, settings: readonly string[]) {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const ensemble = new SimulatedEnsemble({ world, size: 3, tickMs: 500, settings });
  const { members } = ensemble;
  const reverted = members.slice(0, 2);
  const finish = <T>(work: Promise<T>) => world.finish(work, { what: "a step", deadlineMs: 60_000 });
  const start = (some: readonly Member[], count = some.length) => {
    for (const member of some) ensemble.start(member);
    return world.until(() => ensemble.serving.length === count, { what: "the servers serve", deadlineMs: 60_000 });
  };
  const stopAll = () => members.map((member) => ensemble.kill(member));
  const write = async (prefix: string, count: number) => {
    const client = openZooKeeper(world.start({ host: "user" }).runtime, {
      servers: "zk1:2181",
      sessionTimeoutMs: 5000,
    });
    for (let index = 0; index < count; index++) await finish(client.create(`/${prefix}${index}`, null));
    await finish(client.close());
    await world.run({ forMs: 1000 });
  };
  const takeSnapshot = async ({ host }: Member) => {
    const { fs } = world.start({ host }).runtime;
    const files = new Map<string, Uint8Array>();
    for (const folder of ["data", "log"])
      for (const path of await listFiles(fs, `/${folder}`))
        files.set(`${folder}/${path}`, await fs.readFile(`/${folder}/${path}`));
    return async () => {
      await Promise.all([fs.remove("/data"), fs.remove("/log")]);
      await writeFolder(fs, files, "/");
    };
  };

  await start(members);
  await write("first", 1);
  stopAll();
  const reverts = await finish(Promise.all(reverted.map(takeSnapshot)));
  await start(members);
  await write("lost", thirdWrites);
  stopAll();
  await finish(Promise.all(reverts.map((revert) => revert())));
  await start(reverted);
  await write("kept", revertedWrites);
  await start(members.slice(2), 3);
  return { world, members, start, stopAll, write, finish };
}
