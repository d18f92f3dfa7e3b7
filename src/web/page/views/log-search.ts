/** Searches one log and lists the matches, or finds the logs that contain a text. */
import type { UiLog, UiLogMatch } from "../../../storm/client/index.ts";
import { formatClockTime } from "../../../storm/client/ui-snapshot.ts";
import { encodePathPart, fetchOnce } from "../client.ts";
import { type Failure, toFailure } from "../failure.ts";
import type { Translate } from "../messages.ts";
import { h, useEffect, useRef, useState, type View } from "../view.ts";
import { count } from "../widgets.ts";

/** Shows a match, given its position in bytes and the search text. */
type Jump = (offset: number, text: string) => void;

type Choice = (matches: readonly UiLogMatch[]) => UiLogMatch | undefined;

type LogName = Pick<UiLog, "host" | "name" | "isDaemon">;

interface Found {
  readonly text: string;
  readonly matches: readonly UiLogMatch[];
  /** Where the search would go on. Absent if it has read the whole log. */
  readonly nextByteOffset?: number | undefined;
}

/** The log may have grown since `atMs`. */
type DatedFound = Found & { readonly atMs: number };

export interface LogSearch {
  readonly found: DatedFound | null;
  readonly failure: Failure | null;
  /** Jumps to the match that `choose` returns. Default: the first. */
  find(text: string, choose?: Choice): void;
  findMore(): void;
}

/** The most that the daemon returns at once. */
const matchesPerRequest = 1000;

export function useLogSearch(log: LogName, jump: Jump): LogSearch {
  const [state, setState] = useState<Pick<LogSearch, "found" | "failure">>({ found: null, failure: null });
  const latest = useRef<Promise<Found>>(null);
  const run = (before: Found, choose: Choice = (matches) => matches[before.matches.length]): void => {
    const search = fetchMore(log, before);
    latest.current = search;
    search.then(
      (found) => {
        if (latest.current !== search) return;
        setState({ found: { ...found, atMs: Date.now() }, failure: null });
        const match = choose(found.matches);
        if (match !== undefined) jump(match.byteOffset, found.text);
      },
      (error: unknown) => setState({ found: null, failure: toFailure(error) }),
    );
  };
  return {
    ...state,
    find: (text, choose) => run({ text, matches: [], nextByteOffset: 0 }, choose),
    findMore: () => state.found !== null && run(state.found),
  };
}

export interface LogsSearch {
  /** The logs that contain the text. */
  readonly found: readonly UiLog[];
  /** The number of logs that have been read. */
  readonly searched: number;
  /** Why a log could not be read. */
  readonly failure: Failure | null;
  /** True once every log has been tried. */
  readonly isDone: boolean;
}

/** Searches `logs` one after the other, and starts again when `request` changes. */
export function useLogsSearch(request: { readonly text: string; readonly logs: readonly UiLog[] }): LogsSearch {
  const unsearched: LogsSearch = { found: [], searched: 0, failure: null, isDone: request.logs.length === 0 };
  const [state, setState] = useState(unsearched);
  useEffect(() => {
    let isOver = false;
    const searchAll = async (): Promise<void> => {
      let now = unsearched;
      for (const log of request.logs) {
        try {
          const { matches } = await fetchMore(log, { text: request.text, matches: [], nextByteOffset: 0 }, 1);
          now = { ...now, searched: now.searched + 1, found: matches.length > 0 ? [...now.found, log] : now.found };
        } catch (error) {
          now = { ...now, failure: toFailure(error) };
        }
        if (isOver) return;
        setState({ ...now, isDone: log === request.logs.at(-1) });
      }
    };
    setState(unsearched);
    void searchAll();
    return () => {
      isOver = true;
    };
  }, [request]);
  return state;
}

async function fetchMore(
  { host, name, isDaemon }: LogName,
  { text, matches, nextByteOffset }: Found,
  matchesMax = matchesPerRequest,
): Promise<Found> {
  const file = `file=${encodePathPart(name)}&host=${encodePathPart(host)}${isDaemon ? "&is-daemon=yes" : ""}`;
  const range = `num-matches=${matchesMax}&start-byte-offset=${nextByteOffset}`;
  const more = await fetchOnce<Found>(`search?${file}&${range}&ignore-case=yes&search-string=${encodePathPart(text)}`);
  return { text, matches: [...matches, ...more.matches], nextByteOffset: more.nextByteOffset };
}

export function renderMatches(t: Translate, { found, findMore }: LogSearch, jump: Jump): View {
  if (found === null) return null;
  const { text, matches, nextByteOffset, atMs } = found;
  const isWhole = nextByteOffset === undefined;
  const renderMatch = ({ byteOffset, beforeString, matchString, afterString }: UiLogMatch) =>
    h(
      "li",
      { key: byteOffset },
      h(
        "button",
        { type: "button", class: "link", onClick: () => jump(byteOffset, text) },
        t("atByte", { at: count(byteOffset) }),
      ),
      " ",
      beforeString.split("\n").at(-1),
      h("mark", null, matchString),
      afterString.split("\n")[0],
    );
  return h(
    "div",
    null,
    h("span", { role: "status", class: "note" }, t(isWhole ? "found" : "foundSoFar", { count: count(matches.length) })),
    " ",
    h("span", { class: "note" }, t("searchedAt", { time: formatClockTime(atMs) }), " "),
    isWhole ? null : h("button", { type: "button", onClick: findMore }, t("findMore")),
    matches.length === 0 ? null : h("ol", { class: "event-list matches" }, matches.map(renderMatch)),
  );
}
