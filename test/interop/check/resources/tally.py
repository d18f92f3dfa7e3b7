# A bolt that counts its tuples in memory, and writes each count to a file.
import json, os


def send(**message):
    print(json.dumps(message) + "\nend", flush=True)


def receive():
    return json.loads("".join(iter(input, "end")))


open(os.path.join(receive()["pidDir"], str(os.getpid())), "w").close()
send(pid=os.getpid())
count = 0
while True:
    message = receive()
    if message["stream"] == "__heartbeat":
        send(command="sync")
        continue
    count += 1
    with open("counts.txt", "a") as file:
        file.write(str(count))
    send(command="log", msg="counted")
    send(command="ack", id=message["id"])
