package io.stowage.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.engine.state.Limits;
import io.stowage.scenario.log.EntryLog;
import io.stowage.scenario.log.LogEntry;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the round trip from a scenario to a log and back to the same scenario. */
@Tag("slow")
class ScenarioWriterTest {
    private static final String EVERY_COMMAND = """
            {"command":"clusterStart","seed":-3,"cluster":"00000000-0000-0007-0000-000000000009","after":90}
            {"command":"startAfresh","firstNewChunk":7,"ems":[4,2]}
            {"command":"registerNode","dataIp":"10.0.0.1","name":"n1","zone":"z","rack":"r","brick":"b"}
            {"command":"moveNode","node":1,"zone":"y","rack":"q"}
            {"command":"createPool","name":"fast"}
            {"command":"removePool","pool":7,"after":12}
            {"command":"registerChunk","ip":"fe80:0:0:0:0:0:0:1","port":10201,"pool":"fast","capabilities":3,"rawCapacityBytes":9}
            {"command":"registerChunk","ip":"10.0.0.1","port":10201}
            {"command":"keepAlive","incarnation":5,"chunk":7,"fence":"none","readIops":1,"runningSinks":2,"warning":true,"tiers":{"CAPACITY":{"total":1048576,"failed":1,"thinUsed":{"NORMAL":3,"PRIORITIZED":4}},"PERFORMANCE":{"total":5}},"peers":[{"chunk":2,"roundTripMicros":70,"lossPerMille":1}],"session":4}
            {"command":"keepAlive","incarnation":5,"chunk":7,"fence":"last","tiers":{},"session":4}
            {"command":"keepAlive","incarnation":5,"chunk":7,"fence":17,"tiers":{},"session":4}
            {"command":"maintenance","node":1,"until":1767225700000,"on":true}
            {"command":"maintenance","node":1,"on":false}
            {"command":"removeNode","node":4}
            {"command":"removeChunk","chunk":1}
            {"command":"cancelRemoval","chunk":1}
            {"command":"completeRemoval","chunk":1,"removeNode":true}
            {"command":"isolate","chunk":1,"on":true}
            {"command":"moveChunk","chunk":1,"pool":2}
            {"command":"declareLost","chunk":1}
            {"command":"connectEm","em":2,"incarnation":9,"capabilities":1,"session":8}
            {"command":"emHeartbeat","em":2,"incarnation":9,"topologyVersion":3,"needsRecover":true,"quotas":[{"chunk":1,"kind":"RECOVER","grantSeen":3,"executing":1,"waiting":2}],"unusable":[{"source":2,"destination":3,"bytes":1}]}
            {"command":"reserveForAllocation","em":2,"incarnation":9,"version":6,"items":[{"pool":3,"purpose":"TEMPORARY","tier":"PERFORMANCE","provision":"THIN","priority":"PRIORITIZED","extents":3,"segmentBytes":4096,"prefer":1,"preferZone":2,"partial":true,"strictSpread":true,"ec":"4+2","exclude":[4,5],"existing":[6]},{"tier":"CAPACITY","provision":"THICK","replicas":3}],"session":8}
            {"command":"freeForAllocation","em":2,"incarnation":9,"version":6,"tier":"CAPACITY","provision":"THICK","segmentBytes":4096,"chunks":[1,1,2]}
            {"command":"reserveForReposition","em":2,"incarnation":9,"version":6,"kind":"RECOVER","items":[{"tier":"CAPACITY","provision":"THICK","priority":"PRIORITIZED","replicas":3,"segmentBytes":8,"replace":1,"prefer":3,"redundancyLeft":1,"preferZone":2,"sources":[2,3],"exclude":[4]}]}
            {"command":"freeForReposition","em":2,"incarnation":9,"version":6,"tier":"CAPACITY","provision":"THIN","segmentBytes":4096,"chunks":[1]}
            {"command":"reportSpaceBegin","em":2,"incarnation":9,"version":7}
            {"command":"reportSpaceRows","em":2,"incarnation":9,"version":7,"rows":[{"chunk":1,"tier":"CAPACITY","provision":"THIN","segments":1,"bytes":2,"rxBytes":4,"rxSegments":3}]}
            {"command":"reportSpaceEnd","em":2,"incarnation":9,"version":7,"checksum":-9,"rowCount":1}
            {"command":"reportSpaceEnd","em":2,"incarnation":9,"version":7,"rowCount":0,"widths":[3,9]}
            {"command":"reportSpaceEnd","em":2,"incarnation":9,"version":7,"rowCount":0,"widths":[0,63]}
            {"command":"reportSpaceEnd","em":2,"incarnation":9,"version":7,"rowCount":0,"widths":[]}
            {"command":"spaceDelta","em":2,"incarnation":9,"version":7,"rows":[{"chunk":1,"tier":"CAPACITY","provision":"THIN","segments":-1,"bytes":-2,"rxBytes":-4,"rxSegments":-3}]}
            {"command":"updateProvision","em":2,"incarnation":9,"version":7,"rows":[{"chunk":1,"tier":"CAPACITY","priority":"PRIORITIZED","segments":1,"bytes":2}]}
            {"command":"removeExtents","em":2,"incarnation":9,"version":7,"rows":[{"chunk":1,"tier":"CAPACITY","provision":"THIN","segments":1,"bytes":2}]}
            {"command":"removeEm","em":2,"session":0}
            {"tick":0}
            {"tick":700}
            {"tick":4000,"step":4000}
            {"command":"sessionClosed","sessionId":8,"after":5}
            {"command":"chunksHeard","rows":[0,65]}
            {"command":"setConfig","key":"MIN_SPREAD","value":0}
            {"command":"setLicence","maxNodes":1,"maxChunks":2,"maxRawBytes":3,"expiry":4}
            {"command":"setMemberList","generation":3,"members":[{"member":1,"host":"h1"},{"member":-2}]}
            {"command":"pauseRebalance","on":true}
            {"command":"rebalanceWindow","startMinute":60,"endMinute":120}
            {"command":"holdCapability","capabilities":5,"on":true}
            {"command":"removeNode","node":9,"role":"CHUNK","sender":3,"incarnation":7}
            {"command":"removeEm","em":2,"cluster":"00000000-0000-0007-0000-000000000008"}
            """;

    @Test
    void shouldWriteEveryCommandAsItWasRead() {
        // given
        final List<String> lines = EVERY_COMMAND.lines().toList();

        // when
        final List<LogEntry> log = run(lines).entries();

        // then
        assertThat(ScenarioWriter.write(log)).isEqualTo(lines);
    }

    @Test
    void shouldRefuseATruncatedFrame() {
        // given
        final List<LogEntry> log = new ArrayList<>(
                run(List.of("{\"command\":\"removeNode\",\"node\":1}")).entries());
        log.add(new LogEntry(1_000, EngineTarget.START_MS, 1, new UnsafeBuffer(new byte[] {1, 2, 3})));

        // when, then
        assertThat(ScenarioWriter.expressibleEntries(log)).hasSize(2);
        assertThatThrownBy(() -> ScenarioWriter.write(log))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("no scenario can express the entry at position 144, template -1");
    }

    private static EntryLog run(final List<String> lines) {
        try (EngineTarget target = new EngineTarget(Limits.small(), true)) {
            final ScenarioRunner runner = new ScenarioRunner(target);
            lines.forEach(runner::runLine);
            return target.log();
        }
    }
}
