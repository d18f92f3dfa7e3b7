/** Installs kazoo, the Python client of ZooKeeper. */
import { installPythonPackages } from "./python-packages.ts";

const kazooVersion = "2.10.0";

/** Returns a Python interpreter that has kazoo. */
export function installKazoo(): Promise<string> {
  return installPythonPackages("kazoo", kazooVersion);
}
