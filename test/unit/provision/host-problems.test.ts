/** Tells a firewall from other reasons for a failed connection, and reads out-of-memory kills in the kernel's log. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { listBlockedLinks, reportBlockedLinks } from "../../../provision/host-problems/network-rules.ts";
import { parseNetworkReport } from "../../../provision/host-problems/network-script.ts";
import { parseResourceFacts, resourceScript } from "../../../provision/host-problems/resource-script.ts";
import { createTemporaryDirectory, linuxOnly, startProcess, timeouts, waitForOutput } from "../../kit/index.ts";

const toNode2 = (...results: string[]) => results.map((result) => `attempt node2 10.0.0.2 ${result}\n`).join("");
const dropped = toNode2("2181 no answer", "ssh open");
const unreachable = toNode2("2181 No route to host", "ssh No route to host");
const refused = toNode2("2181 refused");
const open = toNode2("2181 open");
const listener = "0: 0200000A:0885 00000000:0000 0A 00000000:";

function diagnose(...outputs: (string | null)[]) {
  const hosts = outputs.map((output, index) => {
    const name = `node${index + 1}`;
    return { name, address: name, report: output === null ? null : parseNetworkReport(output) };
  });
  return reportBlockedLinks(hosts, listBlockedLinks(hosts));
}

describe("a failed connection between hosts", () => {
  for (const [title, onNode1, onNode2, codes] of [
    ["is a firewall if SSH gets through", dropped, `${listener}00000000 00:0 0 0 0 12`, ["SL-DOCTOR-HOST-FIREWALL"]],
    ["is the network if SSH fails too", unreachable, "", ["SL-DOCTOR-HOST-UNREACHABLE"]],
    ["is ignored if the target is off", unreachable, null, []],
    ["is ignored if the daemon is paused", dropped, `${listener}00000200 00:0 0 0 0 12`, []],
    ["is ignored if the daemon is stopped", refused, refused, []],
    ["is ignored if the daemon listens at another address", refused, open.replace(".2 ", ".9 "), []],
    ["is ignored if firewall.sh rejects a new host", refused, `${open}own-rules`, []],
  ] as const)
    it(title, () =>
      assert.deepEqual(
        diagnose(onNode1, onNode2).map(({ code }) => code),
        codes,
      ),
    );

  it("gets permanent advice for the target's firewall", () => {
    const [problem] = diagnose(`${dropped}firewall ufw`, "firewall firewalld\nattempt node1 10.0.0.1 2181 open");
    assert.equal(
      problem?.values.command,
      "for ip in 10.0.0.1 10.0.0.2; do firewall-cmd --permanent --zone=trusted --add-source=$ip; done; firewall-cmd --reload",
    );
  });
});

it("blames the memory only if the kernel's log names the daemon's pid in this boot", {
  skip: linuxOnly("/proc"),
}, async () => {
  await using folder = await createTemporaryDirectory();
  const boot = (await readFile("/proc/sys/kernel/random/boot_id", "utf8")).trim();
  const initStart = Number((await readFile("/proc/1/stat", "utf8")).split(") ").at(-1)?.split(" ")[19]);
  const identities = {
    nimbus1: `4711 ${boot}:${initStart + 1}`,
    ui1: `471 ${boot}:${initStart + 1}`,
    drpc1: `4711 another-boot:${initStart + 1}`,
    // This daemon ran before its container was restarted.
    supervisor1: `4711 ${boot}:${initStart - 1}`,
  };
  for (const [id, text] of Object.entries(identities)) await writeFile(folder.join(`${id}.identity`), `${text}\n`);
  const script = `dmesg() { echo '[ 812.3] Killed process 4711 (node), UID 1000, total-vm:90kB'; }\n${resourceScript}`;
  const daemons = Object.keys(identities).map((id) => `${id} ${folder.join(id)}`);
  const output = await waitForOutput(
    startProcess("sh", ["-c", script, "sh", folder.path, ...daemons]),
    timeouts.process,
  );
  assert.deepEqual(parseResourceFacts(output, "").kills, [{ process: "nimbus1", isCertain: true }]);
});
