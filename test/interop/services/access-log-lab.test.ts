/** Verifies the course project with the real Kafka, MySQL and Apache Storm, in a namespace without a network. */
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { assertLabVerifies } from "../../e2e/labs/describe-labs.ts";
import { listVerifications } from "../../e2e/labs/verification-table.ts";
import { quickJava } from "../engines/engine.ts";
import { interopSkipped } from "../interop.ts";
import { installLibraries } from "../labs/java-labs.ts";
import { warmHome } from "../warm-home.ts";
import { createServicesHome } from "./services-home.ts";

describe("the access-log lab", { skip: interopSkipped }, () => {
  for (const { id, language } of listVerifications(import.meta.filename))
    it(`passes lab verify in ${language}`, async () => {
      await using lab = await createServicesHome();
      lab.useStartScript();
      await warmHome(lab.home);
      await installLibraries(lab.home);
      await writeFile(
        lab.directory.join("plan.yaml"),
        `zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\n${quickJava}`,
      );
      // In a block, the services do not have the ports that the lab's programs name. The last step moves to Apache
      // Storm, which does not redirect a Java program.
      await lab.run(["up", "--file", "plan.yaml", "--ports", language === "java" ? "classic" : "free"]);
      await assertLabVerifies(lab, id, language);
    });
});
