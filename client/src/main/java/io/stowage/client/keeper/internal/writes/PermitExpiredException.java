package io.stowage.client.keeper.internal.writes;

/** Thrown in place of a call to the disks that is no longer safe. No disk is at fault. */
@SuppressWarnings("doclint:missing")
public final class PermitExpiredException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public PermitExpiredException(final String reason) {
        super("it is no longer safe: " + reason);
    }
}
