/**
 * Puts a secret in every setting that accepts one, and checks that it appears in nothing that the cluster sends or
 * writes.
 */
import assert from "node:assert/strict";
import { glob, readFile, stat, writeFile } from "node:fs/promises";
import { unzipSync } from "fflate";
import { apiRoot } from "../../src/web/ui/index.ts";
import type { ClusterHome } from "./cluster-processes.ts";
import { EventReader } from "./event-reader.ts";

const secret = "hunter2-hunter2";

/** Returns the arguments of `up` and `submit` that contain the secret. */
export async function withSecret(lab: ClusterHome): Promise<{ readonly up: string[]; readonly submit: string[] }> {
  const file = lab.directory.join("cluster.yaml");
  const lines = [`storm-lab.ui.token: ${secret}`, `class.database: redis://anna:${secret}@127.0.0.1/0`];
  await writeFile(file, ["storm:", ...lines.map((line) => `  ${line}`), ""].join("\n"));
  process.env.STORM_LAB_SSH_PASSWORD = secret;
  const conf = [`database.password=${secret}`, `database.url=redis://anna:${secret}@127.0.0.1/0`];
  return { up: ["--file", file], submit: conf.flatMap((arg) => ["--conf", arg]) };
}

/** Asserts that no output contains the secret. `paths` are the API paths to fetch, relative to the API's root. */
export async function assertSecretNotLeaked(lab: ClusterHome, url: string, paths: readonly string[]): Promise<void> {
  delete process.env.STORM_LAB_SSH_PASSWORD;
  const outputs = new Map<string, string>();
  for (const path of paths) outputs.set(path, await (await fetch(`${url}${apiRoot}${path}`)).text());
  assert.match(outputs.get("cluster/configuration") ?? "", /"storm-lab.ui.token":"\*{5}"/);
  assert.match(outputs.get("cluster/configuration") ?? "", /redis:\/\/anna:\*{5}@127.0.0.1\/0/);
  outputs.set("remoteconfvalue", await lab.run(["remoteconfvalue", "storm-lab.ui.token"]));
  const processes = await lab.listProcesses();
  assert.ok(processes.some(({ role }) => role === "worker"));
  // Only Linux has /proc. On other systems, `ps` would show the same arguments.
  for (const { id, pid } of process.platform === "linux" ? processes : [])
    for (const what of ["cmdline", "environ"])
      outputs.set(`${id} ${what}`, await readFile(`/proc/${pid}/${what}`, "utf8"));
  // Search only the logs, because a running cluster may delete other files while they are read.
  for await (const path of glob("**/*.{log,out,err}", { cwd: lab.getFolder() })) outputs.set(path, await lab.log(path));
  assert.match([...outputs].find(([path]) => path.endsWith("nimbus.log"))?.[1] ?? "", /"database.password":"\*{5}"/);
  await using events = await EventReader.open(`${url}${apiRoot}events`);
  await events.waitFor("snapshot");
  outputs.set("events", JSON.stringify(events.all));
  await lab.run(["doctor", "--report", "report.zip"]);
  const report = unzipSync(await readFile(lab.directory.join("report.zip")));
  for (const [name, bytes] of Object.entries(report)) outputs.set(`report ${name}`, Buffer.from(bytes).toString());
  assert.deepEqual(
    [...outputs].filter(([, text]) => text.includes(secret)).map(([name]) => name),
    [],
  );
  await assertPrivate([lab.home, lab.getFolder(), `${lab.getFolder()}/cluster.yaml`, lab.getClientYamlPath()]);
  await assertPrivate([`${lab.getFolder()}/node1/conf/storm.yaml`, lab.directory.join("report.zip")]);
}

async function assertPrivate(paths: readonly string[]): Promise<void> {
  for (const path of paths) assert.equal((await stat(path)).mode & 0o077, 0, `others can read ${path}`);
}
