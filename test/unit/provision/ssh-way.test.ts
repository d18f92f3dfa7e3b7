/** Tests slow logins, and hosts behind forwarded ports of one address. */
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { findMissingNames, type Host, HostPool, openSshHost, parseClusterFile } from "../../../provision/index.ts";
import { createRealRuntime, type Runtime } from "../../../src/runtime/index.ts";
import { createTemporaryDirectory, posixOnly, timeouts } from "../../kit/index.ts";
import { startSshServer } from "../../kit/ssh-server.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
const skip = posixOnly("sh for the hosts that it plays");

describe("a slow login", { skip }, () => {
  /** Logs in with a client clock that advances only during the server's login steps. */
  async function logIn(stepSecs: number): Promise<string> {
    const pending = new Set<{ leftMs: number; readonly periodMs: number; readonly run: () => void }>();
    const add = (leftMs: number, periodMs: number, run: () => void) => {
      const timer = { leftMs, periodMs, run };
      pending.add(timer);
      return { cancel: () => void pending.delete(timer) };
    };
    const timers: Runtime["timers"] = {
      ...runtime.timers,
      after: (ms, run) => add(ms, Number.POSITIVE_INFINITY, run),
      every: (ms, run) => add(ms, ms, run),
    };
    const onLoginStep = (): void => {
      for (const timer of [...pending])
        for (timer.leftMs -= stepSecs * 1000; timer.leftMs <= 0; timer.leftMs += timer.periodMs) timer.run();
    };
    await using home = await createTemporaryDirectory();
    await using server = await startSshServer({ onLoginStep });
    await using host = await openSshHost({
      ...{ runtime: { ...runtime, timers }, name: "node1", address: "127.0.0.1", port: server.port, home: home.path },
      ...{ localUser: { name: "me", home: home.path }, acceptHostKey: async () => true },
    });
    return (await host.run(["echo", "in"])).stdout;
  }

  it("works if sshd takes 16 s to accept the user, and 16 s to open the session", async () => {
    assert.equal(await logIn(16), "in\n");
  });

  it("is abandoned after two minutes, and the host is not reported as switched off", async () => {
    await assert.rejects(logIn(61), { code: "SL-HOST-UNREACHABLE", why: /the login timed out/ });
  });
});

describe("hosts behind forwarded ports of one address", { skip }, () => {
  it("each get their own connections, and are identified by name in errors", async () => {
    await using home = await createTemporaryDirectory();
    await using master = await startSshServer({ forwards: "nothing" });
    await using slave = await startSshServer({ forwards: "nothing" });
    await mkdir(home.join(".ssh"));
    const config = `Host master\nPort ${master.port}\nHost slave\nPort ${slave.port}\nHost *\nHostName 127.0.0.1\n`;
    await writeFile(home.join(".ssh", "config"), config);
    const sizes = "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }";
    const spec = await parseClusterFile(`target: ssh\nhome: ${home.path}\nhosts: [master, slave]\n${sizes}`, "a.yaml");
    const asked: string[] = [];
    await using pool = new HostPool({
      ...{ runtime, environment: {}, localUser: { name: "me", home: home.path }, askSecret: async () => null },
      acceptHostKey: async ({ host }) => asked.push(host) > 0,
    });
    const addresses = [await pool.resolveAddress(spec, 1), await pool.resolveAddress(spec, 2)];
    for (const [index, name] of ["master", "slave"].entries()) {
      await pool.getHost(spec, index + 1);
      const connecting = pool.connect({ host: addresses[index] ?? "", port: 1, timeoutMs: timeouts.reaction });
      await assert.rejects(connecting, { message: new RegExp(`^${name} does not forward`) });
    }
    assert.deepEqual(asked, ["master", "slave"]);
    await pool[Symbol.asyncDispose]();
    await slave[Symbol.asyncDispose]();
    await assert.rejects(pool.getHost(spec, 2), { message: /^cannot connect to me@slave \(127\.0\.0\.1:\d+\)/ });
  });

  it("get different addresses in /etc/hosts", async () => {
    const hosts = [1, 2].map((number) => {
      const stdout = `address 10.0.2.15\naddress 192.168.56.${number}\nlacks h1\nlacks h2\n`;
      return { name: `h${number}`, host: { run: async () => ({ stdout }) } as unknown as Host };
    });
    const [first] = await findMissingNames(hosts);
    assert.deepEqual(first?.lines, ["192.168.56.1 h1 # storm-lab", "192.168.56.2 h2 # storm-lab"]);
  });
});
