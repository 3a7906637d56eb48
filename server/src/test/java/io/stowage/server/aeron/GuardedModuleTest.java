package io.stowage.server.aeron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.cluster.ConsensusModule;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.faults.FreePorts;
import io.stowage.server.config.MemberEndpoints;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.AgentRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class GuardedModuleTest {
    @Test
    void shouldHoldTheConsensusThreadUntilTheGuardsAreInstalled(@TempDir final Path directory)
            throws InterruptedException {
        final List<Thread> threads = new ArrayList<>();
        try (OwnDriver driver = OwnDriver.launch(context -> context.ipcTermBufferLength(1 << 16))) {
            final ConsensusModule.Context context = new ConsensusModule.Context()
                    .aeronDirectoryName(driver.aeronDirectoryName())
                    .clusterDir(directory.toFile())
                    .clusterMembers(MemberEndpoints.parse("0=127.0.0.1:" + FreePorts.inARow(MemberEndpoints.PORTS))
                            .clusterMembers())
                    .ingressChannel("aeron:udp")
                    .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                    .errorHandler(_ -> {})
                    .threadFactory(task -> {
                        threads.add(new Thread(task));
                        return threads.getLast();
                    });

            assertThatThrownBy(() -> GuardedModule.launch(context, _ -> {
                        final Thread thread = threads.getFirst();
                        while (thread.getState() != Thread.State.WAITING && !runsAgent(thread)) {
                            Thread.onSpinWait();
                        }
                        assertThat(runsAgent(thread)).isFalse();
                        throw new LinkageError("renamed field");
                    }))
                    .hasMessage("renamed field");

            // A module without its guards never runs.
            threads.getFirst().join();
            assertThat(context.aeron().isClosed()).isTrue();
        }
    }

    private static boolean runsAgent(final Thread thread) {
        return Arrays.toString(thread.getStackTrace()).contains(AgentRunner.class.getName());
    }
}
