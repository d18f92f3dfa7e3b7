/** The part of the address behind # holds all that decides what the playground shows. This code is pure. */
import type { Setup } from "../../../teaching/simulation/playground/messages.ts";

export const scenes = ["cluster", "election", "ack"] as const;
export const nodesMax = 20;

export interface PlaygroundRoute extends Setup {
  readonly scene: (typeof scenes)[number];
  /** The run stands still at this virtual time. Null means that it plays from its beginning. */
  readonly atMs: number | null;
}

const secondsMax = 3600;
/** A person gets ten minutes for their faults. The seed gets half a minute, as in `storm-lab simulate`. */
export const getDefaultSecs = (isRandom: boolean): number => (isRandom ? 30 : 600);

/** A value that is missing or out of range takes its default. */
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
