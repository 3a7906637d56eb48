package io.stowage.client.keeper;

/** Thrown in place of a call to the disks that is no longer safe. No disk is at fault. */
final class PermitExpiredException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    PermitExpiredException(final String reason) {
        super("it is no longer safe: " + reason);
    }
}
