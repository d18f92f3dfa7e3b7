/** Applies a run's file overlay to Python components, through the `sitecustomize` module that Python imports first. */
import { delimiter } from "../../../platform/base/paths.ts";

/** The file in the overlay's folder to which Python adds its `open` events, one in each line. */
export const pythonEventsFile = "python-events";

/** Returns the environment for a task's process, extending `given`. */
export function createPythonEnvironment(
  folder: string,
  task: number,
  given: Readonly<Record<string, string | undefined>>,
): Record<string, string> {
  return {
    PYTHONPATH: [folder, ...(given.PYTHONPATH ? [given.PYTHONPATH] : [])].join(delimiter),
    PYTHONDONTWRITEBYTECODE: "1",
    CHECKED_TASK: String(task),
  };
}

/** The source of `sitecustomize.py` in the overlay folder. It follows the rules in file-overlay.ts. */
export const pythonOverlay = String.raw`
import builtins, hashlib, io, json, os, re, stat, sys

folder = os.path.dirname(os.path.abspath(__file__)).replace(os.sep, "/")
real_open, real_stat, real_listdir, real_os_open = io.open, os.stat, os.listdir, os.open

def exists(path):
    return os.access(path, os.F_OK)

def to_path(file):
    if not isinstance(file, (str, bytes, os.PathLike)):
        return None
    path = os.path.abspath(os.fsdecode(file)).replace(os.sep, "/")
    return None if (path + "/").startswith(folder + "/") or re.match(r"/(dev(?!/shm)|proc|sys|/\.)/", path) else path

def to_copy(path):
    return folder + "/files/" + re.sub(r"^(\w):", r"\1", path).lstrip("/")

def to_mark(path):
    return folder + "/hidden/" + hashlib.sha256(os.fsencode(path)).hexdigest()

def find(file):
    path = to_path(file)
    return to_copy(path) if path and exists(to_mark(path) if exists(path) else to_copy(path)) else file

def copy_up(file):
    path = to_path(file)
    if path is None:
        return file
    copy = to_copy(path)
    if exists(find(os.path.dirname(path))):
        os.makedirs(os.path.dirname(copy), exist_ok=True)
    if find(path) == copy or not exists(path):
        return copy
    if stat.S_ISDIR(real_stat(path).st_mode):
        os.makedirs(copy, exist_ok=True)
        return copy
    with real_open(path, "rb") as source, real_open(copy, "wb") as target:
        target.write(source.read())
    os.makedirs(folder + "/hidden", exist_ok=True)
    real_open(to_mark(path), "w").close()
    return copy

def redirect(file, mode):
    path = to_path(file)
    # The multilang handshake requires a real pid file.
    if path is None or os.path.basename(path) == str(os.getpid()):
        return file
    with real_open(folder + "/${pythonEventsFile}", "a") as events:
        events.write(json.dumps({"kind": "open", "task": int(os.environ["CHECKED_TASK"]), "text": path, "mode": mode}) + "\n")
    return find(file) if mode == "read" else copy_up(file)

def open_file(file, mode="r", *args, **options):
    use = "replace" if "w" in mode else "append" if set(mode) & set("ax+") else "read"
    return real_open(file if options.get("opener") else redirect(file, use), mode, *args, **options)

def open_descriptor(path, flags, *args, **options):
    use = "replace" if flags & os.O_TRUNC else "append" if flags & (os.O_WRONLY | os.O_RDWR | os.O_CREAT) else "read"
    return real_os_open(redirect(path, use), flags, *args, **options)

def list_folder(path="."):
    own = to_path(path)
    if own is None:
        return real_listdir(path)
    names = set(real_listdir(find(own)) + (real_listdir(to_copy(own)) if exists(to_copy(own)) else []))
    return [name for name in sorted(names) if exists(find(own + "/" + name))]

class Redirected:
    def __init__(self, real, maps):
        self.real, self.maps = real, maps

    def __call__(self, *args, **options):
        return self.real(*[to(arg) for to, arg in zip(self.maps, args)], *args[len(self.maps):], **options)

def patch(module, names, *maps):
    for name in names.split():
        setattr(module, name, Redirected(getattr(module, name), maps))

builtins.open = io.open = Redirected(open_file, [])
os.open, os.listdir = Redirected(open_descriptor, []), Redirected(list_folder, [])
patch(os, "stat lstat", find)
patch(os.path, "exists isfile isdir", find)
patch(os, "remove unlink mkdir rmdir truncate chmod utime", copy_up)
patch(os, "rename replace", copy_up, lambda file: redirect(file, "move"))
try:
    import sqlite3
    patch(sqlite3, "connect", lambda file: file if re.match(":memory:|file:|$", str(file)) else redirect(file, "append"))
except ImportError:
    pass

# Do not flush files at the end of the input, because a real supervisor would kill a dead worker's subprocesses.
def read_line(*args, real=sys.stdin.readline):
    return real(*args) or (os._exit(0) if "storm" in sys.modules else "")

sys.stdin.readline = read_line

# The installation may have a module of this name, too.
sys.path[:] = [each for each in sys.path if each.replace(os.sep, "/") != folder]
this_module = sys.modules.pop("sitecustomize")
try:
    import sitecustomize
except ImportError:
    pass
sys.modules["sitecustomize"] = this_module
`;
