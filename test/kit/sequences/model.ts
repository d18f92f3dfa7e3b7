/** Models the state of the cluster and the topology, and the effect of each successful command. This code is pure. */
import { type Expectation, expectExact } from "./oracle.ts";
import { type Part, type Program, type Sequence, stores } from "./sequence.ts";

export interface Model {
  readonly part: Part;
  readonly exists: boolean;
  readonly engine: "storm-lab" | "apache-storm";
  readonly supervisors: number;
  readonly zookeepers: number;
  /** The targets of `stop` and `kill -9` that have not started again. `all` is the whole cluster. */
  readonly stopped: readonly string[];
  readonly first: Program;
  /** The most recently submitted program. */
  readonly program: Program;
  /** `removed` means that the topology was deleted with its cluster, along with its source position. */
  readonly topology: "new" | "running" | "killed" | "removed";
  /** Whether a command has switched the state from the program's SQLite file to Redis. */
  readonly isMoved: boolean;
  /** Whether the container that may have the SQLite file was removed. */
  readonly isFileDeleted: boolean;
  /** Whether workers may have ended since the last check. */
  readonly isInterrupted: boolean;
  /** Whether a state in memory may have been lost, so that the next submit starts over. */
  readonly mayLackMemory: boolean;
  readonly expected: Expectation;
  /** The expected state after restoring the last savepoint. */
  readonly saved: Expectation | null;
  readonly savepoints: number;
  /** How often the cluster was removed. */
  readonly removals: number;
}

/** A parsed step. The variant `accept` is `--accept-state-loss`. */
export interface Command {
  readonly name: string;
  readonly variants: readonly string[];
}

export function createModel({ part, program }: Sequence): Model {
  return {
    part,
    exists: false,
    engine: "storm-lab",
    supervisors: 2,
    zookeepers: 1,
    stopped: [],
    first: program,
    program,
    topology: "new",
    isMoved: false,
    isFileDeleted: false,
    isInterrupted: false,
    mayLackMemory: false,
    expected: expectExact(),
    saved: null,
    savepoints: 0,
    removals: 0,
  };
}

export function parseCommand(step: string): Command {
  const [name = "", ...variants] = step.split(":");
  return { name, variants };
}

export function isStopped({ stopped }: Model, ...daemons: string[]): boolean {
  return stopped.some((target) => target === "all" || daemons.includes(target));
}

export function runsInMemory({ topology, program }: Model): boolean {
  return topology === "running" && program.store === "memory";
}

/** Returns the program that a `submit` submits. */
export function editProgram({ program, first }: Model, { variants }: Command): Program {
  if (variants.includes("first")) return first;
  if (variants.includes("tasks")) return { ...program, tasks: (program.tasks % 3) + 1 };
  if (variants.includes("form")) return { ...program, form: program.form === "rows" ? "changelog" : "rows" };
  if (variants.includes("store")) return { ...program, store: stores[stores.indexOf(program.store) + 1] ?? "memory" };
  // A database in the conf overrides only SQLite, so the `dead` variant needs a program that uses SQLite.
  return variants.includes("dead") ? { ...program, store: "sqlite" } : program;
}

/** Returns whether the submitted program uses the existing state, which matches the source position in ZooKeeper. */
export function fitsState(model: Model, command: Command): boolean {
  const { kind, store, form, tasks } = editProgram(model, command);
  const { program } = model;
  const moves = command.variants.includes("database") && store === "sqlite" && !model.isMoved;
  if (moves || model.isFileDeleted || model.topology === "removed") return false;
  return store === program.store && form === program.form && (kind === "trident" || tasks === program.tasks);
}

/**
 * Returns the cluster's size after a `scale`. It reverses the direction if needed, to keep one to three supervisors.
 */
function scaleCluster(
  { supervisors, zookeepers }: Model,
  { variants }: Command,
): Pick<Model, "supervisors" | "zookeepers"> {
  if (variants.includes("zookeeper")) return { supervisors, zookeepers: zookeepers === 1 ? 3 : 1 };
  const wanted = variants.includes("in") ? 1 : 3;
  return { supervisors: supervisors === wanted ? 2 : wanted, zookeepers };
}

