package io.stowage.server.cluster.join;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.config.MemberEndpoints;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;

/**
 * Knows which of the other members run version 0.8 or later. Only those may vote or lead. Thread-safe.
 *
 * <p>A member shows its version in its reply to a query, by the level that it offers a new cluster. Up to 0.8, one that
 * holds the level offers none; it shows its version in its status reports. Until it has done either, it is refused if
 * the feature level is one that older versions can run at.
 */
public final class MemberVersions {
    /** The schema version of release 0.8. */
    private static final int OLDEST_SCHEMA_VERSION = 8;

    private enum Version {
        UNKNOWN,
        TOO_OLD,
        SUPPORTED
    }

    private final MemberEndpoints members;
    private final int self;
    private final AtomicReferenceArray<Version> versions;
    private volatile boolean refusesUnknown = true;

    MemberVersions(final MemberEndpoints members, final int self) {
        this.members = members;
        this.self = self;
        versions = new AtomicReferenceArray<>(members.size());
        for (int i = 0; i < members.size(); i++) {
            versions.set(i, Version.UNKNOWN);
        }
    }

    /** Records the schema version of another member's status report, and returns whether that member is supported. */
    public boolean onStatusReport(final int member, final int schemaVersion) {
        final boolean isSupported = schemaVersion >= OLDEST_SCHEMA_VERSION;
        record(member, isSupported);
        return isSupported;
    }

    /** Records the level with which another member would start a new cluster. */
    void onOffer(final int member, final int level) {
        record(member, level >= FeatureLevel.V0_8);
    }

    /**
     * Records a message without the cluster's tag, as versions before 0.5 send. It may come from another cluster, so it
     * does not overrule what the member has shown.
     */
    void onUntaggedMessage(final int member) {
        final int index = members.indexOf(member);
        if (index >= 0 && member != self) {
            versions.compareAndSet(index, Version.UNKNOWN, Version.TOO_OLD);
        }
    }

    void onFeatureLevel(final int level) {
        refusesUnknown = level < FeatureLevel.V0_8;
    }

    /** Returns whether to ignore a member's consensus messages. Does not allocate. */
    boolean isRefused(final int member) {
        final int index = members.indexOf(member);
        final Version version = index < 0 ? Version.UNKNOWN : versions.get(index);
        return version == Version.UNKNOWN ? refusesUnknown : version == Version.TOO_OLD;
    }

    /** Returns the IDs of the members that were too old when they last showed their version. */
    Set<Integer> tooOld() {
        return members.ids().stream()
                .filter(id -> versions.get(members.indexOf(id)) == Version.TOO_OLD)
                .collect(Collectors.toUnmodifiableSet());
    }

    private void record(final int member, final boolean isSupported) {
        versions.set(members.indexOf(member), isSupported ? Version.SUPPORTED : Version.TOO_OLD);
    }
}
