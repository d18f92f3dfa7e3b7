/** Wraps a process's network to inject partitions and delays between nodes, even on a single machine. */
import { pause } from "../pause.ts";
import { type Links, type Net, NetError, type PushLink, type RequestLink, type Timers } from "../runtime.ts";
import { GatedPushLink } from "./gated-link.ts";
import { GatedSocket } from "./gated-socket.ts";
import type { Gate, Gates } from "./gates.ts";

export function createFaultyNet(net: Net, gates: Gates, timers: Timers, nowMs: () => number): Net {
  return {
    listen: (options, onConnection) => net.listen(options, onConnection),
    watchRoute: net.watchRoute,
    findListenerAccount: net.findListenerAccount,
    connect: async (options) => {
      const gate = gates.to(options.host, options.port);
      const startMs = nowMs();
      await waitUntilOpen(gate, timers, options.timeoutMs, `${options.host}:${options.port}`);
      const timeoutMs = Math.max(1, options.timeoutMs - (nowMs() - startMs));
      return new GatedSocket(await net.connect({ ...options, timeoutMs }), gate, timers, nowMs);
    },
  };
}

export function createFaultyLinks(links: Links, gates: Gates, timers: Timers, nowMs: () => number): Links {
  return {
    pull: (address, onFrame) => links.pull(address, onFrame),
    push: (address): PushLink => {
      const [, host = "", port = ""] = /^tcp:\/\/(.+):(\d+)$/.exec(address) ?? [];
      const link = links.push(address);
      return host === "" ? link : new GatedPushLink(link, gates.to(host, Number(port)), timers, nowMs);
    },
    reply: (address, answer, maxBytes) => links.reply(address, answer, maxBytes),
    request: (address, maxBytes): RequestLink => {
      const [, host = "", port = ""] = /^tcp:\/\/(.+):(\d+)$/.exec(address) ?? [];
      return createGatedRequestLink(links.request(address, maxBytes), gates.to(host, Number(port)), timers, nowMs);
    },
  };
}

/** Applies faults to a request link. A partition holds a request until its timeout; a delay slows both directions. */
function createGatedRequestLink(link: RequestLink, gate: Gate, timers: Timers, nowMs: () => number): RequestLink {
  return {
    call: async (request, timeoutMs) => {
      const endMs = nowMs() + timeoutMs;
      const isOpen = await waitUntilOpen(gate, timers, timeoutMs, "").then(
        () => true,
        () => false,
      );
      if (!isOpen) return null;
      await pause(timers, Math.min(2 * gate.state.delayMs, endMs - nowMs()));
      return endMs > nowMs() ? link.call(request, endMs - nowMs()) : null;
    },
    close: () => link.close(),
  };
}

/** Waits for a partition to heal. Like a real partition, it fails with ETIMEDOUT and not with a refused connection. */
function waitUntilOpen(gate: Gate, timers: Timers, timeoutMs: number, endpoint: string): Promise<void> {
  if (!gate.state.cut) return Promise.resolve();
  return new Promise((resolve, reject) => {
    const timer = timers.after(timeoutMs, () => {
      forget();
      reject(new NetError("ETIMEDOUT", `connect ETIMEDOUT ${endpoint}`));
    });
    const forget = gate.onChange(() => {
      if (gate.state.cut) return;
      forget();
      timer.cancel();
      resolve();
    });
  });
}
