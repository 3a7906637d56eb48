package io.stowage.client.keeper;

import java.io.IOException;

/** Thrown by a {@link SegmentFence} for a call that must not take effect. The segment itself is not at fault. */
public final class FencedException extends IOException {
    private static final long serialVersionUID = 1L;

    FencedException(final String message) {
        super(message);
    }
}
