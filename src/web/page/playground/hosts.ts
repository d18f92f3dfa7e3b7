/** Shows the hosts of the simulated cluster with their processes, and the faults available for the selected process. */
import type { HostSnapshot, ProcessSnapshot } from "../../../teaching/simulation/playground/messages.ts";
import { h, memo, useState, type View } from "../view.ts";
import type { MessageKey, PlaygroundTranslator } from "./messages.ts";
import { renderActionButton } from "./scene.ts";

interface HostsProps {
  readonly hosts: readonly HostSnapshot[];
  readonly chosen: string | null;
  readonly choose: (name: string) => void;
  readonly t: PlaygroundTranslator;
}

const roles = ["zookeeper", "nimbus", "supervisor"] as const;

export const Hosts = memo(
  (props: HostsProps): View =>
    roles.map((role) =>
      h(
        "section",
        { class: "role" },
        h("h2", null, props.t(role)),
        h("div", null, ...props.hosts.filter((host) => host.role === role).map((host) => renderHost(host, props))),
      ),
    ),
  ["hosts"],
);

function renderHost({ name, processes, cutFrom }: HostSnapshot, props: HostsProps): View {
  const { hosts, t } = props;
  const alone = hosts.filter((host) => host.cutFrom.length === hosts.length - 1).map((host) => host.name);
  const links = cutFrom.filter((other) => !alone.includes(other));
  let cut = "";
  if (alone.includes(name)) cut = t("cutOff");
  else if (links.length > 0) cut = t("cutFrom", { hosts: links.join(", ") });
  return h(
    "div",
    { class: cut === "" ? "host" : "host cut", "data-host": name, key: name },
    ...processes.map((process) => processView(process, props)),
    cut === "" ? null : h("small", null, cut),
  );
}

function processView({ name, state, topology }: ProcessSnapshot, { chosen, choose, t }: HostsProps): View {
  const attributes = { class: state, key: name, "aria-pressed": name === chosen, onClick: () => choose(name) };
  const remark = topology !== "" && state === "runs" ? topology : t(state);
  return h("button", attributes, h("b", null, name), " ", h("small", null, remark));
}

interface FaultsProps extends Omit<HostsProps, "choose"> {
  /** Null while actions are not allowed. */
  readonly perform: ((action: string) => void) | null;
}

export const Faults = memo(
  ({ hosts, chosen, perform, t }: FaultsProps): View => {
    const [peer, setPeer] = useState("");
    const host = hosts.find(({ name }) => name === chosen?.split(":")[0]);
    if (host === undefined) return h("div", { class: "bar" }, t("choose"));
    const state = host.processes.find(({ name }) => name === chosen)?.state ?? "down";
    const reached = hosts.map(({ name }) => name).filter((name) => name !== host.name && !host.cutFrom.includes(name));
    const other = reached.includes(peer) ? peer : reached[0];
    const renderButton = (labelKey: MessageKey<"host">, text: string, can: boolean) =>
      renderActionButton(t(labelKey, { host: host.name }), can && perform !== null, () => perform?.(text));
    const onChange = ({ currentTarget }: { readonly currentTarget: HTMLSelectElement }) => setPeer(currentTarget.value);
    return h(
      "div",
      { class: "bar" },
      h("b", null, chosen),
      renderButton("kill", `kill ${chosen}`, state !== "down"),
      renderButton("pause", `pause ${chosen}`, state !== "down" && state !== "paused"),
      renderButton("partition", `partition ${host.name}`, other !== undefined),
      renderButton("link", `partition ${host.name} ${other}`, other !== undefined),
      h(
        "select",
        { "aria-label": t("peer"), value: other, onChange },
        ...reached.map((name) => h("option", { value: name }, name)),
      ),
      renderButton("heal", `heal ${host.name}`, host.canHeal),
    );
  },
  ["hosts"],
);
