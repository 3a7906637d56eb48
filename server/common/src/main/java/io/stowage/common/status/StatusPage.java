package io.stowage.common.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.StopLock;
import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.RulesStatus;
import io.stowage.client.blocking.internal.SurvivalSpaceRow;
import io.stowage.client.blocking.internal.UsableRoomRow;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.MemberStatus;
import io.stowage.common.text.Json;
import io.stowage.common.text.Page;
import io.stowage.common.text.Printable;
import io.stowage.common.text.Text;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Fill;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Observation;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.Problem;
import io.stowage.server.health.RuleText;
import io.stowage.server.health.ServerDisk;
import io.stowage.server.health.SurvivalText;
import io.stowage.server.health.TierState;
import io.stowage.server.health.TierText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The health and space of a cluster, as {@code stowage status} and the console show them. */
public final class StatusPage {
    static final String REFUSING = "no space is granted until the server's own disk has free space again";

    private static final int BAR_WIDTH = 30;
    private static final int WIDTH = 80;

    /** The width of the label column. */
    private static final int LABEL_WIDTH = 10;

    private StatusPage() {}

    /** How much the text says about a healthy cluster. One with findings always gets the full text. */
    public enum Detail {
        BRIEF,
        FULL
    }

    public static Page page(final BlockingQueries operator, final Observation observation) {
        return page(operator, observation, Detail.FULL);
    }

    public static Page page(final BlockingQueries operator, final Observation observation, final Detail detail) {
        return page(operator, observation, detail, false);
    }

    /** Returns the page of a replayed state. The journal does not say which feature level the servers could reach. */
    public static Page pastPage(final BlockingQueries replayed, final Observation observation) {
        return page(replayed, observation, Detail.FULL, true);
    }

    private static Page page(
            final BlockingQueries operator, final Observation observation, final Detail detail, final boolean isPast) {
        final ClusterStatus status = observation.status();
        final List<HeadroomRow> headroom =
                observation.isLicenceExpired() ? new CapacityQueries(operator).headroom() : observation.headroom();
        final List<UsableRoomRow> usable =
                observation.isLicenceExpired() ? new CapacityQueries(operator).usableRoom() : observation.usable();
        final RulesStatus features = new ClusterQueries(operator).rules();
        final Diagnosis diagnosis = Diagnosis.of(observation);
        final int maintained = status.isolated() == 0
                ? 0
                : observation.fleet().nodes().stream()
                        .filter(NodeRow::maintenance)
                        .mapToInt(NodeRow::chunks)
                        .sum();
        final Map<String, @Nullable Object> json =
                Rows.status(status, headroom, usable, observation.losses(), features);
        if (isPast) {
            json.put("newestLevel", null);
            json.put("levelHeldBy", null);
        }
        json.putAll(diagnosis.page());
        json.putAll(SafetyJson.of(observation.safety()));
        json.put(
                "survivalSpace",
                observation.survivalSpace().ruled().stream()
                        .map(row -> survivalSpace(row, observation.fleet()))
                        .toList());
        json.put("tiers", TierJson.of(observation.tiers()));
        json.put("maintenance", maintained);
        final long withoutSmart = new FleetQueries(operator).chunksWithoutSmart();
        json.put("withoutSmart", withoutSmart);
        json.put("memberEncryption", isEncrypted(observation));
        json.put("capacityFill", fill(observation, Tier.CAPACITY).json());
        json.put("performanceFill", fill(observation, Tier.PERFORMANCE).json());
        json.put(
                "balancing",
                balancing(observation).stream()
                        .map(row -> Json.with("pool", row.pool())
                                .with("tier", row.tier())
                                .with("movedBytes", row.movedBytes())
                                .with("leftBytes", row.toMoveBytes() + row.underWayBytes()))
                        .toList());
        final String level = isPast ? "level " + features.level() : featureLevelText(features, diagnosis);
        if (detail == Detail.BRIEF && isUneventful(observation, diagnosis, features)) {
            return Page.of(
                    json,
                    BriefStatus.of(observation, withoutSmart)
                            .add("members", encryption(observation))
                            .add("features", level)
                            .text());
        }
        return Page.of(
                json, text(observation, stranded(observation, usable), level, diagnosis, maintained, withoutSmart));
    }

