/** Runs third-party components on a cluster. Their processes are killed, and streamparse submits its own topology. */
import assert from "node:assert/strict";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { after, before, describe, test } from "node:test";
import { installStreamparse, unpackStormAdapters } from "../../../scripts/interop/multilang.ts";
import { zipFiles } from "../../../src/storm/user-code/index.ts";
import { type ClusterHome, createClusterHome } from "../../e2e/cluster-processes.ts";
import { listDescendants } from "../../e2e/local-runs.ts";
import { eventually, repositoryRoot, startProcess, timeouts } from "../../kit/index.ts";
import { readAccount } from "../../kit/recorded-word-count/account.ts";
import { Acked } from "../../kit/recorded-word-count/acked.ts";
import { interopSkipped } from "../interop.ts";

const perSecond = 250;
const sentences = 3000;
/** Groups of processes to kill together, identified by words in their command lines. */
const strikes = [
  ["recorded_split.py", "recorded_split.js"],
  ["recorded_split.rb", "recorded_pystorm.Split"],
];

describe("third-party multilang components on a cluster", { skip: interopSkipped }, () => {
  let lab: ClusterHome;
  let streamparse = "";
  before(async () => {
    [lab, streamparse] = await Promise.all([createClusterHome(), installStreamparse()]);
    await lab.up("--zookeeper", "1", "--supervisors", "1");
  });
  after(() => lab[Symbol.asyncDispose]());

  test("every sentence is acked, though the process of each splitter is killed", async (context) => {
    const source = lab.directory.join("source");
    // The folders are those of the repository, with Storm's adapters in `resources/`.
    for (const folder of ["test/kit/recorded-word-count", "test/interop/multilang"])
      await cp(join(repositoryRoot, folder), join(source, folder), { recursive: true });
    const module = join(source, "test", "interop", "multilang", "recorded-topology.ts");
    await unpackStormAdapters(join(module, ".."));
    const folder = lab.directory.join("records");
    const text = ["--folder", folder, "--sentences", String(sentences), "--rate", String(perSecond)];
    await lab.run(["submit", module, ...text, "--streamparse", join(streamparse, "streamparse_run")]);
    const acked = new Acked(folder);
    await acked.reach(perSecond, "the first sentences to be acked");
    for (const scripts of strikes) {
      const pids = await Promise.all(scripts.map((script) => findChild(lab, script)));
      for (const pid of pids) process.kill(pid, "SIGKILL");
      await acked.poll();
      await acked.reach(Math.min(sentences, acked.sentences.size + 500), `sentences to be acked after ${scripts}`);
    }
    await acked.reach(sentences, "all sentences to be acked");
    const account = await readAccount(folder, sentences);
    assert.ok(account.replays > 0);
    context.diagnostic(JSON.stringify(account));
    await lab.run(["kill", "recorded-words", "-w", "0"]);
  });

  test("streamparse submits its word count with its own sparse command", async () => {
    const project = lab.directory.join("wordcount");
    const env = { LEIN_ROOT: "1", PYTHONWARNINGS: "ignore" };
    const runSparse = async (cwd: string, ...args: string[]): Promise<string> => {
      await using child = startProcess(join(streamparse, "sparse"), args, { cwd, env });
      await child.assertExit(0, timeouts.command);
      return child.stdout;
    };
    await runSparse(lab.directory.path, "quickstart", "wordcount");
    const nimbus = (await lab.listProcesses()).find(({ role }) => role === "nimbus");
    const uiPort = Number(new URL(await lab.run(["open", "--print"])).port);
    await configure(project, { nimbus: `127.0.0.1:${nimbus?.ports[0]}`, "ui.port": uiPort }, streamparse);
    await writeFile(join(project, "topology.jar"), await buildJar(join(project, "src")));
    await runSparse(project, "submit", "--local_jar_path", "topology.jar");
    // The bolts keep logging, so the line soon scrolls out of the log's tail.
    const readLogs = () => lab.run(["logs", "wordcount", "--grep", "counted \\[1,000\\]"]);
    const hasCounted = async () => /counted \[1,000\] words/.test(await readLogs()) || undefined;
    await eventually(hasCounted, timeouts.command, "a thousand words to be counted");
    // The spout would keep a core busy.
    await lab.run(["deactivate", "wordcount"]);
    // The command `sparse stats` first asks Leiningen for a version, so the test calls the function behind it.
    const views = '(), ("wordcount",), ("wordcount", "word_spout")';
    const script = `from streamparse.cli.stats import display_stats\nfor view in ${views}: display_stats("prod", *view)`;
    const fetchStats = async () => {
      await using child = startProcess(join(streamparse, "python3"), ["-c", script], { cwd: project, env });
      await child.assertExit(0, timeouts.command);
      // The tables break long names.
      return /Supervisor summary.*\| count.*\| \[\d+-\d+\] /s.test(child.stdout) || undefined;
    };
    await eventually(fetchStats, timeouts.command, "streamparse's tables from the REST API");
    await runSparse(project, "kill", "--wait", "0");
    const isGone = async () => !(await lab.run(["list"])).includes("wordcount") || undefined;
    await eventually(isGone, timeouts.command, "the end of the topology");
  });
});

/** Finds the process of a component by a word of its command. */
async function findChild(lab: ClusterHome, arg: string): Promise<number> {
  return eventually(
    async () => {
      const workers = (await lab.listProcesses()).filter(({ role, pid }) => role === "worker" && pid !== null);
      for (const pid of workers.flatMap((worker) => listDescendants(worker.pid as number))) {
        const command = await readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "");
        if (command.includes(arg)) return pid;
      }
      return undefined;
    },
    timeouts.command,
    `a process that runs ${arg}`,
  );
}

/** Configures streamparse to use no ssh and the existing interpreter. */
async function configure(project: string, addresses: object, commands: string): Promise<void> {
  const file = join(project, "config.json");
  const config = JSON.parse(await readFile(file, "utf8")) as { envs: { prod: Record<string, unknown> } };
  // streamparse writes the command <virtualenv_root>/<virtualenv_name>/bin/streamparse_run into the topology.
  const virtualenv = { virtualenv_root: join(commands, "..", ".."), virtualenv_name: basename(join(commands, "..")) };
  Object.assign(config.envs.prod, {
    ...addresses,
    use_ssh_for_nimbus: false,
    install_virtualenv: false,
    ...virtualenv,
  });
  await writeFile(file, JSON.stringify(config));
}

/** Makes the same jar as `lein jar`, with the project's `src` as `resources`. */
async function buildJar(source: string): Promise<Uint8Array> {
  const files = new Map<string, Uint8Array>();
  for (const entry of await readdir(source, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile()) files.set(`resources${path.slice(source.length)}`, await readFile(path));
  }
  return zipFiles(files);
}
