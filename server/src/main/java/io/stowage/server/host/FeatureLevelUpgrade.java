package io.stowage.server.host;

import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.UnknownLevelException;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.session.OutdatedClients;

/**
 * Raises the feature level, first in the directory's mark file and then by an entry in the log. An older release
 * therefore refuses the directory before it meets rules that it does not know.
 *
 * <p>Each host accepts the level that its {@link UpgradePolicy} allows, and the level rises once all hosts accept it:
 *
 * <ul>
 *   <li>A standalone server raises it at startup with {@link #raiseStandalone}. So does the member that creates a new
 *       cluster's first snapshot from a copy.
 *   <li>Members report their level with each state hash. When all have reported a higher one at the same position
 *       ({@code AgreedLevels}), the leader appends {@code RaiseMembers} to the replicated log, and each member applies
 *       that by calling {@link #raise}.
 * </ul>
 *
 * <p>In both cases, the step to level 9 waits for {@link OutdatedClients}.
 *
 * <p>Confined to the thread that applies the log.
 */
public final class FeatureLevelUpgrade {
    /** Appends the log entry that raises the feature level. */
    @FunctionalInterface
    public interface Entry {
        void write(int level, int release);
    }

    private final UpgradePolicy policy;
    private final JournalDirectoryLock lock;
    private final Engine engine;

    public FeatureLevelUpgrade(final UpgradePolicy policy, final JournalDirectoryLock lock, final Engine engine) {
        this.policy = policy;
        this.lock = lock;
        this.engine = engine;
    }

    /**
     * Writes the feature level of a newly loaded state to the data directory's mark file, by which older releases
     * refuse the directory. The state may have come from another directory.
     */
    public void markLoaded() {
        lock.level(engine.level());
    }

    /**
     * Raises the feature level as far as this server's upgrade policy allows, without consulting other members;
     * {@code entry} writes the log entry, if one is needed. Returns the resulting level.
     */
    public int raiseStandalone(final Entry entry) {
        return raiseAlone(OutdatedClients.highestLevelAtStart(engine), entry);
    }

    /** Raises a running standalone server's level as far as its upgrade policy and its clients allow. */
    public void raiseServing(final OutdatedClients clients, final Entry entry) {
        raiseAlone(clients.highestLevel(engine), entry);
    }

    private int raiseAlone(final int highest, final Entry entry) {
        final int level = Math.min(policy.agreedLevel(engine.level()), highest);
        raise(level, FeatureLevel.release(level), entry);
        return level;
    }

    /** Gives a standalone server's new state its first feature level, and returns that. */
    public int raiseToFirstLevel(final Entry entry) {
        final int level = policy.firstLevel();
        raise(level, FeatureLevel.release(level), entry);
        return level;
    }

    /**
     * Raises the feature level: first in the directory's mark file, then in the log through {@code entry}. Returns
     * false, and does nothing, if it is already at least that high.
     *
     * @param release the software version that introduced the level.
     * @throws UnknownLevelException if this release does not know the level.
     */
    public boolean raise(final int level, final int release, final Entry entry) {
        if (level > FeatureLevel.NEWEST) {
            throw new UnknownLevelException(level, release);
        }
        if (level <= engine.level()) {
            return false;
        }
        lock.level(level);
        entry.write(level, release);
        return true;
    }
}
