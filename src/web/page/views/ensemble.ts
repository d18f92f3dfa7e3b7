/** The ZooKeeper servers with their roles, and the changes of leader that this page has seen. */
import type { UiMember } from "../../../storm/client/index.ts";
import { formatClockTime } from "../../../storm/client/ui-snapshot.ts";
import type { HealthReport } from "../../../storm/health/report.ts";
import { useQuery } from "../client.ts";
import { findZooKeeperLeader } from "../leader-terms.ts";
import type { Translate } from "../messages.ts";
import { renderPanel } from "../panel.ts";
import { h, memo, mount, useEffect, useState, type View } from "../view.ts";
import { renderBadge } from "../widgets.ts";

interface EnsembleProps {
  readonly t: Translate;
  /** The servers' names in `storm-lab ps`, in the order of the connect string. */
  readonly ids: readonly string[];
}

interface LeaderChange {
  readonly atMs: number;
  /** The index of the leader, or -1 if there is none. */
  readonly leader: number;
}

const everyMs = 1000;
const changesMax = 4;

export function renderEnsemble(t: Translate, { daemons }: HealthReport): View {
  const servers = daemons.filter(({ role }) => role === "zookeeper");
  return mount(EnsembleView, { t, ids: servers.map(({ id }) => id) });
}

const EnsembleView = memo(
  ({ t, ids }: EnsembleProps) => {
    const query = useQuery<{ members: readonly UiMember[] }>("storm-lab/ensemble", everyMs);
    const changes = useLeaderChanges(query.value === null ? undefined : findZooKeeperLeader(query.value.members));
    const draw = ({ members }: { readonly members: readonly UiMember[] }) => {
      const getName = (at: number) => (ids.length === members.length ? ids[at] : members[at]?.server) ?? "";
      const rows = members.map(({ server, mode, zxid }, at) =>
        h(
          "li",
          { key: server },
          h("code", { title: server }, getName(at)),
          " ",
          renderMode(t, mode),
          zxid === null ? null : h("span", { class: "note" }, ` zxid ${zxid}`),
        ),
      );
      const history = changes.map(({ atMs, leader }) =>
        h(
          "li",
          { key: atMs, class: `event ${leader < 0 ? "bad" : "good"}` },
          h("time", null, formatClockTime(atMs)),
          ` ${leader < 0 ? t("noZooKeeperLeader") : t("zooKeeperLeader", { server: getName(leader) })}`,
        ),
      );
      return h(
        "div",
        { class: "columns ensemble" },
        h("ul", { class: "plain" }, rows),
        history.length > 0 && h("ol", { class: "event-list" }, history),
      );
    };
    return renderPanel(t, query, draw, { isExplained: true });
  },
  ["ids"],
);

/** Returns the latest changes first. The state in which the page has found the ensemble is no change. */
function useLeaderChanges(leader: number | undefined): readonly LeaderChange[] {
  const [seen, setSeen] = useState<readonly LeaderChange[]>([]);
  useEffect(() => {
    if (leader !== undefined) setSeen((before) => [{ atMs: Date.now(), leader }, ...before].slice(0, changesMax + 1));
  }, [leader]);
  return seen.slice(0, -1);
}

function renderMode(t: Translate, mode: UiMember["mode"]): View {
  if (mode === "leader") return renderBadge("good", mode);
  if (mode === "standalone") return renderBadge("good", t(mode));
  if (mode === "follower" || mode === "observer") return renderBadge("idle", mode);
  return mode === "not serving" ? renderBadge("warn", t("notServing")) : renderBadge("bad", t("notResponding"));
}
