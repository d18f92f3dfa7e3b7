/**
 * Makes one attempt at a download with curl, which uses the system's certificates and the usual proxy variables. Source
 * of the options and exit codes: curl(1), version 7.29, which CentOS 7 has.
 */
import { createTemporaryFolder, type Runtime } from "../../runtime/index.ts";
import { runTool } from "../tool.ts";

export interface CurlOptions {
  /** `USER:PASSWORD` for the server. Default: none. */
  readonly login?: string | null;
  /** Default: the proxy in variables such as `https_proxy`. */
  readonly proxy?: { readonly address: string; readonly login: string | null } | null;
  /** The attempt fails if no data arrives for this many seconds. Default: 60. */
  readonly stallSeconds?: number;
  readonly signal?: AbortSignal | undefined;
}

export interface CurlFailure {
  /** `temporary`: another attempt may work. `noResume`: the server sends only whole files. */
  readonly kind: "noCurl" | "disk" | "noResume" | "temporary" | "permanent";
  /** curl's own message. */
  readonly output: string;
  readonly httpStatus?: string | undefined;
}

const connectSeconds = 20;
const writeErrorCode = 23;
const noResumeCodes = [33, 36];
/** curl's exit codes for a broken or timed-out connection. */
const temporaryCodes = [16, 18, 28, 35, 52, 55, 56, 92];

/** Appends the missing bytes to `file`. Returns null after a success. Throws the reason of `signal`. */
export async function runCurl(
  runtime: Runtime,
  url: string,
  file: string,
  { login, proxy, stallSeconds = 60, signal }: CurlOptions,
): Promise<CurlFailure | null> {
  // Pass anything that may contain a password in a file, because other users can read process arguments.
  await using secrets = await createTemporaryFolder(runtime, "storm-lab-");
  const config = `${secrets.path}/curlrc`;
  const settings = { url, user: login, proxy: proxy?.address, "proxy-user": proxy?.login };
  // curl reads the escapes that JSON writes for quotes and backslashes.
  const lines = Object.entries(settings).map(([name, value]) => (value ? `${name} = ${JSON.stringify(value)}\n` : ""));
  await runtime.fs.writeFile(config, Buffer.from(lines.join("")));
  const limits = ["--connect-timeout", `${connectSeconds}`, "--speed-limit", "1", "--speed-time", `${stallSeconds}`];
  const args = ["-fsSL", ...limits, "--continue-at", "-", "-K", config, "-o", file];
  const run = await runTool(runtime, "curl", args, undefined, {}, signal);
  signal?.throwIfAborted();
  if (run === null) return { kind: "noCurl", output: "" };
  if (run.code === 0) return null;
  const httpStatus = /returned error: (\d{3})/.exec(run.output)?.[1];
  return { kind: classifyFailure(run.code ?? -1, httpStatus ?? ""), output: run.output, httpStatus };
}

function classifyFailure(code: number, httpStatus: string): CurlFailure["kind"] {
  if (code === writeErrorCode) return "disk";
  if (noResumeCodes.includes(code) || httpStatus === "416") return "noResume";
  return temporaryCodes.includes(code) || /^(408|429|5)/.test(httpStatus) ? "temporary" : "permanent";
}
