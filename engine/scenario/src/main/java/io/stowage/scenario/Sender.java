package io.stowage.scenario;

import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SetLicenceDecoder;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.codecs.wire.Templates;

/**
 * The kind of client that normally sends a message type. It determines the role in the command header, unless the
 * scenario line specifies one.
 */
enum Sender {
    OPERATOR(Role.OPERATOR),
    EXTENT_MANAGER(Role.EXTENT_MANAGER),
    CHUNK(Role.CHUNK),
    SERVICE_MANAGER(Role.SERVICE_MANAGER);

    private final Role role;

    Sender(final Role role) {
        this.role = role;
    }

    Role role() {
        return role;
    }

    /** Returns the default sender of a message type. */
    static Sender of(final int templateId) {
        return switch (templateId) {
            case KeepAliveDecoder.TEMPLATE_ID, DiskGoneDecoder.TEMPLATE_ID -> CHUNK;
            case SetLicenceDecoder.TEMPLATE_ID, SetMemberListDecoder.TEMPLATE_ID -> SERVICE_MANAGER;
            default -> Templates.isOfExtentManagers(templateId) ? EXTENT_MANAGER : OPERATOR;
        };
    }
}
