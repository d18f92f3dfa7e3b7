/** Converts a step-by-step simulation into a localized diagram of nodes and messages, for the page to draw. */
import type { AckView } from "../stepping/ack-events.ts";
import type { ElectionView } from "../stepping/election.ts";
import { createIdFormatter, kindKeys } from "../stepping/pages/ack-page.ts";
import { formatVoteCells } from "../stepping/pages/election-page.ts";
import type { SteppingTranslator } from "../stepping/pages/stepping-messages.ts";
import type { Walk } from "../stepping/walk.ts";
import type { DiagramMessage, DiagramNode, WalkDiagram } from "./messages.ts";

export function buildWalkDiagram({ scene }: Walk, t: SteppingTranslator): WalkDiagram {
  if (scene.name === "ack") return buildAckDiagram(scene.view, t);
  const links = scene.availableChoices
    .filter(({ verb }) => verb === "heal" || verb === "partition")
    .map(({ verb, names: [from = "", to = ""] }) => ({
      from,
      to,
      kind: verb === "heal" ? ("cut" as const) : ("plain" as const),
    }));
  return { ...buildElectionDiagram(scene.view, t), links, tree: [] };
}

function buildElectionDiagram({ servers, votes }: ElectionView, t: SteppingTranslator) {
  const formatVote = (vote: ElectionView["votes"][number]["vote"]) => {
    const [leader, epoch, zxid, round] = formatVoteCells(vote);
    return [`${t("votesFor")} ${leader} · ${t("round")} ${round}`, `epoch ${epoch} · zxid ${zxid}`];
  };
  const nodes = servers.map(({ name, status, isServing }): DiagramNode => {
    if (status === null) return { name, state: t("down"), tone: "bad", lines: [] };
    const { state, vote, isAboutToDecide } = status;
    const remark: string[] = [];
    if (isServing) remark.push(t("serving"));
    else if (isAboutToDecide) remark.push(t("decides"));
    const tone = getServerTone(state);
    return { name, state, tone, lines: [...formatVote(vote), ...remark] };
  });
  return {
    nodes,
    messages: pickFirstMessages(votes, ({ vote, isCut }) => ({
      lines: formatVote(vote),
      tone: isCut ? "bad" : "plain",
    })),
  };
}

function getServerTone(state: string): DiagramNode["tone"] {
  if (state === "LEADING") return "good";
  return state === "LOOKING" ? "warn" : "plain";
}

function buildAckDiagram(
  { tree, ackValue, messages, root, counts, acked, failed }: AckView,
  t: SteppingTranslator,
): WalkDiagram {
  const formatIds = createIdFormatter(tree);
  const createNode = (name: string, lines: readonly string[], tone: DiagramNode["tone"] = "plain") => ({
    name,
    state: "",
    tone,
    lines,
  });
  const listDone = (by: string) =>
    tree.filter(({ to, state }) => to === by && state !== "emitted").map(({ id }) => formatIds(id));
  return {
    nodes: [
      createNode("spout", [`${t("acked")} ${acked}`, `${t("failed")} ${failed}`], acked > 0 ? "good" : "plain"),
      createNode("split", [`${t("executed")} ${listDone("split").join(", ") || "–"}`]),
      createNode("count", [
        t("counted"),
        Object.entries(counts)
          .map((entry) => entry.join(" "))
          .join(", ") || "–",
      ]),
      ackValue === null
        ? createNode("acker", [t("ledgerEmpty")])
        : createNode("acker", [t("ledger"), ackValue, `= ${formatIds(ackValue)}`], "warn"),
    ],
    links: [
      { from: "spout", to: "split", kind: "stream" },
      { from: "split", to: "count", kind: "stream" },
      ...["spout", "split", "count"].map((from) => ({ from, to: "acker", kind: "plain" as const })),
    ],
    messages: pickFirstMessages(messages, ({ kind, xor, text, root: own }) => {
      const what = kind === "tuple" ? `“${text}”` : t(kindKeys[kind]);
      if (own !== root) return { lines: [what, t("oldTree")], tone: "bad" };
      return { lines: kind === "complete" || kind === "failed" ? [what] : [what, formatIds(xor)], tone: "plain" };
    }),
    tree: tree.map(({ id, values, depth, state }, index) => ({
      title: `${formatIds(id)}  ${values.replace(/^\[(.*)\]$/, "$1")}`,
      lines: [id, t(state)],
      tone: getTupleTone(state),
      parent: tree.findLastIndex((other, at) => at < index && other.depth < depth),
    })),
  };
}

function getTupleTone(state: string): DiagramNode["tone"] {
  if (state === "acked") return "good";
  return state === "failed" ? "bad" : "warn";
}

/** Returns the oldest message for each sender and receiver, with the number of messages queued behind it. */
function pickFirstMessages<Message extends { readonly from: string; readonly to: string }>(
  messages: readonly Message[],
  describe: (message: Message) => Pick<DiagramMessage, "lines" | "tone">,
): DiagramMessage[] {
  return [...Map.groupBy(messages, ({ from, to }) => `${from} ${to}`).values()].flatMap(([first, ...behind]) =>
    first === undefined ? [] : [{ from: first.from, to: first.to, behind: behind.length, ...describe(first) }],
  );
}