    private static boolean isUneventful(
            final Observation observation, final Diagnosis diagnosis, final RulesStatus features) {
        return diagnosis.findings().isEmpty()
                && features.level() >= features.newestLevel()
                && observation.safety().stopLock() == null
                && balancing(observation).isEmpty();
    }

    /** Returns an empty string for a standalone server. */
    private static String encryption(final Observation observation) {
        final Boolean isEncrypted = isEncrypted(observation);
        return isEncrypted == null
                ? ""
                : "encryption between them is " + (isEncrypted ? "on" : "off (cluster.encryption)");
    }

    static String topology(final ClusterStatus s) {
        return Text.count(s.zones(), "zone") + ", " + Text.count(s.racks(), "rack") + ", "
                + Text.count(s.nodes(), "node") + ", " + Text.count(s.pools(), "pool");
    }

    private static Json.Fields survivalSpace(final SurvivalSpaceRow row, final Fleet fleet) {
        return Json.with("pool", row.pool())
                .with("tier", row.tier())
                .with("rule", row.rule())
                .with("domains", row.domains())
                .with("layouts", row.layouts())
                .with("unprotected", row.unprotected())
                .with("strandedBytes", row.strandedBytes())
                .with(
                        "fullDomain",
                        row.fullDomainNode() == 0 ? null : RuleText.domain(row.rule(), fleet, row.fullDomainNode()));
    }

    /** Returns whether every member that reports requires encryption; null for a standalone server. */
    private static @Nullable Boolean isEncrypted(final Observation observation) {
        final List<MemberStatus> reports = observation.memberStatus();
        if (reports.isEmpty() && observation.members().isEmpty()) {
            return null;
        }
        return !reports.isEmpty() && reports.stream().allMatch(MemberStatus::encrypted);
    }

    private static List<BalanceRow> balancing(final Observation observation) {
        return observation.moves().pools().stream()
                .filter(row -> row.state() == BalanceState.RUNNING)
                .toList();
    }

    /**
     * Describes, for each pool and tier in {@code usable}, the free space on one node that is unusable because the
     * other nodes are too full; an empty string where there is none to report.
     */
    private static List<String> stranded(final Observation observation, final List<UsableRoomRow> usable) {
        return usable.stream()
                .map(row -> HeadroomText.stranded(
                        row,
                        observation.fleet().nodes().stream()
                                .filter(node -> node.node() == row.strandedNode())
                                .map(NodeRow::name)
                                .findFirst()
                                .orElse("node " + row.strandedNode()),
                        observation.survivalSpace().layouts(row.pool(), row.tier())))
                .toList();
    }

