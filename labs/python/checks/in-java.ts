/** The Java variant of this lab. The Python program is the same. */
import { type JavaParts, javaEdit, pythonProgram } from "storm-lab/lab";

const splitWords = {
  edit: "resources/split.py",
  from: "storm.emit([sentence])",
  to: 'for word in sentence.split(" "):\n            storm.emit([word])',
};
const namePython = javaEdit("PythonTopology", '"python3"', `"${pythonProgram}"`);

export const inJava: JavaParts = {
  submissions: [{ steps: ["run", "split"], topology: "python", args: ["."] }],
  files: ["starter/resources"],
  solution: "solution",
  starterEdits: [namePython],
  edits: [namePython],
  mistakes: { split: [{ name: "does not resubmit the topology", actions: [splitWords], fails: "not-split" }] },
  solutions: {
    run: [["submit", "."]],
    split: [splitWords, ["submit", ".", "--replace"]],
  },
};
