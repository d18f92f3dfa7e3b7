/**
 * Handles `topologySource`: code that builds the whole topology and gets its name and conf from the YAML file. It is an
 * object with a method `getTopology(config)`, as in Flux, or a topology module such as `./topology.ts`, whose function
 * gets the `constructorArgs`.
 */
import { verbatim } from "../../platform/base/index.ts";
import type { StormTopology, TopologyDefinition, TopologyFunction } from "../topology/index.ts";
import type { TopologySourceDef } from "./definition.ts";
import { fluxClassError } from "./flux-errors.ts";
import type { ObjectFactory } from "./object-factory.ts";
import type { SourceLocations } from "./source-locations.ts";

export type SourceResult = Omit<TopologyDefinition, "name"> & Partial<Pick<TopologyDefinition, "name">>;

/** Throws SL-FLUX-CLASS. Errors from user code propagate. */
export function loadFromSource(
  source: TopologySourceDef,
  config: Readonly<Record<string, unknown>>,
  maker: ObjectFactory,
  locations: SourceLocations,
): SourceResult | Promise<SourceResult> {
  const { methodName = "getTopology", constructorArgs = [] } = source;
  const type = maker.resolveClass(source);
  const checkResult = (sourced: SourceResult): SourceResult => {
    if (typeof (sourced as Partial<SourceResult> | undefined)?.topology?.makeComponent === "function") return sourced;
    throw noTopologyError(locations.get(source), source.className);
  };
  if (!isClass(type)) {
    const sourced = (type as unknown as TopologyFunction)(constructorArgs.map(String));
    return sourced instanceof Promise ? sourced.then(checkResult) : checkResult(sourced);
  }
  const made = maker.make(source) as Readonly<Record<string, unknown>>;
  const method = made[methodName];
  if (typeof method !== "function")
    throw noMethodError(locations.get(source, "methodName"), source.className, methodName);
  const topology = method.call(made, config) as StormTopology | Promise<StormTopology>;
  return topology instanceof Promise
    ? topology.then((settled) => checkResult({ topology: settled }))
    : checkResult({ topology });
}

function isClass(value: unknown): boolean {
  return Function.prototype.toString.call(value).startsWith("class");
}

function noMethodError(location: string, className: string, name: string): Error {
  const what = { en: `${className} has no method ${name}`, zh: `${className} 没有方法 ${name}` };
  const why = {
    en: "a topology source needs a method that takes the config and returns the topology",
    zh: "topologySource 必须提供一个接收 config 并返回 topology 的方法",
  };
  return fluxClassError({ location, what, why }, verbatim(`${name}(config) { …; return builder.createTopology(); }`));
}

function noTopologyError(location: string, className: string): Error {
  const what = { en: `${className} did not return a topology`, zh: `${className} 没有返回 topology` };
  const why = {
    en: "a method must return the result of createTopology; a function must return { name, conf, topology }",
    zh: "方法应返回 createTopology 的结果；函数应返回 { name, conf, topology }",
  };
  return fluxClassError({ location, what, why }, verbatim("return builder.createTopology();"));
}
