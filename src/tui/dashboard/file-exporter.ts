/** Exports the current view or a screen recording to a file. */

import type { Runtime } from "../../runtime/index.ts";
import type { Screen } from "../screen.ts";
import { formatFailure } from "./error-line.ts";
import type { DashboardTranslator } from "./messages.ts";
import { beginRecording } from "./recording.ts";
import type { UiState } from "./state.ts";

export function createFileExporter(
  runtime: Runtime,
  folder: string,
  t: DashboardTranslator,
  onChange: (change: Pick<Partial<UiState>, "message" | "isRecording">) => void,
) {
  let stopRecording: (() => Promise<void>) | null = null;
  /** `overview.txt` becomes `storm-lab-overview-2026-11-25T21-36-18.txt`, so that no file is overwritten. */
  const buildPath = (name: string): string => {
    const at = new Date(runtime.clock.nowMs()).toISOString().slice(0, 19).replaceAll(":", "-");
    return `${folder}/storm-lab-${name.replace(".", `-${at}.`)}`;
  };
  const endRecording = async (message: string): Promise<void> => {
    const stop = stopRecording;
    stopRecording = null;
    const ended = stop?.();
    onChange({ isRecording: false, message });
    await ended;
  };
  return {
    endRecording,
    save: async (name: string, text: string): Promise<void> => {
      const path = buildPath(name);
      await runtime.fs.writeFile(path, new TextEncoder().encode(text)).then(
        () => onChange({ message: t("written", { path }) }),
        (error: unknown) => onChange({ message: formatFailure(error, t.language) }),
      );
    },
    /** Starts a recording, or ends the current one. */
    record: async (screen: Screen): Promise<void> => {
      if (stopRecording !== null) return endRecording(t("recordingEnded"));
      const path = buildPath("recording.cast");
      try {
        const onError = (error: unknown): void => void endRecording(formatFailure(error, t.language));
        const file = await beginRecording(runtime, path, screen, onError);
        stopRecording = () => {
          screen.record(null);
          return file.end();
        };
        screen.record((output) => file.output(output, screen));
        onChange({ isRecording: true, message: t("recordingTo", { path }) });
      } catch (error) {
        onChange({ message: formatFailure(error, t.language) });
      }
    },
  };
}
