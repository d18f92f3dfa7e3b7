/** Reads how this user reaches conda-forge. Source: "Using the .condarc conda configuration file" of conda. */

import { decodeText, getErrorMessage } from "../../platform/base/index.ts";
import { parse } from "../../platform/base/yaml.ts";
import { type Runtime, readBytesIfExists } from "../../runtime/index.ts";
import { findDefaultChannel } from "../../runtime/real/conda-channel.ts";
import { condarcError } from "./errors.ts";

export interface ChannelSettings {
  /** conda-forge or its mirror, without a slash at the end. */
  readonly url: string;
  /** The proxy for `url`, or null if none is configured. */
  readonly proxy: { readonly address: string; readonly login: null } | null;
}

interface Condarc {
  readonly channels?: unknown;
  readonly channel_alias?: unknown;
  readonly custom_channels?: Readonly<Record<string, unknown>> | null;
  readonly proxy_servers?: Readonly<Record<string, unknown>> | null;
}

const channelName = "conda-forge";

/** Reads the settings. STORM_LAB_CONDA_MIRROR overrides the .condarc files. Throws SL-CONDARC. */
export async function readChannelSettings(runtime: Runtime): Promise<ChannelSettings> {
  const { STORM_LAB_CONDA_MIRROR: named = "" } = runtime.processes.environment;
  const files = await readCondarcFiles(runtime);
  const mirror = named.trim() || files.flatMap(listMirrors)[0];
  const url = trimSlashes(mirror ?? (await findDefaultChannel()));
  const { protocol = "", hostname = "" } = URL.parse(url) ?? {};
  const address = [`${protocol}//${hostname}`, protocol.slice(0, -1)]
    .flatMap((key) => files.map((file) => file.proxy_servers?.[key]))
    .find((value) => typeof value === "string");
  return { url, proxy: address === undefined ? null : { address, login: null } };
}

function listMirrors({ channels, custom_channels, channel_alias }: Condarc): string[] {
  const toUrls = (values: unknown[]) => values.filter((value) => typeof value === "string").map(trimSlashes);
  return [
    ...toUrls([channels].flat()).filter((url) => url.endsWith(`/${channelName}`)),
    ...toUrls([custom_channels?.[channelName], channel_alias]).map((url) => `${url}/${channelName}`),
  ];
}

/** Reads the .condarc files in order of precedence. */
async function readCondarcFiles({ fs, processes: { environment } }: Runtime): Promise<Condarc[]> {
  const inHome = [".condarc", ".conda/.condarc", ".config/conda/.condarc"].map((name) => `${environment.HOME}/${name}`);
  const files: Condarc[] = [];
  for (const path of [...(environment.CONDARC ? [environment.CONDARC] : []), ...inHome, "/etc/conda/.condarc"]) {
    const bytes = await readBytesIfExists(fs, path);
    if (bytes === null) continue;
    const text = decodeText(bytes, path).replaceAll(
      /\$\{(\w+)\}/g,
      (whole, name: string) => environment[name] ?? whole,
    );
    try {
      files.push(parse(text, { uniqueKeys: false, logLevel: "error" }) ?? {});
    } catch (error) {
      // Keep only the first line of the error, because the rest quotes the file, which may contain a password.
      throw condarcError(path, getErrorMessage(error).replace(/:?\n.*/s, ""));
    }
  }
  return files;
}

function trimSlashes(url: string): string {
  return url.replace(/\/+$/, "");
}
