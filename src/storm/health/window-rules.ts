/** Finds windows that cannot close, or whose timestamps are not in milliseconds. This code is pure. */
import { findMax } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Site, TaskEvidence, WindowEvidence, WindowInput } from "../topology/task-evidence.ts";
import { type ComponentEvidence, listStreams, type Mistake, type Source } from "./mistake.ts";

/** As seconds, these are the years 1989 to 2100. As milliseconds, they are a few weeks of 1970. */
const secondsRange = { min: 6e8, max: 4.1e9 };
/** The year 2286 in milliseconds. Microseconds, nanoseconds and yyyyMMddHHmmss are all above it. */
const plausibleMsMax = 1e13;
/** How long an input may be silent before it counts as the cause. Kafka's spouts take seconds to start. */
const stillSecsMin = 15;
/** A few tuples may share their timestamp by chance. */
const sameTimeTuplesMin = 5;

type WindowedTask = TaskEvidence & { readonly window: WindowEvidence };

export function findWindowMistake(component: ComponentEvidence): Mistake | undefined {
  const tasks = component.tasks.filter((task): task is WindowedTask => task.window != null);
  for (const find of [findWrongUnit, findLaggingInput, findConstantTime])
    for (const task of tasks) {
      const found = find(task, component);
      if (found !== undefined) return found;
    }
  return tasks.some(({ window }) => window.hasClosed) ? undefined : findShortInput(tasks, component);
}

function findWrongUnit({ window, site: own }: WindowedTask, component: ComponentEvidence): Mistake | undefined {
  // The unit does not matter to a count window, and a window of a few "milliseconds" has been scaled to fit.
  if ((window.slideMs ?? 0) < 1000) return undefined;
  for (const input of window.inputs) {
    const time = input.latestMs ?? 0;
    const origin = findTimeOrigin(input, component);
    const site = findEmit(origin, component) ?? own;
    const values = { time: BigInt(Math.round(time)).toString(), source: describeSource(origin) };
    if (time >= secondsRange.min && time <= secondsRange.max) return { cause: "time-in-seconds", site, values };
    // One tuple far ahead is a common way to close the last windows.
    if (time > plausibleMsMax && (window.earliestMs ?? 0) > plausibleMsMax)
      return { cause: "time-too-large", site, values };
  }
  return undefined;
}

function findLaggingInput({ window, site }: WindowedTask, component: ComponentEvidence): Mistake | undefined {
  if (window.skipsIdleInputs === true) return undefined;
  const [slowest, ...others] = window.inputs.toSorted((a, b) => (a.latestMs ?? -1) - (b.latestMs ?? -1));
  const leader = others.at(-1);
  if (slowest === undefined || leader?.latestMs == null || !component.hasRunFor(stillSecsMin)) return undefined;
  const source = describeSource(slowest, findEmit(slowest, component));
  if (slowest.latestMs === null) return { cause: "input-silent", site, values: { source } };
  const behindMs = leader.latestMs - slowest.latestMs;
  const isOvertaken = slowest.stillSecs - leader.stillSecs >= stillSecsMin || (component.hasEnded && !window.hasClosed);
  if (!isOvertaken || behindMs <= 2 * (window.slideMs ?? 0) + window.lagMs) return undefined;
  // An input that has closed windows before may only be taking a break.
  return {
    cause: "input-behind",
    site,
    values: { source, seconds: Math.round(behindMs / 1000) },
    isNote: window.hasClosed,
  };
}

function findConstantTime(task: WindowedTask, component: ComponentEvidence): Mistake | undefined {
  const { hasClosed, held = 0, earliestMs, inputs, slideMs } = task.window;
  const [input] = inputs;
  if (hasClosed || input === undefined || held < sameTimeTuplesMin) return undefined;
  if (inputs.some(({ latestMs }) => latestMs !== earliestMs)) return undefined;
  // Timestamps that are rounded to the window's size stand still for as long as a window lasts.
  const arrivingSecs = input.stillSecs - task.idleSecs;
  if (!component.hasEnded && arrivingSecs < Math.max(stillSecsMin, (2 * (slideMs ?? 0)) / 1000)) return undefined;
  const values = { time: String(earliestMs), source: describeSource(input) };
  return { cause: "time-constant", site: findEmit(input, component) ?? task.site, values };
}

/** While a topology runs, more input may still come, so this is only a note then. */
function findShortInput(tasks: readonly WindowedTask[], component: ComponentEvidence): Mistake | undefined {
  const { hasEnded } = component;
  const [fullest] = tasks.toSorted((a, b) => (b.window.held ?? 0) - (a.window.held ?? 0));
  if (fullest === undefined) return undefined;
  const { held = 0, slideCount, slideMs, lagMs, earliestMs, inputs } = fullest.window;
  const common = { site: fullest.site, isNote: !hasEnded };
  const isIdle = tasks.every(({ idleSecs }) => idleSecs >= stillSecsMin);
  const isOverdue = slideMs != null && fullest.activeSecs >= stillSecsMin + (2 * slideMs) / 1000;
  if (held === 0 || !(hasEnded || isIdle || isOverdue)) return undefined;
  if (slideCount != null && held < slideCount)
    return { ...common, cause: "too-few-tuples", values: { count: held, needed: slideCount } };
  if (slideMs == null || earliestMs == null || inputs.length === 0) return undefined;
  const spanMs = findMax(inputs.map(({ latestMs }) => latestMs ?? earliestMs)) - earliestMs;
  const site = (spanMs === 0 ? findEmit(inputs[0] as WindowInput, component) : undefined) ?? fullest.site;
  return spanMs > slideMs + lagMs
    ? undefined
    : { ...common, site, cause: "too-little-time", values: { spanMs, slideMs, lagMs } };
}

/** Follows the timestamps upstream through the bolts that only pass them on. */
function findTimeOrigin(input: WindowInput, { all }: ComponentEvidence): Source {
  const time = input.latestMs ?? 0;
  const hasTime = (source: Source) =>
    listStreams(all, source).some(({ sample }) =>
      sample?.[0]?.some((cell) => typeof cell === "number" && Math.abs(cell - time) < time / 10),
    );
  const path = new Set<Source>([input]);
  for (const { componentId } of path) {
    const earlier = all.find((task) => task.componentId === componentId)?.inputs?.find(hasTime);
    if (earlier !== undefined) path.add(earlier);
  }
  return [...path].at(-1) ?? input;
}

function findEmit(source: Source, { all }: ComponentEvidence): Site {
  return listStreams(all, source).find(({ site }) => site != null)?.site;
}

/** Names an input and, if it is given, the line that emits its tuples. */
function describeSource({ componentId, streamId }: Source, site?: Site): Text {
  const stream =
    streamId === "default" ? { en: "", zh: "" } : { en: `stream "${streamId}" of `, zh: `的 stream“${streamId}”` };
  return {
    en: `${stream.en}"${componentId}"${site == null ? "" : ` (${site})`}`,
    zh: `“${componentId}”${stream.zh}${site == null ? "" : `（${site}）`}`,
  };
}
