/**
 * A program that speaks the multilang protocol like Storm's Python adapter, with the mistakes that such programs make.
 */

import {
  type ChildMessage,
  type Handshake,
  heartbeatStream,
  jsonCodec,
  type TupleMessage,
} from "../../../../src/platform/wire/multilang/index.ts";
import type { Pipe, Runtime } from "../../../../src/runtime/index.ts";
import type { Program } from "../../../../src/runtime/simulated/index.ts";

export type Trouble =
  | "none"
  | "reads late"
  | "gathers"
  | "dies"
  | "hangs"
  | "prints"
  | "acks twice"
  | "acks no tick"
  | "says no pid"
  | "emits too little";

/** How long a slow-reading process ignores its input. */
export const lateMs = 2500;

/** Creates a splitter program. `pickTrouble` chooses each process's fault, and the tuple at which it occurs. */
export function splitProgram(pickTrouble: () => readonly [trouble: Trouble, atTuple: number]): Program {
  return (runtime) => new Promise((resolve) => void new Splitter(runtime, ...pickTrouble(), resolve));
}

class Splitter {
  readonly #runtime: Runtime;
  readonly #trouble: Trouble;
  readonly #atTuple: number;
  readonly #end: (code: number) => void;
  readonly #pipe: Pipe;
  readonly #reader = jsonCodec.createReader();
  readonly #writer = jsonCodec.createWriter();
  #tuples = 0;
  #isGreeted = false;
  #hangs = false;
  /** The ids of tuples waiting to be acked in a batch. */
  readonly #gathered: string[] = [];

  constructor(runtime: Runtime, trouble: Trouble, atTuple: number, end: (code: number) => void) {
    this.#runtime = runtime;
    this.#trouble = trouble;
    this.#atTuple = atTuple;
    this.#end = end;
    this.#pipe = runtime.processes.openStdio();
    this.#pipe.handle({ data: (bytes) => this.#read(bytes), close: () => end(0) });
  }

  #read(bytes: Uint8Array): void {
    this.#reader.push(bytes);
    for (let message = this.#reader.next(); message !== undefined; message = this.#reader.next()) this.#take(message);
    if (this.#writer.size > 0) this.#pipe.write(this.#writer.take());
  }

  #take(message: unknown): void {
    if (!this.#isGreeted) this.#shakeHands(message as Handshake);
    else if (!this.#hangs && !Array.isArray(message)) this.#split(message as TupleMessage);
  }

  #shakeHands({ pidDir }: Handshake): void {
    const { pid } = this.#runtime.processes;
    this.#isGreeted = true;
    this.#writer.write(this.#trouble === "says no pid" ? { command: "sync" } : { pid });
    void this.#runtime.fs.writeFile(`${pidDir}/${pid}`, new Uint8Array());
  }

  #split({ id, stream, tuple }: TupleMessage): void {
    if (stream === heartbeatStream) {
      this.#send({ command: "sync" });
      return;
    }
    if (++this.#tuples === this.#atTuple) this.#misbehave(id);
    if (this.#hangs) return;
    for (const word of String(tuple[0]).split(" ")) this.#send({ command: "emit", anchors: [id], tuple: [word] });
    if (this.#trouble === "acks no tick" && stream === "__tick") return;
    this.#gathered.push(id);
    if (this.#trouble === "gathers" && this.#tuples < this.#atTuple) return;
    for (const done of this.#gathered.splice(0)) this.#send({ command: "ack", id: done });
  }

  #misbehave(id: string): void {
    if (this.#trouble === "reads late") {
      this.#pipe.pause();
      this.#runtime.timers.after(lateMs, () => this.#pipe.resume());
    }
    if (this.#trouble === "dies") this.#end(1);
    if (this.#trouble === "hangs") this.#hangs = true;
    if (this.#trouble === "prints") this.#pipe.write(Buffer.from("hello from print\n"));
    if (this.#trouble === "acks twice") this.#send({ command: "ack", id });
    if (this.#trouble === "emits too little") this.#send({ command: "emit", tuple: [] });
  }

  #send(message: ChildMessage): void {
    this.#writer.write(message);
  }
}
