/** What the dashboard's panes are laid out from. */

import type { DashboardTranslator } from "../messages.ts";
import type { ClusterModel } from "../model.ts";
import type { UiState } from "../state.ts";
import type { View } from "../view.ts";

export interface ArrangeContext {
  readonly model: ClusterModel;
  readonly state: UiState;
  readonly view: View;
  readonly width: number;
  readonly height: number;
  readonly t: DashboardTranslator;
}