export function endsWorkers(model: Model, command: Command): boolean {
  const { name, variants } = command;
  if (name === "scale")
    return variants.includes("zookeeper") || scaleCluster(model, command).supervisors < model.supervisors;
  if (name === "stop") return getTarget(command) === "all";
  return ["rebalance", "upgrade", "down", "kill"].includes(name) || variants.includes("worker");
}

/** Returns whether the command may remove the container that has the SQLite file. */
export function deletesFile(model: Model, command: Command): boolean {
  if (model.part !== "containers" || model.program.store !== "sqlite" || model.isMoved) return false;
  if (command.name === "down") return !command.variants.includes("keep-data");
  return command.name === "scale" && scaleCluster(model, command).supervisors < model.supervisors;
}

export function getTarget({ variants }: Command): string {
  return variants.find((variant) => variant !== "accept") ?? "all";
}

/** Returns the model after the command has succeeded. */
export function applyCommand(before: Model, command: Command): Model {
  const { name, variants } = command;
  const model = endsWorkers(before, command) ? interrupt(before, command) : before;
  switch (name) {
    case "submit":
      return variants.includes("dry-run") ? model : applySubmit(model, command);
    case "savepoint":
      return {
        ...model,
        saved: model.expected,
        savepoints: model.savepoints + 1,
        topology: variants.includes("kill") ? "killed" : "running",
      };
    case "kill":
      return { ...model, topology: "killed" };
    case "scale": {
      const needsNoConsent = model.topology === "killed";
      const isDeleted = deletesFile(model, command) && (needsNoConsent || variants.includes("accept"));
      return {
        ...model,
        ...scaleCluster(model, command),
        stopped: [],
        isFileDeleted: model.isFileDeleted || isDeleted,
      };
    }
    case "stop":
    case "kill-9":
      return variants.includes("worker") ? model : { ...model, stopped: [...model.stopped, getTarget(command)] };
    case "down":
      if (variants.includes("keep-data")) return { ...model, stopped: ["all"] };
      return {
        ...model,
        exists: false,
        removals: model.removals + 1,
        stopped: [],
        topology: "removed",
        isFileDeleted: false,
        expected: expectExact(),
      };
    case "migrate": {
      const isMoved = model.isMoved || (variants.includes("database") && model.topology === "running");
      return { ...model, engine: model.engine === "storm-lab" ? "apache-storm" : "storm-lab", stopped: [], isMoved };
    }
    case "rebalance":
      return model;
    default:
      return { ...model, exists: true, stopped: [] };
  }
}

/** True if a command can end workers only without a drain. */
export function cannotDrain(model: Model): boolean {
  return isStopped(model, "nimbus1", "zookeeper");
}

/** Only a crash, or a command that cannot drain the topology, may repeat lines or lose a state in memory. */
function interrupt(model: Model, { name, variants }: Command): Model {
  if (model.topology !== "running") return model;
  if (name !== "kill-9" && !cannotDrain(model)) return { ...model, isInterrupted: true };
  let { loss } = model.expected;
  if (runsInMemory(model) && variants.includes("accept")) loss = "accepted loss";
  if (runsInMemory(model) && name === "kill-9") loss = "memory lost by kill -9";
  const expected = { ...model.expected, mayRepeat: model.program.kind === "bolt", loss };
  return { ...model, isInterrupted: true, mayLackMemory: runsInMemory(model), expected };
}

function applySubmit(model: Model, command: Command): Model {
  const program = editProgram(model, command);
  const isMoved = command.variants.includes("database") || (model.isMoved && model.topology !== "removed");
  return {
    ...model,
    program,
    topology: "running",
    isMoved,
    isFileDeleted: false,
    mayLackMemory: false,
    expected: expectAfterSubmit(model, command),
  };
}

function expectAfterSubmit(model: Model, command: Command): Expectation {
  const { variants } = command;
  const { kind, store } = model.program;
  // Without `--accept-state-loss`, `--fresh` does not empty a Trident state in a database.
  const goesOn = kind === "trident" && store !== "memory" && fitsState(model, command) && !variants.includes("accept");
  if (variants.includes("fresh") && !goesOn) return expectExact();
  if (variants.includes("from") && model.saved !== null) return model.saved;
  if (model.mayLackMemory) return { ...expectExact(), mayRepeat: kind === "bolt" };
  return fitsState(model, command) ? model.expected : expectExact();
}
