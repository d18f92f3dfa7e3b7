/** Creates a project from a template in `labs/projects`. It is an entry point of its own, so that `new` loads nothing else of the labs. */
import { join } from "node:path";
import { copyFolder, type FileSystem } from "../../runtime/index.ts";
import type { LabLanguage } from "./catalog.ts";

/** The name that the projects have in `labs/projects`. */
const templateName = "word-count";

/** `root` is the package's folder `labs/`. `name` is the project's name, and its new folder in the working directory. */
export async function createProject(fs: FileSystem, root: string, language: LabLanguage, name: string): Promise<void> {
  await copyFolder(fs, join(root, "projects", language), name);
  for (const file of await fs.list(name)) {
    const path = join(name, file);
    if ((await fs.stat(path))?.kind !== "file") continue;
    const text = Buffer.from(await fs.readFile(path)).toString("utf8");
    await fs.writeFile(path, Buffer.from(text.replaceAll(templateName, name)));
  }
}
