/** The buttons that act on a topology. Destructive actions ask for confirmation. */
import type { UiTopology } from "../../../storm/client/index.ts";
import { encodePathPart, getErrorMessage, postAction } from "../client.ts";
import type { Translate } from "../messages.ts";
import { h, useState, type View } from "../view.ts";

export function ActionBar({ t, page }: { readonly t: Translate; readonly page: UiTopology }): View {
  const [asking, setAsking] = useState<"kill" | "rebalance" | null>(null);
  const [message, setMessage] = useState("");
  const [isRunning, setRunning] = useState(false);
  const run = (what: string, path: string, body?: unknown): void => {
    setAsking(null);
    setRunning(true);
    postAction(`topology/${encodePathPart(page.id)}/${path}`, body)
      .then(() => setMessage(t("done", { what })))
      .catch((error: unknown) => setMessage(t("refused", { why: getErrorMessage(error) })))
      .finally(() => setRunning(false));
  };
  const renderButton = (labelKey: "activate" | "deactivate" | "rebalance" | "kill", onClick: () => void) =>
    h("button", { type: "button", disabled: isRunning, onClick }, t(labelKey));
  return h(
    "div",
    { class: "actions" },
    page.status === "INACTIVE"
      ? renderButton("activate", () => run(t("activate"), "activate"))
      : renderButton("deactivate", () => run(t("deactivate"), "deactivate")),
    renderButton("rebalance", () => setAsking("rebalance")),
    renderButton("kill", () => setAsking("kill")),
    h("span", { role: "status", class: "note" }, message),
    asking === null ? null : renderConfirmation(t, page, asking, run, () => setAsking(null)),
  );
}

function renderConfirmation(
  t: Translate,
  { name, workersTotal }: UiTopology,
  asking: "kill" | "rebalance",
  run: (what: string, path: string, body?: unknown) => void,
  cancel: () => void,
): View {
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const given = new FormData(event.target as HTMLFormElement);
    const wait = Number(given.get("wait") ?? 0);
    if (asking === "kill") run(t("kill"), `kill/${wait}`);
    else run(t("rebalance"), `rebalance/${wait}`, { rebalanceOptions: { numWorkers: Number(given.get("workers")) } });
  };
  const text = t(asking === "kill" ? "killQuestion" : "rebalanceQuestion", { name });
  const close = (event: KeyboardEvent): void => {
    if (event.key === "Escape") cancel();
  };
  return h(
    "form",
    { class: "question", onSubmit: submit, onKeyDown: close, "aria-label": text },
    h("p", null, text),
    asking === "rebalance"
      ? h(
          "label",
          null,
          t("numWorkers"),
          h("input", { name: "workers", type: "number", min: 1, max: 1000, value: workersTotal }),
        )
      : null,
    h("label", null, t("waitSeconds"), h("input", { name: "wait", type: "number", min: 0, max: 3600, value: 0 })),
    h("button", { type: "submit", class: "strong" }, t("confirm")),
    h("button", { type: "button", onClick: cancel }, t("cancel")),
  );
}
