/** Measures what each student costs on a server like CentOS 7, where several students do the same thing. */
import { copyFile, readdir, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Account, installForClass, startSharedServer } from "../../test/hosts/shared-server/server.ts";
import { measureIdleCost } from "../cluster/lab.ts";
import type { Figures } from "../comparison.ts";
import { sum } from "../kit.ts";

export interface Installation {
  /** The path of a bundle with Java. */
  readonly bundle: string;
  /** False means that each student imports a private copy, as builds without `bundle import --into` require. */
  readonly isShared: boolean;
}

const studentCount = 4;
/** V8 releases the memory used during startup after about 30 seconds. */
const settleMs = 35_000;
const sampleMs = 10_000;

const javaLab = `storm-lab lab start 2 --in java --fetch-jdk --manual --folder lab; cd lab
storm-lab local . FirstTopology; storm-lab lab check || :; storm-lab submit . WordCountTopology`;

/** Returns the averages per student. Kafka and Redis are measured only with a shared installation, and else are 0. */
export async function measureStudents({ bundle, isShared }: Installation): Promise<Figures> {
  await using server = await startSharedServer(studentCount);
  const { students, shared, wordCount } = server;
  const file = join(shared, basename(bundle));
  const runAll = (script: string) => Promise.all(students.map(({ run }) => run(`PATH=$PATH:~; ${script}`)));
  const measureAfter = async (name: string, script: string | null): Promise<Figures> => {
    if (script !== null) await runAll(script).then(() => sleep(settleMs));
    const { pssMb, cpu } =
      script === null ? { pssMb: 0, cpu: 0 } : await measureIdleCost(await listProcesses(students), sampleMs);
    return { [`${name}, PSS in MB`]: pssMb / studentCount, [`${name}, % of a core`]: (100 * cpu) / studentCount };
  };
  await copyFile(bundle, file);
  if (isShared) await installForClass(server, file);
  else await runAll(`tar xf ${file} storm-lab; storm-lab bundle import ${file}`);
  const empty = await measureAfter("empty cluster", "storm-lab up --ports free");
  const typescript = await measureAfter("TypeScript word count", `storm-lab submit ${wordCount} --input /etc/passwd`);
  const java = await measureAfter("Java word count", `storm-lab kill word-count -w 0; ${javaLab}`);
  const homesMb = (await runAll("du -smx ~")).map((line) => Number.parseInt(line, 10));
  const withServices = "storm-lab kill wordcount2 -w 0; storm-lab up --with kafka,redis --yes";
  const services = await measureAfter("Kafka and Redis, no topology", isShared ? withServices : null);
  return {
    "home after starting lab 2 in Java, MB": sum(homesMb) / studentCount,
    ...empty,
    ...typescript,
    ...java,
    ...services,
  };
}

/** Lists all processes of these accounts. */
async function listProcesses(accounts: readonly Account[]): Promise<{ pid: number }[]> {
  const pids = (await readdir("/proc")).filter((name) => /^\d+$/.test(name)).map(Number);
  const uids = await Promise.all(pids.map(async (pid) => (await stat(`/proc/${pid}`).catch(() => null))?.uid));
  return pids.filter((_, index) => accounts.some(({ uid }) => uid === uids[index])).map((pid) => ({ pid }));
}
