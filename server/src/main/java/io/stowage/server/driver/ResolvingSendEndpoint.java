package io.stowage.server.driver;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint that follows a member to its new address even if the old one responds, as it does once another member
 * has taken it. Aeron resolves a name again only while its address is silent. Confined to the driver's sender thread.
 */
class ResolvingSendEndpoint extends SendChannelEndpoint {
    private final DatagramFilter filter;
    private final List<Resolved> resolved = new ArrayList<>();

    private record Resolved(String endpoint, InetSocketAddress address) {}

    ResolvingSendEndpoint(
            final UdpChannel channel,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final DatagramFilter filter) {
        super(channel, status, context);
        this.filter = filter;
        if (connectAddress != null) {
            resolved.add(new Resolved(channel.channelUri().get(CommonContext.ENDPOINT_PARAM_NAME, ""), connectAddress));
        }
    }

    @Override
    public void addDestination(final ChannelUri uri, final InetSocketAddress address, final long registrationId) {
        super.addDestination(uri, address, registrationId);
        final Resolved added = new Resolved(uri.get(CommonContext.ENDPOINT_PARAM_NAME, ""), address);
        if (!address.isUnresolved() && !resolved.contains(added)) {
            resolved.add(added);
        }
    }

    @Override
    public void resolutionChange(final String endpoint, final InetSocketAddress address) {
        super.resolutionChange(endpoint, address);
        resolved.removeIf(each -> each.endpoint().equals(endpoint));
        resolved.add(new Resolved(endpoint, address));
    }

    @Override
    public void checkForReResolution(final long nowNs, final DriverConductorProxy conductor) {
        super.checkForReResolution(nowNs, conductor);
        for (int i = 0; i < resolved.size(); i++) {
            final Resolved each = resolved.get(i);
            if (filter.hasMoved(each.endpoint(), each.address().getAddress())) {
                conductor.reResolveEndpoint(each.endpoint(), this, each.address());
            }
        }
    }
}
