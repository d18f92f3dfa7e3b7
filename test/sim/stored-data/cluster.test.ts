/** Starts this checkout's daemons on a cluster folder of the release, and checks that its topologies continue. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { loadCluster } from "../../../provision/index.ts";
import { must } from "../../../src/platform/base/index.ts";
import { createRealRuntime, pause, type Runtime } from "../../../src/runtime/index.ts";
import { redisServer } from "../../../src/runtime/simulated/index.ts";
import { uploadFile } from "../../../src/storm/client/index.ts";
import { openSavepointContext } from "../../../src/storm/drain/index.ts";
import { openSavepointFile, parseEntries } from "../../../src/storm/savepoint/index.ts";
import { createFreshConf, Restore } from "../../../src/storm/submit/index.ts";
import { startSupervisor } from "../../../src/storm/supervisor/index.ts";
import { loadCode, unpackCode } from "../../../src/storm/user-code/index.ts";
import { ClusterWorker } from "../../../src/storm/worker/cluster/index.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";
import { storedLines, storedRoot, storedTopologies } from "../../kit/stored-data/contents.ts";
import { readStoredConf, startMasters } from "../../kit/stored-data/masters.ts";
import { defineCounts } from "../../kit/stored-data/topology.ts";
import { createStoredMachine, type StoredData, storedData } from "../../kit/stored-data/unpack.ts";
import { createContext } from "../provision/migrate/fixtures.ts";

const input = `${storedRoot}/lines.txt`;
const real = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const readText = (stored: StoredData, path: string) => Buffer.from(stored.getFile(path)).toString();

/** Returns the keys and values of each database by its address. SQLite's own files are read with the real library. */
async function readDatabases(stored: StoredData): Promise<Map<string, ReadonlyMap<string, string>>> {
  const redis = new Map<string, string>(Object.entries(JSON.parse(readText(stored, "redis.json"))));
  const databases = new Map<string, ReadonlyMap<string, string>>([["redis://127.0.0.1:6379/0", redis]]);
  await using directory = await createTemporaryDirectory();
  for (const name of ["bolt.db", "trident.db"]) {
    await writeFile(directory.join(name), stored.getFile(name));
    const database = await real.databases.open(`sqlite:${directory.join(name)}`);
    databases.set(`sqlite:${storedRoot}/${name}`, await database.scan("").finally(() => database.close()));
  }
  return databases;
}

/** Starts the stored topologies, whose file has one more line. `counted` gets each new count. */
async function startCluster(stored: StoredData) {
  const databases = await readDatabases(stored);
  const masters = await startMasters(stored);
  const { world, host, runtime, finish } = masters;
  world.start({ host, program: redisServer });
  for (const [address, texts] of databases) await finish((await finish(runtime.databases.open(address))).write(texts));
  await finish(runtime.fs.writeFile(input, Buffer.from(`${storedLines}茶\n`)));
  // Positions are stored by inode, which the real file would have kept.
  Object.assign(world.host(host).disk.getFile(input), { inode: readText(stored, "lines.inode") });
  const conf = await finish(readStoredConf(runtime, "node2/"));
  const counted: string[] = [];
  world.registerProgram("storm-lab", async (runtime, [, topologyId = "", node = "", port = "", workerId = ""]) => {
    const name = topologyId.replace(/-\d+-\d+$/, "");
    const onCount = (line: string, count: number) => void counted.push(`${name} ${line}=${count}`);
    const { topology } = defineCounts(must(storedTopologies[name], name), onCount);
    const code = { topology, codeDirectory: "/", mapUserPaths: (text: string) => text };
    const slot = { topologyId, node, port: Number(port), workerId };
    await new ClusterWorker({ runtime, conf, slot, loadCode: async () => code }).ended;
    return 0;
  });
  const unpack = ({ fs }: Runtime, archive: Uint8Array, directory: string) =>
    fs.writeFile(`${directory}/archive`, archive);
  await finish(
    startSupervisor({ runtime: world.start({ host }).runtime, conf, hostName: host, workerArgs: [], unpack }),
  );
  return { ...masters, counted };
}

