/** Tests `storm-lab init` and `npm start` as a person at a terminal sees them. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { wizardTexts } from "../../src/tui/wizard/index.ts";
import {
  createTemporaryDirectory,
  findFreeBlock,
  getStormLabCommand,
  inOrder,
  pattern,
  startStormLab,
  type TemporaryDirectory,
  testLanguage,
  textPattern,
  timeouts,
  withDeadline,
} from "../kit/index.ts";
import { TestTerminal, tuiSkipped } from "./terminal.ts";

const enter = "\r";
const esc = "\u001b";
const ctrlC = "\u0003";
const down = `${esc}[B`;
const inContainers = pattern`❯ ${wizardTexts.targetContainers}`;
const ownBlock = await findFreeBlock();
/** With this flag, the wizard does not ask where the cluster runs. */
const here = ["--target", "processes"];

describe("storm-lab init on a terminal", { skip: tuiSkipped }, () => {
  it("writes the default cluster when each answer is Enter, and prints a command that gives the same file", async () => {
    await using directory = await createTemporaryDirectory();
    await using terminal = startWizard(directory, ["--ports", `${ownBlock}`]);
    for (const question of ["targetAsk", "nameAsk", "sizesAsk", "paceAsk", "extrasAsk"] as const) {
      await terminal.waitFor(textPattern(wizardTexts[question]));
      terminal.type(enter);
    }
    await terminal.waitFor(inOrder(/node3 {2}zookeeper3\W+supervisor2\W+4 /, textPattern(wizardTexts.endingAsk)));
    terminal.type(down + enter);
    assert.equal(await terminal.exit(), 0);
    await terminal.waitFor(pattern`${wizardTexts.next} +storm-lab up --cluster classroom`);
    const file = await readFile(directory.join("cluster.yaml"), "utf8");
    assert.match(file, new RegExp(`^name: classroom$[^]*^ports: ${ownBlock}$`, "m"));
    assert.equal(existsSync(directory.join("home/clusters/classroom/start-all.sh")), true);
    const shown = [...terminal.text.matchAll(/ {2}(storm-lab init --yes.*)\n/g)].at(-1)?.[1] ?? "";
    await using printed = startStormLab([...shown.split(" ").slice(1), "--print"], { env: createEnv(directory) });
    await printed.assertExit(0, timeouts.cluster);
    assert.equal(printed.stdout, file);
  });

  it("keeps the highlighted choice after the help, and reports at once that no container engine responds", async () => {
    await using directory = await createTemporaryDirectory();
    const env = { DOCKER_HOST: `unix://${directory.join("no.sock")}` };
    await using terminal = startWizard(directory, [], { columns: 100, rows: 40 }, env);
    await terminal.waitFor(textPattern(wizardTexts.targetAsk));
    terminal.type(down + down);
    await terminal.waitFor(inContainers);
    terminal.type(`?${enter}`);
    await terminal.waitFor(inOrder(/✗ /, "ENOENT", inContainers));
    terminal.type(ctrlC);
    assert.equal(await terminal.exit(), 130);
  });

  it("goes back, shows help, rejects an invalid name, and previews the file in a wide terminal", async () => {
    await using directory = await createTemporaryDirectory();
    await using terminal = startWizard(directory, here, { columns: 120, rows: 40 });
    await terminal.waitFor(pattern`${wizardTexts.nameAsk}[^]*│ {3}ports: auto`);
    assert.equal(terminal.isAlternate, true);
    terminal.type(`No Name${enter}`);
    await terminal.waitFor(matchStart(wizardTexts.nameFault));
    terminal.type(`${"\u007f".repeat(7)}mine${enter}`);
    await terminal.waitFor(pattern`✓ ${wizardTexts.nameShort} +mine[^]*${wizardTexts.sizesAsk}[^]*310 MB`);
    terminal.type("?");
    await terminal.waitFor(matchStart(wizardTexts.sizesHelp));
    terminal.type(down);
    await terminal.waitFor(/count: 2[\s\S]*count: 3[\s\S]*slots: 4/);
    terminal.type(esc);
    await terminal.waitFor(/\(mine\)/);
    terminal.type(enter);
    await terminal.waitFor(textPattern(wizardTexts.sizesAsk));
    for (let press = 0; press < 5; press++) terminal.type(down);
    terminal.type(enter);
    await terminal.waitFor(textPattern(wizardTexts.sizesTyped));
    terminal.type("1 1 1x1");
    await terminal.waitFor(
      pattern`\[${textPattern(wizardTexts.footprintShort, { idle: 230, full: 340 })}\] 1 1 1x1[^]*storm-lab init --yes --name`,
    );
    terminal.type(ctrlC);
    assert.equal(await terminal.exit(), 130);
    assert.equal(terminal.isAlternate, false);
    assert.equal(existsSync(directory.join("cluster.yaml")), false);
  });

  it("saves the answers on Ctrl-C, and resumes with them", async () => {
    await using directory = await createTemporaryDirectory();
    await using first = startWizard(directory, here);
    await first.waitFor(textPattern(wizardTexts.nameAsk));
    first.type(`later${enter}`);
    await first.waitFor(textPattern(wizardTexts.sizesAsk));
    first.type(ctrlC);
    assert.equal(await first.exit(), 130);
    await first.waitFor(textPattern(wizardTexts.kept));
    await using second = startWizard(directory, here);
    await second.waitFor(textPattern(wizardTexts.resumeAsk));
    second.type(enter);
    await second.waitFor(
      pattern`${textPattern(wizardTexts.progress, { number: 2, total: 6 })}[^]*${wizardTexts.sizesAsk}`,
    );
    second.type(esc);
    await second.waitFor(/\(later\)/);
    second.type(ctrlC);
    assert.equal(await second.exit(), 130);
  });

  it("shows its questions and help in Chinese in 80 columns", async () => {
    await using directory = await createTemporaryDirectory();
    await using terminal = startWizard(directory, ["--lang", "zh", ...here]);
    await terminal.waitFor(textPattern(wizardTexts.nameAsk, {}, "zh"));
    terminal.type(enter);
    await terminal.waitFor(inOrder(wizardTexts.sizesAsk.zh, textPattern(wizardTexts.footprint, {}, "zh")));
    assert.equal(terminal.isAlternate, false);
    terminal.type("？");
    await terminal.waitFor(textPattern(wizardTexts.sizesHelp, {}, "zh"));
    terminal.type(ctrlC);
    assert.equal(await terminal.exit(), 130);
    await terminal.waitFor(textPattern(wizardTexts.kept, {}, "zh"));
  });

  it("offers a separate block of ports, and reports which port is taken and by which process", async () => {
    await using directory = await createTemporaryDirectory();
    const server = createServer();
    const listening = Promise.withResolvers<void>();
    server.listen(ownBlock + 1, "127.0.0.1", listening.resolve);
    await withDeadline(listening.promise, timeouts.cluster, "the port to be taken");
    try {
      await using terminal = startWizard(directory, [
        ...here,
        "--name",
        "mine",
        "--pace",
        "storm",
        "--ascii",
        "--no-color",
      ]);
      await terminal.waitFor(textPattern(wizardTexts.sizesAsk));
      terminal.type(enter);
      await terminal.waitFor(pattern`${wizardTexts.portsAsk}[^]*${wizardTexts.portsFree}`);
      for (let press = 0; press < 3; press++) terminal.type(down);
      terminal.type(enter);
      await terminal.waitFor(textPattern(wizardTexts.portsTyped));
      terminal.type(`${ownBlock}${enter}`);
      const holder = { port: ownBlock + 1, pid: process.pid, command: /[\s\S]*?/ };
      await terminal.waitFor(pattern`x (?=.*[zZ]oo[kK]eeper\D*1)${textPattern(wizardTexts.portBusyByOther, holder)}`);
      // biome-ignore lint/suspicious/noControlCharactersInRegex: colours are control characters
      assert.doesNotMatch(terminal.raw, /[✗✓◆❯│…]|\u001b\[3[0-9]m/);
      terminal.type(ctrlC);
      assert.equal(await terminal.exit(), 130);
    } finally {
      server.close();
    }
  });

  it("edits an existing file, and keeps its comments and other settings", async () => {
    await using directory = await createTemporaryDirectory();
    const own = `# Ours.\nname: blue\nports: ${ownBlock}\nstorm:\n  topology.message.timeout.secs: 10 # students forget to ack\n`;
    await writeFile(directory.join("cluster.yaml"), own);
    await using terminal = startWizard(directory, [...here, "--edit", "--pace", "storm", "--drpc", "1", "--ui", "1"], {
      columns: 200,
      rows: 20,
    });
    await terminal.waitFor(inOrder(textPattern(wizardTexts.titleEdit, { file: /.*cluster\.yaml/ }), "(blue)"));
    terminal.type(enter);
    await terminal.waitFor(textPattern(wizardTexts.sizesAsk));
    terminal.type(`${esc}[A${enter}`);
    await terminal.waitFor(textPattern(wizardTexts.portsAsk));
    terminal.type(enter);
    await terminal.waitFor(textPattern(wizardTexts.endingAsk));
    terminal.type(enter);
    assert.equal(await terminal.exit(), 0);
    await terminal.waitFor(
      pattern`${wizardTexts.sameAs} +storm-lab init --edit --yes --file \S+ --zookeeper 1 --supervisors 1 --pace storm`,
    );
    const file = await readFile(directory.join("cluster.yaml"), "utf8");
    const added = "pace: storm\nzookeeper:\n  servers: 1\nsupervisors:\n  count: 1\n";
    assert.equal([...file.split("\n")].sort().join("\n"), [...`${own}${added}`.split("\n")].sort().join("\n"));
  });

  it("asks no questions in CI or on a dumb terminal", async () => {
    await using directory = await createTemporaryDirectory();
    for (const extraEnv of [{ CI: "true" }, { TERM: "dumb" }] as const) {
      await using terminal = startWizard(directory, ["--print"], undefined, extraEnv);
      assert.equal(await terminal.exit(), 0);
      await terminal.waitFor(/storm: \{\}/);
    }
  });
});

describe("npm start on a terminal", { skip: tuiSkipped }, () => {
  it("counts words on a new cluster, and asks before it changes the PATH; `init` names the ports' owner", async () => {
    await using directory = await createTemporaryDirectory();
    const commandLine = [...getStormLabCommand(), "quickstart", "--ask"];
    const env = { ...createEnv(directory), HOME: directory.path, SHELL: "/bin/bash", PATH: "/usr/bin:/bin" };
    try {
      await using terminal = new TestTerminal(commandLine, env, { columns: 110, rows: 50 });
      for (const question of ["nameAsk", "sizesAsk", "paceAsk", "portsAsk", "extrasAsk", "endingAsk"] as const) {
        await terminal.waitFor(textPattern(wizardTexts[question]));
        terminal.type(enter);
      }
      await terminal.waitFor(textPattern(commandTexts.isUp, { name: "quickstart" }));
      await terminal.waitFor(inOrder("1,131,840", textPattern(commandTexts.counted), /PATH. ?\[Y\/n\]/));
      terminal.type(`n${enter}`);
      await terminal.waitFor(inOrder(textPattern(commandTexts.staysUp, { name: "quickstart" }), "alias storm-lab="));
      assert.equal(existsSync(directory.join(".local")), false);
      assert.equal(await terminal.exit(), 0);
      const nimbus = /nimbus +127\.0\.0\.1:(\d+)/.exec(terminal.raw)?.[1];
      await assertTaken(directory, Number(nimbus) - nimbusInBlock, "quickstart");
    } finally {
      await using down = startStormLab(["down", "--yes"], { env: createEnv(directory) });
      await down.assertExit(0, timeouts.cluster);
    }
  });
});

/** The position of nimbus' port in a block of ports. */
const nimbusInBlock = 31;

async function assertTaken(directory: TemporaryDirectory, block: number, cluster: string): Promise<void> {
  await using terminal = startWizard(directory, [...here, "--name", "other", "--pace", "storm"], {
    columns: 80,
    rows: 40,
  });
  await terminal.waitFor(textPattern(wizardTexts.sizesAsk));
  terminal.type(enter);
  await terminal.waitFor(pattern`${wizardTexts.portsAsk}[^]*${wizardTexts.other}`);
  for (let press = 0; press < 3; press++) terminal.type(down);
  terminal.type(enter);
  await terminal.waitFor(textPattern(wizardTexts.portsTyped));
  terminal.type(`${block}${enter}`);
  await terminal.waitFor(textPattern(wizardTexts.portBusyBy, { holder: "zookeeper1", cluster }));
  terminal.type(ctrlC);
  assert.equal(await terminal.exit(), 130);
}

/** In a wide terminal, the preview of the file stands between the lines of a long text. */
function matchStart(text: Text): RegExp {
  return textPattern(text[testLanguage].slice(0, 20));
}

function startWizard(
  directory: TemporaryDirectory,
  flags: readonly string[],
  size = { columns: 80, rows: 24 },
  extraEnv: Readonly<Record<string, string>> = {},
): TestTerminal {
  // A pseudo-terminal sets TERM itself, so `env` sets it again.
  const variables = Object.entries(extraEnv).map(([name, value]) => `${name}=${value}`);
  const program = ["env", ...variables, ...getStormLabCommand()];
  const commandLine = ["init", "--file", directory.join("cluster.yaml"), ...flags];
  return new TestTerminal([...program, ...commandLine], createEnv(directory), size);
}

function createEnv(directory: TemporaryDirectory): Record<string, string> {
  return {
    STORM_LAB_HOME: directory.join("home"),
    LC_ALL: "C.UTF-8",
    CI: "",
    STORM_LAB_LANG: testLanguage,
    FORCE_COLOR: "",
  };
}
