/** Changes single values of cluster.yaml, and keeps comments, order and everything else. This code is pure. */
import { editYaml, parseYaml } from "../../src/storm/conf/index.ts";
import { isShortZooKeeper } from "./cluster-spec.ts";

/** The text must parse. The short form `zookeeper: apache` is written out when another key is added to it. */
export function editClusterFile(text: string, path: readonly string[], value: unknown): string {
  const [part, key] = path;
  if (part !== "zookeeper" || key === undefined || !isShortZooKeeper(parseYaml(text).value))
    return editYaml(text, path, value);
  const isShorthand = key === "engine" && value === "apache";
  return isShorthand ? text : editYaml(text, ["zookeeper"], { engine: "apache", [key]: value });
}
