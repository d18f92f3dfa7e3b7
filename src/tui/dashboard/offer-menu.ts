/** The menu in which the student answers the offer of a failed `lab start`. This code is pure. */
import { escapeControls } from "../../platform/base/index.ts";
import { type KeyResult, withoutEffects } from "./key-result.ts";
import type { DashboardTranslator } from "./messages.ts";
import type { ClusterModel } from "./model.ts";
import type { Menu, UiState } from "./state.ts";

/**
 * Opens the menu if the latest `lab start` has made an offer, unless the student is typing or choosing something else.
 * Cancel is preselected, so that an extra Enter changes nothing.
 */
export function openOfferMenu(
  state: UiState,
  { commands }: ClusterModel,
  retryArgs: readonly string[],
  t: DashboardTranslator,
): UiState {
  const offer = commands.find(({ text }) => text.startsWith("storm-lab lab start"))?.offer;
  if (offer === undefined || state.prompt !== null || state.menu !== null || state.isReadOnly) return state;
  const items = [escapeControls(offer.label), t("declineOffer")];
  return { ...state, overlay: null, menu: { kind: "offer", offer, retryArgs, items, chosen: 1 } };
}

export function answerOffer(state: UiState, { offer, retryArgs, chosen }: Menu & { kind: "offer" }): KeyResult {
  return chosen === 0 ? { state, effects: [{ kind: "retry", args: offer.args, retryArgs }] } : withoutEffects(state);
}
