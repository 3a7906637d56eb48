package io.stowage.client.keeper;

/**
 * What the keeper is doing to an extent, or what it is waiting for; see {@link ExtentKeeper#jobs}.
 *
 * @param type the kind of work.
 * @param state how far it has come.
 * @param reason why it is in that state. The text is for people, and may change between versions.
 */
public record JobStatus(Type type, JobState state, String reason) {
    /** The kinds of work on an extent. */
    public enum Type {
        /** The rebuild, refresh or move of one segment. */
        REPAIR,
        /** A change of the extent's tier, space class or replica count. */
        CONVERSION
    }
}
