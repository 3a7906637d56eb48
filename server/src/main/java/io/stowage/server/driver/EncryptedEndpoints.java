package io.stowage.server.driver;

import io.aeron.driver.MediaDriver;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.encryption.MemberEncryption;
import org.jspecify.annotations.Nullable;

/** Adds frame validation and any encryption to the small media driver of a backup, or of a command that acts for a member. */
public final class EncryptedEndpoints {
    private EncryptedEndpoints() {}

    public static void install(final MediaDriver.Context driver, final MemberEncryption encryption) {
        final DatagramFilter filter = new DatagramFilter() {
            @Override
            public @Nullable MemberEncryption encryption() {
                return encryption.isEnabled() ? encryption : null;
            }
        };
        // Such a driver has few streams, and keeps its own idle strategy.
        final DriverActivityIdleStrategy unused = new DriverActivityIdleStrategy(IdleStrategyKind.BACKOFF.create());
        driver.receiveChannelEndpointSupplier(DrainingReceiveEndpoint.supplier(unused, filter))
                .sendChannelEndpointSupplier(DrainingSendEndpoint.supplier(unused, filter));
    }
}
