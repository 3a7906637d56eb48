package io.stowage.agent;

import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.probe.EchoResponder;
import io.stowage.probe.NetworkCardReport;
import io.stowage.probe.NetworkCards;
import io.stowage.probe.NetworkProbe;
import io.stowage.probe.PathProbe;
import io.stowage.probe.PathReport;
import io.stowage.probe.Reading;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors a node's network: packet loss to its assigned peers, and drops in its own link speed. It also answers other
 * nodes' probes. Confined to the agent's thread.
 */
final class PathWatch implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(PathWatch.class);

    /** The lowest packet loss that is reported. The server applies its own threshold. */
    private static final int MIN_REPORTED_LOSS_PER_MILLE = 50;

    /** The minimum number of packets for a meaningful loss figure. */
    private static final int MIN_PACKETS = 20;

    /** The packets in the measurement window. At two per second, reported data is only a few keepalives old. */
    private static final int WINDOW = 40;

    private static final long LINK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /** The interval for refreshing the peer list, which changes with the topology. */
    private static final long PEER_REFRESH_INTERVAL_NS = TimeUnit.MINUTES.toNanos(5);

    /** The shorter interval for the first refreshes, because peers appear gradually while a cluster starts. */
    private static final long FIRST_INTERVAL_NS = TimeUnit.SECONDS.toNanos(15);

    private final List<EchoResponder> responders = new ArrayList<>();
    private final PathProbe probe;
    private final InetAddress dataAddress;
    private final NetworkProbe cards = new NetworkProbe(TimeUnit.SECONDS.toNanos(1));
    private final Map<InetSocketAddress, Integer> chunks = new HashMap<>();
    private final LinkSpeed link = new LinkSpeed();
    private long peerRefreshAtNs;
    private int peerRefreshCount;
    private long linkAtNs;

    private PathWatch(final PathProbe probe, final InetAddress dataAddress) {
        this.probe = probe;
        this.dataAddress = dataAddress;
        peerRefreshAtNs = System.nanoTime();
        linkAtNs = peerRefreshAtNs;
    }

    /**
     * Starts network probing, and answers probes at the data IP on the given ports. These include the ports of former
     * chunks, which peers probe until they refresh their lists. Returns null if the address or all ports cannot be
     * bound; the agent then runs without probing.
     */
    static @Nullable PathWatch start(final String dataIp, final Collection<Integer> ports) {
        try {
            final InetAddress address = InetAddress.getByName(dataIp);
            final PathProbe probe = new PathProbe.Context()
                    .localAddress(new InetSocketAddress(address, 0))
                    .windowCount(WINDOW)
                    .conclude();
            final PathWatch watch = new PathWatch(probe, address);
            ports.forEach(watch::answerAt);
            if (!watch.responders.isEmpty()) {
                return watch;
            }
            watch.close();
        } catch (final IOException e) {
            LOGGER.warn("network probing from {} is disabled: {}", dataIp, e.getMessage());
            return null;
        }
        LOGGER.warn("network probing is disabled: cannot answer probes at {}", dataIp);
        return null;
    }

    /** Answers probes at the port of one more chunk. */
    void answerAt(final int port) {
        try {
            responders.add(EchoResponder.listen(new InetSocketAddress(dataAddress, port)));
        } catch (final IOException e) {
            LOGGER.warn(
                    "probes of other nodes are not answered at UDP port {} of {}: {}",
                    port,
                    dataAddress.getHostAddress(),
                    e.getMessage());
        }
    }

    int poll() {
        int work = probe.poll(System.nanoTime());
        for (final EchoResponder responder : responders) {
            work += responder.poll();
        }
        return work;
    }

    /** Makes a refresh of the peer list due now, as after a change of the reporting chunk or the topology. */
    void refreshPeersNow() {
        peerRefreshAtNs = System.nanoTime();
    }

    /** Returns whether the peer list should be requested now, and if so schedules the next refresh. */
    boolean isPeerRefreshDue() {
        final long nowNs = System.nanoTime();
        if (nowNs - peerRefreshAtNs < 0) {
            return false;
        }
        peerRefreshAtNs = nowNs + (peerRefreshCount++ < 3 ? FIRST_INTERVAL_NS : PEER_REFRESH_INTERVAL_NS);
        return true;
    }

    void onPeers(final FindPeersReplyDecoder.PeersDecoder peers) {
        chunks.clear();
        final List<InetSocketAddress> addresses = new ArrayList<>();
        while (peers.hasNext()) {
            peers.next();
            final String ip = IpAddresses.format(peers.ip().high(), peers.ip().low());
            final InetSocketAddress address = new InetSocketAddress(ip, peers.port());
            addresses.add(address);
            chunks.put(address, (int) peers.chunk());
        }
        probe.peers(addresses);
    }

    /**
     * Adds the peers with significant packet loss to a keepalive's measurement. A slow local link is reported as total
     * loss to {@code ownChunk}.
     */
    void addTo(final ChunkMeasurement measurement, final int ownChunk) {
        for (final PathReport report : probe.reports()) {
            final Integer chunk = chunks.get(report.peer());
            if (chunk != null
                    && report.packetCount() >= MIN_PACKETS
                    && report.lossPerMille() instanceof Reading.Measured<Integer>(Integer loss)
                    && loss >= MIN_REPORTED_LOSS_PER_MILLE) {
                final long medianNs = report.medianNs() instanceof Reading.Measured<Long>(Long median) ? median : 0;
                measurement.peer(chunk, TimeUnit.NANOSECONDS.toMicros(medianNs), loss);
            }
        }
        if (isLinkSlow()) {
            measurement.peer(ownChunk, 0, 1_000);
        }
    }

    /** Adds the last measured and the highest link speed, in Mb/s, to a keepalive's measurement. */
    void addLinkSpeed(final ChunkMeasurement measurement) {
        measurement.link(link.current() / 1_000_000, link.fastest() / 1_000_000);
    }

    /**
     * Returns whether the link that carries the data IP is down, or runs at less than half of the highest speed seen. It is
     * measured at most every ten seconds.
     */
    private boolean isLinkSlow() {
        final long nowNs = System.nanoTime();
        if (nowNs - linkAtNs >= 0) {
            linkAtNs = nowNs + LINK_INTERVAL_NS;
            cards.cards().toOptional().ifPresent(this::measureLink);
        }
        return link.isSlow();
    }

    /** Records the state of the interface with the data IP, and its speed. */
    private void measureLink(final NetworkCards all) {
        final Optional<NetworkCardReport> card = all.carrying(dataAddress).toOptional();
        final boolean isUp = card.isPresent() && card.get().state() == NetworkCardReport.State.UP;
        if (link.updateState(isUp)) {
            LOGGER.warn("the link of {} is {}", dataAddress, isUp ? "up again" : "down, or has lost that address");
        }
        final long speed = card.map(all::speedBitsPerSecond).orElse(0L);
        if (link.update(speed)) {
            LOGGER.warn("the link of {} has {} of {} Mb/s", dataAddress, speed / 1_000_000, link.fastest() / 1_000_000);
        }
    }

    /** Returns whether {@link #start} can now bind the address and one of the ports. */
    static boolean canStart(final String dataIp, final Collection<Integer> ports) {
        return ports.stream().anyMatch(port -> {
            try {
                EchoResponder.listen(new InetSocketAddress(dataIp, port)).close();
                return true;
            } catch (final IOException | IllegalArgumentException notYet) {
                return false;
            }
        });
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(responders);
        CloseHelper.quietClose(probe);
    }
}
