package io.stowage.sim.tables;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.codecs.AcceptTableEncoder;
import io.stowage.codecs.CheckTableDecoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseChunkIdsEncoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.TableCheck;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;

/** The real engine with its disks and the extent manager's processes, in virtual time. */
final class Cluster implements LocalEngine.Observer, AutoCloseable {
    static final long MIB = 1 << 20;
    static final int EM = 7;
    static final int LEASE_MS = 15_000;

    private static final Limits LIMITS = new Limits(64, 128, 2, 64, 2, 512, 512, 512);
    private static final Sender OPERATOR = new Sender(Role.OPERATOR, 0, 1, 1);
    private static final long TIER_BYTES = 60 * MIB;

    private record Backup(UnsafeBuffer state, long recordedVersion) {}

    final Map<Integer, Disk> disks = new TreeMap<>();
    final List<KeeperProcess> managers = new ArrayList<>();

    /** The table version that the server must know, judging by its replies. */
    long recordedVersion;

    /** The last version that it has acknowledged, which a restore does not undo. */
    long acknowledgedVersion;

    long upFromMs;
    boolean wasRestored;
    boolean usesFencing;
    private int racks = 1;
    Consumer<Disk> removalListener = _ -> {};

    private final History history;
    private final List<Backup> backups = new ArrayList<>();
    private LocalEngine server;
    private boolean hasRestoredTotals;
    private long lastSession = 1_000;

    Cluster(final History history) {
        this.history = history;
        server = new LocalEngine(new Engine(LIMITS, FeatureLevel.NEWEST), 1_000_000)
                .observe(this)
                .start(1, 2, history.random.nextLong());
        server.require(server.configure(OPERATOR, ConfigKey.EXTENT_BYTES, MIB));
        server.require(server.configure(OPERATOR, ConfigKey.RECOVER_DELAY_MS, 15_000));
        server.require(server.configure(OPERATOR, ConfigKey.EM_SESSION_TIMEOUT_MS, LEASE_MS));
        server.require(server.configure(OPERATOR, ConfigKey.COPY_DEADLINE_MS, 5_000));
    }

    Disk disk(final int chunk) {
        return Objects.requireNonNull(disks.get(chunk));
    }

    /** Returns the disks that have been up for so long that the server knows it. */
    List<Disk> steadyDisks() {
        return disks.values().stream()
                .filter(disk -> !disk.isDraining && Math.max(disk.upFromMs, upFromMs) < history.nowMs - 2_000)
                .toList();
    }

    boolean canAddDisk() {
        return disks.size() < LIMITS.chunks();
    }

    void addDisk() {
        final int node = disks.size() + 1;
        server.require(server.registerNode(OPERATOR, address(node), "n" + node, "z", rackOf(node), ""));
        register(OPERATOR, node);
        disks.put(server.registeredChunk(), new Disk(server.registeredChunk(), node, history.nowMs));
        // Restores that forget a disk belong to the simulation of disk identity.
        backups.clear();
        backUp();
    }

    /** Puts the disks into two racks, of which the data must survive one. It must be called before they are added. */
    void requireRackSurvival() {
        racks = 2;
        server.require(server.configure(OPERATOR, ConfigKey.SURVIVE_LOSS_OF, SurvivalRule.RACK.value()));
    }

    String rackOf(final int node) {
        return node % racks == 0 ? "r" : "s";
    }

    private static IpAddresses.Words address(final int node) {
        return IpAddresses.parse("10.0.0." + node);
    }

    private void register(final Sender sender, final int node) {
        server.require(server.registerChunk(sender, address(node), node, "", 2 * TIER_BYTES, 0));
    }

    private void tryRemoval(final Disk disk) {
        if (disk.isDraining
                && !disk.isGone()
                && history.oneIn(10)
                && !hasRestoredTotals
                && server.completeRemoval(OPERATOR, disk.chunk, false) == ResultCode.OK) {
            removalListener.accept(disk);
            disk.stopUntil(Long.MAX_VALUE);
        }
    }

    void drain(final Disk disk) {
        disk.isDraining |= server.removeChunk(OPERATOR, disk.chunk) == ResultCode.OK;
    }

    void accept(final long version) {
        server.require(server.submit(server.begin(new AcceptTableEncoder(), OPERATOR)
                .em(EM)
                .tableVersion(version)
                .encodedLength()));
    }

