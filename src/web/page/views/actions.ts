/** The buttons that act on a topology. Destructive actions ask for confirmation. */
import type { UiTopology } from "../../../storm/client/index.ts";
import { formatClockTime } from "../../../storm/client/ui-snapshot.ts";
import { encodePathPart, postAction } from "../client.ts";
import { type Failure, toFailure } from "../failure.ts";
import type { Translate } from "../messages.ts";
import { renderFailure } from "../panel.ts";
import { h, mount, useEffect, useRef, useState, type View } from "../view.ts";

type Action = "activate" | "deactivate" | "rebalance" | "kill";
type Run = (action: Action, path: string, body?: unknown) => void;

const acceptedShownMs = 10_000;

interface ActionProps {
  readonly t: Translate;
  readonly page: UiTopology;
  /** True if the topology's present state is unknown. */
  readonly isStale: boolean;
}

export function ActionBar({ t, page, isStale }: ActionProps): View {
  const [asking, setAsking] = useState<"kill" | "rebalance" | null>(null);
  const [outcome, setOutcome] = useState<Action | Failure | "pending" | null>(null);
  const [sentMs, setSentMs] = useState(0);
  const run: Run = (action, path, body) => {
    setSentMs(Date.now());
    setAsking(null);
    setOutcome("pending");
    postAction(`topology/${encodePathPart(page.id)}/${path}`, body).then(
      () => setOutcome(action),
      (error: unknown) => setOutcome(toFailure(error)),
    );
  };
  const disabled = outcome === "pending" || isStale || page.status === "KILLED";
  const renderButton = (action: Action, onClick: () => void) =>
    h("button", { type: "button", disabled, onClick }, t(action));
  const isAccepted = typeof outcome === "string" && outcome !== "pending";
  useEffect(() => {
    if (!isAccepted) return;
    const timer = window.setTimeout(() => setOutcome(null), acceptedShownMs);
    return () => window.clearTimeout(timer);
  }, [outcome]);
  return h(
    "div",
    { class: "actions" },
    page.status === "INACTIVE"
      ? renderButton("activate", () => run("activate", "activate"))
      : renderButton("deactivate", () => run("deactivate", "deactivate")),
    renderButton("rebalance", () => setAsking("rebalance")),
    renderButton("kill", () => setAsking("kill")),
    h("span", { role: "status", class: "note" }, isAccepted ? t("accepted", { what: t(outcome) }) : ""),
    typeof outcome === "object" && outcome !== null
      ? [h("span", { class: "note" }, t("actionFailed", { time: formatClockTime(sentMs) })), renderFailure(t, outcome)]
      : null,
    asking === null ? null : mount(Confirmation, { t, page, asking, run, cancel: () => setAsking(null) }, asking),
  );
}

interface ConfirmationProps extends Pick<ActionProps, "t" | "page"> {
  readonly asking: "kill" | "rebalance";
  readonly run: Run;
  readonly cancel: () => void;
}

/** The fields have only default values, so that a poll never replaces what the user has typed. */
function Confirmation({ t, page: { name, workersTotal }, asking, run, cancel }: ConfirmationProps): View {
  const form = useRef<HTMLFormElement>(null);
  const workers = useRef(Math.max(1, workersTotal)).current;
  useEffect(() => form.current?.querySelector("input")?.focus(), []);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const given = new FormData(event.target as HTMLFormElement);
    const wait = Number(given.get("wait") ?? 0);
    if (asking === "kill") run("kill", `kill/${wait}`);
    else run("rebalance", `rebalance/${wait}`, { rebalanceOptions: { numWorkers: Number(given.get("workers")) } });
  };
  const text = t(asking === "kill" ? "killQuestion" : "rebalanceQuestion", { name });
  const close = (event: KeyboardEvent): void => {
    if (event.key === "Escape") cancel();
  };
  return h(
    "form",
    { ref: form, class: "question", onSubmit: submit, onKeyDown: close, "aria-label": text },
    h("p", null, text),
    asking === "rebalance"
      ? h(
          "label",
          null,
          t("numWorkers"),
          h("input", { name: "workers", type: "number", min: 1, max: 1000, required: true, defaultValue: workers }),
        )
      : null,
    h(
      "label",
      null,
      t("waitSeconds"),
      h("input", { name: "wait", type: "number", min: 0, max: 3600, required: true, defaultValue: 0 }),
    ),
    h("button", { type: "submit", class: "strong" }, t("confirm")),
    h("button", { type: "button", onClick: cancel }, t("cancel")),
  );
}
