/** A fixture with one supervisor and one topology, and helpers that inspect its files, processes and logs. */
import { mock } from "node:test";
import { must } from "../../../../src/platform/base/index.ts";
import { FsError, listFolderIfExists, readTextIfExists } from "../../../../src/runtime/index.ts";
import { SupervisorFixture } from "./supervisor-fixture.ts";

export const topologyId = "wc-1-1";
export const codeFolder = `/storm-local/supervisor/stormdist/${topologyId}`;
export const artifacts = `/logs/workers-artifacts/${topologyId}/6700`;

type NodeOptions = Partial<
  Pick<SupervisorFixture, "conf" | "options" | "topology" | "topologyConf" | "damagesDownloads">
>;

/** The topology is assigned to port 6700, and has no worker yet. */
export async function startNode(options: NodeOptions = {}) {
  const fixture = Object.assign(new SupervisorFixture(1), options);
  const { world, state } = fixture;
  const finish = <T>(promise: Promise<T>) => fixture.finish(promise, "the test's call");
  const { runtime } = world.start({ host: "s1", name: "user" });
  const { fs } = runtime;
  await fixture.zk.waitUntilHealthy();
  fixture.startSupervisor("s1");
  const spawn = mock.method(fixture.getSupervisor("s1").runtime.processes, "spawn");
  await world.run({ forMs: 500 });
  await finish(fixture.rememberSupervisors());
  const assign = (id: string) => finish(fixture.assign(id, [{ host: "s1", port: 6700, executors: [[1, 1]] }]));
  await assign(topologyId);
  const list = (folder: string) => finish(listFolderIfExists(fs, folder));
  return {
    fixture,
    world,
    runtime,
    finish,
    assign,
    list,
    run: (forMs: number) => world.run({ forMs }),
    read: (path: string) => finish(fs.realPath(path).then((real) => readTextIfExists(fs, real ?? path))),
    async write(path: string, text: string) {
      await finish(fs.makeDirectory(path.slice(0, path.lastIndexOf("/"))));
      await finish(fs.writeFile(path, Buffer.from(text)));
    },
    /** Returns the processes that the supervisor has spawned before its first restart. */
    listSpawns: () => spawn.mock.calls.map((call) => call.arguments[0]),
    countLogs: (pattern: RegExp) => fixture.logs.filter((line) => pattern.test(line)).length,
    listErrors: async (component = "__system") =>
      (await finish(state.listErrors(topologyId, component))).map(({ error }) => error),
    readInfo: async () => must([...(await finish(state.getSupervisorInfos())).values()][0], "a registered supervisor"),
    async waitForWorker() {
      await world.until(() => fixture.listWorkers().length > 0, { what: "a worker" });
      await world.run({ forMs: 2000 });
      const [id] = await list("/storm-local/workers");
      return { worker: must(fixture.listWorkers()[0], "a worker").process, home: `/storm-local/workers/${id}` };
    },
    /** Makes the sync of a folder fail that follows the supervisor's next rename of an updated file. */
    failNextSync() {
      const { fs: own } = fixture.getSupervisor("s1").runtime;
      // The first sync belongs to the generation, which is stored before the rename.
      mock
        .method(own, "syncDirectory")
        .mock.mockImplementationOnce((path) => Promise.reject(new FsError("EMFILE", path, "too many open files")), 1);
    },
    /** Runs until the supervisor has renamed a file to such a path, and lets that call hang for a `restart`. */
    async stopAfterRename(target: RegExp) {
      const { fs: own } = fixture.getSupervisor("s1").runtime;
      const rename = own.rename.bind(own);
      let isRenamed = false;
      mock.method(own, "rename", async (from: string, to: string) => {
        await rename(from, to);
        isRenamed ||= target.test(to);
        if (target.test(to)) await new Promise(() => {});
      });
      await world.until(() => isRenamed, { what: "the rename" });
    },
    restart(conf = fixture.conf) {
      world.kill(fixture.getSupervisor("s1").pid);
      fixture.conf = conf;
      fixture.startSupervisor("s1");
    },
  };
}
