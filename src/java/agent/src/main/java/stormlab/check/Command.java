package stormlab.check;

import java.util.Locale;

/** The commands that storm-lab sends to a running worker. {@code Command} in messages.ts documents them. */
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

    /** Parses a name such as "advance-time". */
    static Command parse(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
