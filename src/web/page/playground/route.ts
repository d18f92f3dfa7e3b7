/** Parses and formats the URL fragment, which contains the playground's whole state. */
import type { Setup } from "../../../teaching/simulation/playground/messages.ts";

export const scenes = ["cluster", "election", "ack"] as const;
export const nodesMax = 20;

export interface PlaygroundRoute extends Setup {
  readonly scene: (typeof scenes)[number];
  /** The virtual time at which the run is paused. Null plays it from the start. */
  readonly atMs: number | null;
}

const secondsMax = 3600;
/** The default fault phase: ten minutes for manual faults, and 30 s for random ones, as in `storm-lab simulate`. */
export const getDefaultSecs = (isRandom: boolean): number => (isRandom ? 30 : 600);

/** Parses the URL fragment. Missing or out-of-range values get their defaults. */
export function parseRoute(hash: string): PlaygroundRoute {
  const values = new URLSearchParams(hash.slice(1));
  const parseInteger = (name: string, min: number, max: number): number | null => {
    const value = Number(values.get(name) ?? Number.NaN);
    return Number.isInteger(value) && value >= min && value <= max ? value : null;
  };
  const isRandom = values.get("faults") === "random";
  return {
    scene: scenes.find((scene) => scene === values.get("scene")) ?? "cluster",
    seed: parseInteger("seed", 0, Number.MAX_SAFE_INTEGER) ?? 1,
    nodes: parseInteger("nodes", 1, nodesMax) ?? 3,
    isRandom,
    durationSecs: parseInteger("duration", 1, secondsMax) ?? getDefaultSecs(isRandom),
    actions: values.get("do") ?? "",
    atMs: parseInteger("ms", 0, 2 * secondsMax * 1000),
  };
}

export function formatRoute({ scene, seed, nodes, isRandom, durationSecs, actions, atMs }: PlaygroundRoute): string {
  const values = new URLSearchParams({ seed: String(seed) });
  if (scene === "cluster") values.set("nodes", String(nodes));
  else values.set("scene", scene);
  if (isRandom) values.set("faults", "random");
  if (durationSecs !== getDefaultSecs(isRandom)) values.set("duration", String(durationSecs));
  if (actions !== "") values.set("do", actions);
  if (atMs !== null) values.set("ms", String(Math.floor(atMs)));
  return `#${values.toString().replaceAll("%2C", ",").replaceAll("%3A", ":")}`;
}
