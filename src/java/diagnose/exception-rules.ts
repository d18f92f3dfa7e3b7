/**
 * Explains the exceptions that Java itself throws most often in a beginner's code. Each explanation keeps the name of
 * the exception, so that a student can search for it. Source of the messages: JDK 17, and JEP 358 for null values.
 */
import type { Text } from "../../platform/i18n/index.ts";
import type { Rule } from "./mistake-rule.ts";

const checkForNull = { en: "check for null before you use the value", zh: "使用这个值之前，先判断它是不是 null" };
const nullHasNoMembers = { en: "null has no methods or fields", zh: "null 没有方法，也没有字段" };

export const exceptionRules: readonly Rule[] = [
  {
    pattern: /^NullPointerException: .* because the return value of "java\.util\.[\w.]*Map\.get\(/,
    describe: () => ({
      what: name("NullPointerException", "Map.get returned null", "Map.get 返回了 null"),
      why: { en: "the map has no value for this key", zh: "map 里没有这个 key 对应的值" },
      hint: {
        en: "if the key may be new, use getOrDefault(key, …) or check for null; otherwise compare it with the key that you pass to put",
        zh: "如果 key 可能是第一次出现，请用 getOrDefault(key, …) 或先判断 null；否则请和 put 里的 key 核对",
      },
    }),
  },
  {
    pattern: /^NullPointerException: .* because the return value of "(?:[\w$]+\.)*([\w$]+\.[\w$]+)\(/,
    describe: ([method]) => ({
      what: name("NullPointerException", `${method} returned null`, `${method} 返回了 null`),
      why: nullHasNoMembers,
      hint: checkForNull,
    }),
  },
  {
    pattern: /^NullPointerException: .* because "this\.([\w$]+)" is null/,
    describe: ([field]) => ({
      what: name("NullPointerException", `field "${field}" is null`, `成员变量“${field}”是 null`),
      why: {
        en: "it was never assigned, or it is transient and lost its value when Storm copied the component",
        zh: "该变量从未赋值，或被声明为 transient，在 Storm 复制组件时丢失了值",
      },
      hint: {
        en: `assign this.${field} in open or prepare, without declaring a local variable of the same name`,
        zh: `在 open 或 prepare 里给 this.${field} 赋值，不要再声明同名的局部变量`,
      },
    }),
  },
  {
    // Without debug information, Java names a local variable like `<local4>`.
    pattern: /^NullPointerException: (?:.* because "(?!<)(.+)" is null)?/,
    describe: ([variable]) => ({
      what:
        variable === undefined
          ? name("NullPointerException", "a value on this line is null", "这一行用到的某个值是 null")
          : name("NullPointerException", `"${variable}" is null`, `“${variable}”是 null`),
      why: nullHasNoMembers,
      hint: checkForNull,
    }),
  },
  {
    pattern: /^NumberFormatException: (?:For input string: (".*")|empty String)/,
    describe: ([text = '""']) => ({
      what: name("NumberFormatException", `cannot convert ${text} to a number`, `无法把 ${text} 转换成数字`),
      why: {
        en: "the text is not a number of the requested type, or it is too large for that type",
        zh: "这段文本不是所需类型的数字，或者超出了该类型的范围",
      },
      hint: {
        en: "check that you read the right field; remove spaces with trim(), and skip headers and empty lines",
        zh: "确认读的是正确的字段；用 trim() 去掉空格，并跳过表头和空行",
      },
    }),
  },
  {
    pattern: /^((?:Array)?IndexOutOfBoundsException): Index:? (-?\d+)(?: out of bounds for length|, Size:) (\d+)/,
    describe: ([type = "", index, length]) => ({
      what: name(type, `index ${index} is out of range for length ${length}`, `下标 ${index} 越界，长度只有 ${length}`),
      why: { en: "valid indexes range from 0 to the length minus 1", zh: "下标的范围是 0 到长度减 1" },
      hint: {
        en: "check the length first. If the array comes from split, check the separator, which is a regular expression",
        zh: "先检查长度。如果数组来自 split，请检查分隔符，它是一个正则表达式",
      },
    }),
  },
  {
    pattern: /^StringIndexOutOfBoundsException: (.*)/,
    describe: ([detail]) => ({
      what: name("StringIndexOutOfBoundsException", `${detail}`, `字符串下标越界（${detail}）`),
      why: { en: "the position is outside the string", zh: "这个位置不在字符串的范围内" },
      hint: {
        en: "check the string length first; indexOf returns -1 if there is no match",
        zh: "先检查字符串的长度；indexOf 找不到时会返回 -1",
      },
    }),
  },
  {
    pattern: /^ClassCastException: class (?:\w+\.)*(\S+) cannot be cast to class (?:\w+\.)*(\S+)/,
    describe: ([from, to]) => ({
      what: name("ClassCastException", `cannot cast ${from} to ${to}`, `不能把 ${from} 强制转换成 ${to}`),
      why: { en: "a cast does not convert a value to another type", zh: "强制类型转换不会改变值本身的类型" },
      hint: {
        en: `read the value as ${from} and then convert it. For any numeric type, use ((Number) value).intValue()`,
        zh: `先按 ${from} 读取这个值，再做转换。任何数字都可以用 ((Number) value).intValue()`,
      },
    }),
  },
  {
    pattern: /^ArithmeticException: \/ by zero/,
    describe: () => ({
      what: name("ArithmeticException", "division by zero", "除数是 0"),
      why: { en: "an integer cannot be divided by 0", zh: "整数不能除以 0" },
      hint: { en: "check the divisor first", zh: "先判断除数是不是 0" },
    }),
  },
  {
    pattern: /^ConcurrentModificationException: \n/,
    describe: () => ({
      what: name(
        "ConcurrentModificationException",
        "the collection was modified during iteration",
        "遍历期间集合被修改了",
      ),
      why: {
        en: "this loop adds or removes items, or another task shares the collection",
        zh: "这个循环增删了元素，或者另一个 task 也在使用这个集合",
      },
      hint: {
        en: "use removeIf or loop over a copy; emit copies of collections, and do not make them static",
        zh: "改用 removeIf，或者遍历它的副本；发出集合时要发副本，也不要把集合声明为 static",
      },
    }),
  },
  {
    pattern: /^NoSuchElementException: (?:No line found)?\n/,
    describe: () => ({
      what: name("NoSuchElementException", "there are no more elements", "已经没有下一个元素了"),
      why: { en: "the end of the input was reached, or the collection is empty", zh: "输入已经读完，或者集合是空的" },
      hint: {
        en: "check hasNext() or isEmpty() first; Storm keeps calling nextTuple after the input has ended",
        zh: "先用 hasNext() 或 isEmpty() 判断；输入读完之后，Storm 仍然会调用 nextTuple",
      },
    }),
  },
];

function name(type: string, en: string, zh: string): Text {
  return { en: `${type}: ${en}`, zh: `${type}：${zh}` };
}
