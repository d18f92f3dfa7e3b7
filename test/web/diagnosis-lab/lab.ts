/** A lab about the faulty topologies. Its step never passes, so `lab check` always has to explain it. */
import type { CheckContext, LabDefinition } from "storm-lab/lab";

const seen = { en: "the cluster responds", zh: "集群有应答" };

export const lab: LabDefinition = {
  id: "diagnosis",
  minutes: 1,
  needs: { cluster: false, supervisors: 0, freeSlots: 0 },
  topologies: ["good", "no-ack", "fails", "throws", "no-file", "once", "late"],
  mistakes: {},
  steps: [
    {
      id: "look",
      kind: "observe",
      check: async ({ cluster }: CheckContext) => {
        await cluster.findTopology("good");
        return { met: false, expected: seen, seen, where: "" };
      },
      test: { fails: /responds/, solution: [] },
    },
  ],
};
