package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.state.FeatureLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a node keeps its identity when its IP address changes. Nodes n1 to n3 start at 10.0.0.2 to 10.0.0.4, with
 * chunks 1 to 3.
 */
class RenumberingTest {
    private static final long CAPACITY_BYTES = 20L << 30;

    private EngineFixture fixture = new EngineFixture();

    @BeforeEach
    void threeNodes() {
        for (int number = 1; number <= 3; number++) {
            fixture.healthyChunk(number, CAPACITY_BYTES);
        }
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldAcceptANewAddressOnceTheOldOneIsUnresponsive() {
        assertThat(registerNode(2, "10.0.9.2", 2)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.CHUNK_ELSEWHERE);
        disconnectAllExcept(1, 3);

        assertThat(registerNode(2, "10.0.9.2", 2)).isEqualTo(ResultCode.OK);

        assertThat(fixture.node()).isEqualTo(2);
        assertThat(chunkAt("10.0.9.2")).isEqualTo(2);
        assertThat(fixture.status().nodes()).isEqualTo(3);
    }

    @Test
    void shouldLetNodesTakeEachOthersAddresses() {
        disconnectAllExcept(3);

        assertThat(registerNode(1, "10.0.0.4", 1))
                .as("the address of a live chunk")
                .isEqualTo(ResultCode.CONFLICT);
        assertThat(registerNode(1, "10.0.0.3", 1)).isEqualTo(ResultCode.OK);
        fixture.keepAlive(1, 1, -1, CAPACITY_BYTES, 0);
        assertThat(registerNode(2, "10.0.9.2", 2)).isEqualTo(ResultCode.OK);

        assertThat(chunkAt("10.0.0.3")).isEqualTo(1);
        assertThat(chunkAt("10.0.9.2")).isEqualTo(2);
        assertThat(fixture.status().nodes()).isEqualTo(3);
    }

    @Test
    void shouldRemoveTheNodeWhoseLastDiskHasGoneToAnother() {
        disconnectAllExcept(1, 3);

        assertThat(registerNode(2, "10.0.9.7", 7)).isEqualTo(ResultCode.OK);
        assertThat(fixture.node()).isEqualTo(4);
        assertThat(fixture.registerChunk("10.0.9.7", 10_000, Role.CHUNK, 2, 2)).isEqualTo(ResultCode.OK);

        assertThat(fixture.status().nodes()).isEqualTo(3);
    }

    @Test
    void shouldNotRenumberANodeThatStillHasALiveDisk() {
        fixture.registerChunk("10.0.0.3", 10_001);
        disconnectAllExcept(1, 3, 4);

        assertThat(registerNode(2, "10.0.9.2", 2)).isEqualTo(ResultCode.OK);

        assertThat(fixture.node()).as("another machine of the same name").isEqualTo(4);
    }

    @Test
    void shouldIdentifyNodesByAddressUpToLevel2() {
        fixture.close();
        fixture = new EngineFixture(FeatureLevel.V0_2);
        threeNodes();
        disconnectAllExcept(1, 3);

        assertThat(registerNode(2, "10.0.9.2", 2)).isEqualTo(ResultCode.OK);

        assertThat(fixture.node()).isEqualTo(4);
    }

    private ResultCode registerNode(final int chunk, final String ip, final int number) {
        return fixture.registerNode(ip, "n" + number, "z" + number % 4, "r" + number, Role.CHUNK, chunk);
    }

    private int chunkAt(final String ip) {
        assertThat(fixture.registerChunk(ip, 10_000)).isEqualTo(ResultCode.OK);
        return fixture.chunk();
    }

    private void disconnectAllExcept(final int... chunks) {
        for (int second = 0; second < 20; second++) {
            for (final int chunk : chunks) {
                fixture.keepAlive(chunk, 1, -1, CAPACITY_BYTES, 0);
            }
            fixture.tick(1_000);
        }
    }
}
