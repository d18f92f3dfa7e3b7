/** Hints keep the options that say where the cluster is, so that they work as printed. Pure. */
import { quoteTypedArg } from "../platform/base/index.ts";
import type { CommandSpec, ParsedInput } from "./command.ts";

/** These options say where a cluster is. */
const addressOptions = ["cluster", "config", "conf", "server", "file"];
/** Other commands, such as `plot`, mean no cluster file by `--file`. */
const clusterFileCommands: ReadonlySet<string> = new Set(["init", "up", "status", "down"]);
/** These keys of `--conf` do so, too. Others are a topology's. */
const addressKeys = /^(nimbus|drpc|storm\.zookeeper)\./;

/**
 * Returns the command line with the address options in `options` that its command takes.
 * One that has such options already stays.
 */
export function withClusterOptions(
  commandLine: string,
  options: ParsedInput["options"],
  table: readonly CommandSpec[],
): string {
  const words = commandLine.split(" ");
  const [program, first, second] = words;
  if (program !== "storm-lab" || addressOptions.some((name) => words.includes(`--${name}`))) return commandLine;
  const command = table.find(({ name }) => name === first);
  const subcommand = command?.subcommands?.find(({ name }) => name === second);
  const taken = addressOptions.filter((name) =>
    (subcommand ?? command)?.options?.some(({ flags }) => flags.includes(`--${name} `)),
  );
  const added = taken.flatMap((name) =>
    [options[name] ?? []]
      .flat()
      .filter((value) => typeof value === "string" && value !== "" && (name !== "conf" || addressKeys.test(value)))
      .map((value) => `--${name} ${quoteTypedArg(String(value))}`),
  );
  return words.toSpliced(subcommand === undefined ? 2 : 3, 0, ...added).join(" ");
}

/**
 * Returns the options of a typed command as hints need them.
 * Paths are absolute, since a hint may be typed later in another folder.
 */
export function resolveHintOptions(
  name: string,
  options: ParsedInput["options"],
  resolve: (path: string) => string,
): ParsedInput["options"] {
  const paths = ["config", "file"].flatMap((key) => {
    const path = options[key];
    return typeof path === "string" && path !== "" ? [[key, resolve(path)] as const] : [];
  });
  // The default file of `init --edit` need not exist.
  const namesFile = clusterFileCommands.has(name) && !(options.edit === true && options.file === "cluster.yaml");
  return { ...options, ...Object.fromEntries(paths), ...(namesFile ? {} : { file: undefined }) };
}
