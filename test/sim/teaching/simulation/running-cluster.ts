/** A simulated cluster of three nodes on which one word count runs. */

import { SeededRandom } from "../../../../src/runtime/index.ts";
import { NimbusClient } from "../../../../src/storm/client/index.ts";
import { getTiming } from "../../../../src/teaching/simulation/cluster-conf.ts";
import { SimulatedCluster } from "../../../../src/teaching/simulation/simulated-cluster.ts";
import { Student } from "../../../../src/teaching/simulation/student.ts";

export class RunningCluster {
  readonly cluster: SimulatedCluster;
  readonly logs: string[] = [];
  readonly nimbus: NimbusClient;
  readonly #student: Student;
  #acks = 0;

  /** `workers` is the number of workers that the word count requests. */
  constructor(seed: number, workers: number, nimbuses = 1) {
    this.cluster = new SimulatedCluster({
      seed,
      nodes: 3,
      nimbuses,
      zooKeepers: 3,
      timing: getTiming(3),
      log: ({ message }, { host, name }) => this.logs.push(`${host.name} ${name} ${message}`),
    });
    this.cluster.listener = { onWorkerStarted: () => {}, onWorkerEnded: () => {}, onAcked: () => this.#acks++ };
    const { runtime } = this.world.start({ host: "laptop", name: "student" });
    const conf = this.cluster.createConf("laptop");
    const random = new SeededRandom(seed);
    this.nimbus = new NimbusClient({ runtime, conf });
    this.#student = new Student({ runtime, conf, random, topologies: 1, workers, slots: 12, report: () => {} });
  }

  get world() {
    return this.cluster.world;
  }

  /** The running workers as `node1:6700`, sorted. */
  get slots(): string[] {
    return this.cluster.workers.map(({ host, port }) => `${host}:${port}`).sort();
  }

  async startDaemons(): Promise<void> {
    for (const host of [...this.cluster.nimbusHosts, ...this.cluster.supervisorHosts]) this.cluster.start(host);
    await this.world.run({ forMs: 5000 });
  }

  submit(): Promise<void> {
    return this.world.finish(this.#student.begin(), { what: "the word count is submitted" });
  }

  waitForAcks(deadlineMs = 60_000): Promise<void> {
    const enough = this.#acks + 3;
    return this.world.until(() => this.#acks >= enough, { what: "tuples are acked", deadlineMs });
  }
}
