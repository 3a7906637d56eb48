package io.stowage.server.cluster.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EngineSessionIdsTest {
    private static final int STREAM = 7;

    @Test
    void shouldOrderStreamAndDatagramSessionIdsByOpeningTime() {
        final long stream = (long) STREAM << Integer.SIZE;
        final long datagrams = EngineSessionIds.ofDatagrams(STREAM, 1);
        final long nextStream = (long) (STREAM + 1) << Integer.SIZE;

        assertThat(datagrams).isGreaterThan(stream).isLessThan(nextStream);
        assertThat(EngineSessionIds.ofDatagrams(STREAM, 2)).isGreaterThan(datagrams);
    }

    @Test
    void shouldDecodeSessionIds() {
        assertThat(EngineSessionIds.clusterSessionId(STREAM)).isEqualTo(STREAM);
        assertThat(EngineSessionIds.clusterSessionId((long) STREAM << Integer.SIZE))
                .isEqualTo(STREAM);
        assertThat(EngineSessionIds.isDatagramSession(STREAM)).isFalse();
        assertThat(EngineSessionIds.isDatagramSession((long) STREAM << Integer.SIZE))
                .isFalse();
        assertThat(EngineSessionIds.isDatagramSession(EngineSessionIds.ofDatagrams(STREAM, 1)))
                .isTrue();
    }
}
