package io.stowage.server.health;

import java.util.function.UnaryOperator;

/**
 * The reason why an extent manager is not moving its segments off draining chunks.
 *
 * @param detail a phrase such as {@code finds no free space}.
 * @param advice what to do, with {@code EM} in place of the extent manager's ID.
 */
public record Blocker(int em, Cause cause, String detail, String advice) {
    /** Creates a blocker with the usual advice for its cause. */
    public Blocker(final int em, final Cause cause, final String detail) {
        this(em, cause, detail, cause.remedy);
    }

    /** The reasons why a drain makes no progress, most serious first. Scripts rely on the names. */
    public enum Cause {
        SILENT(
                "is unresponsive, and only it can move its segments",
                "start it, or abandon all its data with 'stowage em remove EM'"),
        UNREPORTED(
                "has reserved space there, and not reported it yet",
                "wait for its next report; release reservations of 'stowage alloc' with 'stowage em remove EM'"),
        DATA_LOST(
                "has segments with too few sources left to rebuild them",
                "bring a lost disk back, or delete their extents"),
        SLOTS_OFF("is not allowed to start copies", "give moves slots"),
        COPIES_FAILING(
                "has copies that keep failing",
                "check its log, whether it can reach the daemons, and whether their disks can be read and written"),
        NO_SOURCE(
                "finds no chunk to read some segments from",
                "bring back the unresponsive chunks; 'stowage health' names them"),
        NO_SPACE(
                "finds no free space or no source for some segments",
                "add a disk or a node, or end a maintenance ('stowage explain' says which); extents whose policy allows another tier move there"),
        SURVIVAL_RULE(
                "finds a destination for some segments only where SURVIVE_LOSS_OF forbids them",
                "add a node in the failure domain of the drained chunks, or a disk if its other nodes are full"),
        SPREAD_AWAITED(
                "waits to keep the spread: the chunks that should get its segments are in maintenance, unresponsive or starting",
                "bring them back, or end their maintenance ('stowage health' names them); drain them too if they stay away"),
        NO_SLOT("waits for slots", "wait, because rebuilds have priority; a higher MOVE_SLOTS_PER_CHUNK moves faster");

        private final String meaning;
        private final String remedy;

        Cause(final String meaning, final String remedy) {
            this.meaning = meaning;
            this.remedy = remedy;
        }
    }

    /**
     * Returns a description such as {@code extent manager 21 waits for slots}, which does not change while the cause
     * lasts.
     */
    public String text() {
        return "extent manager " + Integer.toUnsignedString(em) + ' ' + cause.meaning;
    }

    Blocker withAdvice(final UnaryOperator<String> change) {
        return new Blocker(em, cause, detail, change.apply(advice));
    }

    public String remedy() {
        return advice.replace(" EM'", ' ' + Integer.toUnsignedString(em) + '\'');
    }

    /**
     * Returns whether this delay is a normal part of a drain and ends without intervention: the extent manager is
     * waiting for a copy slot, or has yet to report reserved space.
     */
    public boolean resolvesItself() {
        return cause == Cause.NO_SLOT || cause == Cause.UNREPORTED;
    }
}
