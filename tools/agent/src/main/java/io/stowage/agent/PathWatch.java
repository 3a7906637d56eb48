package io.stowage.agent;

import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.probe.EchoResponder;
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
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node finds out about its network: which of the other nodes that it is to probe it hardly reaches, and whether its own link is much slower than it was. Answers the
 * probes of others. Belongs to the agent's thread.
 */
final class PathWatch implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(PathWatch.class);

    /** Loss from which on a path is told of; the server decides from which on it counts. */
    private static final int TOLD_PER_MILLE = 50;

    /** Fewer say little. */
    private static final int LEAST_PACKETS = 20;

    /** Packets that are looked back on, one each half second: what is told is no older than a few keepalives. */
    private static final int WINDOW = 40;

    private static final long LINK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /** The topology changes, and peers come and go. */
    private static final long FIND_INTERVAL_NS = TimeUnit.MINUTES.toNanos(5);

    /** When a fleet starts, the others come one after the other. */
    private static final long FIRST_INTERVAL_NS = TimeUnit.SECONDS.toNanos(15);

    private final List<EchoResponder> responders = new ArrayList<>();
    private final PathProbe probe;
    private final InetAddress dataAddress;
    private final NetworkProbe cards = new NetworkProbe(TimeUnit.SECONDS.toNanos(1));
    private final Map<InetSocketAddress, Integer> chunks = new HashMap<>();
    private final LinkSpeed link = new LinkSpeed();
    private long findAtNs;
    private int finds;
    private long linkAtNs;

    private PathWatch(final PathProbe probe, final InetAddress dataAddress) {
        this.probe = probe;
        this.dataAddress = dataAddress;
        findAtNs = System.nanoTime();
        linkAtNs = findAtNs;
    }

    /**
     * Listens at the data IP, at the ports of all chunks that the node has and had: others go on asking at that of a disk that is gone until they look for their peers
     * again. Null where that cannot be, and the agent does without.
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

    /** Asks for peers at once: another chunk speaks for the node, or the topology has changed. */
    void findNow() {
        findAtNs = System.nanoTime();
    }

    /** Whether it is time to ask for peers. */
    boolean isToFind() {
        final long nowNs = System.nanoTime();
        if (nowNs - findAtNs < 0) {
            return false;
        }
        findAtNs = nowNs + (finds++ < 3 ? FIRST_INTERVAL_NS : FIND_INTERVAL_NS);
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

    /** Tells which peers are hardly reached, and of the own link by the own chunk. */
    void tell(final ChunkMeasurement measurement, final int ownChunk) {
        for (final PathReport report : probe.reports()) {
            final Integer chunk = chunks.get(report.peer());
            if (chunk != null
                    && report.packetCount() >= LEAST_PACKETS
                    && report.lossPerMille() instanceof Reading.Measured<Integer>(Integer loss)
                    && loss >= TOLD_PER_MILLE) {
                final long medianNs = report.medianNs() instanceof Reading.Measured<Long>(Long median) ? median : 0;
                measurement.peer(chunk, TimeUnit.NANOSECONDS.toMicros(medianNs), loss);
            }
        }
        if (isLinkSlow()) {
            measurement.peer(ownChunk, 0, 1_000);
        }
    }

    /** Tells the speed of the link, which the chunk that speaks for the node has measured. */
    void tellLink(final ChunkMeasurement measurement) {
        measurement.link(link.current() / 1_000_000, link.fastest() / 1_000_000);
    }

    /** Whether the card with the data IP, or one below it, has become too slow. */
    private boolean isLinkSlow() {
        final long nowNs = System.nanoTime();
        if (nowNs - linkAtNs >= 0) {
            linkAtNs = nowNs + LINK_INTERVAL_NS;
            final long speed = linkSpeed();
            if (link.read(speed)) {
                LOGGER.warn(
                        "the link of {} has {} of {} Mb/s", dataAddress, speed / 1_000_000, link.fastest() / 1_000_000);
            }
        }
        return link.isSlow();
    }

    /** Bits a second of all links together; 0: not known. */
    private long linkSpeed() {
        return cards.cards() instanceof Reading.Measured<NetworkCards>(NetworkCards all)
                        && all.carrying(dataAddress)
                                instanceof
                                Reading.Measured<io.stowage.probe.NetworkCardReport>(
                                        io.stowage.probe.NetworkCardReport card)
                ? all.under(card).stream()
                        .map(io.stowage.probe.NetworkCardReport::speedBitsPerSecond)
                        .mapToLong(speed -> speed instanceof Reading.Measured<Long>(Long bits) ? bits : 0)
                        .sum()
                : 0;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(responders);
        CloseHelper.quietClose(probe);
    }
}
