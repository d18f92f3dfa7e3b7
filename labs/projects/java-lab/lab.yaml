# A lab: "your topology, on this input, gives this result, with this guarantee". docs/class.md explains it.
#
#   en.md, zh.md   the text; one of them is enough      文本；有一种语言即可
#   starter/       the students' first files            学生的起始文件
#   inputs/        inputs that students get             学生能拿到的输入
#   solution/      secret; it gives the right results   保密；正确结果由它得出
#   hidden/        secret; the inputs for grading       保密；评分用的输入

id: orders
minutes: 30

# The student's class with main. Its first argument is the path of an input.
# 学生的主类。它的第一个参数是输入文件的路径。
class: org.example.OrderTopology

# The id of a last bolt, whose tuples count.
# 末端 bolt 的 id，比较到达它的 tuple。
result: alerts

# The points for each check: result, at-least-once, exactly-once. Each is a step of the text.
# 每项检查的分数：result、at-least-once、exactly-once。每一项都是文本里的一步。
checks:
  result: 4
  at-least-once: 6
