/** Reads the graph and the current results of a lab's topologies, for the lab report. */
import { getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import { type Language, localize, type Text } from "../../platform/i18n/index.ts";
import { formatGrouping } from "../../platform/wire/thrift/index.ts";
import type { UiResults, UiTopology } from "../../storm/client/index.ts";
import { ComponentNames, toUserGraph } from "../../storm/client/ui-snapshot.ts";
import { formatResultsView } from "../../storm/results/format.ts";
import type { BoltInput } from "./bolt-inputs.ts";
import type { RecordedRun } from "./lab.ts";
import type { LabCluster } from "./lab-cluster.ts";

/** The size limits of the results, chosen to fit a printed page. */
const format = { columns: 72, rowsMax: 8, linesMax: 3 };

/** Reads the results of the named topologies that are running. If the cluster is unreachable, the output says so. */
export async function readClusterRuns(cluster: LabCluster, names: readonly string[]): Promise<RecordedRun[]> {
  const runs = await Promise.all(names.map((name) => readClusterRun(cluster, name)));
  return runs.filter((run) => run !== null);
}

async function readClusterRun(cluster: LabCluster, name: string): Promise<RecordedRun | null> {
  try {
    const topology = await cluster.findTopology(name);
    if (topology === null) return null;
    const [components, output] = await Promise.all([
      readComponents(cluster, topology),
      cluster.ui.getResults(topology.id).then(formatOutput, describeFailure),
    ]);
    return { name, components, output };
  } catch (error) {
    return { name, components: [], output: describeFailure(error) };
  }
}

async function readComponents(
  cluster: LabCluster,
  { id, spouts, bolts }: UiTopology,
): Promise<RecordedRun["components"]> {
  const { ui } = cluster;
  const [graph, labels, inputs] = await Promise.all([ui.getGraph(id), ui.getNames(id), cluster.readInputs(id)]);
  const names = new ComponentNames(labels.components);
  return Object.entries(toUserGraph(graph)).map(([component, node]) => {
    const { tasks = 0, executors = 0 } =
      bolts.find(({ boltId }) => boltId === component) ?? spouts.find(({ spoutId }) => spoutId === component) ?? {};
    const isDrawn = ({ bolt, source, stream }: BoltInput) =>
      bolt === component && node[":inputs"].some((each) => each[":component"] === source && each[":stream"] === stream);
    return {
      id: names.getName(component),
      kind: node[":type"],
      tasks,
      executors,
      inputs: inputs.filter(isDrawn).map((input) => ({
        source: names.getName(input.source),
        stream: input.stream,
        grouping: formatGrouping(input.grouping, input.fields),
      })),
    };
  });
}

function formatOutput(results: UiResults): Text {
  const tables = results.tables.map((table) => ({ ...table, rows: table.rows.slice(0, format.rowsMax) }));
  const formatIn = (language: Language) =>
    formatResultsView({ ...results, tables }, { ...format, language }).join("\n");
  return { en: formatIn("en"), zh: formatIn("zh") };
}

function describeFailure(error: unknown): Text {
  const describe = (language: Language) =>
    isStormLabError(error) ? localize(language, error.messages.what) : getErrorMessage(error);
  return { en: `The results could not be read: ${describe("en")}`, zh: `未能读取结果：${describe("zh")}` };
}
