/**
 * Records the responses to all clients of a simulated ensemble, and finds contradictions. Clients and servers share
 * this object, which lives outside the simulation.
 */

export class History {
  readonly violations: string[] = [];
  readonly counts = { writes: 0, reads: 0, lost: 0, refused: 0, sessions: 0, expired: 0, events: 0 };
  /** The highest zxid of an acknowledged write. */
  ackedZxid = 0;
  /** Ids of acknowledged appends, by list. */
  readonly appended = new Map<string, string[]>();
  /** Acknowledged sequential names with their zxids. */
  readonly sequential: { readonly path: string; readonly zxid: number }[] = [];
  /** Values of writes that were certainly refused. They may never appear. */
  readonly refusedValues = new Set<string>();
  readonly #valueAt = new Map<string, string>();

  recordViolation(text: string): void {
    if (this.violations.length < 20) this.violations.push(text);
  }

  /** Called when a write is acknowledged. `floorZxid` was the highest acknowledged zxid when it was sent. */
  recordAck(what: string, zxid: number, floorZxid: number): void {
    this.counts.writes++;
    if (zxid <= floorZxid) {
      this.recordViolation(
        `${what} got zxid ${toHex(zxid)}, though ${toHex(floorZxid)} had been acknowledged before it began`,
      );
    }
    if (zxid > this.ackedZxid) this.ackedZxid = zxid;
  }

  /** Checks that all reads and writes of one version of a node have the same value. */
  recordValue(path: string, version: number, mzxid: number, value: string): void {
    for (const key of [`${path} version ${version}`, `${path} mzxid ${toHex(mzxid)}`]) {
      const before = this.#valueAt.get(key);
      if (before === undefined) this.#valueAt.set(key, value);
      else if (before !== value) this.recordViolation(`${key} was "${getTail(before)}" and is "${getTail(value)}"`);
    }
  }
}

export function toHex(zxid: number): string {
  return `0x${zxid.toString(16)}`;
}

function getTail(value: string): string {
  return value.length > 60 ? `…${value.slice(-60)}` : value;
}
