/**
 * Writes a zip that the tests of stored data open, by running the commands of a release. The argument is the zip's
 * name, which begins with the release's commit. The commands run in namespaces of their own, so that the data has no
 * path, host name or port of this machine. Needs root, Java and Redis.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zip } from "../src/platform/base/zip.ts";
import { resolveKafka } from "../src/software/index.ts";
import { eventually, repositoryRoot, startProcess, timeouts } from "../test/kit/index.ts";
import { buildRelease } from "../test/kit/release.ts";
import {
  getStoredZipPath,
  storedRoot as root,
  storedLines,
  storedTopologies,
} from "../test/kit/stored-data/contents.ts";
import { fetchKafka } from "./interop/apache-kafka-jars.ts";

const program = `${root}/bin/storm-lab`;
/** Programs, logs, caches, the services' own data, and what a supervisor downloads again. */
const leftOut = [
  /^(bin|[^/]+\/(apache|cache|check|java))\//,
  /(^|\/)(\.types|logs|run|kafka|redis|supervisor|workers[^/]*)\//,
  /\.(sh|pid.*|db-shm)$/,
];

const [zipName = "", release, kafka] = process.argv.slice(2);
const zipPath = getStoredZipPath(zipName);
assert.match(
  zipName,
  /^[0-9a-f]{9}(-|$)/,
  "name the zip after a release's commit, such as a2452e1bf or a2452e1bf-more",
);
assert.ok(!existsSync(zipPath), `${zipPath} must never be replaced, so add a suffix to the name`);
if (release === undefined || kafka === undefined) {
  const self = [
    process.execPath,
    ...process.execArgv,
    import.meta.filename,
    zipName,
    buildRelease(zipName.slice(0, 9)),
    await fetchKafka(),
  ];
  const script = 'ip link set lo up && hostname classroom && mount -t tmpfs none /srv && "$@"';
  const namespaces = ["--mount", "--net", "--uts", "--pid", "--fork", "--mount-proc"];
  execFileSync("unshare", [...namespaces, "sh", "-c", script, "sh", ...self], { stdio: "inherit" });
} else {
  cpSync(release, program);
  cpSync(kafka, resolveKafka(`${root}/cluster`).home, { recursive: true });
  await writeCluster();
  await writeClass();
  await writeWizardAnswers();
  writeZip();
}

/** `home` names the computer, whose STORM_LAB_HOME is the subfolder of that name. */
function getOptions(home: string) {
  return {
    cwd: root,
    env: {
      PATH: process.env.PATH,
      HOME: root,
      STORM_LAB_HOME: `${root}/${home}`,
      NO_COLOR: "1",
      STORM_LAB_PIN: "123456",
    },
  };
}

function run(home: string, args: readonly string[], input = ""): string {
  process.stdout.write(`storm-lab ${args.join(" ")}\n`);
  return execFileSync(program, args, { ...getOptions(home), input, encoding: "utf8" });
}

async function writeCluster(): Promise<void> {
  const lab = (...args: string[]) => run("cluster", args);
  cpSync(join(repositoryRoot, "test/kit/stored-data/topology.ts"), `${root}/counts.ts`);
  lab("up", "--ports", "classic", "--zookeeper", "1", "--supervisors", "1", "--with", "kafka,redis");
  const kafkaTopologies = {
    "kafka-bolt-rows": ["bolt-rows", "lines", `sqlite:${root}/kafka.db`],
    "kafka-trident-rows": ["trident-rows", "lines", `sqlite:${root}/kafka-trident.db`],
  };
  await countInBatches(kafkaTopologies, (line) => {
    writeFileSync(`${root}/record.txt`, line);
    lab("kafka", "send", "lines", "record.txt");
  });
  for (const name of Object.keys(kafkaTopologies)) lab("kill", name, "-w", "0");
  await countInBatches(storedTopologies, (line) => appendFileSync(`${root}/lines.txt`, line));
  // Workers store their last positions when they stop, so Redis is read after a stop of the workers alone.
  lab("stop", "nimbus");
  lab("stop", "supervisor1");
  lab("stop", "workers");
  const script =
    "local all = {} for _, key in ipairs(redis.call('keys', '*')) do all[key] = redis.call('get', key) end";
  writeFileSync(
    `${root}/redis.json`,
    execFileSync("redis-cli", ["--raw", "eval", `${script} return cjson.encode(all)`, "0"]),
  );
  lab("down", "--keep-data", "--yes");
  writeFileSync(`${root}/lines.inode`, `${statSync(`${root}/lines.txt`).ino}`);
}

