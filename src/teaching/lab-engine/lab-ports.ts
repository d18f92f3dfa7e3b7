/**
 * A lab's texts and files name ports. When one of them is taken on this machine, all of them move by the same number
 * wherever they are written, so students can follow the text literally.
 */
import { type Runtime, tryListen } from "../../runtime/index.ts";
import type { Lab } from "./lab.ts";

/** These steps are easy to read: 2181 becomes 12181. */
const readable = [0, 10_000, 20_000] as const;
/** Otherwise any number from here may be used, below the ports that systems give to outgoing connections. */
const lowest = 10_000;
const choices = 12_000;
const triesMax = 50;

/** Returns how far the ports move; 0: they are free. */
export async function findPortOffset(runtime: Runtime, { ports = [] }: Lab): Promise<number> {
  for (const move of readable) if (await areFree(runtime, ports, move)) return move;
  return findRandomPortOffset(runtime, ports);
}

/** For proofs. Several may run at once, and none may take the port of a student or a cluster. */
export async function findRandomPortOffset(runtime: Runtime, ports: readonly number[]): Promise<number> {
  if (ports.length === 0) return 0;
  let move = 0;
  for (let attempt = 0; attempt < triesMax; attempt++) {
    move = lowest + runtime.random.below(choices);
    if (await areFree(runtime, ports, move)) break;
  }
  return move;
}

/** Moves each port in the text that stands as a number by itself. This function is pure. */
export function movePorts(text: string, { ports = [] }: Lab, move: number): string {
  if (move === 0 || ports.length === 0) return text;
  return text.replace(/(?<!\d)\d{2,5}(?!\d)/g, (number) =>
    ports.includes(Number(number)) ? String(Number(number) + move) : number,
  );
}

async function areFree(runtime: Runtime, ports: readonly number[], move: number): Promise<boolean> {
  for (const port of ports) {
    if ((await tryListen(runtime, { port: port + move }).catch(() => null)) === null) return false;
  }
  return true;
}
