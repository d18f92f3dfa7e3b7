/** Reads a module's file synchronously, as Node's module hooks require. */
import { readFileSync } from "node:fs";

export function readModuleSource(path: string): Uint8Array {
  return readFileSync(path);
}
