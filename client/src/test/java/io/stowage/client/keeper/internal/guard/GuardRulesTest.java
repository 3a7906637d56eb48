package io.stowage.client.keeper.internal.guard;

import static io.stowage.client.keeper.internal.guard.Situation.LISTED_AT;
import static io.stowage.client.keeper.internal.guard.Situation.PLANNED_AT;
import static io.stowage.client.keeper.internal.guard.Situation.at;
import static io.stowage.client.keeper.internal.guard.Situation.replicas;
import static io.stowage.client.keeper.internal.guard.Situation.shards;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.internal.guard.Action.CopyStep;
import io.stowage.client.keeper.internal.guard.Action.Deletion;
import io.stowage.client.keeper.internal.guard.Action.Overwrite;
import io.stowage.client.keeper.internal.guard.Action.ReplicaDrop;
import io.stowage.client.keeper.internal.guard.Action.Salvage;
import io.stowage.client.keeper.internal.guard.Action.Settlement;
import io.stowage.client.keeper.internal.guard.Action.StaleMark;
import io.stowage.client.keeper.internal.guard.Action.StaleMark.Cause;
import io.stowage.client.keeper.internal.guard.Evidence.Loss;
import io.stowage.client.keeper.internal.guard.Evidence.Place;
import io.stowage.client.keeper.internal.guard.Evidence.Presence;
import io.stowage.client.keeper.internal.guard.Evidence.Stray;
import io.stowage.codecs.Tier;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A table of the guard's rules. Each row differs from a permitted action by one fact. */
class GuardRulesTest {
    private static final Action DELETE = new Deletion(at(4), Set.of());
    private static final Action DROP = new ReplicaDrop(1, PLANNED_AT);
    private static final Action SALVAGE = new Salvage(4, Set.of(2, 3));

