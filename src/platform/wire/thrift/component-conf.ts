/** Reads the conf of a spout or bolt, which Storm's Thrift carries as JSON text. */
import { parseJsonObject } from "../../base/index.ts";
import type { ComponentCommon } from "./storm/topology.ts";

/**
 * Returns the component's own settings, without the topology's. Whole numbers beyond 2^53 are bigints. A text that is
 * missing, empty or `null` means no settings. Throws `SyntaxError` if any other text is not a JSON object.
 */
export function getComponentConf({ common }: { readonly common: ComponentCommon }): Readonly<Record<string, unknown>> {
  const text = common.json_conf;
  return !text || text === "null" ? {} : parseJsonObject(text);
}
