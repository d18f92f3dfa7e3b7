/** A fake Storm worker that starts a component's process in a simulated world and exchanges messages with it. */

import {
  type ChildMessage,
  type Codec,
  type Handshake,
  jsonCodec,
} from "../../../../../src/platform/wire/multilang/index.ts";
import type { Child, Runtime } from "../../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../../src/runtime/simulated/index.ts";
import { ComponentProcess, type ErrorFormatter, Parent } from "../../../../../src/storm/multilang/child/index.ts";
import type { AnyComponent } from "../../../../../src/storm/topology/index.ts";
import { componentError, reportedError } from "../../../../../src/storm/worker/index.ts";

/** The handshake that Apache Storm 2.8 sends to the bolt `split` of a word count. */
export const splitHandshake: Handshake = {
  conf: { "topology.name": "wc", "storm.id": "wc-1-1797838941", "topology.stats.sample.rate": 0.05 },
  pidDir: "/pids",
  context: {
    taskid: 8,
    componentid: "split",
    "task->component": { 1: "__acker", 2: "count", 3: "count", 4: "longest", 5: "longest", 6: "sentences", 8: "split" },
    streams: ["default", "longest"],
    "stream->outputfields": { default: ["word"], longest: ["word"] },
    "stream->target->grouping": {
      default: { count: { type: "FIELDS", fields: ["word"] } },
      longest: { longest: { type: "DIRECT" } },
    },
    "source->stream->grouping": { sentences: { default: { type: "SHUFFLE" } } },
    "source->stream->fields": { sentences: { default: ["sentence"], told: ["what", "id"] } },
  },
};

export function withConf(conf: Readonly<Record<string, unknown>>): Handshake {
  return { ...splitHandshake, conf: { ...splitHandshake.conf, ...conf } };
}

export const withoutAckers: Handshake = {
  ...withConf({ "topology.acker.executors": 0 }),
  context: {
    ...splitHandshake.context,
    "task->component": { ...splitHandshake.context["task->component"], 1: "count" },
  },
};

/** Makes a tuple for `split`. */
export function createSentence(id: string, ...tuple: readonly unknown[]) {
  return { id, comp: "sentences", stream: "default", task: 6, tuple };
}

const errorMessages: ErrorFormatter = {
  toFatalError: componentError,
  toReportedError: reportedError,
  format: ({ message }) => message,
};

export class FakeWorker {
  /** The messages without the first one, which is the pid. */
  readonly received: ChildMessage[] = [];
  /** The number of writes in which the messages arrived. */
  writes = 0;
  hasEnded = false;
  component: ComponentProcess | null = null;
  readonly #world: SimulatedWorld;
  readonly #codec: Codec;
  readonly #writer;
  #child: Child | null = null;

  private constructor(world: SimulatedWorld, codec: Codec) {
    this.#world = world;
    this.#codec = codec;
    this.#writer = codec.createWriter();
  }

  static async start(
    make: () => AnyComponent,
    handshake: Handshake = splitHandshake,
    codec: Codec = jsonCodec,
  ): Promise<FakeWorker> {
    const world = new SimulatedWorld({ seed: 1 });
    const runtime = world.start({ host: "a" }).runtime;
    const side = new FakeWorker(world, codec);
    world.registerProgram("storm-lab", (own) =>
      runComponent(own, make, (component) => {
        side.component = component;
      }),
    );
    const child = await world.finish(side.#spawnChild(runtime, handshake), { what: "the child" });
    side.#child = child;
    return side;
  }

  /** Sends all messages in one write. */
  send(...messages: readonly unknown[]): void {
    for (const message of messages) this.#writer.write(message);
    this.#child?.pipe?.write(this.#writer.take());
  }

  async waitUntil(condition: () => boolean, what: string): Promise<void> {
    await this.#world.until(condition, { what: `${what}; it said ${JSON.stringify(this.received)}` });
  }

  /** Waits until the child has sent `count` messages, and returns them. */
  async waitForMessages(count: number): Promise<readonly ChildMessage[]> {
    await this.waitUntil(() => this.received.length >= count, `${count} messages`);
    return this.received;
  }

  /** Returns the messages that come within this much virtual time. */
  async listen(ms: number): Promise<readonly ChildMessage[]> {
    const count = this.received.length;
    const endMs = this.#world.nowMs + ms;
    await this.waitUntil(() => this.#world.nowMs >= endMs, `${ms} ms`);
    return this.received.slice(count);
  }

  /** Closes the standard input, and returns the exit code. */
  async end(): Promise<number | null> {
    this.#child?.pipe?.end();
    return this.exitCode();
  }

  async exitCode(): Promise<number | null> {
    const { code } = await this.#world.finish((this.#child as Child).exited, { what: "the child's end" });
    return code;
  }

  async #spawnChild(runtime: Runtime, handshake: Handshake): Promise<Child> {
    await runtime.fs.makeDirectory(handshake.pidDir);
    const child = await runtime.processes.spawn({ program: "storm-lab", args: [], output: "talk" });
    const reader = this.#codec.createReader();
    const met = Promise.withResolvers<void>();
    child.pipe?.handle({
      data: (bytes) => {
        this.writes++;
        reader.push(bytes);
        for (let message = reader.next(); message !== undefined; message = reader.next()) {
          if ("pid" in (message as object)) met.resolve();
          else this.received.push(message as ChildMessage);
        }
      },
      close: () => {
        this.hasEnded = true;
      },
    });
    this.#writer.write(handshake);
    child.pipe?.write(this.#writer.take());
    await met.promise;
    this.writes = 0;
    return child;
  }
}

export async function runComponent(
  runtime: Runtime,
  make: () => AnyComponent,
  onStart: (component: ComponentProcess) => void = () => {},
): Promise<number> {
  const parent = new Parent(runtime);
  const handshake = await parent.readHandshake();
  if (handshake === null) return 98;
  await parent.sendPid(handshake);
  const directories = { codeDirectory: "/code", resourcesDirectory: "/code/resources" };
  const component = new ComponentProcess({
    runtime,
    parent,
    handshake,
    component: make(),
    directories,
    errors: errorMessages,
  });
  onStart(component);
  const error = await component.run(parent.ended);
  return error === null ? 0 : 11;
}
