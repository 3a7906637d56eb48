package io.stowage.client.internal.driver;

import io.aeron.CommonContext;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint that resolves a member's name again after each new connection to it. Aeron reuses an open endpoint
 * for as long as its address responds, even if that address now belongs to another member.
 */
@SuppressWarnings("doclint:missing")
public final class IngressEndpoint extends SendChannelEndpoint {
    private boolean isLookupDue;

    public IngressEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
    }

    @Override
    public void registerForSend(final NetworkPublication publication) {
        super.registerForSend(publication);
        isLookupDue |= connectAddress != null
                && publication.streamId() == AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT;
    }

    @Override
    public void checkForReResolution(final long nowNs, final DriverConductorProxy conductor) {
        super.checkForReResolution(nowNs, conductor);
        if (isLookupDue) {
            isLookupDue = false;
            conductor.reResolveEndpoint(
                    udpChannel.channelUri().get(CommonContext.ENDPOINT_PARAM_NAME), this, connectAddress);
        }
    }
}
