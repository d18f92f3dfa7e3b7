/**
 * Defines which rejections a command may get, and how the user responds. It rarely requires a rejection, because a
 * wrongly accepted command shows up in the total. This code is pure.
 */
import type { ErrorCode } from "../../../src/platform/base/index.ts";
import {
  type Command,
  cannotDrain,
  deletesFile,
  editProgram,
  endsWorkers,
  fitsState,
  isStopped,
  type Model,
  parseCommand,
  runsInMemory,
} from "./model.ts";

const topologyCommands = ["savepoint", "kill", "rebalance"];
const nimbusCommands = ["submit", "migrate", ...topologyCommands];

export function listAllowedRefusals(model: Model, command: Command): ErrorCode[] {
  const { name, variants } = command;
  if (!model.exists) return name === "up" ? [] : ["SL-CLUSTER-NONE"];
  const codes: ErrorCode[] = [];
  const isRunning = model.topology === "running";
  if (nimbusCommands.includes(name) && isStopped(model, "nimbus1", "zookeeper"))
    codes.push("SL-NIMBUS-LEADER-NOT-FOUND");
  if (name === "submit" && isRunning && !variants.includes("replace")) codes.push("SL-TOPOLOGY-NAME-TAKEN");
  if (name === "submit" && mayMismatch(model, command)) codes.push("SL-STATE-MISMATCH");
  if (!variants.includes("accept") && mayLose(model, command)) codes.push("SL-STATE-LOSS");
  if (name === "migrate" && isStopped(model, "nimbus1")) codes.push("SL-MIGRATE-LEFT");
  if (variants.includes("dead")) codes.push("SL-DATABASE-UNREACHABLE");
  return codes;
}

/** Returns the prerequisite that must run before this command, or null if there is none. */
export function findPrerequisite(model: Model, { name, variants }: Command): Command | null {
  if (variants.includes("from") && model.saved === null) return parseCommand("savepoint");
  const needsTopology = variants.includes("worker") || ["migrate", ...topologyCommands].includes(name);
  if (needsTopology && model.topology !== "running") return parseCommand("submit");
  const hasOtherSlots = model.supervisors > 1 && model.part !== "containers";
  const lacksSlots = ["submit", "rebalance"].includes(name) && model.stopped.includes("supervisor1") && !hasOtherSlots;
  const lacksTarget = name === "kill-9" && isStopped(model, ...variants);
  return lacksSlots || lacksTarget ? parseCommand("start") : null;
}

/** Returns the commands that a user would run after this error, and the text that the error's hint must contain. */
export function followAdvice(model: Model, command: Command, code: ErrorCode): { offer: string; next: Command[] } {
  const retryWith = (variant: string) => ({
    offer: `--${variant}`,
    next: [{ ...command, variants: [...command.variants, variant] }],
  });
  switch (code) {
    case "SL-CLUSTER-NONE":
      return { offer: "storm-lab up", next: [parseCommand("up"), command] };
    case "SL-NIMBUS-LEADER-NOT-FOUND":
      return { offer: "", next: [parseCommand("start"), command] };
    case "SL-MIGRATE-LEFT":
      return { offer: "storm-lab start", next: [parseCommand("start"), command] };
    case "SL-TOPOLOGY-NAME-TAKEN":
      return retryWith("replace");
    case "SL-STATE-MISMATCH":
      return retryWith(chooseRecovery(model));
    case "SL-STATE-LOSS": {
      const startsOver = command.name === "submit" && !command.variants.includes("fresh");
      return retryWith(startsOver ? "fresh" : "accept");
    }
    default:
      return { offer: "", next: [] };
  }
}

export function chooseRecovery({ saved }: Model): "from" | "fresh" {
  return saved === null ? "fresh" : "from";
}

function mayMismatch(model: Model, command: Command): boolean {
  const { variants } = command;
  if (variants.includes("from") || variants.includes("fresh") || model.topology === "new") return false;
  return mayClearDatabase(model, command);
}

/** Starting over needs consent only if it deletes a state from a database. */
function mayClearDatabase(model: Model, command: Command): boolean {
  return editProgram(model, command).store !== "memory" && !fitsState(model, command);
}

function mayLose(model: Model, command: Command): boolean {
  const { name, variants } = command;
  if (name === "submit") {
    if (variants.includes("from") || (variants.includes("fresh") && model.program.kind === "bolt")) return false;
    return mayClearDatabase(model, command);
  }
  if (name === "down" && !variants.includes("keep-data")) return false;
  if (name === "kill" || name === "kill-9" || !endsWorkers(model, command)) return false;
  // While ZooKeeper is down, the command cannot determine which state would be lost.
  return (runsInMemory(model) && cannotDrain(model)) || deletesFile(model, command) || isStopped(model, "zookeeper");
}
