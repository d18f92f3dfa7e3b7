/** View 2 lists all topologies. This code is pure. */

import { escapeControls } from "../../platform/base/index.ts";
import { describeScheduling } from "../../platform/i18n/storm-texts.ts";
import type { DashboardTranslator } from "./messages.ts";
import { type ClusterModel, formatUptime } from "./model.ts";
import { describeTopologyStatus, getTopologyMark } from "./problem-marks.ts";
import { cell, type Row, type View } from "./view.ts";

export function buildTopologiesView(model: ClusterModel, t: DashboardTranslator): View {
  const { topologies, snapshot } = model;
  const titles = ["name", "status", "workers", "executors", "tasks", "uptime", "scheduling"] as const;
  const rows = (topologies ?? []).map((each): Row => {
    const seen = snapshot.topologies.find(({ id }) => id === each.id);
    const liveWorkers = seen?.liveWorkers.length ?? each.workersTotal;
    const slots = seen?.slots.length ?? each.workersTotal;
    const [mark, style] = getTopologyMark(model, each);
    return {
      target: { to: "topology", id: each.id },
      topology: each.name,
      cells: [
        cell(escapeControls(each.name), "bold"),
        cell(`${mark} ${describeTopologyStatus(model, each, t)}`, style),
        cell(`${liveWorkers}/${slots}`, liveWorkers < slots ? style : "plain"),
        cell(each.executorsTotal),
        cell(each.tasksTotal),
        cell(formatUptime(each.uptime)),
        cell(escapeControls(describeScheduling(each.schedulerInfo, each.schedulerDetail)[t.language] || "-")),
      ],
    };
  });
  return {
    crumbs: [t("topologies")],
    columns: titles.map((title, index) => ({
      title: t(title),
      ...(index >= 2 && index <= 4 ? { align: "right" as const } : {}),
      isWide: index === 6,
    })),
    rows,
    empty: topologies === null ? t("connecting") : t("noTopology"),
  };
}
