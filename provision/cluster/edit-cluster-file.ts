/** Changes single values of cluster.yaml, and keeps comments, order and everything else. This code is pure. */
import { editYaml, parseYaml } from "../../src/storm/conf/index.ts";
import { isShortZooKeeper } from "./cluster-spec.ts";

/** Sets one value in valid YAML text. The shorthand `zookeeper: apache` is expanded when a key is added under it. */
export function editClusterFile(text: string, path: readonly string[], value: unknown): string {
  const [part, key] = path;
  if (part !== "zookeeper" || key === undefined || !isShortZooKeeper(parseYaml(text).value))
    return editYaml(text, path, value);
  const isShorthand = key === "engine" && value === "apache";
  return isShorthand ? text : editYaml(text, ["zookeeper"], { engine: "apache", [key]: value });
}
