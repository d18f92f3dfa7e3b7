/** Renders a three-server election as text: server states, in-flight votes and the last event. */
import { formatLeftTable, type Row } from "../../../../platform/i18n/index.ts";
import type { ElectionView } from "../election.ts";
import type { ElectionEvent } from "../election-events.ts";
import type { SteppingTranslator } from "./stepping-messages.ts";

type Vote = NonNullable<ElectionView["servers"][number]["status"]>["vote"];

/** Renders servers and votes in one table, so that the values to compare are in the same column. */
export function renderElection({ servers, votes }: ElectionView, t: SteppingTranslator): string[] {
  const head = ["", t("server"), t("state"), t("votesFor"), t("epoch"), t("zxid"), t("round"), ""];
  const own: Row[] = servers.map(({ name, status, isServing }) => {
    if (status === null) return ["", name, t("down"), "", "", "", "", ""];
    let remark = "";
    if (isServing) remark = t("serving");
    else if (status.isAboutToDecide) remark = t("decides");
    return ["", name, status.state, ...formatVoteCells(status.vote), remark];
  });
  const waiting = votes.filter(({ from, to }, index) => index === findFirstIndex(votes, from, to));
  const numbers = new Map(waiting.filter(({ isCut }) => !isCut).map((vote, index) => [vote, String(index + 1)]));
  const coming: Row[] = waiting.map((each) => {
    const { from, to, state, vote, isCut } = each;
    const behind = votes.filter((other) => other.from === from && other.to === to).length - 1;
    let remark = "";
    if (isCut) remark = t("isCut");
    else if (behind > 0) remark = t("behind", { count: behind });
    return [numbers.get(each) ?? "", `${from} → ${to}`, state, ...formatVoteCells(vote), remark];
  });
  const [headLine = "", ...lines] = formatLeftTable([head, ...own, ...coming]);
  const title = t(coming.length === 0 ? "nothingOnTheWay" : "onTheWay");
  return [headLine, ...lines.slice(0, own.length), "", title, ...lines.slice(own.length)];
}

export function formatElectionEvent(event: ElectionEvent, t: SteppingTranslator): string {
  switch (event.type) {
    case "changed-vote":
      return t(event.by === "same" || event.by === "earlier-round" ? "kept.same" : `changed.${event.by}`, event);
    case "kept-vote":
      return t(`kept.${event.by}`, event);
    case "serving":
      return t("serves", { server: event.server });
    case "about-to-decide":
      return t("decidesSoon", event);
    case "lost":
      return t("lostVote");
    case "voted-again":
      return t("votedAgain");
    case "nothing":
      return t("nothing", { seconds: (event.forMs / 1000).toFixed(1) });
    case "leading":
    case "following":
      return t(event.type, { server: event.server, leader: event.leader });
    case "cut":
    case "healed":
      return t(event.type, { from: event.from, to: event.to });
    default:
      return t(event.type, { server: event.server });
  }
}

export function formatVoteCells({ leader, peerEpoch, zxid, electionEpoch }: Vote): string[] {
  return [`zk${leader}`, String(peerEpoch), `0x${zxid.toString(16)}`, String(electionEpoch)];
}

function findFirstIndex(votes: ElectionView["votes"], from: string, to: string): number {
  return votes.findIndex((vote) => vote.from === from && vote.to === to);
}
