"""
Spouts and bolts in Python, for every Storm: extend BasicBolt, Bolt or Spout and call run(). Names are those of Apache Storm's own storm.py.

Other than there, what you print goes to the worker's log instead of breaking the conversation, and emit() waits for nothing: it returns the
tasks that got the tuple only with need_task_ids=True.

Source: https://storm.apache.org/releases/current/Multilang-protocol.html
"""
import io
import json
import os
import sys
import threading
import time
import traceback
from collections import deque
from json.encoder import encode_basestring_ascii as _quote

_output = os.fdopen(os.dup(1), "wb")
# From here on print() and whatever libraries write go to standard error, which Storm writes into the worker's log.
os.dup2(2, 1)

_commands = deque()
_task_ids = deque()
# While a BasicBolt processes a tuple, this is the part of each emit that anchors it.
_anchor_text = None
# While input is waiting, output is sent at this interval. A write for each tuple would cost more than most bolts do.
_FLUSH_SECONDS = 0.002
_flush_due = 0
# While your code sleeps or computes, a thread sends the output after this delay.
_LINGER_SECONDS = 0.02
_has_written = threading.Event()

_encode = json.JSONEncoder().encode
_decode = json.JSONDecoder().decode


class _Input(io.FileIO):
    """Sends all output before each read from the pipe, because that read may block."""

    def readinto(self, buffer):
        _flush()
        return super().readinto(buffer)


_input = io.BufferedReader(_Input(0, closefd=False), 65536)


class Tuple:
    def __init__(self, message):
        self.id = message["id"]
        self.component = message["comp"]
        self.stream = message["stream"]
        self.task = message["task"]
        self.values = message["tuple"]

    def is_heartbeat_tuple(self):
        return self.task == -1 and self.stream == "__heartbeat"

    def is_tick_tuple(self):
        return self.component == "__system" and self.stream == "__tick"


def _flush():
    global _flush_due
    _output.flush()
    _flush_due = time.monotonic() + _FLUSH_SECONDS


def _flush_in_background():
    while _has_written.wait():
        time.sleep(_LINGER_SECONDS)
        _has_written.clear()
        try:
            _output.flush()
        except OSError:
            return  # The worker has gone, which the main thread notices too.


threading.Thread(target=_flush_in_background, daemon=True).start()


def _write(text):
    _output.write(text.encode() + b"\nend\n")
    if not _has_written.is_set():
        _has_written.set()


def _send(message):
    _write(_encode(message))


def _read():
    if time.monotonic() >= _flush_due:
        _flush()
    lines = []
    while True:
        line = _input.readline()
        if not line:
            os._exit(0)  # The worker has gone.
        if line == b"end\n":
            return _decode(b"".join(lines).decode())
        lines.append(line)


def _encode_list(values):
    """Strings and integers are the usual values, and encoding them one by one is several times faster."""
    if type(values) is not list:
        return _encode(values)
    texts = []
    for value in values:
        if type(value) is str:
            texts.append(_quote(value))
        elif type(value) is int:
            texts.append(str(value))
        else:
            return _encode(values)
    return "[" + ",".join(texts) + "]"


def _next(wanted, others):
    """The next message of one kind: lists are task ids, everything else is a command. The others wait."""
    while not wanted:
        message = _read()
        (_task_ids if isinstance(message, list) else _commands).append(message)
    return wanted.popleft()


def emit(tup, stream=None, anchors=(), id=None, directTask=None, need_task_ids=False):
    """Emits a list of values, one for each declared field. anchors are a bolt's, id is a spout's."""
    text = '{"command":"emit","tuple":' + _encode_list(tup)
    if stream is not None:
        text += ',"stream":' + _encode(stream)
    if id is not None:
        text += ',"id":' + _encode(id)
    if _anchor_text is not None:
        text += _anchor_text
    elif anchors:
        text += ',"anchors":' + _encode_list([anchor.id for anchor in anchors])
    if directTask is not None:
        text += ',"task":' + _encode(directTask)
    elif not need_task_ids:
        text += ',"need_task_ids":false'
    _write(text + "}")
    return _next(_task_ids, _commands) if need_task_ids and directTask is None else None


def emitDirect(task, tup, **options):
    emit(tup, directTask=task, **options)


def ack(tup):
    _write('{"command":"ack","id":' + _encode(tup.id) + "}")


def fail(tup):
    _send({"command": "fail", "id": tup.id})


def reportError(message):
    _send({"command": "error", "msg": message})


def log(message, level=2):
    _send({"command": "log", "msg": message, "level": level})


def logDebug(message):
    log(message, 1)


def logInfo(message):
    log(message, 2)


def logWarn(message):
    log(message, 3)


def logError(message):
    log(message, 4)


def _greet():
    hello = _next(_commands, _task_ids)
    pid = os.getpid()
    open(os.path.join(hello["pidDir"], str(pid)), "w").close()
    _send({"pid": pid})
    return hello["conf"], hello["context"]


class _Component:
    def initialize(self, conf, context):
        pass

    def run(self):
        try:
            self.initialize(*_greet())
            while True:
                self._take(_next(_commands, _task_ids))
        except Exception:
            reportError(traceback.format_exc())
            _output.flush()
            sys.exit(1)


class Bolt(_Component):
    """Acks or fails each tuple itself."""

    def process(self, tup):
        pass

    def _take(self, message):
        tup = Tuple(message)
        if tup.is_heartbeat_tuple():
            _send({"command": "sync"})
        else:
            self.process(tup)


class BasicBolt(Bolt):
    """Its emits are anchored to the tuple in hand, which is acked afterwards; an exception fails it."""

    def _take(self, message):
        global _anchor_text
        tup = Tuple(message)
        if tup.is_heartbeat_tuple():
            _send({"command": "sync"})
            return
        _anchor_text = ',"anchors":[' + _encode(tup.id) + "]"
        try:
            self.process(tup)
            ack(tup)
        except Exception:
            reportError(traceback.format_exc())
            fail(tup)
        finally:
            _anchor_text = None


class Spout(_Component):
    def nextTuple(self):
        pass

    def ack(self, id):
        pass

    def fail(self, id):
        pass

    def activate(self):
        pass

    def deactivate(self):
        pass

    def _take(self, message):
        command = message["command"]
        if command in ("ack", "fail"):
            getattr(self, command)(message["id"])
        else:
            getattr(self, {"next": "nextTuple"}.get(command, command))()
        _send({"command": "sync"})
