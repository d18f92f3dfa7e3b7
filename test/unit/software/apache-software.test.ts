/** Tests where an Apache distribution comes from, and when it is unpacked or used in place. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { unpackArchive } from "../../../src/software/apache/archive.ts";
import { listArtifacts } from "../../../src/software/apache/maven.ts";
import { resolveSoftware } from "../../../src/software/apache/software.ts";

describe("an Apache distribution", () => {
  it("is used in place only if it is a folder on the same machine", () => {
    const getHome = (source: string, isCopied = false) =>
      resolveSoftware("/lab", "apache-storm", source, isCopied).home;
    assert.equal(getHome("/opt/storm"), "/opt/storm");
    assert.equal(getHome("/opt/storm", true), "/lab/apache/opt-storm");
    assert.equal(getHome("2.8.3"), "/lab/apache/apache-storm-2.8.3");
  });

  it("is not unpacked if gpg refuses the signature beside its archive", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const { runtime } = world.start({ host: "a" });
    world.registerProgram("gpg", async (_, args) => (args.includes("--verify") ? 1 : 0));
    world.registerProgram("tar", () => assert.fail("it was unpacked"));
    const unpack = async () => {
      await runtime.fs.makeDirectory("/dist");
      for (const name of ["storm.tar.gz", "storm.tar.gz.asc", "KEYS"])
        await runtime.fs.writeFile(`/dist/${name}`, Buffer.from("x"));
      await unpackArchive(runtime, resolveSoftware("/lab", "apache-storm", "/dist/storm.tar.gz"), "/into");
    };
    await assert.rejects(world.finish(unpack(), { what: "the refusal" }), {
      code: "SL-APACHE-ARCHIVE",
      why: /signature/,
    });
  });

  it("comes from its own Maven group", () => {
    assert.equal(listArtifacts("apache-storm", "2.8.3")[0]?.group, "org.apache.storm");
    assert.equal(listArtifacts("apache-zookeeper", "3.9.7")[0]?.group, "org.apache.zookeeper");
  });
});
