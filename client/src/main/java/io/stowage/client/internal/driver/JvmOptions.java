package io.stowage.client.internal.driver;

import io.stowage.client.StowageException;
import org.agrona.DirectBuffer;

/** Checks the JVM option that Agrona needs. Without it, the first buffer fails with an {@link IllegalAccessError}. */
@SuppressWarnings("doclint:missing")
public final class JvmOptions {
    private static final String PACKAGE = "jdk.internal.misc";

    private JvmOptions() {}

    /** Throws a {@link StowageException} that names the option, if it is missing. */
    public static void check() {
        final Module agrona = DirectBuffer.class.getModule();
        if (!Object.class.getModule().isExported(PACKAGE, agrona)) {
            throw new StowageException("the Stowage SDK needs the JVM option --add-opens=java.base/" + PACKAGE + "="
                    + (agrona.isNamed() ? agrona.getName() : "ALL-UNNAMED"));
        }
    }
}
