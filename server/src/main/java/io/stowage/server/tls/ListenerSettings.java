package io.stowage.server.tls;

import io.stowage.server.config.HostConfig;
import io.stowage.server.driver.MediaContext;
import io.stowage.server.session.SessionContext;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The part of a server's or member's settings that the TLS listener reads. */
public interface ListenerSettings {
    /** {@return the value of each configuration key} */
    HostConfig config();

    /** {@return the data directory, against which file names are resolved} */
    Path directory();

    /** {@return the session settings, with the secrets and the list of refusals} */
    SessionContext sessions();

    /** {@return the settings of the media driver} */
    MediaContext media();

    /** {@return the length of the longest command, in bytes} */
    int maxCommandBytes();

    /** {@return the factory of the JSON API, or null if the listener accepts only binary frames} */
    @Nullable
    Function<ListenerHost, HttpsSide> https();
}
