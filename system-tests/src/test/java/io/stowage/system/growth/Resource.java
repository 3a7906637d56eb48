package io.stowage.system.growth;

/** Something that a process can leak. Files, mappings, descriptors and threads count only as {@link Survivors}. */
enum Resource {
    /** The objects that survive a full collection. */
    HEAP_KIB(2 << 10),
    /** The resident private memory outside the heap. It includes compiled code, which grows ever more slowly. */
    NATIVE_KIB(8 << 10),
    MAPPED_FILES(4),
    DESCRIPTORS(4),
    THREADS(4),
    FILES(4),
    FILES_KIB(1 << 10);

    /** The steady growth that is not yet a leak. It does not depend on the duration, so a longer run finds more. */
    final long allowance;

    Resource(final long allowance) {
        this.allowance = allowance;
    }
}