    void backUp() {
        final ExpandableArrayBuffer state = new ExpandableArrayBuffer();
        final MutableInteger size = new MutableInteger();
        server.engine()
                .snapshot((buffer, offset, length) -> state.putBytes(size.getAndAdd(length), buffer, offset, length));
        backups.add(new Backup(new UnsafeBuffer(state, 0, size.get()), recordedVersion));
    }

    /**
     * Drops the backups that know later versions of a lost table than its rebuilt one. They exist if the server was
     * restored before the rebuild, and they rightly refuse the rebuilt table, as they would an outdated one.
     */
    void dropBackupsAhead(final long rebuiltVersion) {
        backups.removeIf(backup -> backup.recordedVersion != rebuiltVersion
                && TableVersions.changes(backup.recordedVersion) >= TableVersions.changes(rebuiltVersion));
    }

    void restart() {
        managers.forEach(KeeperProcess::disconnect);
        server = server.restart(LIMITS);
        server.closeSession(0);
        upFromMs = history.nowMs + history.random.nextInt(5_000);
    }

    void restore() {
        final Backup backup = history.pick(backups);
        server.load(backup.state);
        recordedVersion = backup.recordedVersion;
        wasRestored = true;
        hasRestoredTotals = true;
        final UnsafeBuffer entry = new UnsafeBuffer(new byte[64]);
        final int length = Blank.message(new RaiseChunkIdsEncoder(), entry, new MessageHeaderEncoder())
                .firstNewChunk(disks.size() + 1L)
                .encodedLength();
        server.apply(0, entry, MessageHeaderEncoder.ENCODED_LENGTH + length);
        disks.values().forEach(disk -> disk.fence = -1);
        restart();
    }

    /** A restore brings back removed disks as unresponsive ones, which can look like a mass failure. */
    void shortenMassFailureHold() {
        server.require(server.configure(OPERATOR, ConfigKey.MASS_FAILURE_HOLD_MS, 60_000));
    }

    void setClockBack(final int durationMs) {
        server.pass(-durationMs);
    }

    boolean isUp() {
        return history.nowMs >= upFromMs;
    }

    void tick() {
        history.nowMs += History.TICK_MS;
        server.pass(History.TICK_MS);
        if (isUp() && history.nowMs % 500 == 0) {
            server.tick(0);
            disks.values().forEach(this::tryRemoval);
        }
        for (final Disk disk : disks.values()) {
            if (isUp() && disk.isUp(history.nowMs) && (disk.fence < 0 || history.nowMs % 1_000 == 0)) {
                final Sender daemon = new Sender(Role.CHUNK, disk.chunk, disk.incarnation, 10L + disk.node);
                final KeepAliveWriter keepAlive = server.keepAlive(daemon, disk.fence);
                keepAlive.tier(Tier.CAPACITY, TIER_BYTES);
                keepAlive.tier(Tier.PERFORMANCE, TIER_BYTES);
                if (server.submit(keepAlive.encodedLength()) == ResultCode.OK) {
                    disk.fence = server.fence();
                } else {
                    register(daemon, disk.node);
                }
            }
        }
        managers.forEach(KeeperProcess::poll);
    }

    long nextSession() {
        return ++lastSession;
    }

    void closeSession(final long session) {
        server.closeSession(session);
    }

    void send(final long session, final UnsafeBuffer frame) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frame, 0);
        final boolean isAccepted = server.send(session, frame, frame.capacity()) == ResultCode.OK;
        hasRestoredTotals &= !(isAccepted && header.templateId() == ReportSpaceEndDecoder.TEMPLATE_ID);
        if (isAccepted && header.templateId() == CheckTableDecoder.TEMPLATE_ID) {
            final CheckTableDecoder check = new CheckTableDecoder().wrapAndApplyHeader(frame, 0, header);
            if (check.mode() != TableCheck.CHECK) {
                recordedVersion = check.tableVersion();
                acknowledgedVersion = recordedVersion;
                wasRestored = false;
            }
        }
    }

    BlockingQueries queries() {
        return BlockingQueries.over((frame, length) -> {
            server.address(new CommandHeaderEncoder().wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH), OPERATOR);
            server.send(OPERATOR.sessionId(), frame, length);
            return server.reply();
        });
    }

    long stateHash() {
        return server.engine().stateHash();
    }

    @Override
    public void onReply(final long session, final DirectBuffer buffer, final int offset, final int length) {
        for (final KeeperProcess manager : managers) {
            if (manager.session == session) {
                manager.receive(buffer, offset, length);
            }
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        if (role == Role.EXTENT_MANAGER) {
            managers.forEach(manager -> manager.receive(buffer, offset, length));
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
