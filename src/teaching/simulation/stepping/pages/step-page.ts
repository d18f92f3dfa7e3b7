/** Formats a step-by-step simulation as a text page. */
import type { Choice, Verb } from "../choice.ts";
import type { Walk } from "../walk.ts";
import { ackLines, formatAckEvent } from "./ack-page.ts";
import { formatElectionEvent, renderElection } from "./election-page.ts";
import { faultKeys, filterByVerb } from "./step-keys.ts";
import type { SteppingKey, SteppingTranslator } from "./stepping-messages.ts";

/** The current state, with a title. */
export function renderState({ scene, record }: Walk, t: SteppingTranslator): string[] {
  const { seed, choices } = record;
  const title = `${t(scene.name)} · ${t("place", { seed, step: choices.length })}`;
  const lines = scene.name === "election" ? renderElection(scene.view, t) : ackLines(scene.view, t);
  return [title, "", ...lines];
}

/** The last step and its results. */
export function stepLines({ scene, record }: Walk, t: SteppingTranslator): string[] {
  const last = record.choices.at(-1);
  if (last === undefined) return [];
  const events =
    scene.name === "election"
      ? scene.events.map((each) => formatElectionEvent(each, t))
      : scene.events.map((each) => formatAckEvent(each, t));
  const [verb, first = "", second = ""] = last.split(" ");
  return [t(`step.${verb as Verb}`, { first, second }), ...events.map((line) => `  ${line}`)];
}

const verbKeys = {
  drop: "keyDrop",
  kill: "keyKill",
  start: "keyStart",
  partition: "keyPartition",
  heal: "keyHeal",
} as const satisfies Readonly<Record<(typeof faultKeys)[keyof typeof faultKeys], SteppingKey>>;

/** Lists the keys that are currently valid: first those that advance, then those that inject faults. */
export function renderKeys({ scene: { availableChoices }, record }: Walk, t: SteppingTranslator): string[] {
  const count = filterByVerb(availableChoices, "deliver").length;
  const faults = Object.values(faultKeys).filter((verb) => filterByVerb(availableChoices, verb).length > 0);
  const advanceKeys = [
    t("keyNext"),
    ...(count > 1 ? [t("keyDeliver", { count })] : []),
    t("keyWait"),
    ...(record.choices.length > 0 ? [t("keyBack")] : []),
    t("keyQuit"),
  ];
  return [advanceKeys.join(" · "), faults.map((verb) => t(verbKeys[verb])).join(" · ")];
}

/** The question after a key with several possible targets. */
export function renderTargetPrompt(verb: Verb, choices: readonly Choice[], t: SteppingTranslator): string {
  const named = choices.map(({ names }, index) => `${index + 1} ${names.join(verb === "drop" ? " → " : " – ")}`);
  return t("which", { what: verb, choices: named.join("  ") });
}
