# A lab: "your topology, on this input, gives this result, with this guarantee". docs/homework.md explains it.
#
#   en.md, zh.md   the text; one of them is enough      文本；有一种语言即可
#   starter/       the students' first files            学生的起始文件
#   inputs/        inputs that students get             学生能拿到的输入
#   solution/      secret; it gives the right results   保密；正确结果由它得出
#   hidden/        secret; the inputs for grading       保密；评分用的输入

id: orders
minutes: 30

# The student's file. Its first argument is the path of an input.
# 学生的文件。它的第一个参数是输入文件的路径。
topology: topology.ts

# The id of a last bolt, whose tuples count; or a name that the topology publishes.
# 末端 bolt 的 id，比较到达它的 tuple；或 topology 发布的名字。
result: report

# The number of leading fields that form a tuple's key: 1 for (customer, total), 2 for (day, shop, total).
# Only the last tuple for each key counts. Write "none" if every tuple counts, as in a filter.
# tuple 的前几个字段是 key：(顾客, 总额) 写 1，(日期, 商店, 总额) 写 2。
# 每个 key 只比较最后一个 tuple。如果每个 tuple 都要比较（比如过滤），写 none。
key: 1

# The points for each check. Each check is a step in the text.
# 每项检查的分数。每一项都是文本里的一步。
#   result                        the right result, also in parallel         结果正确，并行时也一样
#   replay                        lost tuples are replayed                   丢失的 tuple 会重发
#   at-least-once, exactly-once   instead of replay: workers also crash,     代替 replay：worker 还会崩溃，
#                                 so totals must be stored outside memory    所以总数不能只放在内存里
checks:
  result: 6
  replay: 4
