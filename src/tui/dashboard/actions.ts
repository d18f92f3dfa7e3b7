/** Handles the keys that act on the cluster. Each maps to a command, which is run, confirmed first, or refused. */

import { type KeyResult, withoutEffects } from "./key-result.ts";
import type { ClusterModel } from "./model.ts";
import { getSelectedRow, type KeyContext } from "./navigation.ts";
import type { UiState } from "./state.ts";

/** The commands that do not change the cluster. If a command has a list, only those first arguments are read-only. */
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
/** The commands that the user must confirm by retyping the first argument. */
const confirmed = new Set(["kill", "rebalance", "activate", "deactivate"]);

/** Ctrl-C does not quit within this time after a command ends, because users often press it once too often. */
const extraPressMs = 2000;

/** Runs the command, asks for a confirmation, or refuses it. */
export function requestCommand(state: UiState, args: readonly string[], around: KeyContext): KeyResult {
  const [verb = "", name = ""] = args;
  const harmless = readOnlyCommands[verb] ?? [];
  if (state.isReadOnly && harmless !== "all" && !harmless.includes(name))
    return withoutEffects({ ...state, prompt: null, message: around.t("refusedReadOnly", { command: verb }) });
  // Skip the confirmation for a lab's topology, which the student has to kill repeatedly.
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

/** Returns the available fault commands, without the leading `storm-lab`. */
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

/** Ctrl-C cancels what is being typed or chosen, or else ends a running command, or else quits. */
export function handleInterruptKey(state: UiState, { model, t }: KeyContext): KeyResult {
  if (state.prompt !== null || state.menu !== null) return withoutEffects({ ...state, prompt: null, menu: null });
  const running = model.commands.filter(({ exitCode }) => exitCode === null);
  const only = running.length === 1 ? running[0] : running.find(({ isInterrupted }) => isInterrupted);
  if (only !== undefined) return { state, effects: [{ kind: "interrupt", id: only.id }] };
  if (running.length > 0) {
    const items = running.map(({ text }) => text);
    return withoutEffects({
      ...state,
      overlay: null,
      menu: { kind: "interrupt", items, ids: running.map(({ id }) => id), chosen: 0 },
    });
  }
  const isExtra = model.commands.some(({ endedMs = 0 }) => model.nowMs - endedMs < extraPressMs);
  return isExtra ? withoutEffects({ ...state, message: t("nothingRuns") }) : { state, effects: [{ kind: "quit" }] };
}
