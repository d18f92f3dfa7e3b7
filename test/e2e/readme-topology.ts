/** Reads the example of a README: a topology, the two commands that follow it, and the output of the second. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "../kit/index.ts";

export function readReadmeExample(name = "README.md") {
  const readme = readFileSync(join(repositoryRoot, name), "utf8");
  const [, code = "", submit = "", call = "", output] =
    /```js\n(.*?)```.*?\$ storm-lab (.*?)\n.*?\$ storm-lab (.*?)\n(.*?\n)/s.exec(readme) ?? [];
  return { code, submit: submit.split(" "), call: call.split(" "), output };
}
