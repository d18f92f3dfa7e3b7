/**
 * Gives each student separate ports for a lab. The same offset is added to all ports in the lab's texts and files, so
 * that students can follow the text literally.
 */
import {
  claimPorts,
  findTakenPort,
  type ProvisionContext,
  readReservedOffsets,
  releaseOffset,
  reserveOffset,
} from "../../../provision/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { Lab } from "./lab.ts";

/**
 * The offsets 100, 110 … 990. They keep the built-in labs' ports apart from each other and from the classic ports, and
 * below the clusters' blocks, which start at 10000.
 */
const studentOffsets = Array.from({ length: 90 }, (_, index) => 100 + 10 * index);
/** The minimum random offset. The resulting ports must also stay below the ephemeral port range. */
const lowest = 10_000;
const choices = 12_000;
const triesMax = 50;

/** Reserves and returns the offset for the lab's ports: 0 if they are free and no other student has reserved them. */
export async function reservePortOffset(
  context: Pick<ProvisionContext, "runtime" | "home">,
  { ports = [] }: Lab,
): Promise<number> {
  if (ports.length === 0) return 0;
  const { runtime } = context;
  const { own, others } = await readReservedOffsets(context);
  // Start at a random offset, so that students who begin at the same moment rarely compete for one.
  const start = runtime.random.below(studentOffsets.length);
  for (const offset of new Set([0, ...own, ...studentOffsets.slice(start), ...studentOffsets])) {
    if (others.includes(offset) || !(await reserveOffset(context, offset))) continue;
    // A cluster that is just starting on the classic ports may not listen on them yet.
    await using claim = offset === 0 ? await claimPorts(runtime, "classic") : undefined;
    if (claim !== null && (await areFree(runtime, ports, offset))) return offset;
    if (!own.includes(offset)) await releaseOffset(context, offset);
  }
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
  const moved = ports.map((port) => port + portOffset);
  return (await findTakenPort(runtime, moved)) === null;
}
