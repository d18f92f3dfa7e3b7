/**
 * Runs an ensemble of one storm-lab server and two Apache servers, with ours as leader and as follower. Each member in
 * turn is stopped during writes and then rejoins. All must end with the same znodes.
 */
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, it } from "node:test";
import { type ApacheEnsemble, prepareApacheZooKeeper } from "../../../scripts/interop/apache-zookeeper.ts";
import { fetchAdminServerJars } from "../../../scripts/interop/apache-zookeeper-jars.ts";
import { fetchServerMode, type ServerMode } from "../../../scripts/interop/four-letter-word.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../src/zookeeper/index.ts";
import { runtime } from "../../contract/zookeeper/world.ts";
import { eventually, findFreePorts, type RunningProcess, startStormLab, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const writesPerStep = 25;

interface Member {
  readonly id: number;
  readonly clientPort: number;
  readonly kind: "ours" | "Apache's";
  start(): void;
  kill(): Promise<void>;
  /** Deletes the server's log and snapshots, as if its disk were replaced. Keeps its id. */
  wipe(): Promise<void>;
  /** Returns the server's output, for failure messages. */
  readOutput(): Promise<string>;
}

class MixedEnsemble implements AsyncDisposable {
  readonly members: readonly Member[];
  readonly #apache: ApacheEnsemble;
  readonly #folder: string;

  constructor(apache: ApacheEnsemble, folder: string, ourIds: readonly number[]) {
    this.#apache = apache;
    this.#folder = folder;
    this.members = apache.servers.map((server) => {
      const { id, clientPort } = server;
      const wipe = () => rm(join(server.dataDir, "version-2"), { recursive: true, force: true });
      if (ourIds.includes(id)) return { ...createOurMember(id, clientPort, join(folder, String(id), "zoo.cfg")), wipe };
      return {
        wipe,
        id,
        clientPort,
        kind: "Apache's",
        start: () => server.start(),
        kill: () => server.kill(),
        readOutput: () => server.log(),
      };
    });
  }

  connectString(members: readonly Member[] = this.members): string {
    return members.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(",");
  }

  async fetchModes(members: readonly Member[] = this.members): Promise<(ServerMode | null)[]> {
    return Promise.all(members.map(({ clientPort }) => fetchServerMode(clientPort)));
  }

  /** Waits until all of them serve with one leader, and returns the leader. */
  async waitUntilServing(members: readonly Member[] = this.members): Promise<Member> {
    try {
      return await eventually(
        async () => {
          const modes = await this.fetchModes(members);
          const leader = modes.indexOf("leader");
          return modes.includes(null) || leader < 0 ? undefined : members[leader];
        },
        timeouts.process,
        `servers ${members.map(({ id }) => id)} to serve`,
      );
    } catch (error) {
      const logs = await Promise.all(
        members.map(async (member) => `--- ${member.id}\n${(await member.readOutput()).slice(-3000)}`),
      );
      throw new Error(`${(error as Error).message}\n${logs.join("\n")}`);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.members.map((member) => member.kill()));
    await this.#apache.stop();
    await rm(this.#folder, { recursive: true, force: true });
  }
}

function createOurMember(id: number, clientPort: number, config: string): Omit<Member, "wipe"> {
  let child: RunningProcess | null = null;
  return {
    id,
    clientPort,
    kind: "ours",
    start() {
      child = startStormLab(["zookeeper", "--config", config]);
    },
    async kill() {
      await child?.kill();
      child = null;
    },
    readOutput: () => Promise.resolve(child?.stderr ?? ""),
  };
}

async function prepare(ourId: number): Promise<MixedEnsemble> {
  const folder = await mkdtemp(join(tmpdir(), "storm-lab-mixed-"));
  return new MixedEnsemble(
    await prepareApacheZooKeeper({ servers: 3, folder, config: ["maxSessionTimeout=60000"] }),
    folder,
    [ourId],
  );
}

/** Writes until the write is acknowledged, even while leaders change. */
async function write(client: ZooKeeperClient, path: string): Promise<void> {
  await eventually(
    () =>
      client.create(path, Buffer.from(path)).then(
        () => true,
        (error: { readonly code?: string }) => (error.code === "SL-ZK-NODE-EXISTS" ? true : undefined),
      ),
    timeouts.process,
    `${path} to be written`,
  );
}

/** Checks that every server holds the same nodes. */
async function assertSame(ensemble: MixedEnsemble, nodes: number): Promise<void> {
  await ensemble.waitUntilServing();
  const trees = await Promise.all(ensemble.members.map(dumpTree));
  assert.equal(trees[0]?.length, nodes);
  assert.deepEqual(trees[1], trees[0]);
  assert.deepEqual(trees[2], trees[0]);
}

/** Returns every node of one server with the numbers that all servers must agree on. */
async function dumpTree(member: Member): Promise<string[]> {
  await using client = openZooKeeper(runtime, { servers: `127.0.0.1:${member.clientPort}`, sessionTimeoutMs: 8000 });
  await client.sync("/");
  const lines: string[] = [];
  const visit = async (path: string): Promise<void> => {
    const node = await client.getData(path);
    const listed = await client.getChildren(path);
    if (node === null || listed === null) return;
    const { czxid, mzxid, pzxid, version, cversion, aversion, ephemeralOwner, ctimeMs, mtimeMs } = node.stat;
    const numbers = [czxid, mzxid, pzxid, ctimeMs, mtimeMs, version, cversion, aversion, ephemeralOwner];
    lines.push(`${path} ${numbers.join(" ")} ${node.data?.toString() ?? "-"}`);
    for (const child of [...listed.children].sort()) await visit(path === "/" ? `/${child}` : `${path}/${child}`);
  };
  await visit("/data");
  return lines;
}

/** Returns the admin responses of a leader that has one client, and our server as its observer. */
async function fetchAdminResponses(leader: Member["kind"]): Promise<unknown[]> {
  const folder = await mkdtemp(join(tmpdir(), "storm-lab-mixed-"));
  const options = { version: "3.10.0", servers: 2, folder, classPath: await fetchAdminServerJars() };
  await using ensemble = new MixedEnsemble(
    await prepareApacheZooKeeper(options),
    folder,
    leader === "ours" ? [1, 2] : [2],
  );
  const [port] = await findFreePorts(1);
  const admin = `admin.enableServer=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort=${port}`;
  for (const id of [1, 2]) {
    const file = join(folder, `${id}`, "zoo.cfg");
    const text = (await readFile(file, "utf8")).replace(/^server\.2=.*/m, "$&:observer\nstandaloneEnabled=false");
    await writeFile(file, id === 1 ? text.replace("admin.enableServer=false", admin) : `${text}peerType=observer\n`);
  }
  for (const member of ensemble.members) member.start();
  const servers = ensemble.connectString([await ensemble.waitUntilServing()]);
  await using client = openZooKeeper(runtime, { servers, sessionTimeoutMs: 10_000 });
  await write(client, "/data");
  const query = (name: string) => {
    const fetchCommand = () => fetch(`http://127.0.0.1:${port}/commands/${name}`).then((response) => response.json());
    return eventually(() => fetchCommand().catch(() => undefined), timeouts.process, `an answer to ${name}`);
  };
  return [await query("stats"), await query("connections"), await query("observers")];
}

/**
 * Replaces each value with its type. A list is represented by its entry with the most fields, because a connection
 * without a session has fewer. The type of `session_id` is ignored, because ours is a string on purpose.
 */
function toShape(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value === null ? null : typeof value;
  if (!Array.isArray(value))
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, key === "session_id" || toShape(each)]));
  return value
    .map(toShape)
    .sort((a, b) => JSON.stringify(b).length - JSON.stringify(a).length)
    .slice(0, 1);
}

