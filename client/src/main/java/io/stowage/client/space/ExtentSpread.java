package io.stowage.client.space;

import static io.stowage.client.space.FleetView.BRICK;
import static io.stowage.client.space.FleetView.CHUNK;
import static io.stowage.client.space.FleetView.LEVELS;
import static io.stowage.client.space.FleetView.NODE;
import static io.stowage.client.space.FleetView.POOL;
import static io.stowage.client.space.FleetView.RACK;
import static io.stowage.client.space.FleetView.ZONE;

import org.agrona.collections.Hashing;

/** Judges one extent at a time: what it survives, and whether a move would spread it better. Its copies are its segments that are current and reachable. */
final class ExtentSpread {
    /** Losses beyond this are not told apart. */
    static final int MOST_LOSSES = 3;

    static final int NO_MOVE = -1;

    private static final int MAX_WIDTH = Long.SIZE;

    private final FleetView view;

    /** The ordinals of the chunks with its copies. */
    private final int[] copies = new int[MAX_WIDTH];

    /** By level and copy: the first copy in the same domain, which stands for that domain. */
    private final int[][] firsts = new int[LEVELS][MAX_WIDTH];

    /** By level and first copy of a domain: the copies in it. */
    private final int[][] sizes = new int[LEVELS][MAX_WIDTH];

    private long id;
    private int count;
    private int width;
    private int needed;
    private int tier;
    private int pool;
    private boolean isShared;

    ExtentSpread(final FleetView view) {
        this.view = view;
    }

    void load(final int[] records, final int offset) {
        id = ExtentIndex.id(records, offset);
        width = ExtentIndex.width(records, offset);
        needed = ExtentIndex.needed(records, offset);
        tier = ExtentIndex.tier(records, offset);
        count = 0;
        pool = 0;
        for (int i = 0; i < width; i++) {
            final int segment = ExtentIndex.segment(records, offset, i);
            pool = pool != 0 ? pool : view.pool(segment < 0 ? ~segment : segment);
            if (segment >= 0 && view.isReachable(segment)) {
                copies[count++] = segment;
            }
        }
        isShared = false;
        for (int level = CHUNK; level < LEVELS; level++) {
            group(level);
        }
    }

    private void group(final int level) {
        for (int i = 0; i < count; i++) {
            final int domain = view.domain(copies[i], level);
            int first = 0;
            while (view.domain(copies[first], level) != domain) {
                first++;
            }
            firsts[level][i] = first;
            sizes[level][i] = 0;
            sizes[level][first]++;
            isShared |= first != i;
        }
    }

    long id() {
        return id;
    }

    /** 0 if none of its chunks was listed. */
    int pool() {
        return pool;
    }

    int tier() {
        return tier;
    }

    boolean isReadable() {
        return count >= needed;
    }

    boolean isDegraded() {
        return count < width;
    }

    /** How many domains of a level it survives, if those with most of its copies fail at once; at most {@link #MOST_LOSSES}. */
    int survives(final int level) {
        int largest = 0;
        int second = 0;
        int third = 0;
        for (int i = 0; i < count; i++) {
            final int size = sizes[level][i];
            third = Math.max(third, Math.min(second, size));
            second = Math.max(second, Math.min(largest, size));
            largest = Math.max(largest, size);
        }
        final int spare = count - needed;
        if (spare < 0 || largest > spare) {
            return 0;
        }
        return largest + second > spare ? 1 : largest + second + third > spare ? 2 : MOST_LOSSES;
    }

    /** A bit for each stop check whose set has one of its copies. */
    int stopping() {
        int checks = 0;
        for (int i = 0; i < count; i++) {
            checks |= view.stopping(copies[i]);
        }
        return checks;
    }

    /** Copies beyond the needed ones that stay in service if the set of a check stops; negative if it becomes unreadable. */
    int spareAfterStop(final int check, final boolean onlyVerified) {
        int left = 0;
        for (int i = 0; i < count; i++) {
            final int chunk = copies[i];
            final boolean stays = (view.stopping(chunk) & (1 << check)) == 0 && !view.isInMaintenance(chunk);
            left += stays && (!onlyVerified || view.isVerified(chunk)) ? 1 : 0;
        }
        return left - needed;
    }

