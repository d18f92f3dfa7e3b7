/** Tests what `storm-lab submit APP.jar` prints before any Java runs. */

import assert from "node:assert/strict";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import {
  noJavaReasonKey,
  oldestJavaKey,
  ownNimbusKey,
  serveThrift,
  type ThriftServer,
} from "../../src/network/rpc/index.ts";
import { Nimbus } from "../../src/platform/wire/thrift/index.ts";
import { zipFiles } from "../../src/storm/user-code/index.ts";
import {
  assertMessage,
  createTemporaryDirectory,
  findFreePort,
  inOrder,
  posixOnly,
  startStormLab,
  type TemporaryDirectory,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { runtime } from "./zookeeper-process.ts";

const host = "127.0.0.1";

describe("submit of a jar", () => {
  let directory: TemporaryDirectory;
  let server: ThriftServer;
  let port = 0;
  let conf = {};

  before(async () => {
    directory = await createTemporaryDirectory();
    const files = ["org/example/WordCountTopology.class", "org/example/Split.class", "META-INF/MANIFEST.MF"];
    await writeFile(directory.join("app.jar"), await zipFiles(new Map(files.map((path) => [path, Buffer.from("x")]))));
    await writeFile(directory.join("none.jar"), "no archive");
    port = await findFreePort();
    const handlers = {
      getLeader: () => ({ host, port, uptime_secs: 1, isLeader: true, version: "2.8.3" }),
      getNimbusConf: () => JSON.stringify(conf),
    };
    server = await serveThrift({ runtime, port, service: Nimbus, handlers });
  });
  after(async () => {
    await server.close();
    await directory[Symbol.asyncDispose]();
  });

  async function expectRefused(args: readonly string[], exitCode: number, env: Readonly<Record<string, string>> = {}) {
    const addressArgs = ["--conf", `nimbus.seeds=["${host}"]`, "--conf", `nimbus.thrift.port=${port}`];
    await using child = startStormLab(["submit", ...args, ...addressArgs], {
      cwd: directory.path,
      env: { NO_COLOR: "1", JAVA_HOME: "", STORM_HOME: "", ...env },
    });
    await child.assertExit(exitCode, timeouts.process);
    return child.stderr;
  }

  it("rejects a missing or invalid jar, a missing class name, and options that do not apply", async (t) => {
    assertMessage(t, await expectRefused(["none.jar", "Main"], 2), /SL-JAR .*none\.jar .*\bjar\b/);
    assertMessage(t, await expectRefused(["away.jar", "Main"], 2), /SL-JAR .*away\.jar.*\n.*/);
    const unnamed = await expectRefused(["app.jar"], 2);
    assert.match(unnamed, /SL-JAR-CLASS[\s\S]*storm-lab submit --conf .*app\.jar["']? org\.example\.WordCountTopology/);
    const onlyName = await expectRefused(["app.jar", "word-count"], 2);
    assertMessage(t, onlyName, /SL-JAR-CLASS (?!.*word-count)/);
    assert.match(onlyName, /app\.jar["']? org\.example\.WordCountTopology word-count$/m);
    assert.match(await expectRefused(["app.jar", "Main", "--name", "a"], 2), /SL-COMMAND-VALUE.*--name/);
    assertMessage(
      t,
      await expectRefused(["topology.ts", "--jars", "a.jar"], 2),
      /SL-COMMAND-VALUE --jars .* topology\.ts/,
    );
  });

  it("recognises Storm's Maven option --proxyUrl among the args, and warns about it", async () => {
    const args = ["app.jar", "--proxyUrl", "http://proxy:3128", "org.example.WordCountTopology"];
    assert.match(
      await expectRefused(args, 2),
      inOrder(
        textPattern(commandTexts.warning),
        textPattern(commandTexts.mavensOption, { option: "--proxyUrl" }),
        "SL-JAR-CLASS",
      ),
    );
  });

  it("is refused when no node has a recent Java", async (t) => {
    conf = { [ownNimbusKey]: "0.1.0", [noJavaReasonKey]: "node2: Java 11" };
    const lacking = await expectRefused(["app.jar", "org.example.WordCountTopology"], 3);
    assertMessage(t, lacking, /SL-APACHE-JAVA[\s\S]*Java 17 .*\Wnode2: Java 11\W/);
    conf = {};
  });

  it("is refused when a class is compiled for a newer Java than the nodes have", async (t) => {
    conf = { [ownNimbusKey]: "0.1.0", [oldestJavaKey]: 17 };
    const startOfClass = Buffer.from("cafebabe00000041", "hex");
    await writeFile(directory.join("new.jar"), await zipFiles(new Map([["a/Main.class", startOfClass]])));
    const output = await expectRefused(["new.jar", "a.Main"], 3, { PATH: "" });
    assertMessage(t, output, /SL-JAR-JAVA new\.jar .*Java 21\b.*\n.*Java 17/);
    const beside = await expectRefused(["app.jar", "org.example.WordCountTopology", "--jars", "new.jar"], 3, {
      PATH: "",
    });
    assertMessage(t, beside, /SL-JAR-JAVA (?=.*a\.Main).*new\.jar .*Java 21[\s\S]*pom\.xml.*Java 17/);
    conf = {};
  });

  it("requires a local Java, and Storm's client in the cluster's version", {
    skip: posixOnly("sh and symbolic links"),
  }, async (t) => {
    const args = ["app.jar", "org.example.WordCountTopology"];
    const folder = directory.join("jdk");
    assert.match(await expectRefused(args, 3, { PATH: folder }), /SL-APACHE-JAVA/);
    await mkdir(`${folder}/bin`, { recursive: true });
    await writeFile(`${folder}/bin/java`, "", { mode: 0o755 });
    await writeFile(`${folder}/release`, 'JAVA_VERSION="17.0.1"\n');
    for (const tool of ["sh", "sed", "readlink"]) await symlink(`/bin/${tool}`, `${folder}/${tool}`);
    const version = { JAVA_HOME: folder, HOME: folder, STORM_LAB_HOME: directory.path, PATH: folder };
    assert.match(await expectRefused(args, 3, version), /Apache Storm 2\.8\.3.*\n[\s\S]*SL-DOWNLOAD/);
    const home = { JAVA_HOME: folder, STORM_HOME: folder };
    assertMessage(t, await expectRefused(args, 3, home), /SL-APACHE-HOME[\s\S]*jdk\/lib /);
  });
});
