package io.stowage.engine;

import static io.stowage.engine.SafetyFixture.EM;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckStopEncoder;
import io.stowage.codecs.CheckStopReplyDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MaintenanceEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopBasis;
import io.stowage.codecs.StopLockQueryEncoder;
import io.stowage.codecs.StopLockReplyDecoder;
import io.stowage.codecs.StopMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests stop checks, the cluster-wide stop lock, and holds, which keep the checked nodes in maintenance. */
class StopLockTest {
    private static final long ALICE = 11;
    private static final long BOB = 12;
    private static final long MINUTE_MS = 60_000;

    private final SafetyFixture fixture = new SafetyFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    private ResultCode send(
            final Role role, final long owner, final StopMode mode, final int domain, final int... nodes) {
        final CheckStopEncoder command = fixture.local
                .begin(new CheckStopEncoder(), fixture.sender(role, 0, 0))
                .owner(owner)
                .mode(mode)
                .domain(domain)
                .holder("alice")
                .durationMs(mode == StopMode.CHECK ? MINUTE_MS : 10 * MINUTE_MS);
        final CheckStopEncoder.NodesEncoder set = command.nodesCount(nodes.length);
        Arrays.stream(nodes).forEach(node -> set.next().node(node));
        return fixture.local.submit(command.encodedLength());
    }

    private StopAnswer checkStop(final long owner, final StopMode mode, final int... nodes) {
        fixture.local.require(send(Role.OPERATOR, owner, mode, 0, nodes));
        return reply().answer();
    }

    private CheckStopReplyDecoder reply() {
        return fixture.local.reply(new CheckStopReplyDecoder());
    }

    private StopBasis basisFor(final int... nodes) {
        checkStop(ALICE, StopMode.CHECK, nodes);
        return reply().ems().next().basis();
    }

    private void reportUnreadable(final int unreadable) {
        fixture.local.require(fixture.reportSpread(fixture.safetyVersion(), unreadable, _ -> {}));
    }

    private void hold(final int... nodes) {
        reportUnreadable(0);
        assertThat(checkStop(ALICE, StopMode.HOLD, nodes)).isEqualTo(StopAnswer.PENDING);
        reportUnreadable(0);
        assertThat(checkStop(ALICE, StopMode.HOLD, nodes)).isEqualTo(StopAnswer.YES);
        assertThat(reply().held()).isEqualTo(BooleanType.TRUE);
    }

    private List<Integer> inMaintenance() {
        final List<Integer> chunks = new ArrayList<>();
        for (final ChunksReplyDecoder.RowsDecoder row : fixture.chunks().rows()) {
            if (row.isolation() == Isolation.MAINTENANCE) {
                chunks.add((int) row.chunk());
            }
        }
        return chunks;
    }

    @Test
    void shouldNotLetTheServiceManagerEndAHold() {
        hold(1);

        assertThat(endMaintenanceAsServiceManager(1)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.STOP_LOCK_HELD);
        assertThat(inMaintenance()).containsExactly(1);

        fixture.maintenance(2, true);
        assertThat(endMaintenanceAsServiceManager(2)).isEqualTo(ResultCode.OK);
        assertThat(inMaintenance()).containsExactly(1);
    }

    private ResultCode endMaintenanceAsServiceManager(final int node) {
        return fixture.local.submit(fixture.local
                .begin(new MaintenanceEncoder(), fixture.sender(Role.SERVICE_MANAGER, 0, 0))
                .node(node)
                .on(BooleanType.FALSE)
                .encodedLength());
    }

    private StopLockReplyDecoder lock() {
        fixture.local.submit(fixture.local
                .begin(new StopLockQueryEncoder(), fixture.operator())
                .encodedLength());
        return fixture.local.reply(new StopLockReplyDecoder());
    }

