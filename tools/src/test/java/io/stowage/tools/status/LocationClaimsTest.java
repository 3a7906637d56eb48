package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.health.DataSafety;
import io.stowage.server.health.SurvivalText;
import io.stowage.tools.status.AllStatesTest.Site;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what is claimed about two nodes in two racks, and a third node without a location. */
class LocationClaimsTest {
    private static final long TIB = 1L << 40;

    private final Site site = new Site(2, TIB);

    @BeforeEach
    void addThirdNode() {
        site.run("{'command':'registerNode','role':'CHUNK','name':'n3','dataIp':'10.0.0.3'}");
        site.run("{'command':'registerChunk','ip':'10.0.0.3','port':10201}");
        site.keepAlive(3, TIB, false);
        site.run("{'command':'connectEm','em':21,'incarnation':1}");
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void shouldClaimNothingAboutRacksUntilTheNodeIsLocated() {
        site.report(1, 1, 2, 3);
        assertThat(site.queries.status().racks()).isEqualTo(2);
        assertThat(site.queries.status().zones()).isEqualTo(1);
        assertThat(survives()).startsWith("any 2 nodes at once; not known for racks and zones");
        assertThat(site.health()).contains("LOCATION_UNKNOWN", "n3");

        site.run("{'command':'registerNode','role':'CHUNK','name':'n3','dataIp':'10.0.0.3','zone':'z','rack':'r3'}");

        assertThat(survives()).startsWith("any 2 nodes or 2 racks at once");
        assertThat(site.health()).doesNotContain("LOCATION");
    }

    @Test
    void shouldNotApproveARackInWhichTheNodeCouldStand() {
        site.report(1, 3);

        site.runUnchecked(
                "{'command':'checkStop','owner':2,'mode':'CHECK','durationMs':10000,'holder':'bob','domain':2}");
        site.runUnchecked("{'expect':{'result':'OK','answer':'NOT_KNOWN'}}");
    }

    @Test
    void shouldNameADaemonThatContradictsTheOperator() {
        site.runUnchecked(
                "{'command':'registerNode','role':'CHUNK','name':'n1','dataIp':'10.0.0.1','zone':'east','rack':'r9'}");

        assertThat(site.health().replaceAll("\\s+", " "))
                .contains("LOCATION_DIFFERS", "n1", "is in z/r1, but its daemon reports east/r9");
    }

    /** Reports one extent on three racks, and returns what the status says about it. */
    private String survives() {
        final String version =
                site.runUnchecked("{'command':'chunks'}").replaceAll("(?s).*\"safetyVersion\":(\\d+).*", "$1");
        site.run(("{'command':'reportSpread','em':21,'safetyVersion':%s,'rows':[{'tier':'CAPACITY','chunks':{'two':1},"
                        + "'nodes':{'two':1},'bricks':{'two':1},'racks':{'two':1},'zones':{'none':1}}]}")
                .formatted(version));
        return SurvivalText.statement(DataSafety.of(site.queries).pools().getFirst());
    }
}
