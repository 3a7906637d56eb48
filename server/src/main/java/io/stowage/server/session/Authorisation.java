package io.stowage.server.session;

import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.ChunkFramesDecoder;
import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.FindPeersDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.MemberControlDecoder;
import io.stowage.codecs.MemberCredentialStatusDecoder;
import io.stowage.codecs.MemberStateHashDecoder;
import io.stowage.codecs.RaiseMembersDecoder;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SetLicenceDecoder;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.codecs.wire.Messages;
import io.stowage.codecs.wire.Templates;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * What a role may send: the one table of it.
 *
 * <table>
 * <caption>Roles and what they may send</caption>
 * <tr><th>role</th><th>commands</th><th>queries</th></tr>
 * <tr><td>EXTENT_MANAGER</td><td>ConnectEm, EmHeartbeat, everything about space, ReportSpread, CheckStop without the lock</td><td>all</td></tr>
 * <tr><td>CHUNK</td><td>RegisterNode, RegisterChunk, KeepAlive, DiskGone, FindPeers</td><td>none</td></tr>
 * <tr><td>SERVICE_MANAGER</td><td>RegisterNode, Maintenance, SetLicence, CheckStop without the lock; SetMemberList, in a cluster</td><td>all</td></tr>
 * <tr><td>OPERATOR</td><td>everything but the extent managers' and chunks' own; these too, where the server allows the
 * operator to act for others; MemberControl and SetMemberList, in a cluster</td><td>all</td></tr>
 * <tr><td>MEMBER</td><td>MemberStateHash, RaiseMembers, ChunkFrames, MemberCredentialStatus, in a cluster</td><td>none</td></tr>
 * </table>
 */
public final class Authorisation {
    private static final int TEMPLATES = 256;

    private static final int[] OF_EXTENT_MANAGERS = of(Templates::isOfExtentManagers);

    private static final int[] OF_CHUNKS = {
        RegisterNodeDecoder.TEMPLATE_ID,
        RegisterChunkDecoder.TEMPLATE_ID,
        KeepAliveDecoder.TEMPLATE_ID,
        DiskGoneDecoder.TEMPLATE_ID,
        FindPeersDecoder.TEMPLATE_ID
    };

    private static final int[] OF_SERVICE_MANAGERS = {
        RegisterNodeDecoder.TEMPLATE_ID,
        MaintenanceDecoder.TEMPLATE_ID,
        SetLicenceDecoder.TEMPLATE_ID,
        SetMemberListDecoder.TEMPLATE_ID
    };

    /** Whatever is not the business of somebody else. */
    private static final int[] OF_OPERATORS = of(templateId -> Templates.isCommand(templateId)
            && !Templates.isOfExtentManagers(templateId)
            && templateId != KeepAliveDecoder.TEMPLATE_ID
            && templateId != DiskGoneDecoder.TEMPLATE_ID);

    /** In a cluster only: a server that stands alone knows of no members. */
    private static final int[] OF_OPERATORS_OF_MEMBERS = {MemberControlDecoder.TEMPLATE_ID};

    /** Of these a server that stands alone knows, and says that it has no members. */
    private static final int[] ABOUT_MEMBERS = {SetMemberListDecoder.TEMPLATE_ID};

    private static final int[] OF_MEMBERS = {
        MemberStateHashDecoder.TEMPLATE_ID,
        RaiseMembersDecoder.TEMPLATE_ID,
        ChunkFramesDecoder.TEMPLATE_ID,
        MemberCredentialStatusDecoder.TEMPLATE_ID
    };

    /** Not for chunks: their machines are many, and need to know of nothing but their own space. */
    private static final int[] QUERIES = of(Templates::isQuery);

    /** Whoever may query may ask whether nodes may stop. The engine gives the stop lock to operators alone. */
    private static final int[] STOP_CHECKS = {CheckStopDecoder.TEMPLATE_ID};

    private final Map<Role, boolean[]> allowed = new EnumMap<>(Role.class);
    private final boolean[] known = new boolean[TEMPLATES];
    private final boolean operatorMayActForOthers;
    private boolean hasMembers;

    /**
     * The table of a server that stands alone.
     *
     * @param operatorMayActForOthers whether the operator may send what extent managers and chunks send.
     */
    public Authorisation(final boolean operatorMayActForOthers) {
        this.operatorMayActForOthers = operatorMayActForOthers;
        allow(Role.EXTENT_MANAGER, OF_EXTENT_MANAGERS, QUERIES, STOP_CHECKS);
        allow(Role.CHUNK, OF_CHUNKS);
        allow(Role.SERVICE_MANAGER, OF_SERVICE_MANAGERS, QUERIES, STOP_CHECKS);
        allow(Role.OPERATOR, OF_OPERATORS, QUERIES);
        if (operatorMayActForOthers) {
            allow(Role.OPERATOR, OF_EXTENT_MANAGERS, OF_CHUNKS);
        }
    }

    /**
     * The table of a member of a cluster.
     *
     * @param operatorMayActForOthers whether the operator may send what extent managers and chunks send.
     * @return the table, the same for all members.
     */
    public static Authorisation ofMember(final boolean operatorMayActForOthers) {
        final Authorisation authorisation = new Authorisation(operatorMayActForOthers);
        authorisation.hasMembers = true;
        authorisation.allow(Role.OPERATOR, OF_OPERATORS_OF_MEMBERS);
        authorisation.allow(Role.MEMBER, OF_MEMBERS);
        return authorisation;
    }

    /**
     * Whether any role may send it at all.
     *
     * @return false for what no client sends: replies, events, entries of the host, and what does not exist.
     */
    public boolean isKnown(final int templateId) {
        return templateId >= 0 && templateId < TEMPLATES && known[templateId];
    }

    /** Whether a role may send it. */
    public boolean maySend(final Role role, final int templateId) {
        final boolean[] templates = allowed.get(role);
        return templates != null && templateId >= 0 && templateId < TEMPLATES && templates[templateId];
    }

    /** Whether it is about the members of a cluster, and there are none: true for a server that stands alone. */
    public boolean lacksMembers(final int templateId) {
        if (!hasMembers) {
            for (final int about : ABOUT_MEMBERS) {
                if (about == templateId) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Whether a session may speak in the name of another role.
     *
     * @param named role in the header of a command.
     * @return true for its own role, and for the operator where it may act for others.
     */
    public boolean maySpeakAs(final Role session, final Role named) {
        return session == named
                || (operatorMayActForOthers
                        && session == Role.OPERATOR
                        && (named == Role.EXTENT_MANAGER || named == Role.CHUNK));
    }

    private void allow(final Role role, final int[]... groups) {
        final boolean[] templates = allowed.computeIfAbsent(role, key -> new boolean[TEMPLATES]);
        for (final int[] group : groups) {
            for (final int templateId : group) {
                templates[templateId] = true;
                known[templateId] = true;
            }
        }
    }

    private static int[] of(final IntPredicate kind) {
        return Messages.names().keySet().stream()
                .mapToInt(Integer::intValue)
                .filter(kind)
                .toArray();
    }
}