    @Test
    void shouldRefuseASecondOwnerUntilTheDeadline() {
        hold(1, 2);

        assertThat(inMaintenance()).containsExactly(1, 2);
        assertThat(send(Role.OPERATOR, BOB, StopMode.HOLD, 0, 3)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.STOP_LOCK_HELD);
        assertThat(fixture.commandReply().expected()).isEqualTo(ALICE);
        assertThat(lock().holder()).isEqualTo("alice");
        assertThat(lock().nodes()).isEqualTo(2);
        assertThat(checkStop(BOB, StopMode.CHECK, 3))
                .as("a check needs no lock")
                .isEqualTo(StopAnswer.PENDING);
        assertThat(checkStop(ALICE, StopMode.HOLD, 1, 2))
                .as("and disturbs no hold")
                .isEqualTo(StopAnswer.YES);

        fixture.tick(10 * MINUTE_MS);

        assertThat(inMaintenance()).isEmpty();
        assertThat(send(Role.OPERATOR, BOB, StopMode.HOLD, 0, 3)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldUndoAHoldThatIsAnsweredNo() {
        reportUnreadable(0);
        checkStop(ALICE, StopMode.HOLD, 1, 3);
        reportUnreadable(5);

        assertThat(checkStop(ALICE, StopMode.HOLD, 1, 3)).isEqualTo(StopAnswer.NO);

        assertThat(reply().held()).isEqualTo(BooleanType.FALSE);
        assertThat(inMaintenance()).isEmpty();
        fixture.tick(30_000);
        assertThat(lock().owner()).isZero();
    }

    @Test
    void shouldUndoTheHoldOfACallerThatHasDied() {
        reportUnreadable(0);
        checkStop(ALICE, StopMode.HOLD, 1);

        fixture.tick(35_000);

        assertThat(inMaintenance()).isEmpty();
    }

    @Test
    void shouldAnswerNotKnownAfterThirtySecondsWithoutAReport() {
        reportUnreadable(0);
        checkStop(ALICE, StopMode.CHECK, 1);
        fixture.tick(25_000);
        fixture.heartbeat(EM, _ -> {});
        assertThat(checkStop(ALICE, StopMode.CHECK, 1)).isEqualTo(StopAnswer.PENDING);

        fixture.tick(5_000);

        assertThat(checkStop(ALICE, StopMode.CHECK, 1)).isEqualTo(StopAnswer.NOT_KNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "topology", "maintenance", "restart"})
    void shouldRecheckAfterAChangeOf(final String what) {
        checkStop(ALICE, StopMode.CHECK, 1);
        reportUnreadable(0);
        assertThat(checkStop(ALICE, StopMode.CHECK, 1)).isEqualTo(StopAnswer.YES);

        switch (what) {
            case "topology" -> fixture.moveNode(5, "z", "r1");
            case "maintenance" -> fixture.maintenance(5, true);
            case "restart" -> fixture.keepAlive(5, 2, -1, 100 * EngineFixture.EXTENT, 0);
            default -> {}
        }

        assertThat(checkStop(ALICE, StopMode.CHECK, "set".equals(what) ? 2 : 1)).isEqualTo(StopAnswer.PENDING);
    }

    @Test
    void shouldKeepAHeldNodeInMaintenanceAndThenRestoreWhatAnOperatorHadSet() {
        fixture.maintenance(1, true);
        fixture.local.submit(fixture.local
                .begin(new MaintenanceEncoder(), fixture.operator())
                .node(2)
                .on(BooleanType.TRUE)
                .force(BooleanType.TRUE)
                .until(fixture.local.nowMs() + MINUTE_MS)
                .encodedLength());
        hold(1, 2, 3);

        fixture.tick(2 * MINUTE_MS);
        assertThat(inMaintenance()).containsExactly(1, 2, 3);
        send(Role.OPERATOR, ALICE, StopMode.RELEASE, 0);

        assertThat(inMaintenance()).containsExactly(1);
    }

    @Test
    void shouldFreeTheLockWhenTheMaintenanceOfItsLastNodeIsEnded() {
        hold(1, 2);

        fixture.maintenance(1, false);
        assertThat(lock().nodes()).isEqualTo(1);
        fixture.maintenance(2, false);

        assertThat(lock().owner()).isZero();
    }

    @Test
    void shouldKeepTheLockBetweenTwoSets() {
        hold(1, 2);

        checkStop(ALICE, StopMode.LOCK, 3, 4);

        assertThat(inMaintenance()).isEmpty();
        assertThat(lock().owner()).isEqualTo(ALICE);
    }

    @Test
    void shouldHoldAllNodesOfADomain() {
        reportUnreadable(0);
        final int rack = (int) fixture.chunks().rows().next().rack();

        assertThat(send(Role.OPERATOR, ALICE, StopMode.HOLD, rack, 6)).isEqualTo(ResultCode.OK);

        assertThat(inMaintenance()).containsExactly(1, 2, 6);
    }

    @Test
    void shouldRefuseInvalidRequestsAndChangeNothing() {
        hold(1);
        for (int owner = 100; owner < 107; owner++) {
            assertThat(send(Role.SERVICE_MANAGER, owner, StopMode.CHECK, 0, 2)).isEqualTo(ResultCode.OK);
        }
        final long hash = fixture.engine.stateHash();

        assertThat(send(Role.OPERATOR, BOB, StopMode.CHECK, 0, 2)).isEqualTo(ResultCode.BUSY);
        assertThat(send(Role.EXTENT_MANAGER, BOB, StopMode.LOCK, 0, 2)).isEqualTo(ResultCode.NOT_AUTHORISED);
        assertThat(send(Role.EXTENT_MANAGER, ALICE, StopMode.RELEASE, 0)).isEqualTo(ResultCode.NOT_AUTHORISED);
        assertThat(send(Role.OPERATOR, 0, StopMode.CHECK, 0, 2)).isEqualTo(ResultCode.MALFORMED);
        assertThat(send(Role.OPERATOR, ALICE, StopMode.HOLD, 0, 99)).isEqualTo(ResultCode.UNKNOWN_NODE);
        assertThat(send(Role.OPERATOR, ALICE, StopMode.HOLD, 99)).isEqualTo(ResultCode.CONFLICT);

        assertThat(fixture.engine.stateHash()).isEqualTo(hash);
    }

    @Test
    void shouldInferSafetyFromTotalsOnlyIfTheyProveIt() {
        assertThat(basisFor(1)).isEqualTo(StopBasis.TOO_OLD);
        fixture.heartbeat(EM, _ -> {});
        assertThat(checkStop(ALICE, StopMode.CHECK, 1)).isEqualTo(StopAnswer.YES);

        assertThat(basisFor(1, 2)).isEqualTo(StopBasis.SEVERAL_SEGMENTS);
        assertThat(reply().answer()).isEqualTo(StopAnswer.NOT_KNOWN);
        fixture.heartbeat(EM, heartbeat -> heartbeat.staleSegments(1));
        assertThat(basisFor(1)).isEqualTo(StopBasis.DEGRADED);
        fixture.heartbeat(EM, _ -> {});
        fixture.maintenance(4, true);
        assertThat(basisFor(1)).isEqualTo(StopBasis.OTHERS_UNAVAILABLE);
        fixture.maintenance(4, false);
        fixture.reserve(EM, 1, Provision.THICK, 1, 1);
        assertThat(basisFor(1)).isEqualTo(StopBasis.SINGLE_SEGMENTS);
    }

    @Test
    void shouldRememberThatReplicasWereAllowedToShareANode() {
        fixture.addChunk(1, "r1");
        fixture.reportSegments(2, 10, 10, 10, 10, 10, 5, 5);
        fixture.heartbeat(EM, _ -> {});
        assertThat(basisFor(1)).isEqualTo(StopBasis.INFERRED);

        fixture.setConfig(ConfigKey.MIN_SPREAD, 0);
        fixture.setConfig(ConfigKey.MIN_SPREAD, 1);

        assertThat(basisFor(1)).isEqualTo(StopBasis.SEVERAL_SEGMENTS);
    }

    @Test
    void shouldRememberThatADiskWithReservationsHasJoinedAnotherNode() {
        fixture.reportSegments(2, 0, 0, 0, 0, 0, 0);
        fixture.reserve(EM, 2, Provision.THICK, 6, 1);
        fixture.heartbeat(EM, _ -> {});
        assertThat(basisFor(1)).isEqualTo(StopBasis.INFERRED);
        fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 1_000);
        fixture.tick(2_000);

        assertThat(fixture.registerChunk("10.0.0.1", 20_000, Role.CHUNK, 2, 2)).isEqualTo(ResultCode.OK);

        assertThat(fixture.chunk()).isEqualTo(2);
        assertThat(basisFor(1)).isEqualTo(StopBasis.SEVERAL_SEGMENTS);
    }
}