    record Row(
            String name,
            Evidence evidence,
            Action action,
            Class<? extends Verdict> verdict,
            @Nullable Rule rule) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Row> deletions() {
        return Stream.of(
                permits("a leftover of an intact extent", replicas().leftover(4, 5), DELETE),
                permits(
                        "the old tier after a conversion",
                        replicas(),
                        new Deletion(new Place(1, Tier.PERFORMANCE), Set.of())),
                permits(
                        "a segment of a deleted extent",
                        replicas().absent(Presence.DELETED).leftover(4, 5),
                        DELETE),
                waits(
                        Rule.DEGRADED,
                        "the source of a move, while no replica is up",
                        replicas().down(Loss.NONE, 1, 2, 3).leftover(4, 5),
                        new Deletion(at(4), Set.of(1, 2, 3))),
                refuses(Rule.IN_USE, "a current segment", replicas(), new Deletion(at(1), Set.of())),
                refuses(Rule.IN_USE, "a stale segment", replicas().stale(1, 4), new Deletion(at(1), Set.of())),
                waits(
                        Rule.BUSY,
                        "the destination of a running copy",
                        replicas().leftover(4, 5).copying(),
                        DELETE),
                refuses(
                        Rule.NOT_DELETED,
                        "a segment of an unknown extent",
                        replicas().absent(Presence.UNKNOWN),
                        DELETE),
                refuses(
                        Rule.OTHER_CHUNK_ID,
                        "a segment with a former chunk id",
                        replicas().stray(new Stray(at(4), 5, -1, 0, false, false, false)),
                        DELETE),
                refuses(
                        Rule.TABLE_SUSPECT,
                        "a leftover under a suspect table",
                        replicas().leftover(4, 5).suspect(false),
                        DELETE),
                refuses(
                        Rule.TABLE_SUSPECT,
                        "a deletion record of a suspect table",
                        replicas().absent(Presence.DELETED).leftover(4, 5).suspect(false),
                        DELETE),
                permits(
                        "an unfinished copy under a suspect table",
                        replicas().leftover(4, 0).suspect(false),
                        DELETE),
                refuses(
                        Rule.NEWER_SEGMENT,
                        "a leftover with a later write",
                        replicas().leftover(4, 6),
                        DELETE),
                refuses(
                        Rule.EXTENT_LOST,
                        "a leftover of a lost extent",
                        replicas().leftover(4, 4).missing(1, 2, 3),
                        DELETE),
                refuses(
                        Rule.EXTENT_LOST,
                        "a leftover of shards that differ",
                        shards().leftover(4, 4).shardsDiffer(),
                        DELETE),
                waits(
                        Rule.NOT_LISTED,
                        "a leftover on an unlisted disk",
                        replicas().listedAt(4, 0),
                        DELETE),
                waits(
                        Rule.UNSETTLED,
                        "a leftover while a segment is ahead",
                        replicas().leftover(4, 5).ahead(1, 6),
                        DELETE),
                waits(
                        Rule.NOT_CONFIRMED,
                        "a leftover whose replacement is unconfirmed",
                        replicas().leftover(4, 5).unconfirmed(3),
                        DELETE),
                waits(
                        Rule.DEGRADED,
                        "a leftover while a segment is stale",
                        replicas().leftover(4, 5).stale(3, 4),
                        DELETE),
                waits(
                        Rule.DEGRADED,
                        "a leftover while a chunk is lost",
                        replicas().leftover(4, 5).down(Loss.LOST, 3),
                        DELETE),
                permits(
                        "the remains of a failed copy while a chunk is lost",
                        replicas().leftover(4, 0).down(Loss.LOST, 3),
                        new Deletion(at(4), Set.of(), true)),
                waits(
                        Rule.DEGRADED,
                        "the same, if a listing shows that it has data",
                        replicas().leftover(4, 5).down(Loss.LOST, 3),
                        new Deletion(at(4), Set.of(), true)),
                permits(
                        "the source of a move, if that chunk was lost before",
                        replicas().leftover(4, 5).down(Loss.LOST, 3),
                        new Deletion(at(4), Set.of(3))),
                waits(
                        Rule.NOT_VERIFIED,
                        "the source of a move, if that chunk is back",
                        replicas().leftover(4, 5).unverified(3),
                        new Deletion(at(4), Set.of(3))),
                waits(
                        Rule.NOT_VERIFIED,
                        "a leftover while a disk is unverified",
                        replicas().leftover(4, 5).unverified(2),
                        DELETE),
                waits(
                        Rule.NOT_LISTED,
                        "a leftover found after the other listings",
                        replicas().leftover(4, 5).listedAt(2, PLANNED_AT),
                        DELETE),
                waits(
                        Rule.NOT_RECORDED,
                        "a leftover of an unrecorded change",
                        replicas().leftover(4, 5).unrecorded(),
                        DELETE),
                waits(
                        Rule.SUCCESSOR_POSSIBLE,
                        "what may be a successor's copy",
                        replicas().stray(new Stray(at(4), 5, -1, 0, true, true, false)),
                        DELETE),
                waits(
                        Rule.NO_LEASE,
                        "a deletion without the lease",
                        replicas().leftover(4, 5).withoutLease(),
                        DELETE));
    }

