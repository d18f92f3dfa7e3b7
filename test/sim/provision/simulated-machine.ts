/** A simulated machine for `up` and `down`. The daemons write their pid files, and answer only what `up` asks them. */

import {
  createSite,
  loadCluster,
  type ProvisionContext,
  type UpCallbacks,
  writePidFile,
} from "../../../provision/index.ts";
import type { DownCallbacks } from "../../../provision/operations/down.ts";
import { serveThrift } from "../../../src/network/rpc/index.ts";
import { localize } from "../../../src/platform/i18n/index.ts";
import { Nimbus } from "../../../src/platform/wire/thrift/index.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

export class SimulatedMachine {
  readonly world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  readonly context: ProvisionContext;
  /** What the callbacks were given, in order. */
  readonly events: string[] = [];
  /** Daemons of these roles exit at once. */
  readonly crashingRoles = new Set<string>();
  readonly controller = new AbortController();
  /** False: every question is answered with no. */
  agrees = true;

  constructor() {
    this.world.registerProgram("storm-lab", (runtime, args) => this.#runDaemon(runtime, args));
    // The simulated disk has no permissions.
    this.world.registerProgram("chmod", () => Promise.resolve(0));
    const { runtime } = this.world.start({ host: "laptop", name: "up" });
    const rejectHosts = () => Promise.reject(new Error("all is on one machine"));
    const hosts = {
      getHost: rejectHosts,
      resolveAddress: rejectHosts,
      connect: rejectHosts,
      enter: rejectHosts,
      findMissing: rejectHosts,
      wake: rejectHosts,
      make: rejectHosts,
      drop: rejectHosts,
      release: rejectHosts,
    };
    const findPortHolder = () => Promise.resolve(null);
    this.context = {
      runtime,
      home: "/labs",
      program: ["storm-lab"],
      executable: null,
      hosts,
      hostName: "pc1",
      portHolder: findPortHolder,
    };
  }

  get callbacks(): UpCallbacks & DownCallbacks {
    const ask = async (question: string) => {
      this.events.push(question);
      if (!this.agrees) throw new Error("refused");
    };
    return {
      signal: this.controller.signal,
      preflight: { check: () => Promise.resolve(), diagnose: (_place, _layout, _file, error) => Promise.reject(error) },
      confirmStops: (_plan, critical) => ask(`confirm ${critical.length} critical`),
      confirmOpening: ({ en }, isAgreed) => (isAgreed ? Promise.resolve() : ask(en)),
      confirmRemoval: () => ask("confirm removal"),
      openClientContext: () => this.context,
      onPlan: ({ summary }) => this.events.push(summary.en),
      onStep: () => {},
      onStepsEnd: (error?: unknown) => this.events.push(error === undefined ? "done" : "failed"),
      onWarning: (warning) => this.events.push(localize("en", warning)),
    };
  }

  finish<T>(promise: Promise<T>): Promise<T> {
    return this.world.finish(promise, { what: "the operation ends" });
  }

  /** Returns the pid of each running daemon by its id. */
  async readPids(): Promise<Record<string, number>> {
    const rows = await this.finish(this.#list(this.context));
    return Object.fromEntries(rows.flatMap(({ id, pid }) => (pid === null ? [] : [[id, pid]])));
  }

  async #list(context: ProvisionContext) {
    return createSite(context, await loadCluster(context, "c")).list();
  }

  async #runDaemon(runtime: Runtime, args: readonly string[]): Promise<number> {
    const role = args[0] ?? "";
    const pidFile = args.at(-1) ?? "";
    if (this.crashingRoles.has(role)) return 1;
    const context = { ...this.context, runtime };
    const { daemons } = await loadCluster(context, "c");
    const [address] = daemons.find((daemon) => daemon.pidFile === pidFile)?.ports ?? [];
    if (address !== undefined && role === "nimbus") await this.#serveNimbus(context, address.host, address.port);
    if (address !== undefined && role === "zookeeper")
      await runtime.net.listen(address, (socket) => {
        const respond = () => {
          socket.write(Buffer.from("Mode: standalone\n"));
          socket.end();
        };
        socket.handle({ data: respond, close: () => {} });
      });
    await writePidFile(runtime, pidFile);
    return new Promise(() => {});
  }

  #serveNimbus(context: ProvisionContext, host: string, port: number) {
    const getClusterInfo = async () => ({
      nimbuses: [{ host, port, uptime_secs: 1, isLeader: true, version: "2.8" }],
      supervisors: (await this.#list(context))
        .filter(({ role, state }) => role === "supervisor" && state === "running")
        .map(({ id }) => ({
          host,
          supervisor_id: id,
          uptime_secs: 1,
          num_workers: 4,
          num_used_workers: 0,
          version: "2.8",
        })),
      topologies: [],
    });
    return serveThrift({ runtime: context.runtime, port, service: Nimbus, handlers: { getClusterInfo } });
  }
}
