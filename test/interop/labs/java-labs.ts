/** Lists the labs in Java, and writes their files as a student gets them. */
import { labFolders, labTable } from "../../../labs/lab-table.ts";
import { must } from "../../../src/platform/base/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { getLibrarySet, librarySets } from "../../../src/software/index.ts";
import { LabCatalog } from "../../../src/teaching/homework/index.ts";
import { installFiles, type Lab, readLabFiles } from "../../../src/teaching/lab-engine/index.ts";
import { repositoryRoot } from "../../kit/index.ts";

export type Files = ReadonlyMap<string, Uint8Array>;

const root = `${repositoryRoot}/labs`;
const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const shipped = new Map(labFolders.map((name) => [Number.parseInt(name, 10), `${root}/${name}`]));
export const { builtIn } = await LabCatalog.open(runtime, { compiled: labTable, shipped, home: `${root}/none` });

export const javaLabs: readonly Lab[] = builtIn.flatMap(({ java }) => java ?? []);

export function readStarter(number: number): Promise<Files> {
  return readLabFiles(runtime, root, getJavaLab(number), "starter");
}

/** Returns the files of a completed lab. */
export async function readSolution(number: number): Promise<Files> {
  return new Map([
    ...(await readStarter(number)),
    ...(await readLabFiles(runtime, root, getJavaLab(number), "solution")),
  ]);
}

export async function writeFiles(files: Files, folder: string): Promise<void> {
  await installFiles(runtime, files, folder);
}

/** Gets the libraries of the labs' poms. `home`: STORM_LAB_HOME. */
export async function installLibraries(home: string): Promise<void> {
  for (const set of Object.values(librarySets)) await getLibrarySet(runtime, home, set, () => {});
}

function getJavaLab(number: number): Lab {
  return must(
    javaLabs.find((lab) => lab.number === number),
    `lab ${number} in Java`,
  );
}