    /**
     * The ordinal of the chunk whose segment should move, or {@link #NO_MOVE}. Of those that could meet fewer siblings elsewhere, it is the most crowded one,
     * from the zone down: its move then helps at most levels. An extent that is being rebuilt or drained waits for the end of that.
     */
    int bestMove() {
        if (!isShared || isDegraded()) {
            return NO_MOVE;
        }
        for (int i = 0; i < count; i++) {
            if (view.isLeaving(copies[i]) || view.pool(copies[i]) != pool) {
                return NO_MOVE;
            }
        }
        int best = NO_MOVE;
        // Each extent begins at another copy, so that equally crowded chunks give alike.
        final int start = Math.floorMod(Hashing.hash(id), count);
        for (int level = POOL; level >= NODE; level--) {
            for (int anchor = 0; anchor < count; anchor++) {
                if (isFirst(anchor, level) && hasEmptyPart(anchor, level)) {
                    best = mostCrowdedThatGains(anchor, level, start, best);
                }
            }
        }
        return best == NO_MOVE ? NO_MOVE : copies[best];
    }

    /**
     * The ordinal of a chunk whose segment could move, or {@link #NO_MOVE}. Segments differ in their destinations, so one may find space where another does not.
     *
     * @param attempt 0 for the {@link #bestMove}; from 1 on, the others in turn.
     */
    int move(final int attempt) {
        final int best = bestMove();
        if (attempt == 0 || best == NO_MOVE) {
            return best;
        }
        int tried = 0;
        while (copies[tried] != best) {
            tried++;
        }
        int left = attempt;
        for (int copy = 0; copy < count; copy++) {
            if (firstAlike(copy) == copy && copy != firstAlike(tried) && gainsAnywhere(copy) && --left == 0) {
                return copies[copy];
            }
        }
        return NO_MOVE;
    }

    /** The first copy with the same destinations: on the same node, or in the same rack if each is alone in its brick. */
    private int firstAlike(final int copy) {
        for (int other = 0; other < copy && size(copy, BRICK) == 1; other++) {
            if (size(other, BRICK) == 1 && firsts[RACK][other] == firsts[RACK][copy]) {
                return other;
            }
        }
        return firsts[NODE][copy];
    }

    private boolean gainsAnywhere(final int copy) {
        for (int level = POOL; level >= NODE; level--) {
            for (int anchor = 0; anchor < count; anchor++) {
                if (isFirst(anchor, level) && gains(copy, anchor, level) && hasEmptyPart(anchor, level)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isFirst(final int copy, final int level) {
        return copy == (level == POOL ? 0 : firsts[level][copy]);
    }

    /** Whether the domain of a copy has a part, one level down, that takes segments and has no copy. */
    private boolean hasEmptyPart(final int anchor, final int level) {
        int empty = view.openParts(copies[anchor], tier, level);
        for (int i = anchor; i < count; i++) {
            final boolean isInside = level == POOL || firsts[level][i] == anchor;
            empty -= isInside && isFirst(i, level - 1) && view.openParts(copies[i], tier, level - 1) > 0 ? 1 : 0;
        }
        return empty > 0;
    }

    private int mostCrowdedThatGains(final int anchor, final int level, final int start, final int known) {
        int best = known;
        for (int i = 0; i < count; i++) {
            final int copy = start + i < count ? start + i : start + i - count;
            if ((best == NO_MOVE || isMoreCrowded(copy, best)) && gains(copy, anchor, level)) {
                best = copy;
            }
        }
        return best;
    }

    /** Whether a copy meets fewer siblings at one level, and more at none, in an empty part of another copy's domain. */
    private boolean gains(final int copy, final int anchor, final int level) {
        boolean isBetter = false;
        for (int at = ZONE; at >= NODE; at--) {
            final int now = size(copy, at) - 1;
            final int then = at < level ? 0 : size(anchor, at) - (firsts[at][anchor] == firsts[at][copy] ? 1 : 0);
            if (then > now) {
                return false;
            }
            isBetter |= then < now;
        }
        return isBetter;
    }

    private boolean isMoreCrowded(final int copy, final int other) {
        for (int at = ZONE; at >= NODE; at--) {
            if (size(copy, at) != size(other, at)) {
                return size(copy, at) > size(other, at);
            }
        }
        return false;
    }

    private int size(final int copy, final int level) {
        return sizes[level][firsts[level][copy]];
    }
}
