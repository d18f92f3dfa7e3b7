/**
 * Handles the keys that act on the cluster. Each gives a command, which runs, needs a confirmation, or is refused.
 * This code is pure.
 */

import { type KeyResult, withoutEffects } from "./key-result.ts";
import type { LabSnapshot } from "./lab-poller.ts";
import type { ClusterModel } from "./model.ts";
import { getSelectedRow, type KeyContext } from "./navigation.ts";
import type { UiState } from "./state.ts";
import type { Row } from "./view.ts";

/** The commands that change nothing on the cluster. A list names the permitted first arguments. */
const readOnlyCommands: Readonly<Record<string, readonly string[] | "all">> = {
  blobstore: ["list"],
  clusters: "all",
  drpc: ["call"],
  explain: "all",
  fault: ["list"],
  "get-errors": "all",
  help: "all",
  lab: ["list", "show", "check", "next", "predict", "hint", "report"],
  list: "all",
  localconfvalue: "all",
  logs: "all",
  ps: "all",
  remoteconfvalue: "all",
  status: "all",
  version: "all",
  zk: ["get", "ls", "stat"],
};
/** For these commands the person must type the first argument again. */
const confirmed = new Set(["kill", "rebalance", "activate", "deactivate"]);

/** Runs the command, asks for a confirmation, or refuses it. */
export function requestCommand(state: UiState, args: readonly string[], around: KeyContext): KeyResult {
  const [verb = "", name = ""] = args;
  const harmless = readOnlyCommands[verb] ?? [];
  if (state.isReadOnly && harmless !== "all" && !harmless.includes(name))
    return withoutEffects({ ...state, prompt: null, message: around.t("refusedReadOnly", { command: verb }) });
  // A lab has the student kill its topology again and again.
  const isOfLab = state.view === "lab" && around.model.lab?.activeLab?.topologies.includes(name) === true;
  if (confirmed.has(verb) && name !== "" && !isOfLab)
    return withoutEffects({ ...state, prompt: { kind: "confirm", text: "", name, args } });
  return { state: { ...state, prompt: null }, effects: [{ kind: "run", args }] };
}

export function handleActionKey(state: UiState, key: "K" | "r" | "p" | "a", around: KeyContext): KeyResult {
  const name = getSelectedRow(state, around)?.topology ?? findSelectedTopology(state, around.model);
  if (name === null) return withoutEffects({ ...state, message: around.t("chooseTopology") });
  if (key === "r")
    return withoutEffects({
      ...state,
      prompt: { kind: "command", text: `rebalance ${name} --wait-time-secs 0 --num-workers ` },
    });
  const args = { K: ["kill", name], p: ["deactivate", name], a: ["activate", name] }[key];
  return requestCommand(state, args, around);
}

function findSelectedTopology(state: UiState, { topologies, snapshot }: ClusterModel): string | null {
  const all = topologies ?? snapshot.topologies;
  if (state.view !== "graph" && state.view !== "component") return all.length === 1 ? (all[0]?.name ?? null) : null;
  return all.find(({ id }) => id === state.topology)?.name ?? all[0]?.name ?? null;
}

/** Returns the words after `storm-lab`. */
export function listFaultCommands(state: UiState, around: KeyContext): string[] {
  const { nodes } = around.model;
  const node = getSelectedRow(state, around)?.node ?? nodes.at(-1)?.name ?? "node1";
  return [
    "fault kill worker",
    "fault kill nimbus",
    "fault kill supervisor",
    `fault pause ${node}`,
    `fault partition ${node}`,
    `fault delay ${node} 200`,
    "fault list",
    "fault heal",
  ];
}

/** Returns the command for a key in the lab view. Null means that the key has its normal meaning. */
export function findLabCommand(key: string, row: Row | undefined, lab: LabSnapshot | null): readonly string[] | null {
  const activeLab = lab?.activeLab ?? null;
  const isEnter = key === "enter";
  if (activeLab === null) {
    const { target } = row ?? {};
    return isEnter && target?.to === "lab" ? ["lab", "start", String(target.number), "--manual"] : null;
  }
  if (key === "h") return ["lab", "hint"];
  if (key === "n" || (isEnter && activeLab.isDone && row?.target === undefined)) return ["lab", "next"];
  return activeLab.prediction === null && activeLab.choices.includes(key) ? ["lab", "predict", key] : null;
}
