/** Reads an npm package's name synchronously, as Node's module hooks require. */
import { readFileSync } from "node:fs";

/** Returns undefined if the folder has no package.json that can be read, or that has no name. */
export function readPackageName(folder: string): string | undefined {
  try {
    return (JSON.parse(readFileSync(`${folder}/package.json`, "utf8")) as { readonly name?: string }).name;
  } catch {
    return undefined;
  }
}