    static Stream<Row> overwrites() {
        return Stream.of(
                permits(
                        "a copy to an empty place, on an old listing",
                        replicas().listedAt(4, 1).listedAt(1, 1).unrecorded().unconfirmed(1),
                        copy(4, 1)),
                permits("a refresh with redundancy", replicas().stale(3, 4), copy(3, 1)),
                refuses(Rule.NO_SOURCE, "a copy without sources", replicas(), copy(4)),
                refuses(
                        Rule.NO_SOURCE,
                        "a copy from a missing segment",
                        replicas().missing(1),
                        copy(4, 1)),
                refuses(
                        Rule.NO_SOURCE,
                        "a copy from a stale segment",
                        replicas().stale(1, 5),
                        copy(4, 1)),
                refuses(
                        Rule.NO_SOURCE,
                        "a copy from a disk that is down",
                        replicas().down(Loss.NONE, 1),
                        copy(4, 1)),
                refuses(
                        Rule.NO_SOURCE,
                        "a copy from a replica that is behind",
                        replicas().ahead(2, 6),
                        copy(4, 1)),
                refuses(Rule.NO_SOURCE, "a copy from shards that differ", shards().shardsDiffer(), copy(4, 1, 2)),
                refuses(Rule.IN_USE, "a copy over a current segment", replicas(), copy(3, 1)),
                refuses(
                        Rule.TABLE_SUSPECT,
                        "a copy over a leftover under a suspect table",
                        replicas().leftover(4, 5).suspect(false),
                        copy(4, 1)),
                refuses(
                        Rule.TABLE_SUSPECT,
                        "a refresh of a contradicted extent",
                        replicas().stale(3, 4).suspect(true),
                        copy(3, 1)),
                permits(
                        "a refresh of another extent of a suspect table",
                        replicas().stale(3, 4).suspect(false),
                        copy(3, 1)),
                refuses(
                        Rule.NEWER_SEGMENT,
                        "a refresh of a newer replica",
                        replicas().stale(3, 6),
                        lastResort(3, 1)),
                permits(
                        "a refresh of a newer shard that cannot be decoded",
                        shards().stale(3, 6).atomic(),
                        copy(3, 1, 2)),
                refuses(
                        Rule.NEWER_SEGMENT,
                        "the same, if an unlisted disk may complete it",
                        shards().stale(3, 6).atomic().unproven(1),
                        copy(3, 1, 2)),
                refuses(Rule.NO_REDUNDANCY, "a refresh without redundancy", shards().stale(3, 4), copy(3, 1, 2)),
                permits("the same, if it is atomic", shards().stale(3, 4).atomic(), copy(3, 1, 2)),
                permits("the same, if the segment is empty", shards().stale(3, 0), copy(3, 1, 2)),
                permits("the same, as a last resort", shards().stale(3, 4), lastResort(3, 1, 2)),
                refuses(
                        Rule.NO_REDUNDANCY,
                        "a last resort that risks a second segment",
                        replicas().stale(2, 0).stale(3, 4),
                        lastResort(3, 1)),
                permits(
                        "the same, if the first cannot be written",
                        replicas()
                                .staleAndGone(2)
                                .stray(new Stray(at(2), 0, 1, 0, true, false, true))
                                .stale(3, 4),
                        lastResort(3, 1)),
                waits(
                        Rule.NOT_LISTED,
                        "a copy to a disk that was never listed",
                        replicas().listedAt(4, 0),
                        copy(4, 1)),
                refuses(
                        Rule.UNLISTABLE,
                        "a copy to a disk that cannot be listed",
                        replicas().unlistable(4, 0),
                        copy(4, 1)),
                waits(
                        Rule.NOT_LISTED,
                        "a refresh of a missing segment, on an old listing",
                        replicas().staleAndGone(3).listedAt(3, PLANNED_AT),
                        copy(3, 1)),
                waits(
                        Rule.NOT_LISTED,
                        "a copy over a leftover, on an old listing",
                        replicas().leftover(4, 5).listedAt(4, PLANNED_AT),
                        copy(4, 1)),
                waits(
                        Rule.NOT_LISTED,
                        "a refresh on an old listing of its source",
                        replicas().stale(3, 4).listedAt(1, PLANNED_AT),
                        copy(3, 1)),
                waits(
                        Rule.NOT_RECORDED,
                        "a refresh after an unrecorded stale mark",
                        replicas().stale(3, 4).unrecorded(),
                        copy(3, 1)),
                waits(
                        Rule.NOT_CONFIRMED,
                        "a refresh from an unconfirmed copy",
                        replicas().stale(3, 4).unconfirmed(1),
                        copy(3, 1)),
                waits(Rule.UNSETTLED, "a copy while a shard is ahead", shards().ahead(1, 6), copy(4, 1, 2)),
                refuses(
                        Rule.NO_SOURCE,
                        "a last resort with too few shards to compute one",
                        shards().missing(2).stale(3, 4),
                        lastResort(3, 1)),
                waits(Rule.NO_LEASE, "a copy without the lease", replicas().withoutLease(), copy(4, 1)),
                permits("a step of a copy", replicas().copying(), new CopyStep()),
                waits(Rule.NO_LEASE, "a step without the lease", replicas().withoutLease(), new CopyStep()));
    }