    private static String text(
            final Observation observation,
            final List<String> stranded,
            final String featureLevel,
            final Diagnosis diagnosis,
            final int maintained,
            final long withoutSmart) {
        final ClusterStatus s = observation.status();
        final ServerDisk fullDisk = ServerDisk.full(observation).orElse(null);
        final boolean isRefusing = fullDisk != null && fullDisk.refusesCommands();
        final List<HeadroomRow> headroom = isRefusing ? List.of() : observation.headroom();
        final List<String> lines = new ArrayList<>();
        lines.add("cluster   " + s.clusterId());
        addHealth(lines, diagnosis);
        lines.add("chunks    " + chunks(s, observation.fleet().count(Health.WARNING), maintained));
        if (withoutSmart > 0) {
            lines.add(
                    "disks     no SMART data from " + Text.count(withoutSmart, "chunk")
                            + ", so no failure is predicted there; on physical disks, the agent needs the privileges in docs/reference/probes.md");
        }
        lines.add("topology  " + topology(s) + (s.topologyStable() ? "" : "; changed recently, so balance waits"));
        lines.add("clients   " + Text.count(s.ems(), "extent manager"));
        if (fullDisk != null) {
            lines.add("free      "
                    + (isRefusing ? REFUSING : "space is granted only until the members' own disks are full"));
        }
        addFreeSpace(lines, observation, headroom, stranded);
        addFill(lines, "capacity  ", observation, Tier.CAPACITY);
        if (s.performanceBytes() > 0) {
            addFill(lines, "perform.  ", observation, Tier.PERFORMANCE);
        }
        addTiers(lines, observation.tiers());
        addSurvival(lines, observation.safety());
        for (final HeadroomRow row : headroom) {
            final List<String> rebuild = HeadroomText.rebuild(row, observation);
            lines.add("rebuild   " + label(row.name(), row.tier(), headroom.size()) + rebuild.getFirst());
            rebuild.stream().skip(1).forEach(line -> lines.add(" ".repeat(LABEL_WIDTH) + line));
        }
        for (final BalanceRow row : balancing(observation)) {
            lines.add("balance   "
                    + (observation.moves().pools().size() > 1
                            ? observation.tierLabel(row.pool(), row.tier()) + ": "
                            : "")
                    + BalancePage.progress(row));
        }
        final StopLock lock = observation.safety().stopLock();
        if (lock != null) {
            lines.add("stop lock held by "
                    + (lock.holder().isEmpty() ? "an unnamed operator" : Printable.of(lock.holder())) + " for another "
                    + Text.duration(lock.leftMs()) + "; keeps " + Text.count(lock.nodes(), "node") + " in maintenance");
        }
        lines.add("log       position " + Text.count(s.position()) + ", " + Text.count(s.commands()) + " commands, "
                + Instant.ofEpochMilli(s.timeMs()));
        if (isEncrypted(observation) != null) {
            lines.add("members   " + encryption(observation));
        }
        lines.add("features  " + featureLevel);
        return lines.stream()
                .map(line -> Text.wrap(line.substring(0, LABEL_WIDTH), line.substring(LABEL_WIDTH), WIDTH))
                .collect(Collectors.joining("\n"));
    }

    /** Adds the free space of each pool and tier, first as user data and then as raw bytes. */
    private static void addFreeSpace(
            final List<String> lines,
            final Observation observation,
            final List<HeadroomRow> headroom,
            final List<String> stranded) {
        final String indent = " ".repeat(LABEL_WIDTH);
        for (int i = 0; i < headroom.size(); i++) {
            final HeadroomRow row = headroom.get(i);
            lines.add("free      " + label(row.name(), row.tier(), headroom.size())
                    + FreeSpace.of(row, observation).text());
            if (observation.isLicenceExpired()) {
                lines.add(indent + FreeSpace.afterRenewal(row));
                continue;
            }
            HeadroomText.rawFree(row, observation.worstLoss(row), observation.layouts(row), observation.ruleLimits(row))
                    .forEach(line -> lines.add(indent + line));
            observation
                    .thinSpace(row)
                    .flatMap(thin -> thin.caveat(row.newBytes()))
                    .ifPresent(caveat -> lines.add(indent + caveat));
            if (i < stranded.size() && !stranded.get(i).isEmpty()) {
                lines.add(indent + stranded.get(i));
            }
        }
    }

    /**
     * Adds a line on fill and data movement for each tier of the pools that have a PERFORMANCE tier. Then, for each
     * tier with attached volumes, adds a line on how many extents have a replica on the node that uses them.
     */
    private static void addTiers(final List<String> lines, final List<TierState> tiers) {
        for (final TierState tier : tiers) {
            if (tier.isTiered()) {
                lines.add("tier      " + label(tier.name(), tier.tier(), tiers.size()) + TierText.fill(tier) + "; "
                        + TierText.mode(tier) + (tier.isPerformance() ? "; " + TierText.backlog(tier) : ""));
            }
        }
        tiers.stream()
                .filter(tier -> tier.attached() > 0)
                .forEach(tier -> lines.add(
                        "locality  " + label(tier.name(), tier.tier(), tiers.size()) + TierText.locality(tier)));
    }

    private static void addSurvival(final List<String> lines, final DataSafety safety) {
        for (final PoolSafety pool : safety.pools()) {
            final String label =
                    label(pool.name(), pool.row().tier(), safety.pools().size());
            if (!pool.isEmpty()) {
                lines.add("survives  " + label + SurvivalText.statement(pool));
            }
            if (pool.hasRule()) {
                lines.add("rule      " + label + SurvivalText.rule(pool));
            }
        }
    }

