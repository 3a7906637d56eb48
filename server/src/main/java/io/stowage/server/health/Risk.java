package io.stowage.server.health;

/** Orders findings, the worst first. */
enum Risk {
    DATA_GONE,
    DATA_UNREADABLE,
    LAST_COPY,
    FAILURE,
    OTHER;

    /** A risk to stored data comes before every other finding, whatever their levels. */
    boolean isToData() {
        return compareTo(LAST_COPY) <= 0;
    }

    static Risk of(final HealthCode code) {
        return switch (code) {
            case DATA_LOST, SEGMENTS_GONE, SHARDS_DIFFER, STATE_LOST -> DATA_GONE;
            case DATA_UNREADABLE -> DATA_UNREADABLE;
            case DATA_AT_RISK -> LAST_COPY;
            case MEMBER_SILENT,
                    DISK_GONE,
                    CHUNK_LOST,
                    CHUNK_SILENT,
                    MASS_FAILURE,
                    SEGMENT_MISSING,
                    EM_SILENT,
                    RECOVERY_STUCK,
                    RECOVERY_BLOCKED -> FAILURE;
            default -> OTHER;
        };
    }
}
