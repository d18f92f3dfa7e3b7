/** The causes of wrong totals, acks and values. They are part of `mistakeCauses`, and have its form. */

export const wrongResultCauses = {
  "input-repeated": {
    code: "SL-DOCTOR-TASKS-WRONG",
    what: {
      en: "emits the same input from each of {count} tasks, so everything is counted {count} times",
      zh: "的 {count} 个 task 各自发出了相同的输入，所以每条数据都被计算了 {count} 次",
    },
    next: {
      en: "set its parallelism to 1, or let each task pick its share with context.getThisTaskIndex()",
      zh: "请把它的并行度设为 1，或者让每个 task 根据 context.getThisTaskIndex() 只取自己的那一份",
    },
  },
  "same-start": {
    code: "SL-DOCTOR-TASKS-WRONG",
    what: {
      en: `has {count} tasks that began with the same tuples. Unless it generates test data, its input is counted \
{count} times, because Storm does not divide an input among tasks`,
      zh: "有 {count} 个 task 开头发出的 tuple 完全相同。Storm 不会在 task 之间划分输入，所以除非它只是生成测试数据，否则输入会被计算 {count} 次",
    },
  },
  "static-total": {
    code: "SL-DOCTOR-TASKS-WRONG",
    what: {
      en: `adds to a static field, which its {count} tasks share within a worker but not across workers. For a total \
of each task, use an instance field`,
      zh: "在静态字段上累加。它的 {count} 个 task 在同一个 worker 内共用该字段，跨 worker 则不共用。如果每个 task 应单独统计，请使用实例字段",
    },
  },
  "all-grouping": {
    code: "SL-DOCTOR-TASKS-WRONG",
    what: {
      en: `subscribes to "{source}" with allGrouping, so each of its {count} tasks gets every tuple, which is then \
processed {count} times`,
      zh: "用 allGrouping 订阅了“{source}”，它的 {count} 个 task 都会收到每个 tuple，所以每个 tuple 被处理了 {count} 次",
    },
    next: {
      en: "use fieldsGrouping or shuffleGrouping, which send each tuple to one task",
      zh: "请改用 fieldsGrouping 或 shuffleGrouping，它们只把每个 tuple 发给一个 task",
    },
  },
  "key-split": {
    code: "SL-DOCTOR-TASKS-WRONG",
    what: {
      en: 'has the total for "{key}" split among {count} tasks ({parts}), because it reads "{source}" with {grouping}',
      zh: "把“{key}”的总数分散在了 {count} 个 task 中（{parts}），因为它读取“{source}”时用的是 {grouping}",
    },
    next: {
      en: 'use fieldsGrouping on "{field}" alone, so that one task gets all tuples of a key',
      zh: "请只按“{field}”做 fieldsGrouping，让同一个 key 的所有 tuple 都到达同一个 task",
    },
  },
  "key-scattered": {
    code: "SL-DOCTOR-TASKS-WRONG",
    what: {
      en: `keeps "{key}" in {count} tasks, because it reads "{source}" with {grouping}. Unless these are caches or \
parts that are merged later, use fieldsGrouping on "{field}"`,
      zh: "有 {count} 个 task 都保存着“{key}”，因为它读取“{source}”时用的是 {grouping}。除非这些是缓存或稍后会合并的部分结果，否则请按“{field}”做 fieldsGrouping",
    },
  },
  "total-split": {
    code: "SL-DOCTOR-TASKS-WRONG",
    what: {
      en: `adds up its input in {count} tasks behind a shuffle grouping, so each has only a part of a total. For \
whole totals, use fieldsGrouping on the key, or globalGrouping`,
      zh: "在 shuffle grouping 之后用 {count} 个 task 累加输入，每个 task 只有总数的一部分。要得到完整的总数，请按 key 做 fieldsGrouping，或者使用 globalGrouping",
    },
  },
  "ack-skipped": {
    code: "SL-DOCTOR-ACK-WRONG",
    what: {
      en: `can leave execute without ack or fail, and has left {count} of {received} tuples that way{sampling}, \
so the spout waits for them in vain`,
      zh: "的 execute 可以不调用 ack 或 fail 就返回，{received} 个 tuple 中已有 {count} 个如此{sampling}，spout 一直等不到它们的结果",
    },
    next: {
      en: "ack the tuples that you skip, too, or extend BaseBasicBolt, which acks for you",
      zh: "跳过的 tuple 也要 ack，或者改为继承 BaseBasicBolt，它会自动 ack",
    },
  },
  "no-ack": {
    code: "SL-DOCTOR-ACK-WRONG",
    what: {
      en: "never calls ack, so the spout waits in vain for the {count|tuple} that it has received{sampling}",
      zh: "从不调用 ack，所以 spout 一直等不到它收到的 {count} 个 tuple 的结果{sampling}",
    },
    next: {
      en: "call collector.ack at the end of execute, or extend BaseBasicBolt, which acks for you",
      zh: "请在 execute 末尾调用 collector.ack，或者改为继承 BaseBasicBolt，它会自动 ack",
    },
  },
  "all-failed": {
    code: "SL-DOCTOR-ACK-WRONG",
    what: {
      en: `has called fail for all of its {received} tuples and acked none{sampling}. If they are valid, check the \
condition or the catch around this call`,
      zh: "对收到的 {received} 个 tuple 全都调用了 fail，没有 ack 任何一个{sampling}。如果这些 tuple 没有问题，请检查这次调用所在的条件或 catch",
    },
  },
  "acked-and-failed": {
    code: "SL-DOCTOR-ACK-WRONG",
    what: {
      en: "calls fail for every tuple, even for those that it acks",
      zh: "对每个 tuple 都调用了 fail，连已经 ack 的也不例外",
    },
    next: {
      en: "call either ack or fail for a tuple, and never both",
      zh: "对一个 tuple 只调用 ack 或 fail 中的一个",
    },
  },
  "identity-test": {
    code: "SL-DOCTOR-VALUE-WRONG",
    what: {
      en: `compares strings or boxed numbers with == or !=, which tests whether they are the same object and not \
whether they are equal`,
      zh: "用 == 或 != 比较字符串或装箱的数字，这比较的是它们是否为同一个对象，而不是值是否相等",
    },
    next: {
      en: "use equals instead",
      zh: "请改用 equals",
    },
  },
  "whole-division": {
    code: "SL-DOCTOR-VALUE-WRONG",
    what: {
      en: `divides two integers and then converts the result, so the fraction is already lost. To keep it, cast one \
of them to double first`,
      zh: "先做整数除法再转换结果，小数部分此时已经丢失。如需保留，请先把其中一个数转换为 double",
    },
  },
  "prints-at-end": {
    code: "SL-DOCTOR-VALUE-WRONG",
    what: {
      en: `prints only in cleanup, which runs when the topology is killed, and on a cluster perhaps never. To see \
results sooner, print on a tick`,
      zh: "只在 cleanup 里打印，而 cleanup 要到 topology 终止时才运行，在集群上还可能不运行。要更早看到结果，请在收到 tick 时打印",
    },
  },
  "ticks-as-data": {
    code: "SL-DOCTOR-VALUE-WRONG",
    what: {
      en: "gets a tick tuple every {seconds} s and treats it as data, because execute never tests for one",
      zh: "每 {seconds} 秒收到一个 tick tuple，但 execute 从不判断，所以把它当成了数据",
    },
    next: {
      en: "test for a tick at the start of execute, or set the tick frequency only on the bolts that need it",
      zh: "请在 execute 开头判断是否为 tick，或者只给需要的 bolt 设置 tick 频率",
    },
  },
  "fields-swapped": {
    code: "SL-DOCTOR-VALUE-WRONG",
    what: {
      en: `emits the values of its input's "{field}" as "{other}", and values such as {example} as "{field}". Values \
are matched to the declared fields ({fields}) by position`,
      zh: "把输入中“{field}”的值作为“{other}”发出，而“{field}”里却是 {example} 这样的值。值是按位置对应到声明的字段（{fields}）的",
    },
    next: {
      en: "emit the values in the order of declareOutputFields",
      zh: "请按 declareOutputFields 中的顺序发出各个值",
    },
  },
  "windows-overlap": {
    code: "SL-DOCTOR-VALUE-WRONG",
    what: {
      en: `has sliding windows, so a tuple is in up to {count} of them, and "{adder}" adds up across windows. If \
that is a total, it counts tuples repeatedly: use a tumbling window or getNew()`,
      zh: "使用滑动窗口，一个 tuple 最多属于 {count} 个窗口，而“{adder}”在跨窗口累加。如果这是总数，tuple 就被重复计算了：请改用滚动窗口或 getNew()",
    },
  },
  "input-cycles": {
    code: "SL-DOCTOR-VALUE-WRONG",
    what: {
      en: `began by repeating the same {count|tuple}, and has emitted {emitted} so far. Unless it generates test \
data, check that nextTuple moves on through its input and stops at the end`,
      zh: "一开始就在重复同样的 {count} 个 tuple，目前已发出 {emitted} 个。除非它只是生成测试数据，否则请检查 nextTuple 是否会向后读取输入，并在末尾停止",
    },
  },
} as const;
