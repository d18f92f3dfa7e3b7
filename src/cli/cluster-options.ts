/** Hints keep the options that say where the cluster is, so that they work as printed. Pure. */
import { quoteTypedArg } from "../platform/base/index.ts";
import type { CommandSpec, ParsedInput } from "./command.ts";

/** These options say where a cluster is. */
const addressOptions = ["cluster", "config", "conf", "server", "file"];
/** Other commands, such as `plot`, mean no cluster file by `--file`. */
const clusterFileCommands: ReadonlySet<string> = new Set(["init", "up", "status", "down"]);
/** These keys of `--conf` do so, too. Others are a topology's. */
const addressKeys = /^(nimbus|drpc|storm\.zookeeper)\./;
/** A command ends at three spaces, behind which its use is told, or with its sentence. */
const command = /storm-lab( [a-z][\w-]*)( [a-z][\w-]*)?(?:(?! {3}|[;，；：]|storm-lab).)*/g;

/** `options` are those of the command that was typed. A command in the text that has such options already stays as it is. */
export function withClusterOptions(
  text: string,
  options: ParsedInput["options"],
  table: readonly CommandSpec[],
): string {
  const given = addressOptions.flatMap((name) =>
    [options[name] ?? []]
      .flat()
      .filter((value) => typeof value === "string" && value !== "" && (name !== "conf" || addressKeys.test(value)))
      .map((value) => ({ flag: `--${name} `, optionText: ` --${name} ${quoteTypedArg(String(value))}` })),
  );
  return text.replaceAll(command, (all, first: string, second = "") => {
    if (addressOptions.some((name) => all.includes(`--${name} `))) return all;
    const above = table.find(({ name }) => ` ${name}` === first);
    const below = above?.subcommands?.find(({ name }) => ` ${name}` === second);
    const taken = given.filter(({ flag }) => (below ?? above)?.options?.some(({ flags }) => flags.includes(flag)));
    const end = `storm-lab${first}${below === undefined ? "" : second}`.length;
    return `${all.slice(0, end)}${taken.map(({ optionText }) => optionText).join("")}${all.slice(end)}`;
  });
}

/** Returns the options of a typed command as hints need them. Paths are absolute, since a hint may be typed later in another folder. */
export function resolveHintOptions(
  name: string,
  options: ParsedInput["options"],
  resolve: (path: string) => string,
): ParsedInput["options"] {
  const paths = ["config", "file"].flatMap((key) => {
    const path = options[key];
    return typeof path === "string" && path !== "" ? [[key, resolve(path)] as const] : [];
  });
  return { ...options, ...Object.fromEntries(paths), ...(clusterFileCommands.has(name) ? {} : { file: undefined }) };
}
