package io.stowage.server.journal;

/** The kind of content at an offset of a journal file. */
enum ExcerptState {
    /** A complete, undamaged batch. */
    VALID,

    /** Nothing was written here yet, or the file ends. */
    END,

    /** Chronicle's end marker: nothing more will be written to this file. */
    SEALED,

    /** A partly written record, which is normal only while the writer is running. */
    INCOMPLETE,

    /** Invalid data, such as a wrong length, checksum or position. */
    DAMAGED
}
