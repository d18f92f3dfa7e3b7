/**
 * Message links of the simulated world, modelled on ZeroMQ's PUSH and PULL. Each end has a queue with a high-water
 * mark. A broken connection reconnects automatically, and the frames on it are lost.
 */

import { parseAddress } from "../addresses.ts";
import {
  type Links,
  type Net,
  NetError,
  type PullLink,
  type PushLink,
  type ReplyLink,
  type RequestHandler,
  type RequestLink,
  type Timers,
} from "../runtime.ts";
import type { Kernel } from "./kernel.ts";
import type { SimulatedProcess } from "./process.ts";
import { bindPull } from "./pull-link.ts";
import { SimulatedPushLink } from "./push-link.ts";
import { bindReply, SimulatedRequestLink } from "./request-links.ts";

/** The duration of a system call. */
const systemCallUs = 20;

export class SimulatedLinks implements Links {
  readonly #kernel: Kernel;
  readonly #process: SimulatedProcess;
  readonly #net: Net;
  readonly #timers: Timers;

  constructor(kernel: Kernel, process: SimulatedProcess, net: Net, timers: Timers) {
    this.#kernel = kernel;
    this.#process = process;
    this.#net = net;
    this.#timers = timers;
  }

  pull(address: string, onFrame: (frame: Uint8Array) => void): Promise<PullLink> {
    const process = this.#process;
    return new Promise((resolve, reject) => {
      if (!process.beginCall()) return;
      const parsed = parseAddress(address);
      const { scheduler } = this.#kernel;
      scheduler.at(process.nowUs + systemCallUs, () => {
        if (!process.alive) return;
        const link = bindPull(this.#kernel, process, parsed, onFrame);
        process.dispatch(() => (link instanceof NetError ? reject(link) : resolve(link)));
      });
    });
  }

  push(address: string): PushLink {
    return new SimulatedPushLink(this.#kernel, this.#process, address, parseAddress(address));
  }

  reply(address: string, answer: RequestHandler, maxBytes: number): Promise<ReplyLink> {
    return bindReply(this.#net, address, answer, maxBytes);
  }

  request(address: string, maxBytes: number): RequestLink {
    return new SimulatedRequestLink(this.#net, this.#timers, address, maxBytes);
  }
}
