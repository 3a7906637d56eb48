package io.stowage.testkit;

import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rules that the contracts check. */
enum Rule {
    TABLE_CONTENT("the table returns each extent exactly as it was last saved"),
    DURABLE_SAVE("a save or removal that has returned survives a power cut"),
    ATOMIC_SAVE(
            "an interrupted save or removal takes effect completely or not at all, and not at all if it throws an IOException"),
    DELETION_RECORD("wasDeleted is true for deleted extents only, also after a restart"),
    TABLE_IDENTITY("the table returns the identity that was last saved, also after a power cut"),
    CHANGE_OUTCOME(
            "a future succeeds only once its change is durable, and fails with an IOException only if the change is never stored"),
    CHANGE_VISIBILITY("the table shows a change only once it is durable, and by the time its future succeeds"),
    CHANGE_ORDER(
            "the changes of an extent are stored in the order of the calls, and an identity after earlier changes"),
    CONCURRENT_WRITE(
            "a recorded write and a pending change of the same extent both take effect, and a save can still lower the generation"),
    NO_WAITING("the asynchronous methods, pollChanges, extent and policy never wait for storage"),
    SAFEGUARDS("the table has an identity and the disks use fencing, unless the keeper's context waives them"),
    WRONG_TABLE("an outdated, empty or foreign table is refused, and changes no disk"),
    RIGHT_TABLE("once the right table is back, every acknowledged write can be read"),
    SINGLE_MANAGER("a refused, frozen or replaced extent manager does no harm"),
    UNIQUE_ID("an extent ID is never used again, not even after a deletion or a restart"),
    MARK_STALE("a segment that missed a write is marked stale before the write is acknowledged"),
    REFUSED_MARK("a write fails if the keeper refuses to mark a segment that missed it"),
    CURRENT_SEGMENTS("a write goes to the segments that the table has when the write begins"),
    RECORD_GENERATION("the table has the generation of each acknowledged write"),
    RISING_GENERATION("a write has a higher generation than any before it, even a failed one"),
    WRITE_ORDER("overlapping writes to an extent all take effect, in the same order on every segment"),
    LATE_REQUEST("a request that has timed out does not take effect after a later one"),
    WRITE_STORED("a write fails unless enough segments have stored it"),
    CLOSE_WRITE("every ExtentWrite is closed, also if the write fails"),
    CHECK_GENERATION("reads and writes reject a segment whose generation is below the table's"),
    DISK_ROLLBACK("the outdated segments of a disk that was rolled back are found and rewritten"),
    DURABLE_DATA("every current segment has every acknowledged byte, also after a power cut"),
    ATOMIC_WRITE("a storage keeps a write's data and its generation together, also if a power cut tears the write"),
    DETECT_DAMAGE("a storage never returns damaged bytes, but throws DamagedRangeException"),
    HEAL_DAMAGE("a damaged block fails only the reads that include it, and a write of all of it heals it"),
    READ_LATEST("a read returns the last acknowledged write"),
    WRITE_DURING_COPY("a write that is acknowledged during a copy is in the new segments"),
    COPY_CONTENT("a copy or conversion durably writes the extent's data or fails, and leaves its sources unchanged"),
    COPY_GENERATION("a copy or conversion stores and returns the generation of the data that it wrote"),
    ATOMIC_REPLACE("if replacesAtomically is true, a failed or unfinished copy leaves the existing segment intact"),
    SHARD_INDEX("a listed shard index is that of the stored shard"),
    LIST_SEGMENTS("a listing has exactly the segments of that chunk and tier with their generations, or fails"),
    DELETE_SEGMENT("a deletion removes that segment only, and succeeds if it is absent"),
    FENCING(
            "with fencing, a daemon rejects a lower epoch, also after a power cut, and a call that a later one has superseded"),
    REJECTED_REQUEST("a segment is not marked stale because its daemon rejected a fencing token"),
    UNWRITTEN_READ("with fencing, a replaced extent manager does not read an extent as unwritten"),
    PROGRESS("without faults, calls succeed and repairs end");

    private final String statement;

    Rule(final String statement) {
        this.statement = statement;
    }

    void check(final boolean holds, final Supplier<String> detail) {
        if (!holds) {
            throw broken(detail.get());
        }
    }

    Violation broken(final String detail) {
        return new Violation("Rule " + this + " is broken: " + statement + ".\n" + detail);
    }

    void checkBytes(final byte[] expected, final byte[] found, final Supplier<String> source) {
        final int at = Arrays.mismatch(expected, found);
        check(
                expected.length == found.length,
                () -> source.get() + " has " + found.length + " bytes instead of " + expected.length);
        check(
                at < 0,
                () -> "%s has 0x%02x instead of 0x%02x at byte %d"
                        .formatted(source.get(), found[at], expected[at], at));
    }

    /** Returns the result of a call, whose failure breaks this rule. */
    <T extends @Nullable Object> T require(final String action, final Callable<T> call) {
        try {
            return call.call();
        } catch (final Exception failure) {
            final Violation violation = broken("Cannot " + action + ": " + failure);
            violation.initCause(failure);
            throw violation;
        }
    }

    /** Runs checks in a situation where this rule is the cause of any violation. */
    void explain(final String situation, final Runnable checks) {
        try {
            checks.run();
        } catch (final Violation symptom) {
            final String message = String.valueOf(symptom.getMessage());
            final Violation violation = broken(situation + ". " + message.substring(message.indexOf('\n') + 1));
            violation.initCause(symptom);
            throw violation;
        }
    }

    /** A broken rule, to which {@link Seeds#run} adds the seed. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1;

        private Violation(final String message) {
            super(message);
        }

        Violation during(final String phase) {
            final Violation located = new Violation(getMessage() + "\nDuring " + phase);
            located.initCause(this);
            return located;
        }
    }
}
