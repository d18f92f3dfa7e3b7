/** The trace events that workers report for sampled tuples while a spout is being debugged or traced. */

/**
 * An event in the life of a traced tuple or its root. Ids are 16 hexadecimal digits. Times are milliseconds since 1970,
 * with fractions.
 */
export type TupleStep =
  | {
      readonly step: "emitted";
      readonly root: string;
      readonly id: string;
      /** The ids of the tuple's anchors. Empty if a spout emitted the tuple. */
      readonly anchors: readonly string[];
      readonly component: string;
      readonly task: number;
      readonly stream: string;
      readonly toComponent: string;
      readonly toTask: number;
      readonly values: string;
      readonly timeMs: number;
    }
  | {
      readonly step: "executed";
      readonly root: string;
      readonly id: string;
      readonly task: number;
      /** The component and the stream that the tuple comes from. */
      readonly source: string;
      readonly stream: string;
      readonly timeMs: number;
    }
  | {
      readonly step: "acked" | "failed";
      readonly root: string;
      readonly id: string;
      readonly timeMs: number;
    }
  | {
      readonly step: "tree-started" | "completed" | "tree-failed";
      readonly root: string;
      readonly component: string;
      readonly task: number;
      readonly messageId: string;
      /** Only for `tree-failed`: set if the tree timed out rather than being failed by a bolt. */
      readonly timedOut?: true;
      readonly timeMs: number;
    };
