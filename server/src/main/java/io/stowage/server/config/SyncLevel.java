package io.stowage.server.config;

/** The durability of a committed journal batch. */
public enum SyncLevel {
    /**
     * The batch is in the operating system's page cache, and survives a process crash, including {@code kill -9}. A
     * power loss or system crash may lose the newest batches or leave holes; the next start truncates the journal at
     * the first hole.
     */
    PROCESS,

    /**
     * The batch also survives a power loss, if the drive honours flushes. Each commit flushes the journal file, and a
     * new file's directory, before it returns.
     */
    BATCH
}
