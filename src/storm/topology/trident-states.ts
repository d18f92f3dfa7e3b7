/**
 * Trident's code names the databases of its states.
 * The components repeat them in their conf, where `submit` finds them.
 */
import { hiddenText } from "../../platform/base/index.ts";
import type { Conf } from "./config.ts";
import { stateKeys } from "./state-generation.ts";

/** How a state lies in its database: a row for each key, or a log of its changes. */
export type StateForm = "rows" | "changelog";

export interface TridentStateSpec {
  readonly name: string;
  /** The stream that writes it. Merged streams have their names joined by `+`. */
  readonly stream: string;
  /** Tells the stream's states of the same name apart. */
  readonly index: number;
  /** Null means that the state lies in memory. */
  readonly address: string | null;
  readonly form: StateForm;
  /** True means that the state keeps no transactions, so several streams may write it. */
  readonly isShared: boolean;
  /** True means that it holds open windows or a journal, and no results. Default: false. */
  readonly isInternal?: boolean;
}

/** Returns the states of storm-lab's own classes that a component with this conf writes. */
export function listTridentStates(conf: Conf): readonly TridentStateSpec[] {
  return (conf[stateKeys.tridentStates] ?? []) as readonly TridentStateSpec[];
}

/**
 * Returns the nodes that hold the position of streams with one coordinator, as `resolveStatePath` takes them.
 * The first is its own.
 */
export function listStreamPositionPaths(streams: readonly string[]): [string, ...string[]] {
  return [`${streams.join("+")}/coordinator`, ...streams.flatMap((stream) => [`${stream}/user`, `${stream}/files`])];
}

/** Returns a component's conf as others may see it. A task gets the passwords from the user's code. */
export function hideStatePasswords(conf: Conf): Conf {
  const states = listTridentStates(conf).map((state) => ({ ...state, address: hidePassword(state.address) }));
  return states.length === 0 ? conf : { ...conf, [stateKeys.tridentStates]: states };
}

/** Returns the address of a database with `hiddenText` in place of its password. */
export function hidePassword(address: string | null): string | null {
  return address?.replace(/^(\w+:\/\/[^:/]*:).+@/, `$1${hiddenText}@`) ?? null;
}
