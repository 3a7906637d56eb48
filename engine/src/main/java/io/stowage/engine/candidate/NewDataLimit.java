package io.stowage.engine.candidate;

/** What new data may still take of a pool, so that what is lost can be rebuilt. */
public interface NewDataLimit {
    /** What new data may certainly take, by what the candidates' figures tell: bytes, as by {@link #left}, or less. */
    long known(int pool, int tier, int width);

    /**
     * What new data may still take. What was granted must be in the tables.
     *
     * @return bytes, negative where the limit is exceeded already; {@link Long#MAX_VALUE} where there is none.
     */
    long left(int pool, int tier, int width);
}
