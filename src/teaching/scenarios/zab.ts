/**
 * A scenario with two writes and a leader change, packet by packet. One write is committed although a server misses it,
 * and survives. The other reaches only the old leader's log, and is truncated when that server rejoins.
 */
import { must } from "../../platform/base/index.ts";
import { packetType, type QuorumPacket } from "../../platform/wire/zookeeper/quorum/index.ts";
import { SimulatedWorld } from "../../runtime/simulated/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../zookeeper/index.ts";
import { SimulatedZooKeeper } from "../simulation/index.ts";
import { formatPacket, tapQuorumPort } from "./quorum-tap.ts";
import type { Transcript } from "./transcript.ts";

/** ZooKeeper's default tickTime. */
const tickMs = 2000;
/** The longest session that the servers allow, so that none expires during the scenario. */
const sessionTimeoutMs = 20 * tickMs;
/** The time that in-flight packets and disk writes need to complete. */
const settleMs = 200;
/** Keep-alive packets, which are hidden because they do not affect the transaction history. */
const hiddenTypes: readonly number[] = [packetType.ping, packetType.revalidate];

export async function playZab(transcript: Transcript, seed: number): Promise<void> {
  await new ZabScenario(transcript, seed).play();
}

class ZabScenario {
  readonly #transcript: Transcript;
  readonly #world: SimulatedWorld;
  readonly #ensemble: SimulatedZooKeeper;
  #isRecording = false;

  constructor(transcript: Transcript, seed: number) {
    this.#transcript = transcript;
    this.#world = new SimulatedWorld({ seed, logLevel: "error" });
    this.#ensemble = new SimulatedZooKeeper(this.#world, {
      size: 3,
      tickMs,
      wrapRuntime: (runtime, host) => tapQuorumPort(runtime, (packet, from) => this.#record(packet, from, host)),
    });
  }

  async play(): Promise<void> {
    const { t } = this.#transcript;
    const world = this.#world;
    await this.#ensemble.waitUntilHealthy();
    const leader = must(this.#findLeader(), "leader");
    // Let the follower with the higher id miss the write, to show that history beats id in the election.
    const [witness = "", absent = ""] = this.#ensemble.hosts.filter((host) => host !== leader);
    const witnessClient = await this.#connect(witness);
    const leaderClient = await this.#connect(leader);
    this.#isRecording = true;

    this.#transcript.add(t("cutOff", { leader, server: absent }));
    world.partition([leader], [absent]);
    this.#transcript.add(t("leads", { leader, server: witness }));
    await world.finish(witnessClient.create("/kept"), { what: "/kept is created" });
    this.#transcript.add(t("created"));

    this.#transcript.add(t("alone", { leader }));
    world.partition([leader], [witness]);
    // No response will arrive: the write has no quorum, and its client dies with the leader.
    leaderClient.create("/lost").catch(() => {});
    await world.run({ forMs: settleMs });
    const zxid = must(this.#ensemble.serving.get(leader), "leader").database.lastLoggedZxid;
    this.#transcript.add(t("logged", { leader, zxid: `0x${zxid.toString(16)}` }));
    world.powerOff(`client-of-${leader}`);
    world.powerOff(leader);

    await this.#changeLeader(leader);
    this.#listNodes();
  }

  async #changeLeader(former: string): Promise<void> {
    const { t } = this.#transcript;
    const world = this.#world;
    const ensemble = this.#ensemble;
    const findWinner = () => ensemble.hosts.find((host) => ensemble.getElectionStatus(host)?.state === "LEADING");
    await world.until(() => findWinner() !== undefined, { what: "a new leader is elected" });
    this.#transcript.add(t("elected", { leader: must(findWinner(), "winner") }));
    await world.until(() => ensemble.serving.size === 2, { what: "two servers are serving clients" });
    await world.run({ forMs: settleMs });

    this.#transcript.add(t("returns", { server: former }));
    world.heal();
    world.powerOn(former);
    ensemble.start(former);
    await ensemble.waitUntilHealthy();
    await world.run({ forMs: settleMs });
  }

  #listNodes(): void {
    for (const [server, { database }] of this.#ensemble.serving) {
      const nodes = ["/kept", "/lost"].filter((path) => database.tree.get(path) !== undefined);
      this.#transcript.add(this.#transcript.t("has", { server, nodes: nodes.join(" ") }));
    }
  }

  /** Returns a client with an established session on this server only. */
  async #connect(server: string): Promise<ZooKeeperClient> {
    const { runtime } = this.#world.start({ host: `client-of-${server}`, name: "client" });
    const client = openZooKeeper(runtime, { servers: `${server}:2181`, sessionTimeoutMs });
    await this.#world.finish(client.session(), { what: `a client has a session at ${server}` });
    await this.#world.run({ forMs: settleMs });
    return client;
  }

  #findLeader(): string | undefined {
    return [...this.#ensemble.serving].find(([, server]) => server.role?.mode === "leader")?.[0];
  }

  #record(packet: QuorumPacket, fromAddress: string, to: string): void {
    if (!this.#isRecording || hiddenTypes.includes(packet.type)) return;
    const from = this.#ensemble.hosts.find((host) => this.#world.host(host).address === fromAddress);
    this.#transcript.addAction(`${from ?? fromAddress} -> ${to}`, formatPacket(packet));
  }
}
