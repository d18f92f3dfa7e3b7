/** Finds the file that a lab step asks the student to create. */
import { basename, dirname } from "../../../platform/base/paths.ts";
import { findNamedFiles } from "../../../teaching/lab-engine/index.ts";

/**
 * Returns the path of the file that a step asks the student to create, or null. That is a missing file which the text
 * names, if one of the step's commands runs it.
 */
export function findNewFile(body: string, files: readonly string[]): string | null {
  const words = (body.match(/^ {4}storm-lab .*/gm) ?? []).flatMap((command) => command.split(" "));
  const name = [...body.matchAll(/`(\w[\w-]*(?:\/[\w-]+)*\.(?:ts|java))`/g)]
    .map(([, each = ""]) => each)
    .filter((each) => findNamedFiles(`\`${each}\``, files).length === 0)
    .find((each) => words.includes(basename(each, ".java")));
  if (name === undefined) return null;
  // A class that is named without its folder belongs to the package of the other classes.
  const sibling = name.endsWith(".java") && !name.includes("/") && files.find((file) => file.endsWith(".java"));
  return typeof sibling === "string" && sibling.includes("/") ? `${dirname(sibling)}/${name}` : name;
}
