/** Presses Ctrl-C while the program is being sent to the hosts. The same command must then continue the work. */

import assert from "node:assert/strict";
import { existsSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { textPattern } from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";
import { hostsHome, program, startKnownHosts } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { frequentRekeying, hostUser, type SshHosts } from "./ssh-hosts.ts";

const ctrlC = "\u0003";

describe("up, while it uploads storm-lab to the hosts", { skip: hostsSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts(frequentRekeying);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const onTerminal = (...args: string[]) =>
    new TestTerminal(
      [program, ...args],
      { HOME: lab.localHome, STORM_LAB_HOME: "", STORM_LAB_CLUSTER: "", LC_ALL: "C.UTF-8", CI: "" },
      { columns: 100, rows: 40 },
      lab.localHome,
    );
  const listRemotePrograms = () => lab.hosts.map(({ disk }) => join(disk, hostsHome, "bin", "storm-lab"));

  it("shows its progress, and resumes after Ctrl-C when it is run again", async () => {
    await using first = onTerminal("up", "--yes");
    await first.waitFor(/node1\W.*bin\/storm-lab {2}[1-9]\d* %\n/);
    first.type(ctrlC);
    // The message names the host, and the advice follows it.
    await first.waitFor(/^(?:\^C)?[^✓·%\n]*\bnode\d\b[^✓%\n/]*\n[^✓·%\n]+$/m);
    assert.equal(await first.exit(), 130);
    const begun = must(
      listRemotePrograms().find((path) => existsSync(`${path}.part`)),
      "an upload that was begun",
    );
    const bytes = statSync(`${begun}.part`).size;
    assert.ok(bytes > 0 && !existsSync(begun), begun);

    await using second = onTerminal("up", "--yes");
    await second.waitFor(/(✓ node\d\W.*bin\/storm-lab[\s\S]*){3}/);
    second.type(ctrlC);
    assert.equal(await second.exit(), 130);
    for (const path of listRemotePrograms()) assert.ok(existsSync(path) && !existsSync(`${path}.part`), path);

    rmSync(join(lab.localHome, ".ssh", "id_ed25519"));
    await using given = onTerminal("down", "--yes");
    const { source: question } = textPattern(commandTexts.password, { of: /student@[\d.]+/ });
    await given.waitFor(new RegExp(question));
    given.type(ctrlC);
    assert.equal(await given.exit(), 130);
    assert.equal(given.raw.match(new RegExp(question, "g"))?.length, 1, given.raw);

    await using down = onTerminal("down", "--yes");
    for (let host = 1; host <= lab.hosts.length; host++) {
      await down.waitFor(new RegExp(`(${question}[\\s\\S]*){${host}}`));
      down.type(`${hostUser.password}\r`);
    }
    assert.equal(await down.exit(), 0);
    assert.equal(down.raw.match(new RegExp(question, "g"))?.length, lab.hosts.length, down.raw);
    for (const path of listRemotePrograms()) assert.equal(existsSync(path), false, path);
  });
});
