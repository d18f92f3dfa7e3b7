/** Collects the component names, lags and watermarks of topologies, and shares the results among all clients. */
import { fetchKafkaLag, type KafkaLag } from "../../../extensions/connectors/index.ts";
import { readJson } from "../../../platform/base/index.ts";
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
    return fetchLags(this.#options.runtime, await this.#fetchOutlines(id));
  }

  /** Returns a topology's component names, lags and watermarks. Rejects with NotAliveException. */
  async fetchPipeline(id: string): Promise<UiPipeline> {
    const { nimbus, results } = this.#options;
    const info = await nimbus.getTopologyInfoWithOpts({ id, options: { num_err_choice: "ONE" } });
    const known = this.#known.get(id) ?? (await this.#load(id));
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

  async #load(id: string): Promise<KnownTopology> {
    const { runtime } = this.#options;
    const outlines = await this.#fetchOutlines(id);
    const known = { outlines, fetchLags: throttle(runtime, timeShareMax, () => fetchLags(runtime, outlines)) };
    if (this.#known.size >= topologiesMax) this.#known.clear();
    this.#known.set(id, known);
    return known;
  }

  async #fetchOutlines(id: string): Promise<ComponentOutline[]> {
    const { nimbus, store } = this.#options;
    const [topology, conf] = await Promise.all([nimbus.getTopology({ id }), nimbus.getTopologyConf({ id })]);
    return outlineTopology(topology, readJson(conf) as Conf, store);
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
