/** What is wrong with topologies: slots without a living worker, and errors of the last ten minutes. */

import { describeAge, freshErrorSecs } from "../../../platform/i18n/storm-texts.ts";
import type { UiAddress, UiSnapshotTopology } from "../../../storm/client/index.ts";
import { formatClockTime } from "../../../storm/client/ui-snapshot.ts";
import type { Translate } from "../messages.ts";
import { formatRoute } from "../route.ts";
import { h, type View } from "../view.ts";

/** The errors about a worker's memory begin with their codes. */
const memoryCodePrefix = "SL-MEMORY-";
/** The rest of the page stays in sight. */
const linesMax = 10;

export function renderProblems(t: Translate, topologies: readonly UiSnapshotTopology[]): View {
  const found = topologies.flatMap((topology) => {
    const { id, name } = topology;
    return listProblems(t, topology).map((text) =>
      h("li", { class: "failure" }, h("a", { href: formatRoute({ view: "topology", id }) }, name), `  ${text}`),
    );
  });
  return found.length === 0 ? null : h("ul", { class: "plain troubles" }, found.slice(0, linesMax));
}

function listProblems(t: Translate, { status, slots, beating, errors }: UiSnapshotTopology): string[] {
  const formatAddress = ({ host, port }: UiAddress) => t.formatAddress(host, port);
  const living = new Set(beating.map(formatAddress));
  const silent = slots.map(formatAddress).filter((slot) => !living.has(slot));
  const sinceSecs = Date.now() / 1000 - freshErrorSecs;
  return [
    ...(status === "ACTIVE" && silent.length > 0 ? [t("silentSlots", { slots: silent.join(", ") })] : []),
    ...errors
      .filter(({ timeSecs }) => timeSecs >= sinceSecs)
      // The death of a worker is over once another one lives in its slot. A lack of memory is not.
      .filter(({ component, error, place }) => {
        const isReplaced = component === "__system" && place !== null && living.has(formatAddress(place));
        return !isReplaced || error.startsWith(memoryCodePrefix);
      })
      .map(({ component, error, timeSecs, place }) => {
        const where = {
          place: place === null ? "?" : formatAddress(place),
          time: formatClockTime(timeSecs * 1000),
          age: describeAge(Date.now() / 1000 - timeSecs)[t.language],
          error,
        };
        if (error.startsWith(memoryCodePrefix)) return t("workerMemory", where);
        return component === "__system" ? t("workerDied", where) : t("componentFailed", { component, ...where });
      }),
  ];
}
