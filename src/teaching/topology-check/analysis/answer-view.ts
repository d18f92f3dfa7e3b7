/** Reads the responses that DRPC clients receive, as a view of a run's result. */
import { type Entries, formatValue, setEntry, type Values } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";
import type { View } from "./view.ts";

/**
 * Creates the view for `component`, the bolt that returns DRPC results. Like a DRPC server, the view keeps only the
 * first response to a request, and ignores responses after the request failed.
 */
export function createAnswerView(component: string): View {
  return { component, kind: "answers", name: component, trend: 0, read: (run) => readAnswers(run, component) };
}

/** The view for a Trident DRPC stream. Each response is a list of tuples, whose order may depend on the tasks. */
export function createBatchAnswerView(component: string): View {
  const read = ({ record }: RunSummary): Entries => {
    const answers: Entries = new Map();
    // Iterate backwards, so that the first response wins, as it does for a client.
    for (const event of record.events.toReversed()) {
      if (
        event.kind !== "answer" ||
        !record.tasks.some((task) => task.id === event.task && task.component === component)
      )
        continue;
      const tuples = (JSON.parse(event.text) as Values[]).map(formatValue).sort();
      setEntry(answers, [String(event.call), event.args], `[${tuples.join(", ")}]`);
    }
    return answers;
  };
  return { component, kind: "answers", name: "calls", trend: 0, read };
}

interface Request {
  readonly task: number;
  readonly messageId: string | null;
  /** The spout, the number of the call, and its argument. */
  readonly path: readonly string[];
}

function readAnswers(run: RunSummary, component: string): Entries {
  const callers = run.nodes.filter(({ drpcRole }) => drpcRole === "calls").map(({ id }) => id);
  /** The pending requests, keyed by `return-info`. */
  const open = new Map<string, Request>();
  const answers: Entries = new Map();
  const close = (isOver: (request: Request) => boolean): void => {
    for (const [returnInfo, request] of open) if (isOver(request)) open.delete(returnInfo);
  };
  for (const event of run.record.events) {
    const { task } = event;
    const at = run.getComponent(task);
    if (event.kind === "emit" && callers.includes(at)) {
      const [args, returnInfo] = event.values;
      open.set(String(returnInfo), {
        task,
        messageId: event.messageId,
        path: [at, String(event.messageId), String(args)],
      });
    } else if (event.kind === "spout-fail")
      close((request) => request.task === task && request.messageId === event.messageId);
    else if (event.kind === "execute" && at === component) {
      const [answer = null, returnInfo] = event.values;
      const request = open.get(String(returnInfo));
      open.delete(String(returnInfo));
      // A client that already received a response does not retry.
      if (request !== undefined && !answers.has(JSON.stringify(request.path)))
        setEntry(answers, request.path, formatValue(answer));
    }
  }
  return answers;
}
