/** Lists the keys that apply to a lab's step now. This code is pure. */
import type { Line } from "../../cells.ts";
import { type KeyHint, renderKeyHints } from "../../keys.ts";
import type { ArrangeContext } from "../panes/arrange-context.ts";
import { measure } from "../panes/pane.ts";
import type { ActiveLab } from "./snapshot.ts";
import { findEditChoice } from "./step-files.ts";
import { findCursor } from "./step-text.ts";

/** The letters after "d" are bound to other actions, so further answers are selected with the arrow keys. */
export const answerKeys = ["a", "b", "c", "d"];
/** The keys that a narrow screen omits, in this order. A pane that is cut off names its key, and `?` lists all. */
const spareKeys = ["+", ":", "!", "down", "i"];

/** `urgent` are the keys that come first, such as the one that stops a command. */
export function renderLabKeyBar(
  { model, state, view, width, t }: Omit<ArrangeContext, "height">,
  lab: ActiveLab,
  urgent: readonly KeyHint[],
): Line {
  const { choices, isDone, canAdvance } = lab;
  const target = view.rows[findCursor(view, state) ?? -1]?.target;
  const edit = findEditChoice(model, lab);
  const candidates: readonly (KeyHint | false)[] = [
    ...urgent,
    canAdvance && ["n", t("next")],
    target !== undefined && ["enter", t(target.to === "answer" ? "choose" : "runCommand")],
    choices.length > 0 && !isDone && ["answer", t("answer")],
    edit.files.length > 0 && ["e", t(edit.kind === "new" ? "create" : "edit")],
    lab.submission !== null && ["u", t("replace")],
    !isDone && ["h", t("hint")],
    lab.canSkip && ["s", t("skip")],
    ["down", t("move")],
    ["+", t("zoom")],
    ["i", t("intro")],
    ["!", t("shell")],
    [":", t("commandLine")],
    ["?", t("help")],
    ["q", t("quit")],
  ];
  const names = { "C-c": "ctrl-c", down: "↑↓", answer: `a-${answerKeys.slice(0, choices.length).at(-1)}` };
  const render = (omitted: number) =>
    renderKeyHints(
      candidates.filter((hint) => hint !== false).filter(([key]) => !spareKeys.slice(0, omitted).includes(key)),
      width,
      names,
    );
  return (
    spareKeys.map((_, omitted) => render(omitted)).find((line) => measure(line) <= width) ?? render(spareKeys.length)
  );
}
