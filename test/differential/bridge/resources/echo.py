"""A bolt that emits each tuple again. It reports when it is ready."""
import itertools
import json
import os
import sys


def read():
    text = "".join(itertools.takewhile(lambda line: line != "end\n", sys.stdin))
    return json.loads(text) if text else sys.exit()


def send(**message):
    print(json.dumps(message), "end", sep="\n", flush=True)


read()
send(pid=os.getpid())
send(command="log", msg="report {}")
while True:
    received = read()
    if received["stream"] == "__heartbeat":
        send(command="sync")
    else:
        send(command="emit", tuple=received["tuple"], need_task_ids=False)
        send(command="ack", id=received["id"])
