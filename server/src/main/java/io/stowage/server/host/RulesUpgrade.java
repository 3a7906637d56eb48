package io.stowage.server.host;

import io.stowage.engine.Engine;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.UnknownLevelException;
import io.stowage.server.UpgradePolicy;
import io.stowage.server.journal.JournalDirectoryLock;

/**
 * Raises the level of the rules, always in this order: first the directory's mark, then the entry in the log. So an older program refuses
 * the directory before it meets rules that it does not know.
 *
 * <p>A host agrees to the level that its {@link UpgradePolicy} says, and the level rises once everybody agrees:
 *
 * <ul>
 *   <li>A server has nobody to ask, and raises it at its start: {@link #raiseAlone}. So does the member that makes a new cluster's first
 *       snapshot from a copy.
 *   <li>Members tell their level with each hash of their state. When all have told a higher one at the same position
 *       ({@code AgreedLevels}), the leader puts {@code RaiseMembers} into the cluster's log, and each member answers it by {@link #raise}.
 * </ul>
 *
 * Belongs to the thread that applies the log.
 */
public final class RulesUpgrade {
    /** Writes {@code RaiseLevel} into the host's log. */
    @FunctionalInterface
    public interface Entry {
        void write(int level, int release);
    }

    private final UpgradePolicy policy;
    private final JournalDirectoryLock lock;
    private final Engine engine;

    public RulesUpgrade(final UpgradePolicy policy, final JournalDirectoryLock lock, final Engine engine) {
        this.policy = policy;
        this.lock = lock;
        this.engine = engine;
    }

    /** Marks the level of a state that was just loaded: it may have come from another directory. */
    public void markLoaded() {
        lock.level(engine.level());
    }

    /** Raises the level to what this host agrees to. Returns the level that is in force once the entry is applied. */
    public int raiseAlone(final Entry entry) {
        final int level = policy.agreedLevel(engine.level());
        raise(level, RulesLevel.release(level), entry);
        return level;
    }

    /**
     * Raises the level, unless it is as high already: false then.
     *
     * @throws UnknownLevelException if this program does not know it.
     */
    public boolean raise(final int level, final int release, final Entry entry) {
        if (level > RulesLevel.NEWEST) {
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
