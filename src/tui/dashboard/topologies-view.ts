/** View 2 lists all topologies. This code is pure. */
import { visibleText } from "../../base/index.ts";
import { translateScheduling } from "../../language/index.ts";
import { type ClusterModel, markOf, shortTime } from "./model.ts";
import { cell, type Row, type View, type Words } from "./view.ts";

export function topologiesView({ topologies, picture }: ClusterModel, say: Words): View {
  const titles = ["name", "status", "workers", "executors", "tasks", "uptime", "scheduling"] as const;
  const rows = (topologies ?? []).map((each): Row => {
    const seen = picture.topologies.find(({ id }) => id === each.id);
    const [beating, slots] = [seen?.beating.length ?? each.workersTotal, seen?.slots.length ?? each.workersTotal];
    const [mark, style] = markOf(each.status, beating, slots);
    return {
      target: { to: "topology", id: each.id },
      topology: each.name,
      cells: [
        cell(visibleText(each.name), "bold"),
        cell(`${mark} ${each.status}`, style),
        cell(`${beating}/${slots}`, beating < slots ? "bad" : "plain"),
        cell(each.executorsTotal),
        cell(each.tasksTotal),
        cell(shortTime(each.uptime)),
        cell(visibleText(translateScheduling(each.schedulerInfo ?? "", say.language)), "dim"),
      ],
    };
  });
  return {
    crumbs: [say("topologies")],
    columns: titles.map((title, index) => ({
      title: say(title),
      ...(index >= 2 && index <= 4 ? { align: "right" as const } : {}),
      isWide: index === 6,
    })),
    rows,
    empty: topologies === null ? say("connecting") : say("noTopology"),
  };
}
