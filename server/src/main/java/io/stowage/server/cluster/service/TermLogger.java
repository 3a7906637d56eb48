package io.stowage.server.cluster.service;

import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Logs the leader and the feature level once the service has reached the current term. A replay
 * or catch-up therefore logs nothing that later entries have superseded. Confined to the service thread.
 */
final class TermLogger {
    private static final long NONE = -1;

    private final Logger logger;
    private final int memberId;
    private final LongSupplier currentTerm;
    private long term = NONE;
    private long termPosition;
    private long unloggedLeader = NONE;
    private long unloggedLevel = NONE;

    TermLogger(final Logger logger, final int memberId, final LongSupplier currentTerm) {
        this.logger = logger;
        this.memberId = memberId;
        this.currentTerm = currentTerm;
    }

    void onSnapshot(final long termId) {
        term = termId;
    }

    void onTerm(final int leader, final long termId, final long logPosition) {
        logger.debug("member {}: applying the entries of leader {}, term {}", memberId, leader, termId);
        term = termId;
        termPosition = logPosition;
        unloggedLeader = leader;
    }

    void onFeatureLevel(final int level) {
        unloggedLevel = level;
    }

    /** Logs what is pending, if the term being applied is the current one. Called in each duty cycle. */
    void poll() {
        final boolean isPending = unloggedLeader != NONE || unloggedLevel != NONE;
        if (!isPending || term != currentTerm.getAsLong()) {
            return;
        }
        if (unloggedLeader != NONE) {
            logger.info(
                    "member {}: member {} leads, in term {} from position {} of the replicated log",
                    memberId,
                    unloggedLeader,
                    term,
                    termPosition);
            unloggedLeader = NONE;
        }
        if (unloggedLevel != NONE) {
            logger.info("member {}: feature level {} is in effect", memberId, unloggedLevel);
            unloggedLevel = NONE;
        }
    }
}
