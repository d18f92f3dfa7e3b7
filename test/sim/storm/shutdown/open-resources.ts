/** Records what a simulated process has open. */
import type { Timer } from "../../../../src/runtime/index.ts";
import type { SimulatedProcess, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";

/**
 * Returns a function that lists the open timers, files, sockets, listeners, links and children.
 * Detached children may live on.
 */
export function trackResources(world: SimulatedWorld, process: SimulatedProcess): () => string[] {
  const open = new Map<object, string>();
  const { timers, fs } = process.runtime;
  for (const kind of ["after", "every"] as const) {
    const start = timers[kind];
    timers[kind] = (ms, callback) => {
      const timer: Timer = start(ms, () => {
        if (kind === "after") open.delete(timer);
        callback();
      });
      open.set(timer, `timer ${kind} ${ms} ms`);
      return {
        cancel: () => {
          open.delete(timer);
          timer.cancel();
        },
      };
    };
  }
  const openFile = fs.open.bind(fs);
  fs.open = async (path, mode) => {
    const file = await openFile(path, mode);
    const close = file.close.bind(file);
    open.set(file, `file ${path}`);
    file.close = () => close().then(() => void open.delete(file));
    return file;
  };
  const hold = process.hold.bind(process);
  const release = process.release.bind(process);
  process.hold = (resource) => {
    if (!("pid" in resource)) open.set(resource, resource.constructor.name);
    hold(resource);
  };
  process.release = (resource) => {
    open.delete(resource);
    release(resource);
  };
  return () => {
    const children = world.processes.filter(({ parent, detached }) => parent === process && !detached);
    return [...open.values(), ...children.map(({ name }) => `child ${name}`)];
  };
}