    static Stream<Row> tableChanges() {
        return Stream.of(
                permits(
                        "a stale mark with a spare replica and no lease",
                        replicas().missing(3).withoutLease(),
                        mark(Cause.UNREADABLE)),
                refuses(
                        Rule.LAST_COPY,
                        "a stale mark on the last replica",
                        replicas().missing(2).stale(3, 4),
                        mark(Cause.MISSED_WRITE)),
                refuses(
                        Rule.LAST_COPY,
                        "a stale mark on a shard that is needed",
                        shards().missing(3),
                        mark(Cause.UNREADABLE)),
                permits("the same, if it is the wrong shard", shards().missing(3), mark(Cause.WRONG_SHARD)),
                refuses(
                        Rule.LAST_COPY,
                        "the last replica as a wrong shard",
                        replicas().missing(2, 3),
                        mark(Cause.WRONG_SHARD)),
                refuses(
                        Rule.LAST_COPY,
                        "a stale mark on the only live replica",
                        replicas().down(Loss.NONE, 2, 3),
                        mark(Cause.UNREADABLE)),
                permits(
                        "a stale mark on a missing replica, while the others are down",
                        replicas().missing(1).down(Loss.NONE, 2, 3),
                        mark(Cause.UNREADABLE)),
                refuses(
                        Rule.LAST_COPY,
                        "the same, if the others are lost",
                        replicas().missing(1).down(Loss.LOST, 2).down(Loss.GIVEN_UP, 3),
                        mark(Cause.UNREADABLE)),
                permits(
                        "a stale mark before the chunks are known",
                        replicas().down(Loss.UNDETERMINED, 1, 2, 3),
                        mark(Cause.MISSED_WRITE)),
                refuses(
                        Rule.LAST_COPY,
                        "a stale mark on the newest replica",
                        replicas().ahead(1, 6),
                        mark(Cause.UNREADABLE)),
                permits("the same, if it has missed a write", replicas().ahead(1, 6), mark(Cause.MISSED_WRITE)),
                permits("a settlement on the newest replica", replicas().ahead(1, 6), new Settlement(6)),
                refuses(
                        Rule.NEWER_QUORUM,
                        "a settlement on older replicas",
                        replicas().ahead(1, 6),
                        new Settlement(5)),
                refuses(Rule.NO_QUORUM, "a settlement on a single shard", shards().ahead(1, 6), new Settlement(6)),
                permits("a settlement against a single shard", shards().ahead(1, 6), new Settlement(5)),
                refuses(
                        Rule.NEWER_QUORUM,
                        "the same in a 2+2 code, while a disk is lost",
                        shards().segments(4).ahead(1, 6).down(Loss.LOST, 4),
                        new Settlement(5)),
                permits(
                        "the same, once that disk is given up",
                        shards().segments(4).ahead(1, 6).down(Loss.GIVEN_UP, 4),
                        new Settlement(5)),
                permits("a drop from an intact extent", replicas(), DROP),
                permits("a drop of the stale replica", replicas().stale(1, 4), DROP),
                refuses(Rule.LAST_COPY, "a drop of the only replica", replicas().segments(1), DROP),
                refuses(
                        Rule.LAST_COPY,
                        "a drop of the last current replica",
                        replicas().segments(2).stale(2, 4),
                        DROP),
                refuses(
                        Rule.LAST_COPY,
                        "a drop while the other replica is missing",
                        replicas().segments(2).missing(2),
                        DROP),
                refuses(
                        Rule.DEGRADED,
                        "a drop while another replica is stale",
                        replicas().stale(3, 4),
                        DROP),
                refuses(Rule.NOT_A_REPLICA, "a drop of a shard", shards(), DROP),
                refuses(Rule.NOT_A_REPLICA, "a drop on another chunk", replicas(), new ReplicaDrop(4, PLANNED_AT)),
                refuses(
                        Rule.TABLE_SUSPECT,
                        "a drop under a suspect table",
                        replicas().suspect(false),
                        DROP),
                refuses(
                        Rule.UNSETTLED,
                        "a drop while a replica is ahead",
                        replicas().ahead(1, 6),
                        DROP),
                refuses(
                        Rule.NOT_VERIFIED,
                        "a drop while a disk is unverified",
                        replicas().unverified(2),
                        DROP),
                refuses(
                        Rule.UNLISTABLE,
                        "a drop while a disk cannot be listed",
                        replicas().unlistable(2, LISTED_AT),
                        DROP),
                waits(Rule.NOT_LISTED, "a drop on an old listing", replicas().listedAt(2, PLANNED_AT), DROP),
                waits(
                        Rule.NOT_CONFIRMED,
                        "a drop with an unconfirmed replica",
                        replicas().unconfirmed(2),
                        DROP),
                permits("a salvage of a lost extent", lost(), SALVAGE),
                refuses(Rule.NO_QUORUM, "a salvage that keeps no segment", lost(), new Salvage(4, Set.of())),
                refuses(Rule.NO_QUORUM, "a salvage from a lost disk", lost(), new Salvage(5, Set.of(1))),
                refuses(Rule.NO_QUORUM, "a salvage of another generation", lost(), new Salvage(5, Set.of(2, 3))),
                refuses(
                        Rule.NO_QUORUM,
                        "a salvage from outside the entry",
                        lost().leftover(4, 4),
                        new Salvage(4, Set.of(4))),
                refuses(
                        Rule.NO_QUORUM,
                        "a salvage of too few shards",
                        shards().down(Loss.LOST, 1).stale(2, 4).stale(3, 4),
                        new Salvage(4, Set.of(2))),
                refuses(
                        Rule.EXTENT_NOT_LOST,
                        "a salvage while a disk is only down",
                        replicas().down(Loss.NONE, 1).stale(2, 4).stale(3, 4),
                        SALVAGE),
                refuses(Rule.BUSY, "a salvage during a write", lost().writing(), SALVAGE),
                refuses(Rule.BUSY, "a salvage during a copy", lost().copying(), SALVAGE),
                waits(Rule.NOT_LISTED, "a salvage with an unlisted disk", lost().listedAt(3, 0), SALVAGE));
    }

