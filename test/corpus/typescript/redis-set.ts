/** Adds each order to its customer's set, so a second write changes nothing. */
// check: holds exactly-once
import { RedisDataTypeDescription, RedisStoreBolt, type Tuple } from "storm-lab";
import { defineTopology, OrderSpout, readOrder } from "./parts.ts";

const mapper = {
  getDataTypeDescription: () => new RedisDataTypeDescription("SET"),
  getKeyFromTuple: (tuple: Tuple) => readOrder(tuple).customer,
  getValueFromTuple: (tuple: Tuple) => readOrder(tuple).id,
};

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("store", new RedisStoreBolt("redis://localhost:6379/0", mapper), 2).shuffleGrouping("orders");
});
