/**
 * The wizard's answers: a cluster, and what to do with it. They can be turned into a spec, and into flags of `init`.
 * This code is pure.
 */

import {
  type ClusterSpec,
  defaultSpec,
  estimateFootprints,
  type Footprint,
  formatClusterFile,
  getTraits,
  parseHosts,
} from "../../../provision/index.ts";
import { addressPattern, type ExternalServer, isService, type ServiceEntry } from "../../services/index.ts";
import { nobody, withViewers } from "./viewers.ts";

/**
 * `up` saves the files and starts the cluster. `save` writes cluster.yaml and the scripts.
 * `print` only shows cluster.yaml.
 */
export type FinalAction = "up" | "save" | "print";

export interface Answers {
  readonly target: ClusterSpec["target"];
  readonly engine: ClusterSpec["engine"];
  /** The hosts, in the format of `formatHosts`. */
  readonly hosts: string;
  readonly home: string;
  readonly name: string;
  readonly zookeeper: number;
  readonly nimbus: number;
  readonly supervisors: number;
  readonly slots: number;
  readonly pace: ClusterSpec["pace"];
  readonly ports: ClusterSpec["ports"];
  readonly drpc: number;
  readonly ui: number;
  /** The services, in the form of `formatServices`. */
  readonly with: string;
  /** The user's own servers with the entered passwords, which never appear in flags or saved answers. */
  readonly logins?: readonly ExternalServer[];
  /** The machines that may view the cluster, in the format of `formatViewers`. */
  readonly allow: string;
  readonly ending: FinalAction;
}

export const noServices = "none";

/** Returns a text such as `kafka,redis=node1:6379`, or `none`. Credentials are omitted. */
export function formatServices(entries: readonly ServiceEntry[] = []): string {
  const words = entries.map((entry) => (typeof entry === "string" ? entry : `${entry.name}=${entry.address}`));
  return [...new Set(words)].join(",") || noServices;
}

/** Skips invalid items. Each server takes its credentials from the first `known` server with its name and address. */
export function parseServices(text: string, known: readonly ExternalServer[] = []): ServiceEntry[] {
  return text.split(",").flatMap((word): ServiceEntry[] => {
    const [name = "", address] = word.split("=");
    if (!isService(name)) return [];
    if (address === undefined) return [name];
    if (!addressPattern.test(address)) return [];
    return [known.find((each) => each.name === name && each.address === address) ?? { name, address }];
  });
}

/** The answers for flags that are not given. */
export const defaultAnswers: Answers = {
  target: defaultSpec.target,
  engine: defaultSpec.engine,
  hosts: "",
  home: defaultSpec.home,
  name: defaultSpec.name,
  zookeeper: defaultSpec.zookeeper.servers,
  nimbus: defaultSpec.nimbus.count,
  supervisors: defaultSpec.supervisors.count,
  slots: defaultSpec.supervisors.slots,
  pace: defaultSpec.pace,
  ports: defaultSpec.ports,
  drpc: defaultSpec.drpc.count,
  ui: defaultSpec.ui.count,
  with: noServices,
  allow: nobody,
  ending: "save",
};

/** `known` provides host details that the answers do not contain. */
export function toClusterSpec(answers: Answers, known: ClusterSpec["hosts"] = []): ClusterSpec {
  const { target, engine, home, name, pace, ports, zookeeper, nimbus, supervisors, slots, drpc, ui } = answers;
  const { usesHostList, sharesMachine } = getTraits(answers);
  return {
    ...defaultSpec,
    target,
    engine,
    hosts: usesHostList ? (parseHosts(answers.hosts, known) ?? []) : [],
    home: sharesMachine ? defaultSpec.home : home,
    allow: usesHostList ? withViewers([], answers.allow) : [],
    name,
    pace,
    ports,
    zookeeper: { ...defaultSpec.zookeeper, engine: getZooKeeperEngine(engine), servers: zookeeper },
    nimbus: { count: nimbus },
    supervisors: { count: supervisors, slots },
    drpc: { count: drpc },
    ui: { count: ui },
    ...(answers.with === noServices ? {} : { services: parseServices(answers.with, answers.logins) }),
  };
}

/** Apache Storm comes with Apache ZooKeeper. */
export function getZooKeeperEngine(engine: ClusterSpec["engine"]): ClusterSpec["zookeeper"]["engine"] {
  return engine === "apache-storm" ? "apache" : "storm-lab";
}

/**
 * Adds flags and new answers to earlier ones. The number of hosts decides the size of the cluster,
 * unless the size is given too.
 */
export function mergeAnswers(before: Answers, changes: Partial<Answers>): Answers {
  const merged = { ...before, ...changes };
  const answers = getTraits(merged).usesHostList && merged.hosts === "" ? { ...merged, hosts: usualHosts } : merged;
  const count = parseHosts(answers.hosts)?.length ?? 0;
  if (!getTraits(answers).usesHostList || count === 0 || count === parseHosts(before.hosts)?.length) return answers;
  const fitting = { zookeeper: count < majorityOfThree ? 1 : majorityOfThree, nimbus: 1, supervisors: count - 1 };
  return { ...answers, ...fitting, ...changes };
}

/** The host names that the tutorial uses. */
const usualHosts = "node1,node2,node3";
/** The smallest useful ensemble. Two servers tolerate no failure, so they are no better than one. */
const majorityOfThree = 3;

/** Returns the text of cluster.yaml. */
export function toClusterFileText(answers: Answers): string {
  return formatClusterFile(toClusterSpec(answers));
}

/** Returns the command that creates the same file non-interactively. Flags with default values are left out. */
export function toCommandLine(answers: Answers): string[] {
  return ["storm-lab", "init", "--yes", ...toFlags(answers, defaultAnswers)];
}

/** Returns the flags for the answers that differ from `start`. */
export function toFlags(answers: Answers, start: Answers): string[] {
  const { target, hosts } = answers;
  // The number of hosts already decides the sizes, so these need no flags.
  const usual = { ...mergeAnswers(start, { target, hosts }), target: start.target, hosts: start.hosts };
  const locationKeys = listLocationKeys(target);
  const rest = ["name", "zookeeper", "nimbus", "supervisors", "slots", "pace", "ports", "drpc", "ui", "with"] as const;
  // Without --home, the default folder would depend on the hosts' login users.
  const needsHome = getTraits(answers).usesHostList && !getTraits(start).usesHostList;
  const flags = (["target", "engine", ...locationKeys, ...rest] as const)
    .filter((key) => answers[key] !== usual[key] || (key === "home" && needsHome))
    .flatMap((key) => [`--${key}`, String(answers[key])]);
  return answers.ending === "save" ? flags : [...flags, `--${answers.ending}`];
}

function listLocationKeys(target: Answers["target"]): readonly ("hosts" | "home" | "allow")[] {
  const { usesHostList, sharesMachine } = getTraits({ target });
  if (usesHostList) return ["hosts", "home", "allow"];
  return sharesMachine ? [] : ["home"];
}

/** Returns the sums of all machines. */
export function computeFootprint(answers: Answers): Footprint {
  const machines = estimateFootprints(toClusterSpec(answers));
  const sum = (key: keyof Footprint) => machines.reduce((total, machine) => total + machine[key], 0);
  return { processes: sum("processes"), idleMb: sum("idleMb"), fullMb: sum("fullMb"), javaMb: sum("javaMb") };
}
