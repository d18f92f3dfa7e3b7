"""A bolt for faults.java. Its argument says how it fails at its first tuple, if at all."""
import json
import os
import sys
import traceback


def send(message):
    print(json.dumps(message) + "\nend", flush=True)


for line in sys.stdin:
    message = json.loads(line) if line.startswith("{") else {}
    if "pidDir" in message:
        send({"pid": os.getpid()})
    elif message.get("stream") == "__heartbeat":
        send({"command": "sync"})
    elif message and sys.argv[1] != "correct":
        try:
            message["price"]
        except KeyError:
            if sys.argv[1] == "raising":
                raise
            send({"command": "error", "msg": traceback.format_exc()})
            break
