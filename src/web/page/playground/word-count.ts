/**
 * Draws a word count: the spout, the tasks of its bolts with the workers that run them, and the words that
 * each task has counted.
 */
import type {
  ComponentSnapshot,
  TaskSnapshot,
  TopologySnapshot,
} from "../../../teaching/simulation/playground/messages.ts";
import { h, memo, type View } from "../view.ts";
import type { PlaygroundTranslator } from "./messages.ts";

interface WordCountProps {
  readonly topologies: readonly TopologySnapshot[];
  /** The selected process. */
  readonly chosen: string | null;
  readonly choose: (name: string) => void;
  readonly t: PlaygroundTranslator;
}

/** Shows the topology of the selected worker, or else the newest. */
export const WordCount = memo(
  (props: WordCountProps): View => {
    const { topologies, chosen, t } = props;
    const hasChosen = ({ components }: TopologySnapshot) =>
      components.some(({ tasks }) => tasks.some(({ worker }) => worker === chosen));
    const topology = topologies.find(hasChosen) ?? topologies.at(-1);
    if (topology === undefined) return null;
    const { name, components } = topology;
    return [
      h("h2", null, name, topologies.length > 1 ? h("small", null, ` ${t("otherTopologies")}`) : null),
      h(
        "div",
        { class: "word-count", role: "group", "aria-label": name, tabIndex: 0 },
        ...components.flatMap((component, index) => {
          const source = components[index - 1];
          return [source === undefined ? null : renderStream(source, component), renderComponent(component, props)];
        }),
      ),
    ];
  },
  ["topologies"],
);

function renderComponent({ id, type, tasks, missing }: ComponentSnapshot, props: WordCountProps): View {
  return h(
    "div",
    { class: `tasks ${type}`, "data-component": id },
    h("h3", null, id, " ", h("small", null, type)),
    h(
      "div",
      null,
      ...tasks.map((task) => renderTask(task, props)),
      ...Array.from({ length: missing }, () => h("div", { class: "task down" }, props.t("noWorker"))),
    ),
  );
}

function renderTask({ worker, isPaused, lastText, counts }: TaskSnapshot, { chosen, choose, t }: WordCountProps): View {
  const words = counts.map(([word, count]) => h("span", { class: "word", key: word }, `${word} `, h("b", null, count)));
  return h(
    "div",
    { class: `task ${isPaused ? "paused" : ""} ${worker === chosen ? "chosen" : ""}`, onClick: () => choose(worker) },
    h("small", null, isPaused ? `${worker} ${t("paused")}` : worker),
    h("div", null, words.length > 0 || lastText === "" ? words : h("q", null, lastText)),
  );
}

/** Draws a line from each task of `source` to each task of `target`. */
function renderStream(source: ComponentSnapshot, target: ComponentSnapshot): View {
  const listEnds = ({ tasks, missing }: ComponentSnapshot) => {
    const count = tasks.length + missing;
    return Array.from({ length: count }, (_, index) => ({
      y: `${((index + 0.5) / count) * 100}%`,
      isUp: tasks[index]?.isPaused === false,
    }));
  };
  const lines = listEnds(source).flatMap((from) =>
    listEnds(target).map((to) =>
      h("line", { x1: 0, y1: from.y, x2: "88%", y2: to.y, class: from.isUp && to.isUp ? null : "broken" }),
    ),
  );
  const heads = listEnds(target).map(({ y }) => h("svg", { x: "100%", y }, h("path", { d: "M0 0L-10 -6V6z" })));
  return h(
    "div",
    { class: "tasks stream" },
    h("span"),
    h("div", null, h("svg", { "aria-hidden": true }, ...lines, ...heads), h("small", null, target.grouping)),
  );
}
