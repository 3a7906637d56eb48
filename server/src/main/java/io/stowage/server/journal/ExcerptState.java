package io.stowage.server.journal;

/** The kind of content at an offset of a cycle file. */
enum ExcerptState {
    /** A complete, undamaged batch. */
    VALID,

    /** Nothing was written here yet, or the file ends. */
    END,

    /** Chronicle's end marker: the writer has moved on to the next cycle, or the file was sealed. */
    SEALED,

    /** A partly written excerpt, which is normal only while the writer is running. */
    INCOMPLETE,

    /** Invalid data, such as a wrong length, checksum or position. */
    DAMAGED
}
