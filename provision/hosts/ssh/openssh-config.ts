/** Has OpenSSH evaluate a configuration file that uses more of its syntax than config.ts reads. */
import type { Runtime } from "../../../src/runtime/index.ts";
import { runTool } from "../../../src/software/index.ts";
import { readSshConfig, type SshConfig } from "./config.ts";

/** The parts of the command `ssh -l USER -p PORT ADDRESS`, on which a `Match` line may depend. */
export interface Destination {
  readonly address: string;
  readonly port?: number | undefined;
  readonly user?: string | undefined;
}

/** Returns true if the text has a `Match` line, single quotes or an escaped space. */
export function needsOpenSsh(text: string): boolean {
  return /^\s*match\b|^[^#\n]*(?:'|\\ )/im.test(text);
}

/** `text` is the file's content with all that it includes. Returns null if `ssh` is missing or rejects the file. */
export async function evaluateWithOpenSsh(
  runtime: Pick<Runtime, "processes">,
  file: string,
  text: string,
  { address, port, user }: Destination,
): Promise<SshConfig | null> {
  const options = [...(user === undefined ? [] : ["-l", user]), ...(port === undefined ? [] : ["-p", `${port}`])];
  const lines: string[] = [];
  const run = await runTool(runtime, "ssh", ["-G", "-T", "-F", file, ...options, "--", address], (line) => {
    lines.push(line);
  });
  if (run?.code !== 0) return null;
  // The output also has OpenSSH's defaults, which must not hide the system's settings or our own defaults.
  const mentioned = text.toLowerCase();
  const settings = lines.flatMap((line) => {
    const [, key = "", value = ""] = /^(\w+) (.*)$/.exec(line) ?? [];
    if (!new RegExp(String.raw`^\s*${key}\b`, "m").test(mentioned)) return [];
    // Values are printed without quotes. In a list of files, a new path starts with one of these characters.
    const values = key === "userknownhostsfile" ? value.split(/ (?=[~/%]|[A-Za-z]:)/) : [value];
    return [`${key} ${values.map((each) => `"${each}"`).join(" ")}`];
  });
  return readSshConfig(settings.join("\n"), address);
}
