#!/bin/sh
# Guess: a blessed list keeps the same item selected when another item is removed, as a process list must.
# Seen: the selection is an index, and `removeItem` leaves it alone. After an item above it is removed, the next item
#   down is selected, so a key that acts on the selection now acts on a different row. Removing an item below is harmless.
#   What helps: remember the selected item yourself, and select it again after each change.
# Versions: blessed 0.1.81 on Node.js 20; 2027-01-05.
# Needs: Node.js with npm, and no Java. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in node npm; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

npm install --prefix . --cache npm-cache --ignore-scripts blessed@0.1.81 >npm.log 2>&1 ||
  { cat npm.log >&2; cannot "npm did not bring the package"; }

cat >trial.mjs <<'JS'
import { PassThrough } from "node:stream";
import blessed from "blessed";

const output = Object.assign(new PassThrough().resume(), { columns: 80, rows: 10, isTTY: true });
const screen = blessed.screen({ input: new PassThrough(), output, terminal: "xterm" });

function trial(name, change) {
  const list = blessed.list({ parent: screen, items: ["nimbus", "supervisor1", "supervisor2", "ui"] });
  list.select(1);
  const item = list.getItem(list.selected);
  change(list, item);
  console.log(`${name}: ${item.getText()} was selected, now ${list.getItem(list.selected).getText()}`);
}

trial("remove above", (list) => list.removeItem(0));
trial("remove below", (list) => list.removeItem(3));
trial("remove above, select again", (list, item) => {
  list.removeItem(0);
  list.select(list.getItemIndex(item));
});
process.exit(0);
JS
node trial.mjs >seen || { cat seen; cannot "the program above failed"; }
cat >stated <<'TEXT'
remove above: supervisor1 was selected, now supervisor2
remove below: supervisor1 was selected, now supervisor1
remove above, select again: supervisor1 was selected, now supervisor1
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
