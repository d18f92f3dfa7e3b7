package stormlab.check;

/** How a JDK method uses a file that is its receiver or one of its parameters. */
enum FileUse {
    /** The value is not a file. */
    NONE,
    /** Reads the file's attributes. */
    LOOK,
    /** Opens the file for reading. */
    READ,
    /** Opens the file for writing, and keeps its content. */
    APPEND,
    /** Opens the file for writing, and truncates it. */
    REPLACE,
    /** Opens the file in the mode given by the next parameter. */
    OPEN,
    /** Writes to the file. The receiver is an open stream or channel. */
    WRITE,
    /** Creates the file, or changes its attributes. */
    CHANGE,
    /** Deletes the file, or moves it away. */
    REMOVE,
    /** Moves or copies another file to this path. */
    MOVE,
    /** Returns the names in this folder. */
    LIST,
    /** Opens a DirectoryStream on this folder. */
    STREAM,
    /** Returns the DirectoryStream that {@code STREAM} opened. */
    ENTRIES;

    boolean isReadOnly() {
        return this == LOOK || this == READ || this == STREAM;
    }

    /** Returns true if this use is recorded as an {@code open} event of the task. */
    boolean isRecorded() {
        return this == READ || this == APPEND || this == REPLACE || this == MOVE;
    }
}