    @ParameterizedTest
    @MethodSource({"deletions", "overwrites", "tableChanges"})
    void shouldJudge(final Row row) {
        final Verdict verdict = SegmentGuard.judge(row.evidence, row.action);

        assertThat(verdict).isInstanceOf(row.verdict);
        switch (verdict) {
            case Verdict.Permit permit -> assertThat(permit.action()).isEqualTo(row.action);
            case Verdict.Wait wait -> assertThat(wait.rule()).isEqualTo(row.rule);
            case Verdict.Refusal refusal -> assertThat(refusal.rule()).isEqualTo(row.rule);
        }
    }

    @Test
    void shouldHaveARowForEveryRule() {
        assertThat(Stream.of(deletions(), overwrites(), tableChanges())
                        .flatMap(rows -> rows)
                        .map(Row::rule)
                        .filter(Objects::nonNull))
                .contains(Rule.values());
    }

    @Test
    void shouldNameTheListingsThatItWaitsFor() {
        final Evidence evidence =
                replicas().listedAt(1, PLANNED_AT).unconfirmed(2).evidence();

        assertThat(SegmentGuard.judge(evidence, DROP))
                .isEqualTo(new Verdict.Wait(Rule.NOT_LISTED, List.of(1), List.of(2)));
    }

    @Test
    void shouldNotKeepAnEmptySegmentFromBeingChosenAsADestination() {
        final Evidence evidence = shards().stale(3, 0).evidence();

        assertThat(OverwriteRules.reasonToKeep(evidence, evidence.strays().getFirst(), false))
                .isNull();
    }

    @Test
    void shouldSpareOnlyASegmentThatIsWorthlessOrRedundant() {
        assertThat(TableRules.canSpare(replicas().evidence(), 1)).isTrue();
        assertThat(TableRules.canSpare(replicas().unconfirmed(2).evidence(), 1)).isFalse();
        assertThat(TableRules.canSpare(shards().evidence(), 1)).isFalse();
        assertThat(TableRules.canSpare(shards().missing(1).evidence(), 1)).isTrue();
        assertThat(TableRules.canSpare(shards().down(Loss.LOST, 1).evidence(), 1))
                .isTrue();
    }

    private static Situation lost() {
        return replicas().down(Loss.LOST, 1).stale(2, 4).stale(3, 4);
    }

    private static Action copy(final int destination, final Integer... sources) {
        return new Overwrite(List.of(sources), List.of(at(destination)), PLANNED_AT, false);
    }

    private static Action lastResort(final int destination, final Integer... sources) {
        return new Overwrite(List.of(sources), List.of(at(destination)), PLANNED_AT, true);
    }

    private static Action mark(final Cause cause) {
        return new StaleMark(1, cause);
    }

    private static Row permits(final String name, final Situation situation, final Action action) {
        return new Row(name, situation.evidence(), action, Verdict.Permit.class, null);
    }

    private static Row waits(final Rule rule, final String name, final Situation situation, final Action action) {
        return new Row(name, situation.evidence(), action, Verdict.Wait.class, rule);
    }

    private static Row refuses(final Rule rule, final String name, final Situation situation, final Action action) {
        return new Row(name, situation.evidence(), action, Verdict.Refusal.class, rule);
    }
}
