/** Works like `describeLabs`, in a home that has Storm and the labs' libraries. */
import { describeLabs } from "../../e2e/labs/describe-labs.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { installLibraries } from "./java-labs.ts";

export function describeJavaLabs(file: string): void {
  const prepare = async (home: string) => {
    await warmHome(home);
    await installLibraries(home);
  };
  describeLabs(file, { skip: interopSkipped, prepare });
}
