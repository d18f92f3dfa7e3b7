/** Workers report these steps of the tuples that they follow while a spout is debugged or traced. */

/**
 * What became of a followed tuple, or of its root. Ids are 16 hexadecimal digits.
 * Times are milliseconds since 1970, with fractions.
 */
export type TupleStep =
  | {
      readonly step: "emitted";
      readonly root: string;
      readonly id: string;
      /** Ids of the tuples that it is anchored to. The list is empty if the spout has emitted it. */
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
      readonly step: "rooted" | "completed" | "given-up";
      readonly root: string;
      readonly component: string;
      readonly task: number;
      readonly messageId: string;
      /** Only for `given-up`: no bolt has failed the tree, but its time was over. */
      readonly timedOut?: true;
      readonly timeMs: number;
    };
