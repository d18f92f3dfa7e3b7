/**
 * If one of a lab's ports is in use, adds the same offset to all ports in the lab's texts and files, so that students
 * can follow the text literally.
 */
import { type Runtime, tryListen } from "../../runtime/index.ts";
import type { Lab } from "./lab.ts";

/** The preferred offsets, which keep ports recognizable: 2181 becomes 12181. */
const readable = [0, 10_000, 20_000] as const;
/** The minimum random offset. The resulting ports must also stay below the ephemeral port range. */
const lowest = 10_000;
const choices = 12_000;
const triesMax = 50;

/** Returns the offset for the lab's ports, or 0 if they are free. */
export async function findPortOffset(runtime: Runtime, { ports = [] }: Lab): Promise<number> {
  for (const portOffset of readable) if (await areFree(runtime, ports, portOffset)) return portOffset;
  return findRandomPortOffset(runtime, ports);
}

/** Picks a random offset for `lab verify`, so that concurrent runs do not collide with each other or with a cluster. */
export async function findRandomPortOffset(runtime: Runtime, ports: readonly number[]): Promise<number> {
  if (ports.length === 0) return 0;
  let portOffset = 0;
  for (let attempt = 0; attempt < triesMax; attempt++) {
    portOffset = lowest + runtime.random.below(choices);
    if (await areFree(runtime, ports, portOffset)) break;
  }
  return portOffset;
}

/** Adds the offset to each of the lab's ports that appears in the text as a whole number. */
export function movePorts(text: string, { ports = [] }: Lab, portOffset: number): string {
  if (portOffset === 0 || ports.length === 0) return text;
  return text.replace(/(?<!\d)\d{2,5}(?!\d)/g, (number) =>
    ports.includes(Number(number)) ? String(Number(number) + portOffset) : number,
  );
}

async function areFree(runtime: Runtime, ports: readonly number[], portOffset: number): Promise<boolean> {
  for (const port of ports) {
    if ((await tryListen(runtime, { port: port + portOffset }).catch(() => null)) === null) return false;
  }
  return true;
}
