package io.stowage.server.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import java.nio.MappedByteBuffer;
import org.agrona.concurrent.IdleStrategy;

/** An idle strategy for a media driver's shared thread, to which the driver's endpoints report their traffic. */
public interface DriverIdleStrategy extends IdleStrategy {
    /** Maps the CnC file of the driver, once it runs. Returns the mapping, which the caller must unmap. */
    MappedByteBuffer watch(MediaDriver driver);

    /** Reports a stream setup or a NAK. */
    void onActivity();

    /** Reports incoming data, but no heartbeat. */
    default void onReceived(final int streamId) {
        onActivity();
    }

    /** Reports outgoing data, but no heartbeat. A stream sends one datagram per duty cycle, so more may wait. */
    default void onSent(final int streamId) {
        onActivity();
    }

    /** Reports a new outgoing stream. */
    default void onPublication(final NetworkPublication publication) {}

    /** Reports that the leader has closed its log. */
    default void onLogEnded() {}

    /** Reports that data could not be sent, or was lost, so the driver should soon run again. */
    default void onRetryDue() {}
}
