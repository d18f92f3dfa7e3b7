/** Copies the options that select a cluster into the commands in hints, so that the hints work as printed. */
import { quoteTypedArg } from "../platform/base/index.ts";
import type { CommandSpec, ParsedInput } from "./command.ts";

/** The options that select a cluster. */
const addressOptions = ["cluster", "config", "conf", "server", "file"];
/** The commands whose `--file` is a cluster.yaml. In others, such as `plot`, it is an unrelated file. */
const clusterFileCommands: ReadonlySet<string> = new Set(["init", "up", "status", "down"]);
/** The `--conf` keys that select a cluster. All other keys configure a topology. */
const addressKeys = /^(nimbus|drpc|storm\.zookeeper)\./;

/**
 * Appends the cluster-selecting options from `options` that the command accepts. A command line that already selects a
 * cluster is returned unchanged.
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

/** Returns the user's options with absolute paths, because a hint may be run later from another folder. */
export function resolveHintOptions(
  name: string,
  options: ParsedInput["options"],
  resolve: (path: string) => string,
): ParsedInput["options"] {
  const paths = ["config", "file"].flatMap((key) => {
    const path = options[key];
    return typeof path === "string" && path !== "" ? [[key, resolve(path)] as const] : [];
  });
  // `init --edit` defaults to cluster.yaml, which may not exist, so hints must not repeat that default.
  const namesFile = clusterFileCommands.has(name) && !(options.edit === true && options.file === "cluster.yaml");
  return { ...options, ...Object.fromEntries(paths), ...(namesFile ? {} : { file: undefined }) };
}
