/** The classes of Storm that Flux files can use by their Java names, and the arguments that they take. */
import { isRecord, writeJson } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { Count, Duration, JoinBolt } from "../stateful/index.ts";
import { LogInfoBolt } from "./classes/log-info-bolt.ts";
import { FluxFields, PartialKeyGrouping } from "./classes/partial-key-grouping.ts";
import { FluxShellBolt, FluxShellSpout } from "./classes/shell-components.ts";
import { NGrouping, TestWordCounter, TestWordSpout } from "./classes/test-components.ts";
import { isTimeUnit, WindowDuration } from "./classes/window-duration.ts";
import { fluxClassError } from "./flux-errors.ts";

export type AnyClass = new (...args: never[]) => object;

interface JavaClass {
  readonly type: AnyClass;
  /** All signatures by method name. `new` is the constructor. */
  readonly calls: Readonly<Record<string, readonly (readonly JavaType[])[]>>;
}

type JavaType = keyof typeof holds;

const isText = (value: unknown): boolean => typeof value !== "object";

const holds = {
  "String[]": (value: unknown) => Array.isArray(value) && value.every(isText),
  String: isText,
  Integer: Number.isInteger,
  boolean: (value: unknown) => typeof value === "boolean",
  Map: isRecord,
  Object: (value: unknown) => value !== undefined,
  TimeUnit: isTimeUnit,
  Count: (value: unknown) => value instanceof Count,
  Duration: (value: unknown) => value instanceof Duration,
  Fields: (value: unknown) => value instanceof FluxFields,
  Selector: (value: unknown) => typeof value === "string" && Object.hasOwn(JoinBolt.Selector, value),
} as const;

const shellCalls: JavaClass["calls"] = {
  new: [["String[]"], ["String[]", "String[]"]],
  setDefaultStream: [["String[]"]],
  setNamedStream: [["String", "String[]"]],
  addComponentConfig: [["String", "Object"]],
  setEnv: [["Map"]],
  changeChildCWD: [["boolean"]],
};

const joinCalls: JavaClass["calls"] = {
  new: [
    ["String", "String"],
    ["Selector", "String", "String"],
  ],
  join: [["String", "String", "String"]],
  leftJoin: [["String", "String", "String"]],
  select: [["String"]],
  withOutputStream: [["String"]],
  withWindow: [
    ["Count"],
    ["Duration"],
    ["Count", "Count"],
    ["Count", "Duration"],
    ["Duration", "Count"],
    ["Duration", "Duration"],
  ],
  withTumblingWindow: [["Count"], ["Duration"]],
  withTimestampField: [["String"]],
  withLateTupleStream: [["String"]],
  withLag: [["Duration"]],
  withWatermarkInterval: [["Duration"]],
};

const classes: readonly (readonly [name: string, JavaClass])[] = [
  ["org.apache.storm.flux.wrappers.spouts.FluxShellSpout", { type: FluxShellSpout, calls: shellCalls }],
  ["org.apache.storm.flux.wrappers.bolts.FluxShellBolt", { type: FluxShellBolt, calls: shellCalls }],
  ["org.apache.storm.flux.wrappers.bolts.LogInfoBolt", { type: LogInfoBolt, calls: { new: [[]] } }],
  ["org.apache.storm.testing.TestWordSpout", { type: TestWordSpout, calls: { new: [[], ["boolean"]] } }],
  ["org.apache.storm.testing.TestWordCounter", { type: TestWordCounter, calls: { new: [[]] } }],
  ["org.apache.storm.topology.base.BaseWindowedBolt$Count", { type: Count, calls: { new: [["Integer"]] } }],
  [
    "org.apache.storm.topology.base.BaseWindowedBolt$Duration",
    { type: WindowDuration, calls: { new: [["Integer", "TimeUnit"]] } },
  ],
  ["org.apache.storm.bolt.JoinBolt", { type: JoinBolt, calls: joinCalls }],
  ["org.apache.storm.tuple.Fields", { type: FluxFields, calls: { new: [["String[]"]] } }],
  ["org.apache.storm.grouping.PartialKeyGrouping", { type: PartialKeyGrouping, calls: { new: [[], ["Fields"]] } }],
  ["org.apache.storm.testing.NGrouping", { type: NGrouping, calls: { new: [["Integer"]] } }],
];

export const javaClasses: ReadonlyMap<string, JavaClass> = new Map(classes);
export const javaClassNames: readonly string[] = [...javaClasses.keys()];

/** Only Java classes are checked, because a user's class may take any arguments. Throws SL-FLUX-CLASS. */
export function checkCall(className: string, name: string, args: readonly unknown[], location: string): void {
  const known = javaClasses.get(className);
  if (known === undefined) return;
  const overloads = known.calls[name] ?? [];
  const matches = (overload: readonly JavaType[]): boolean =>
    overload.length === args.length && overload.every((type, index) => holds[type](args[index]));
  if (overloads.some(matches)) return;
  const shortName = className.slice(className.lastIndexOf(".") + 1);
  const called = name === "new" ? `new ${shortName}` : `${shortName}.${name}`;
  const what: Text = {
    en: `${called} cannot be called with ${writeJson(args)}`,
    zh: `不能用 ${writeJson(args)} 调用 ${called}`,
  };
  const signatures = overloads.map((overload) => `(${overload.join(", ")})`).join(" / ");
  throw fluxClassError(
    {
      location,
      what,
      why: {
        en: `expected arguments: ${signatures || "none (the method does not exist)"}`,
        zh: `应传入的参数：${signatures || "无（该方法不存在）"}`,
      },
    },
    { en: "correct the arguments", zh: "请更正参数" },
  );
}
