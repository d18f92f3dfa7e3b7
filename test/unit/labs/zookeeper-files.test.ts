import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { checkConfigsWritten } from "../../../labs/zookeeper/checks/three-servers.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import type { FolderCheckContext, Observation } from "../../../src/teaching/lab-engine/index.ts";
import { assertFailure } from "./assert-failure.ts";

const folder = "/student";
const servers = "server.1=127.0.0.1:8001:9001\nserver.2=127.0.0.1:8002:9002\nserver.3=127.0.0.1:8003:9003";

type Files = Readonly<Record<string, string>>;

/** The files from the lab's text. */
function createValidFiles(): Record<string, string> {
  const files = [1, 2, 3].map((id) => {
    const data = `./zk-data/800${id}/data`;
    const rest = `tickTime=2000\ninitLimit=10\nsyncLimit=5\nclientPort=218${id}`;
    return {
      [`800${id}/zoo.cfg`]: `dataDir=${data}\n${rest}\n${servers}\n`,
      [`zk-data/800${id}/data/myid`]: `${id}\n`,
    };
  });
  return Object.assign({}, ...files);
}

async function runCheck(files: Files): Promise<{ met: boolean; seen: Observation }> {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "desk" });
  const writeAndCheck = async () => {
    await runtime.fs.makeDirectory(folder);
    for (const [name, text] of Object.entries(files)) {
      const path = `${folder}/${name}`;
      await runtime.fs.makeDirectory(path.slice(0, path.lastIndexOf("/")));
      await runtime.fs.writeFile(path, new TextEncoder().encode(text));
    }
    const context: FolderCheckContext = { runtime, folder, labFolder: "/lab", baselines: new Map() };
    return checkConfigsWritten(context);
  };
  const { met, seen } = await world.finish(writeAndCheck(), { what: "the check" });
  return { met, seen };
}

/** Returns the valid files with one of them changed. */
async function withChange(name: string, change: (text: string) => string | null): Promise<Observation> {
  const files = createValidFiles();
  const text = change(files[name] ?? "");
  if (text === null) delete files[name];
  else files[name] = text;
  const { met, seen } = await runCheck(files);
  assert.equal(met, false, seen.en);
  return seen;
}

describe("the check of three configurations written by hand", () => {
  it("passes for the files in the lab's text, and fails without files", async () => {
    assert.ok((await runCheck(createValidFiles())).met);
    const { met, seen } = await runCheck({});
    assert.equal(met, false);
    assertFailure(seen, "missing-configs", 0, 3);
  });

  it("names a mistyped key with its file and line", async () => {
    const result = await withChange("8002/zoo.cfg", (text) => text.replace("clientPort", "clientport"));
    assertFailure(result, "SL-ZK-CONFIG-UNKNOWN", "8002/zoo.cfg", 5, "clientport");
    assert.ok(!result.en.includes(folder));
  });

  it("names a myid that is missing, wrong or duplicated", async () => {
    const myid = "zk-data/8003/data/myid";
    assertFailure(await withChange(myid, () => null), "SL-ZK-MYID", myid);
    assertFailure(await withChange(myid, () => "7"), "SL-ZK-MYID", myid, 7);
    assertFailure(await withChange(myid, () => "1"), "same-myid", "8003/zoo.cfg", "8001/zoo.cfg", 1);
  });

  it("names a clientPort or dataDir that two servers share", async () => {
    const file = "8002/zoo.cfg";
    const port = await withChange(file, (text) => text.replace("2182", "2181"));
    assertFailure(port, "same-client-port", file, "8001/zoo.cfg", 2181);
    const data = await withChange(file, (text) => text.replace("zk-data/8002", "zk-data/8001"));
    assertFailure(data, "same-directory", file, "8001/zoo.cfg", "dataDir");
  });

  it("names server lines that differ or are too few", async () => {
    const other = await withChange("8003/zoo.cfg", (text) => text.replace("9001", "9009"));
    assertFailure(other, "different-server-lines", "8003/zoo.cfg", "8001/zoo.cfg");
    const few = await withChange("8001/zoo.cfg", (text) => text.replace(/server\.[23].*\n/g, ""));
    assertFailure(few, "missing-server-lines", "8001/zoo.cfg", 1, 3);
  });

  it("names a folder without a zoo.cfg", async () => {
    assertFailure(await withChange("8002/zoo.cfg", () => null), "missing-configs", 2, 3);
    const result = await runCheck({ ...createValidFiles(), "8004/other": "" });
    assertFailure(result.seen, "SL-ZK-CONFIG-READ", "8004/zoo.cfg");
  });
});
