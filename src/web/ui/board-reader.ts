/** Reads a topology's board. The topology is found by its name, so that an open board follows a new submission. */
import { NotAliveException } from "../../platform/wire/thrift/index.ts";
import type { BoardLayout, UiBoard } from "../../storm/client/index.ts";
import { boardRowsMax, buildBoard, readBoardLayout } from "../../storm/results/board/build-board.ts";
import { ResultsClient, type ResultsClientOptions, type TopologyResults } from "../../storm/results/index.ts";

/** The returned function takes the topology's name. An empty name selects the only topology. */
export function createBoardReader(
  options: ResultsClientOptions,
  withNodeNames: (results: TopologyResults) => Promise<TopologyResults>,
): (name: string) => Promise<UiBoard> {
  const { calls } = options;
  const results = new ResultsClient({ ...options, entriesMax: boardRowsMax });
  const layouts = new Map<string, BoardLayout>();
  const readBoard = async (id: string) => {
    const layout = layouts.get(id) ?? readBoardLayout(JSON.parse(await calls.getTopologyConf({ id })));
    layouts.set(id, layout);
    return buildBoard(await withNodeNames(await results.fetchById(id)), layout);
  };
  return async (name) => {
    const running = (await calls.getClusterInfo()).topologies.filter(({ status }) => status !== "KILLED");
    for (const id of layouts.keys()) if (!running.some((each) => each.id === id)) layouts.delete(id);
    const topologies = running.map((each) => each.name).sort();
    const [wanted, ...others] = running.filter((each) => name === "" || each.name === name);
    try {
      return { topologies, board: wanted === undefined || others.length > 0 ? null : await readBoard(wanted.id) };
    } catch (error) {
      if (NotAliveException.is(error)) return { topologies, board: null };
      throw error;
    }
  };
}
