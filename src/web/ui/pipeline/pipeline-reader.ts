/** Collects the component names, lags and watermarks of topologies, and shares the results among all clients. */
import { fetchKafkaLag, type KafkaLag } from "../../../connectors/index.ts";
import { readJson } from "../../../platform/base/index.ts";
import type { TopologyInfo } from "../../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { NimbusCalls, UiPipeline } from "../../../storm/client/index.ts";
import { type ResultsClient, throttle } from "../../../storm/results/index.ts";
import type { Conf } from "../../../storm/topology/index.ts";
import { type ComponentOutline, outlineTopology } from "./outline.ts";
import type { OffsetStore } from "./trident-offsets.ts";

interface PipelineReaderOptions {
  readonly runtime: Runtime;
  readonly nimbus: NimbusCalls;
  readonly results: ResultsClient;
  readonly store: OffsetStore;
}

interface KnownTopology {
  /** The number of recorded routes from which the outlines were made. */
  readonly routeCount: number;
  readonly outlines: readonly ComponentOutline[];
  readonly fetchLags: () => Promise<ReadonlyMap<string, KafkaLag>>;
}

const topologiesMax = 100;
/** The maximum fraction of time spent querying Kafka. */
const timeShareMax = 0.5;

export class PipelineReader {
  readonly #options: PipelineReaderOptions;
  readonly #known = new Map<string, KnownTopology>();

  constructor(options: PipelineReaderOptions) {
    this.#options = options;
  }

  /** Returns the current lags by component id. Rejects with NotAliveException. */
  async fetchLags(id: string): Promise<ReadonlyMap<string, KafkaLag>> {
    return fetchLags(this.#options.runtime, await this.#fetchOutlines(await this.#fetchInfo(id)));
  }

  /** Returns a topology's component names, lags and watermarks. Rejects with NotAliveException. */
  async fetchPipeline(id: string): Promise<UiPipeline> {
    const { results } = this.#options;
    const info = await this.#fetchInfo(id);
    const known = await this.#load(info);
    const [lags, progress] = await Promise.all([
      known.fetchLags(),
      known.outlines.some(({ hasProgress }) => hasProgress) ? results.fetchProgress(info) : null,
    ]);
    const getLabel = (component?: string) => known.outlines.find((each) => each.id === component)?.label ?? component;
    const failures = [...lags].flatMap(([component, lag]) =>
      "errorInfo" in lag
        ? { en: `${getLabel(component)}: ${lag.errorInfo}`, zh: `${getLabel(component)} 的积压未知：${lag.errorInfo}` }
        : [],
    );
    return {
      id,
      components: known.outlines.map(({ sources: _sources, hasProgress: _hasProgress, ...component }) => {
        const lag = lags.get(component.id);
        return lag === undefined ? component : { ...component, lag: sumLag(lag) };
      }),
      watermarks: progress?.watermarks ?? [],
      records: progress?.records ?? [],
      problems: failures,
    };
  }

  #fetchInfo(id: string): Promise<TopologyInfo> {
    return this.#options.nimbus.getTopologyInfoWithOpts({ id, options: { num_err_choice: "ONE" } });
  }

  async #load(info: TopologyInfo): Promise<KnownTopology> {
    const { id, routes = [] } = info;
    const cached = this.#known.get(id);
    if (cached?.routeCount === routes.length) return cached;
    const { runtime } = this.#options;
    const outlines = await this.#fetchOutlines(info);
    const known = {
      routeCount: routes.length,
      outlines,
      fetchLags: throttle(runtime, timeShareMax, () => fetchLags(runtime, outlines)),
    };
    if (this.#known.size >= topologiesMax) this.#known.clear();
    this.#known.set(id, known);
    return known;
  }

  async #fetchOutlines({ id, routes }: TopologyInfo): Promise<ComponentOutline[]> {
    const { nimbus, store } = this.#options;
    const [topology, conf] = await Promise.all([nimbus.getTopology({ id }), nimbus.getTopologyConf({ id })]);
    return outlineTopology(topology, readJson(conf) as Conf, store, routes);
  }
}

async function fetchLags(runtime: Runtime, outlines: readonly ComponentOutline[]): Promise<Map<string, KafkaLag>> {
  const entries = outlines
    .filter(({ sources }) => sources.length > 0)
    .map(async ({ id, sources }) => {
      const lags = await Promise.all(sources.map((source) => fetchKafkaLag(runtime, source, source.readOffsets)));
      return [id, lags.reduce(mergeLags)] as const;
    });
  return new Map(await Promise.all(entries));
}

function mergeLags(a: KafkaLag, b: KafkaLag): KafkaLag {
  if ("errorInfo" in a) return a;
  return "errorInfo" in b ? b : { spoutLagResult: { ...a.spoutLagResult, ...b.spoutLagResult } };
}

function sumLag(found: KafkaLag): number | null {
  if ("errorInfo" in found) return null;
  const partitions = Object.values(found.spoutLagResult).flatMap((topic) => Object.values(topic));
  return partitions.reduce((sum, { lag }) => sum + Math.max(0, lag), 0);
}
