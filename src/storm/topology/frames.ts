/**
 * Adds the topology-wide infrastructure ("frames") that some components need, such as checkpoints for stateful bolts.
 */
import type { AnyComponent, BoltComponent, TopologyFrame } from "./components.ts";
import type { ComponentSpec, InputSpec } from "./description.ts";
import type { DraftComponent } from "./validate.ts";

export interface FramedDraft extends DraftComponent {
  readonly make: (() => AnyComponent) | undefined;
}

/** Adds each frame that any component requires, once. `components` are the components before frames are added. */
export function withFrames<D extends FramedDraft>(
  drafts: readonly D[],
  components: readonly ComponentSpec[],
  make: (frame: TopologyFrame) => D,
): D[] {
  const frames = new Set(drafts.flatMap(({ component }) => component.frame ?? []));
  for (const frame of frames) frame.check(components);
  return [...frames].reduce(
    (all, frame) => [...all.map((draft) => applyFrame(frame, draft, all)), make(frame)],
    [...drafts],
  );
}

function applyFrame<D extends FramedDraft>(frame: TopologyFrame, draft: D, all: readonly D[]): D {
  if (draft.call === "setSpout") return draft;
  const wrap = (component: AnyComponent): AnyComponent =>
    component.frame === frame ? component : frame.wrap(component as BoltComponent);
  const isSpout = (id: string): boolean => all.some((each) => each.id === id && each.call === "setSpout");
  const sources = new Set(draft.inputs.map(({ componentId }) => (isSpout(componentId) ? frame.spoutId : componentId)));
  // A bolt whose only input is ticks gets its markers directly from the frame's spout.
  if (sources.size === 0) sources.add(frame.spoutId);
  const markers = [...sources].map((componentId): InputSpec => {
    return { componentId, streamId: frame.streamId, grouping: { type: "all" } };
  });
  const { make } = draft;
  return {
    ...draft,
    component: wrap(draft.component),
    make: make === undefined ? undefined : () => wrap(make()),
    inputs: [...draft.inputs, ...markers],
  };
}
