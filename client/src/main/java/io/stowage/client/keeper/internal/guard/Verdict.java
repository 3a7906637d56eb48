package io.stowage.client.keeper.internal.guard;

import java.util.List;

/** The guard's answer. */
@SuppressWarnings("doclint:missing")
public sealed interface Verdict {
    /** The action is safe on this evidence. Only the guard can create a permit, and it is judged again when it is used. */
    final class Permit implements Verdict {
        private final long extentId;
        private final Action action;

        Permit(final long extentId, final Action action) {
            this.extentId = extentId;
            this.action = action;
        }

        public long extentId() {
            return extentId;
        }

        public Action action() {
            return action;
        }
    }

    /**
     * Evidence is outstanding; ask again later.
     *
     * @param toList the chunks that must be listed.
     * @param toConfirm the chunks that must be listed because of a new segment. Many copies can share such a listing.
     */
    record Wait(Rule rule, List<Integer> toList, List<Integer> toConfirm) implements Verdict {
        static Wait of(final Rule rule) {
            return new Wait(rule, List.of(), List.of());
        }

        static Wait forListings(final List<Integer> chunks) {
            return new Wait(Rule.NOT_LISTED, chunks, List.of());
        }

        static Wait forConfirmations(final List<Integer> chunks) {
            return new Wait(Rule.NOT_CONFIRMED, List.of(), chunks);
        }
    }

    /** The action is unsafe; choose another. That one is likely to need listings of the chunks {@code toList}. */
    record Refusal(Rule rule, List<Integer> toList) implements Verdict {
        Refusal(final Rule rule) {
            this(rule, List.of());
        }
    }
}