for (const stored of storedData)
  describe(`a cluster of ${stored.name}`, () => {
    it("has the same size, services and ports", async () => {
      const { world, runtime, finish } = await createStoredMachine(stored);
      const { daemons } = await finish(
        loadCluster({ ...createContext(world), runtime, home: `${storedRoot}/cluster` }, "classroom"),
      );
      assert.deepEqual(
        daemons.filter(({ role }) => role !== "proxy").map(({ id, ports }) => `${id} ${ports[0]?.port}`),
        ["zookeeper1 2181", "kafka1 9092", "redis1 6379", "nimbus1 6627", "supervisor1 6628", "drpc1 3772", "ui1 8080"],
      );
    });

    it("continues each kind of state from its position in a file", async () => {
      const { world, counted } = await startCluster(stored);
      const expected = Object.keys(storedTopologies).map((name) => `${name} 茶=3`);
      await world.until(() => counted.length >= expected.length, {
        what: "the new line is counted",
        deadlineMs: 120_000,
      });
      await world.run({ forMs: 3000 });
      assert.deepEqual(counted.sort(), expected.sort());
    });

    it("has archives whose code builds the submitted topologies", async () => {
      const { client, finish } = await startMasters(stored);
      await using directory = await createTemporaryDirectory();
      for (const name of ["file-bolt-rows", "file-trident-rows"]) {
        const path = must(
          [...stored.files.keys()].find((each) => new RegExp(`/data_${name}-.*stormjar`).test(each)),
          name,
        );
        const id = must(/data_(.*)-stormjar/.exec(path)?.[1], "the topology's id");
        const submitted = await finish(client.calls.getUserTopology({ id }));
        await unpackCode(real.fs, stored.getFile(path), directory.join(name));
        const { topology } = await loadCode(real, directory.join(name), submitted);
        assert.deepEqual(
          topology.description.components.map(({ id }) => id).sort(),
          [...submitted.spouts.keys(), ...submitted.bolts.keys()].sort(),
        );
      }
    });
  });

for (const stored of storedData)
  describe(`a savepoint of ${stored.name}`, () => {
    const expected = {
      "kafka-bolt-rows": { bolt: ["茶 2", "milk 1"], kafka: ["lines-0 3"] },
      "file-bolt-changelog": { bolt: ["茶 2", "milk 1"], files: [`${readText(stored, "lines.inode")} 13`] },
      "file-trident-changelog": { trident: ["茶 2", "milk 1"] },
      ...(stored.name !== "92f5a384b" && { "kafka-trident-rows": { trident: ["milk 1", "茶 2"] } }),
    };
    it("replaces each running topology, which then counts only the line that was added since", async () => {
      const { world, runtime, client, conf: clientConf, counted } = await startCluster(stored);
      const names = Object.keys(storedTopologies);
      await world.until(() => counted.length >= names.length, { what: "the new line is counted", deadlineMs: 120_000 });
      counted.length = 0;
      const { signal } = new AbortController();
      const context = openSavepointContext({ runtime, client, signal, onProgress: () => {} }, clientConf);
      const replace = async (name: string): Promise<void> => {
        const { id } = await client.calls.getTopologyInfoByName({ name });
        const { topology, conf } = defineCounts(must(storedTopologies[name], name), () => {});
        await using file = await openSavepointFile(runtime.fs, `${storedRoot}/${name}.savepoint`);
        const restore = await Restore.prepare(context, file, { name, description: topology.description, conf });
        await restore.run(async () => {
          const submitted = { name, topology: await client.calls.getUserTopology({ id }) };
          await client.calls.killTopologyWithOpts({ name, options: { wait_secs: 0 } });
          await pause(runtime.timers, 10_000);
          await client.calls.submitTopologyWithOpts({
            ...submitted,
            uploadedJarLocation: await uploadFile(client, Uint8Array.of(1), () => {}),
            jsonConf: JSON.stringify({ ...conf, ...createFreshConf(context, false), ...restore.conf }),
            options: { initial_status: "INACTIVE" },
          });
        });
      };
      await world.finish(Promise.all(names.map(replace)), { what: "the restores", deadlineMs: 120_000 });
      await world.run({ forMs: 5000 });
      assert.deepEqual(counted.sort(), names.map((name) => `${name} 茶=3`).sort());
    });

    for (const [name, sections] of Object.entries(expected))
      it(`has the counts and positions of ${name}`, async () => {
        const { runtime, finish } = await createStoredMachine(stored);
        const read = async () => {
          await using file = await openSavepointFile(runtime.fs, `${storedRoot}/${name}.savepoint`);
          const found: Record<string, string[]> = {};
          for (const [index, { kind }] of file.sections.entries())
            for await (const entries of parseEntries(file.readSection(index)))
              for (const [key, value] of entries.map((entry) => entry.map((json) => JSON.parse(json))))
                found[kind] = [...(found[kind] ?? []), `${key} ${value.position ?? value}`];
          return found;
        };
        assert.partialDeepStrictEqual(await finish(read()), sections);
      });
  });
