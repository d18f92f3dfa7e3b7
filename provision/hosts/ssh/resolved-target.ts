/** Describes an SSH login after cluster.yaml, the SSH configuration and the defaults have been combined. */
import type { StrictHostKeyChecking } from "./config.ts";

export interface Target {
  /** The host name that the user gave. It differs from `host` if ~/.ssh/config has a `HostName` for it. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly identityFiles: readonly string[];
  readonly certificateFiles: readonly string[];
  /** True if the agent may offer only the keys of `identityFiles`. */
  readonly identitiesOnly: boolean;
  readonly agentSocket: string | null;
  /** The ways to log in, in order, by their names in `PreferredAuthentications`. */
  readonly methods: readonly string[];
  /** A configuration file that could be read only in part, which may explain a failure. */
  readonly partlyReadFile: string | null;
  /** The host's name in the known_hosts files. New keys are added to the first of these files. */
  readonly keyName: string;
  readonly keyPort: number;
  readonly knownHostsFiles: readonly string[];
  /** The value of UserKnownHostsFile if it discards new keys, such as `/dev/null`. Null if they are saved. */
  readonly discardingFile: string | null;
  readonly hashKnownHosts: boolean;
  readonly strictHostKeyChecking: StrictHostKeyChecking;
  readonly through: Target | null;
  /** Whether a ProxyCommand is configured. It is unsupported, which may explain why the host is unreachable. */
  readonly hasProxyCommand: boolean;
}