/** Adds each line once the one before it is counted, because some data is stored only from the second batch on. */
async function countInBatches(topologies: typeof storedTopologies, add: (line: string) => void): Promise<void> {
  const lines = storedLines.split(/(?<=\n)/);
  for (const [index, line] of lines.entries()) {
    add(line);
    const count = `${line.trim()}=${lines.slice(0, index + 1).filter((each) => each === line).length}`;
    for (const [name, args] of Object.entries(topologies)) {
      if (index === 0) run("cluster", ["submit", "counts.ts", ...args]);
      const isCounted = () => run("cluster", ["results", name]).includes(count) || undefined;
      await eventually(isCounted, timeouts.cluster, `${count} in ${name}`);
    }
  }
  // A savepoint waits until everything is acked.
  for (const name of Object.keys(topologies)) run("cluster", ["savepoint", name, "--to", `${name}.savepoint`]);
}

async function writeClass(): Promise<void> {
  run("teacher", ["new", "lab", "orders"]);
  writeFileSync(`${root}/cs1.csv`, "number,name\n2023001,李雷\n2023002,韩梅梅\n");
  const serve = ["class", "serve", "cs1", "--roster", "cs1.csv", "--lab", "orders"];
  await using server = startProcess(program, serve, getOptions("teacher"));
  await server.waitForLine(/class board/, timeouts.command);
  run("student", ["class", "join", "127.0.0.1:7800", "--number", "2023001", "--own-computer", "--yes"]);
  run("student", ["lab", "start", "orders", "--manual"]);
  const [folder] = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((path) =>
    /lab-\d+-orders$/.test(path),
  );
  cpSync(`${root}/orders/solution`, `${root}/${folder}`, { recursive: true });
  for (const command of ["next", "hint", "check"]) run("student", ["lab", command]);
  run("teacher", ["class", "broadcast", "Break until ten"]);
  run("teacher", ["grade", "orders", "--class", "cs1", "--mark", "2023001=8"]);
}

/** Accepts the first default of the wizard, and interrupts it at the next question. */
async function writeWizardAnswers(): Promise<void> {
  const { cwd, env } = getOptions("wizard");
  const options = { cwd, env: { ...env, TERM: "xterm-256color", CI: undefined }, isInteractive: true };
  await using wizard = startProcess("script", ["-qc", `${program} init`, "/dev/null"], options);
  const type = async (after: RegExp, keys: string) => {
    await eventually(() => after.test(wizard.stdout) || undefined, timeouts.command, `${after}`);
    wizard.typeLine(keys);
  };
  await type(/\?/, "");
  await type(/[✓✔][\s\S]*\?/, "\u0003");
  await wizard.exit(timeouts.command);
}

function writeZip(): void {
  const paths = readdirSync(root, { recursive: true, encoding: "utf8" })
    .filter((path) => !leftOut.some((pattern) => pattern.test(path)) && statSync(`${root}/${path}`).isFile())
    .sort();
  const files = new Map(paths.map((path) => [path, readFileSync(`${root}/${path}`)]));
  for (const [path, bytes] of files) assert.ok(!bytes.includes(repositoryRoot), `${path} names this checkout`);
  writeFileSync(zipPath, zip(files));
}
