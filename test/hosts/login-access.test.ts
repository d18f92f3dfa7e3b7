/** Tests `open` and `docs` in a real SSH login. This machine is the laptop, and node3 belongs to somebody else. */
import assert from "node:assert/strict";
import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { eventually, startProcess, testLanguage, timeouts, waitForOutput } from "../kit/index.ts";
import { preinstallProgram, program, startKnownHosts, writeClusterFile } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { hostUser, type SshHosts } from "./ssh-hosts.ts";

const small = "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\n";

describe("pages in an SSH login", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  const getHost = (number: number) => must(lab.hosts[number - 1], "a host");
  const stormLab = `NO_COLOR=1 STORM_LAB_LANG=${testLanguage} STORM_LAB_SSH_PASSWORD=${hostUser.password} ./storm-lab`;
  const run = (command: string) => waitForOutput(logIn(`${stormLab} ${command}`), timeouts.largeCluster);
  const get = (url: string | URL, cookie = "") => fetch(url, { headers: { connection: "close", cookie } });

  function logIn(command: string, ...options: string[]) {
    const keys = join(lab.localHome, ".ssh");
    const identity = ["-F", "none", "-i", `${keys}/id_ed25519`, "-o", `UserKnownHostsFile=${keys}/known_hosts`];
    return startProcess("ssh", [...identity, ...options, `${hostUser.name}@${getHost(1).address}`, command]);
  }

  /** Runs the command in a terminal, and checks who can read `path` at the address that it prints. */
  async function checkPage(command: string, path: string, content: RegExp): Promise<void> {
    await using login = logIn(`${stormLab} ${command}`, "-tt");
    const [url = ""] = await login.waitForLine(/^http:\S+/, timeouts.cluster);
    const [, repeated] = await login.waitForLine(/^ {2}(http:\S+)/, timeouts.command);
    assert.equal(repeated, url);
    const page = await get(url);
    assert.match(await page.text(), /<html/);
    const [cookie] = must(page.headers.get("set-cookie"), "a cookie").split(";");
    assert.match(await (await get(new URL(path, url), cookie)).text(), content);
    assert.equal((await get(new URL(path, url))).status, 403);

    await using stranger = getHost(3).startInside("curl", ["--silent", "--include", "--noproxy", "*", url]);
    await login.waitForLine(new RegExp(`${getHost(3).address} .*${lab.ownAddress}`), timeouts.command);
    await stranger.exit(timeouts.command);
    assert.equal(stranger.stdout, "");

    // The tunnel begins at a socket file, so that the test needs no fixed port on this machine.
    const [, destination] = must(/-L \d+:(\S+)/.exec(login.stdout), "the tunnel");
    const [, tunnelUrl = ""] = must(
      / (http:\/\/(?:localhost|127\.0\.0\.1):\S+)/.exec(login.stdout),
      "the tunnel's address",
    );
    const file = join(lab.localHome, "tunnel");
    await using tunnel = logIn(
      "echo ready; sleep infinity",
      "-tt",
      "-oStreamLocalBindUnlink=yes",
      "-L",
      `${file}:${destination}`,
    );
    await tunnel.waitForLine(/^ready/, timeouts.command);
    const curl = startProcess("curl", ["--silent", "--noproxy", "*", "--unix-socket", file, tunnelUrl]);
    assert.match(await waitForOutput(curl, timeouts.command), /<html/);

    login.signal("SIGKILL");
    const isClosed = () =>
      get(url).then(
        () => undefined,
        () => true,
      );
    await eventually(isClosed, timeouts.command, "the port to close with the login");
  }

  before(async () => {
    lab = await startKnownHosts();
    await preinstallProgram(lab);
    await writeClusterFile(lab, small, [getHost(1).address, getHost(2).address]);
    const home = join(getHost(1).disk, "home", hostUser.name);
    await copyFile(program, join(home, "storm-lab"));
    await copyFile(join(lab.localHome, ".ssh", "known_hosts"), join(home, ".ssh", "known_hosts"));
    await copyFile(join(lab.localHome, "cluster.yaml"), join(home, "hosts.yaml"));
    await writeFile(join(home, "one.yaml"), `name: one\n${small}`);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("shows a cluster on hosts by the advice of its refusal, and leaves its own ports closed", async () => {
    await run("up --file hosts.yaml --yes");
    const ownUrl = `http://${getHost(1).address}:8080/`;
    const [, command = ""] = /storm-lab (open\b.*)/.exec(await (await get(ownUrl)).text()) ?? [];
    await checkPage(command, "/api/v1/cluster/summary", /"supervisors":1/);
    assert.equal((await get(ownUrl)).status, 403);
    await run("down --yes");
  });

  it("shows a cluster on loopback by the advice of up and status", async () => {
    const [hint = "", command = ""] = /^.*UI.*storm-lab (open\b.*)/m.exec(await run("up --file one.yaml --yes")) ?? [];
    await checkPage(command, "/api/v1/cluster/summary", /"supervisors":1/);
    assert.ok((await run("status")).includes(hint));
  });

  it("shows the documents", () => checkPage("docs fields grouping", "/en/search?q=acker", /acker/));
});
