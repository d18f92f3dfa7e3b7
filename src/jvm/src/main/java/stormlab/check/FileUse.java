package stormlab.check;

/** What a method of Java does with a file that is its receiver or one of its parameters. */
enum FileUse {
    /** The value is no file. */
    NONE,
    /** Reads its attributes. */
    LOOK,
    /** Opens it for reading. */
    READ,
    /** Opens it for writing, and keeps its content. */
    APPEND,
    /** Opens it for writing, and empties it. */
    REPLACE,
    /** Opens it in the way that the next parameter says. */
    OPEN,
    /** Writes to it. The receiver is an open stream or channel. */
    WRITE,
    /** Creates it, or changes its attributes. */
    CHANGE,
    /** Removes it, or moves it away. */
    REMOVE,
    /** Moves or copies another file to its place. */
    MOVE,
    /** Returns the names in this folder. */
    LIST,
    /** Opens a DirectoryStream on this folder. */
    STREAM,
    /** Returns that DirectoryStream. */
    ENTRIES;

    boolean isReadOnly() {
        return this == LOOK || this == READ || this == STREAM;
    }

    /** Returns true if the use is an event {@code open} of its task. */
    boolean isRecorded() {
        return this == READ || this == APPEND || this == REPLACE || this == MOVE;
    }
}
