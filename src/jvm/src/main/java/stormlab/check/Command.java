package stormlab.check;

import java.util.Locale;

/** What storm-lab tells a running worker to do. {@code Command} in messages.ts explains each. */
enum Command {
    TICK,
    EXPIRE,
    EXPIRE_INTERNAL,
    RELEASE,
    RESUME,
    ADVANCE_WATERMARKS,
    ADVANCE_TIME,
    CLOSE_WINDOWS,
    CALL,
    STOP,
    CLOSE;

    /** Takes a name such as "advance-time". */
    static Command parse(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
