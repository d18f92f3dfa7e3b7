/** The tuple tracing view: the user picks a spout tuple, and sees how its tree grows and is acked. */
import type { UiTopology, UiTupleTree } from "../../../storm/client/index.ts";
import type { ComponentNames } from "../../../storm/client/ui-snapshot.ts";
import { encodePathPart, postAction, useQuery } from "../client.ts";
import { type Failure, toFailure } from "../failure.ts";
import type { Translate } from "../messages.ts";
import { renderFailure } from "../panel.ts";
import { renderTable } from "../table.ts";
import { buildRows, formatSinceStart, type TupleRow } from "../tuple-rows.ts";
import { h, mount, useState, type View } from "../view.ts";
import { renderBadge, renderHeading } from "../widgets.ts";

const everyMs = 1000;
/** The maximum number of tuples in the list. */
const listedMax = 12;

interface TuplesProps {
  readonly t: Translate;
  readonly page: UiTopology;
  readonly names: ComponentNames;
}

export function TuplesView({ t, page, names }: TuplesProps): View {
  const [chosen, setChosen] = useState<UiTupleTree | null>(null);
  const [failure, setFailure] = useState<Failure | null>(null);
  const path = `topology/${encodePathPart(page.id)}`;
  // The chosen tuple may end long after newer ones have displaced it, or after tracing has stopped.
  const treesPath = `storm-lab/${path}/tuples${chosen === null ? "" : `?root=${encodePathPart(chosen.root)}`}`;
  const isWatched = page.debug || chosen !== null;
  const result = useQuery<{ trees: readonly UiTupleTree[] }>(isWatched ? treesPath : null, everyMs, {
    keepsValue: true,
  });
  const trees = result.value?.trees ?? [];
  const shown = trees.find(({ root }) => root === chosen?.root) ?? chosen;
  const change = (action: "enable" | "disable", percent: number): void => {
    postAction(`${path}/debug/${action}/${percent}`)
      .then(() => setFailure(null))
      .catch((error: unknown) => setFailure(toFailure(error)));
  };
  return h(
    "section",
    { class: "followed" },
    renderHeading(t("followTuple")),
    h("p", { class: "note" }, t("followNote")),
    h(
      "div",
      { class: "actions" },
      page.debug
        ? h("button", { type: "button", onClick: () => change("disable", 0) }, t("followStop"))
        : h("button", { type: "button", onClick: () => change("enable", 100) }, t("followStart")),
      h("span", { role: "status", class: "note" }, page.debug && trees.length === 0 ? t("followWaits") : ""),
      failure && renderFailure(t, failure),
    ),
    trees.length === 0 ? null : mount(Picker, { t, trees, shown, choose: setChosen }),
    shown === null ? null : renderTree(t, shown, names),
  );
}

interface PickerProps {
  readonly t: Translate;
  readonly trees: readonly UiTupleTree[];
  readonly shown: UiTupleTree | null;
  readonly choose: (tree: UiTupleTree) => void;
}

/** The list takes no new tuples while the pointer is on it, so that a click hits the tuple that it was aimed at. */
function Picker({ t, trees, shown, choose }: PickerProps): View {
  const [held, setHeld] = useState<readonly UiTupleTree[] | null>(null);
  const listed = held?.map((tree) => trees.find(({ root }) => root === tree.root) ?? tree) ?? trees.slice(0, listedMax);
  return h(
    "ul",
    {
      class: "event-list picker",
      "aria-label": t("followPick"),
      onPointerEnter: () => setHeld(listed),
      onPointerLeave: () => setHeld(null),
    },
    listed.map((tree) =>
      h(
        "li",
        { key: tree.root },
        h(
          "button",
          {
            type: "button",
            class: "link",
            "aria-pressed": `${tree.root === shown?.root}`,
            onClick: () => choose(tree),
          },
          tree.tuples[0]?.values ?? tree.messageId,
        ),
        " ",
        renderState(t, tree),
      ),
    ),
  );
}

function renderState(t: Translate, tree: UiTupleTree): View {
  if (tree.end === "completed") return renderBadge("good", `${t("acked")} ${formatSinceStart(tree, tree.endMs)}`);
  if (tree.end === "tree-failed") return renderBadge("bad", `${t("failed")} ${formatSinceStart(tree, tree.endMs)}`);
  // The tree may be in progress, or its spout's worker may have ended.
  return renderBadge("idle", t("unsettled"));
}

function renderTree(t: Translate, tree: UiTupleTree, names: ComponentNames): View {
  return h(
    "div",
    { "aria-live": "polite" },
    h(
      "p",
      null,
      h("strong", null, names.getName(tree.component)),
      ` ${t("task", { task: tree.task })} · `,
      h("code", null, t.formatWorker(tree.worker)),
      ` · ${t("messageId")} `,
      h("code", null, tree.messageId),
      " · ",
      h("code", null, tree.root),
      " ",
      renderState(t, tree),
    ),
    renderTable<TupleRow>(
      t("tupleTree"),
      [
        { title: t("tuple"), cell: (row) => renderTupleCell(t, row) },
        { title: t("goesTo"), cell: ({ tuple }) => `${names.getName(tuple.toComponent)} ${tuple.toTask}` },
        {
          title: t("worker"),
          cell: ({ tuple }) => h("code", null, tuple.worker === null ? "–" : t.formatWorker(tuple.worker)),
        },
        { title: t("emitted"), cell: ({ tuple }) => formatSinceStart(tree, tuple.emittedMs), isNumber: true },
        { title: t("executed"), cell: ({ tuple }) => formatSinceStart(tree, tuple.executedMs), isNumber: true },
        { title: t("acked"), cell: ({ tuple }) => renderSettledCell(t, tree, tuple), isNumber: true },
      ],
      buildRows(tree),
      ({ tuple }) => tuple.id,
    ),
  );
}

function renderTupleCell(t: Translate, { tuple, depth, isJoined }: TupleRow): View {
  return h(
    "span",
    { class: "branch", style: `--depth: ${depth}` },
    depth === 0 ? null : h("span", { "aria-hidden": "true" }, "└ "),
    h("code", null, tuple.values),
    isJoined ? ` ${t("joined", { count: tuple.anchors.length })}` : "",
  );
}

function renderSettledCell(
  t: Translate,
  tree: UiTupleTree,
  { settled, settledMs }: UiTupleTree["tuples"][number],
): View {
  if (settled === null) return renderBadge("idle", "–");
  return renderBadge(settled === "acked" ? "good" : "bad", `${t(settled)} ${formatSinceStart(tree, settledMs)}`);
}