describe("a mixed ensemble", { skip: interopSkipped }, () => {
  it("answers /commands/stats, connections and observers with the same fields", async () => {
    const theirs = await fetchAdminResponses("Apache's");
    const ours = await fetchAdminResponses("ours");
    assert.deepEqual(ours.map(toShape), theirs.map(toShape));
    for (const answers of [theirs, ours])
      assert.match(JSON.stringify(answers), /"session_id".*"remote_socket_address":"\/127\.0\.0\.1:\d+","sid":2,/);
  });

  // Server 2 has a peer with a lower id and one with a higher id, and leads while server 3 is down.
  it("survives the loss of each member in turn", async () => {
    await using ensemble = await prepare(2);
    for (const member of ensemble.members) member.start();
    await ensemble.waitUntilServing();
    // The session must survive every member's restart, however slow the machine is.
    await using client = openZooKeeper(runtime, { servers: ensemble.connectString(), sessionTimeoutMs: 30_000 });
    await write(client, "/data");
    const session = await client.session();
    await session.create("/data/mine", Buffer.from("x"), { mode: "ephemeral" });
    const expected: string[] = [];
    let ourLeaderships = 0;
    for (const lost of ensemble.members) {
      await ensemble.waitUntilServing();
      await lost.kill();
      for (let index = 0; index < writesPerStep; index++) {
        const path = `/data/n-${expected.length}`;
        await write(client, path);
        expected.push(path);
      }
      const leader = await ensemble.waitUntilServing(ensemble.members.filter((member) => member !== lost));
      if (leader.kind === "ours") ourLeaderships++;
      lost.start();
    }
    await assertSame(ensemble, expected.length + 2);
    assert.equal((await client.session()).id, session.id, "the session outlived every member");
    assert.ok(ourLeaderships > 0, "ours led at least once");
  });

  // As server 3, ours first sends its data to each of Apache's servers, and then gets it from them.
  it("survives a full restart, and resyncs a wiped member", async () => {
    await using ensemble = await prepare(3);
    for (const member of ensemble.members) member.start();
    await ensemble.waitUntilServing();
    await using client = openZooKeeper(runtime, { servers: ensemble.connectString(), sessionTimeoutMs: 8000 });
    await write(client, "/data");
    for (let index = 0; index < writesPerStep; index++) await write(client, `/data/n-${index}`);
    await Promise.all(ensemble.members.map((member) => member.kill()));
    for (const member of ensemble.members) member.start();
    await assertSame(ensemble, writesPerStep + 1);
    let nodes = writesPerStep + 1;
    for (const emptied of ensemble.members) {
      await emptied.kill();
      await emptied.wipe();
      await write(client, `/data/without-${emptied.id}`);
      nodes++;
      emptied.start();
      await assertSame(ensemble, nodes);
    }
  });

  // Server 3 is the first leader, and must truncate its log when it rejoins. Test that with ours and with Apache's.
  for (const ourId of [3, 2]) {
    it(`converges after losing a leader that had uncommitted transactions, with ours as server ${ourId}`, {
      timeout: timeouts.job,
    }, async (context) => {
      await using ensemble = await prepare(ourId);
      for (const member of ensemble.members) member.start();
      const leader = await ensemble.waitUntilServing();
      const others = ensemble.members.filter((member) => member !== leader);
      {
        await using client = openZooKeeper(runtime, { servers: ensemble.connectString(), sessionTimeoutMs: 8000 });
        await write(client, "/data");
        for (let index = 0; index < writesPerStep; index++) await write(client, `/data/n-${index}`);
      }
      const alone = openZooKeeper(runtime, { servers: ensemble.connectString([leader]), sessionTimeoutMs: 10_000 });
      await alone.session();
      const killing = others.map((member) => member.kill());
      const refused = Array.from({ length: 20 }, (_, index) =>
        alone.create(`/data/alone-${index}`).catch(() => "refused"),
      );
      await Promise.all(killing);
      await eventually(
        async () => (await ensemble.fetchModes([leader]))[0] === null || undefined,
        timeouts.process,
        "the leader to give up",
      );
      await leader.kill();
      await alone.close();
      await Promise.all(refused);
      for (const member of others) member.start();
      await ensemble.waitUntilServing(others);
      leader.start();
      await ensemble.waitUntilServing();
      context.diagnostic(
        `server ${leader.id} (${leader.kind}) was ${/Truncating/.test(await leader.readOutput()) ? "" : "not "}cut`,
      );
      const trees = await Promise.all(ensemble.members.map(dumpTree));
      assert.deepEqual(trees[1], trees[0]);
      assert.deepEqual(trees[2], trees[0]);
      assert.ok((trees[0]?.length ?? 0) > writesPerStep);
    });
  }
});
