/** The Java variant of this lab. */
import { type Action, addJavaLines, type JavaParts, javaEdit } from "storm-lab/lab";
import { createParcelCheck } from "./parcels.ts";

const submit = ["submit", ".", "OrderTopology"];
const again: Action = [...submit, "--replace"];
const configure = (call: string) => addJavaLines("OrderTopology", "new Config();", `        conf.${call};`);

const sendAgain = addJavaLines("OrderSpout", "order, seconds));", "        send(order);");
const bookOnce = javaEdit("BookBolt", "book(order);", "if (!bookings.contains(order)) book(order);");
const forget = javaEdit("MailBolt", "collector.ack(tuple);", "if (order != 13) collector.ack(tuple);");

export const inJava: JavaParts = {
  submissions: [
    { steps: ["fail", "again", "once", "forgotten", "stuck"], topology: "acking", args: [".", "OrderTopology"] },
  ],
  edits: [sendAgain, bookOnce],
  mistakes: {
    again: [
      {
        name: "replays the order without its message ID",
        actions: [
          { ...sendAgain, to: sendAgain.to.replace("send(order)", "collector.emit(new Values(order))") },
          again,
        ],
        fails: "missing-message-id",
      },
    ],
  },
  solutions: {
    fail: [submit],
    again: [sendAgain, again],
    once: [bookOnce, again],
    forgotten: [forget, configure("setMessageTimeoutSecs(5)"), again],
    stuck: [configure("setMaxSpoutPending(1)"), again],
    exercise: [{ install: "java/exercise" }],
  },
  steps: { exercise: { check: createParcelCheck(".", "ParcelTopology") } },
};