    /**
     * Returns a prefix that names the pool and tier, or an empty string if {@code count}, the number of pool tiers
     * listed, is at most 1.
     */
    public static String label(final String pool, final Tier tier, final int count) {
        return count > 1 ? "pool " + pool + ", " + tier + ": " : "";
    }

    /**
     * Summarises the chunk counts by state, omitting abnormal states that no chunk is in. {@code maintained} is the
     * number of chunks on nodes in maintenance.
     */
    static String chunks(final ClusterStatus s, final int faulty, final int maintained) {
        // The server's count of healthy chunks includes the faulty ones, and comes from another query.
        final int healthy = Math.max(0, s.healthy() - faulty);
        return Text.count(s.chunks()) + ": " + Text.count(healthy) + " healthy, " + Text.count(s.eligible())
                + " in service" + countIfAny(faulty, "faulty") + countIfAny(s.disconnected(), "disconnected")
                + countIfAny(s.lost(), "lost")
                + countIfAny(maintained, "in maintenance") + countIfAny(s.isolated() - maintained, "isolated")
                + countIfAny(s.removing(), "removing");
    }

    private static String countIfAny(final long count, final String state) {
        return count > 0 ? ", " + Text.count(count) + ' ' + state : "";
    }

    /**
     * Describes the feature level (the version of the rules and formats in use), and what keeps it from rising: a
     * member or client with an older version, or {@code upgrade.level = hold}.
     */
    private static String featureLevelText(final RulesStatus features, final Diagnosis diagnosis) {
        final String level = "level " + features.level();
        if (features.level() >= features.newestLevel()) {
            return level;
        }
        final String held;
        if (features.heldBy().isEmpty()) {
            final boolean hasOutdatedClient =
                    diagnosis.findings().stream().anyMatch(finding -> finding.code() == HealthCode.CLIENT_OUTDATED);
            held = hasOutdatedClient ? "held by a client older than 0.8" : "it is about to rise";
        } else if (features.heldBy().contains(RulesStatus.ALONE)) {
            held = "held by upgrade.level = hold";
        } else {
            held = "held by "
                    + features.heldBy().stream()
                            .map(member -> "member " + member)
                            .collect(Collectors.joining(", "))
                    + " (not running, an older version, or upgrade.level = hold)";
        }
        return level + "; this version supports level " + features.newestLevel() + ", " + held;
    }

    /** Adds the overall severity and one line for each problem. Details are left to {@code stowage health}. */
    static void addHealth(final List<String> lines, final Diagnosis diagnosis) {
        lines.add("health    " + diagnosis.level()
                + (diagnosis.findings().isEmpty() ? "" : "; 'stowage health' shows details and next steps"));
        for (final Problem problem : diagnosis.problems()) {
            lines.add("          " + problem.cause().text()
                    + (problem.consequences().isEmpty()
                            ? ""
                            : problem.consequences().stream()
                                    .map(finding -> finding.code().name())
                                    .collect(Collectors.joining(", ", " (causes ", ")"))));
        }
    }

    static Fill fill(final Observation observation, final Tier tier) {
        return Fill.of(observation.headroom(), observation.fleet(), row -> row.tier() == tier);
    }

    static String bar(final Fill fill) {
        return Text.bar(fill.usedBytes(), fill.usableBytes(), BAR_WIDTH);
    }

    /** Returns the words that a tier's usable space needs if one of its pools has several layouts. */
    static String qualifier(final Observation observation, final Tier tier) {
        return observation.headroom().stream()
                .filter(row -> row.tier() == tier)
                .map(row -> observation.layouts(row).qualifier())
                .filter(words -> !words.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static void addFill(
            final List<String> lines, final String head, final Observation observation, final Tier tier) {
        final Fill fill = fill(observation, tier);
        lines.add(head + bar(fill) + ' ' + fill.usable() + qualifier(observation, tier));
        lines.add(" ".repeat(LABEL_WIDTH) + fill.raw());
    }
}
