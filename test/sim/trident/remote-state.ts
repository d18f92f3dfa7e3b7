/**
 * Simulates network access to Trident's transactional state. A process that dies during a call cannot know whether the
 * call took effect.
 */
import { pause, type Runtime, type SeededRandom } from "../../../src/runtime/index.ts";
import { MemoryTransactionalState, type TransactionalState } from "../../../src/storm/topology/index.ts";

const wayMsMax = 5;

/** Makes one state for all workers. Each worker reaches it through its own runtime. */
export function createRemoteState(random: SeededRandom): (runtime: Runtime) => TransactionalState {
  const memory = new MemoryTransactionalState();
  return (runtime) => {
    const callRemotely = async <T>(call: () => Promise<T>): Promise<T> => {
      await pause(runtime.timers, random.below(wayMsMax));
      const answer = await call();
      await pause(runtime.timers, random.below(wayMsMax));
      return answer;
    };
    return {
      get: (path) => callRemotely(() => memory.get(path)),
      set: (path, text) => callRemotely(() => memory.set(path, text)),
      replace: (path, before, after) => callRemotely(() => memory.replace(path, before, after)),
      remove: (path) => callRemotely(() => memory.remove(path)),
      list: (path) => callRemotely(() => memory.list(path)),
    };
  };
}
