"""The floor of the Python rows: only the user's work of a word count. The argument is the file."""
import sys


def count(path):
    counts = {}
    with open(path, encoding="utf-8") as lines:
        for line in lines:
            for word in line.rstrip("\n").split(" "):
                counts[word] = counts.get(word, 0) + 1
    return len(counts)


print(count(sys.argv[1]))
