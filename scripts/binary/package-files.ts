/** Reads what an executable carries: files of the built clone, and the npm packages that differ between systems. */
import { hash } from "node:crypto";
import { existsSync, globSync, readFileSync, statSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { findTeacherFiles } from "../../provision/bundle/student-files.ts";
import { join, toSlashes } from "../../src/platform/base/paths.ts";
import { getPackageFolder, realFileSystem } from "../../src/runtime/index.ts";
import type { PartName } from "../../src/runtime/real/payload.ts";
import { unpackTar } from "../../src/software/index.ts";
import { collectDocumentFiles } from "../../src/web/docs/index.ts";
import { runTool } from "./tools.ts";

export type Files = readonly (readonly [path: string, bytes: Uint8Array])[];

const root = getPackageFolder();
const programPatterns = [
  "{package.json,LICENSE,NOTICE}",
  "bin/*",
  "dist/{*.js,*.html,*.css,jschardet.cjs,types.json.gz,LICENSES,java/*.jar}",
];

/** Returns the files for a system, by part. Students get them, so the solutions of graded labs are left out. */
export async function readPackageFiles(system: string): Promise<Record<Exclude<PartName, "nodes">, Files>> {
  // dist/ also keeps the chunks of earlier builds.
  const names = readFileSync(join(root, "dist/.chunks"), "utf8").split("\n");
  const chunks = names.sort().map((name) => [`dist/${name}`, readFileSync(join(root, "dist", name))] as const);
  const program = [...readFiles(root, programPatterns), ...readZeromqAddon(system)];
  const resources = readFiles(root, [
    "src/examples/**/*",
    "src/storm/multilang/storm.py",
    "src/java/agent/src/main/**/*.java",
    "src/java/agent/*.classlist",
  ]);
  const course = readFiles(root, ["labs/**/*", "src/templates/**/*"]);
  const teacherFiles = findTeacherFiles(course.map(([path]) => path));
  const selectForStudents = (files: Files) => files.filter(([path]) => !teacherFiles.has(path));
  return {
    program: [...program, ...chunks.filter(([path]) => !path.endsWith(".map"))],
    resources,
    course: selectForStudents(course),
    "source-maps": chunks.filter(([path]) => path.endsWith(".map")),
    docs: selectForStudents([...(await collectDocumentFiles(realFileSystem, root))]),
  };
}

export function readZeromqAddon(system: string): Files {
  return readFiles(root, [`dist/zeromq-${system}.node`]);
}

/** Returns the files of an npm package that match the patterns, with the paths that npm would give them. */
export async function readNpmFiles(work: string, name: string, patterns: string[]): Promise<Files> {
  const files = readFiles(await fetchPackage(work, name), ["package.json", "LICENSE*", ...patterns]);
  return files.map(([path, bytes]) => [`node_modules/${name}/${path}`, bytes]);
}

/** Returns a package's folder. One for another system is downloaded into `work`, and checked against the lockfile. */
export async function fetchPackage(work: string, name: string): Promise<string> {
  const installed = join(root, "node_modules", name);
  if (existsSync(installed)) return installed;
  const { packages } = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8"));
  const { version, integrity } = packages[`node_modules/${name}`] as { version: string; integrity: string };
  const archive = runTool("npm", ["pack", `${name}@${version}`, "--prefer-offline", "--loglevel=error"], work).trim();
  const bytes = readFileSync(join(work, archive));
  if (`sha512-${hash("sha512", bytes, "base64")}` !== integrity)
    throw new Error(`${archive} does not match package-lock.json`);
  if (!(await unpackTar(realFileSystem, gunzipSync(bytes), join(work, name)))) throw new Error(`${archive} is damaged`);
  return join(work, name, "package");
}

function readFiles(folder: string, patterns: string[]): Files {
  const paths = globSync(patterns, { cwd: folder }).filter((path) => statSync(join(folder, path)).isFile());
  return paths
    .map(toSlashes)
    .sort()
    .map((path) => [path, readFileSync(join(folder, path))]);
}
