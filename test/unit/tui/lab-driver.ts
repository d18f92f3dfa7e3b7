/** Runs the dashboard's lab view on a real session, in simulated time. */
import { createTranslator } from "../../../src/platform/i18n/index.ts";
import { pause, type Runtime } from "../../../src/runtime/index.ts";
import type { LabSession, LabText, ProgressFile } from "../../../src/teaching/lab-engine/index.ts";
import { LabController } from "../../../src/tui/dashboard/lab/controller.ts";
import { dashboardMessages } from "../../../src/tui/dashboard/messages.ts";
import { pressKeys, renderScreen } from "./dashboard-driver.ts";
import { recordedModel } from "./recorded-model.ts";

/** Returns a function that lets the view check the step, and then returns the screen. */
export function openLabView(
  runtime: Runtime,
  session: LabSession,
  file: ProgressFile,
  text: LabText,
): () => Promise<string> {
  const labs = { labs: [session.lab], current: session, getSession: () => session, loadText: async () => text };
  let model = recordedModel;
  const controller = new LabController({
    runtime,
    t: createTranslator(dashboardMessages, "en"),
    openLabs: async () => ({
      read: async () => ({ ...labs, progress: file.progress }),
      syncWithClass: async () => ({ notes: [], status: null }),
    }),
    onSnapshot: (snapshot) => {
      model = { ...recordedModel, commands: [], lab: snapshot };
    },
    onMessage: () => {},
  });
  void controller.run(new AbortController().signal);
  return async () => {
    await controller.refresh();
    await pause(runtime.timers, 5000);
    return renderScreen(model, pressKeys(["7"]).state);
  };
}
