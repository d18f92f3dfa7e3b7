/** Asks nimbus for a new generation of a topology's state (docs/design/state.md). */
import { type Conf, stateKeys } from "../../topology/index.ts";
import type { SubmitContext } from "../context.ts";

/**
 * Returns the settings that request a fresh state. For `resetsOffsets`, see `stateKeys`. Apache's nimbus uses the given
 * generation, whereas storm-lab's derives one from its own clock.
 */
export function createFreshConf(
  { runtime }: Pick<SubmitContext, "runtime">,
  isApache: boolean,
  { resetsOffsets = false }: { readonly resetsOffsets?: boolean } = {},
): Conf {
  const conf = isApache ? { [stateKeys.generation]: Math.floor(runtime.clock.nowMs()) } : { [stateKeys.fresh]: true };
  return resetsOffsets ? { ...conf, [stateKeys.resetsOffsets]: true } : conf;
}
