package io.stowage.examples.blockstore;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** NBD's "fixed newstyle" handshake, with the options of the protocol's baseline. Each volume is an export. */
final class NbdHandshake {
    private static final long NBD_MAGIC = 0x4e42444d41474943L;
    private static final long OPTION_MAGIC = 0x49484156454F5054L;
    private static final long REPLY_MAGIC = 0x3e889045565a9L;
    private static final int FIXED_NEWSTYLE = 1;
    private static final int OPT_EXPORT_NAME = 1;
    private static final int OPT_ABORT = 2;
    private static final int OPT_LIST = 3;
    private static final int OPT_INFO = 6;
    private static final int OPT_GO = 7;
    private static final int REP_ACK = 1;
    private static final int REP_SERVER = 2;
    private static final int REP_INFO = 3;
    private static final int REP_ERR_UNSUP = 0x80000001;
    private static final int REP_ERR_INVALID = 0x80000003;
    private static final int REP_ERR_UNKNOWN = 0x80000006;
    private static final short INFO_EXPORT = 0;
    private static final int EXPORT_PADDING_BYTES = 124;
    private static final int MAX_OPTION_BYTES = 1 << 20;

    /** NBD's HAS_FLAGS, SEND_TRIM and CAN_MULTI_CONN. Flush is not offered, because every write is durable before its reply. */
    private static final short EXPORT_FLAGS = 1 | 32 | 256;

    private final Volumes volumes;
    private final DataInputStream in;
    private final DataOutputStream out;

    NbdHandshake(final Volumes volumes, final DataInputStream in, final DataOutputStream out) {
        this.volumes = volumes;
        this.in = in;
        this.out = out;
    }

    /** Returns the volume that the client chose, or null if the connection must be closed. */
    @Nullable
    Volume negotiate() throws IOException {
        out.writeLong(NBD_MAGIC);
        out.writeLong(OPTION_MAGIC);
        out.writeShort(FIXED_NEWSTYLE);
        out.flush();
        if ((in.readInt() & ~FIXED_NEWSTYLE) != 0) {
            return null;
        }
        while (in.readLong() == OPTION_MAGIC) {
            final int option = in.readInt();
            final int length = in.readInt();
            if (length < 0 || length > MAX_OPTION_BYTES) {
                return null;
            }
            final byte[] data = new byte[length];
            in.readFully(data);
            switch (option) {
                case OPT_EXPORT_NAME -> {
                    return export(new String(data, StandardCharsets.UTF_8));
                }
                case OPT_ABORT -> {
                    reply(option, REP_ACK);
                    return null;
                }
                case OPT_LIST -> list(data);
                case OPT_INFO, OPT_GO -> {
                    final Volume volume = describe(option, data);
                    if (volume != null && option == OPT_GO) {
                        return volume;
                    }
                }
                default -> reply(option, REP_ERR_UNSUP);
            }
        }
        return null;
    }

    /**
     * Handles OPT_EXPORT_NAME. Returns null for an unknown name, which closes the connection, because this option has
     * no error reply.
     */
    private @Nullable Volume export(final String name) throws IOException {
        final Volume volume = volumes.all().get(name);
        if (volume != null) {
            out.writeLong(volume.bytes());
            out.writeShort(EXPORT_FLAGS);
            out.write(new byte[EXPORT_PADDING_BYTES]);
            out.flush();
        }
        return volume;
    }

    private void list(final byte[] data) throws IOException {
        if (data.length > 0) {
            reply(OPT_LIST, REP_ERR_INVALID);
            return;
        }
        for (final String name : volumes.all().keySet()) {
            final byte[] bytes = Http.text(name);
            final ByteBuffer export = ByteBuffer.allocate(Integer.BYTES + bytes.length);
            reply(OPT_LIST, REP_SERVER, export.putInt(bytes.length).put(bytes).array());
        }
        reply(OPT_LIST, REP_ACK);
    }

    /**
     * Replies to OPT_INFO or OPT_GO, and returns the named volume, or null after an error reply. The data is a name and
     * a list of 16-bit requests, each prefixed with its length.
     */
    private @Nullable Volume describe(final int option, final byte[] data) throws IOException {
        final ByteBuffer fields = ByteBuffer.wrap(data);
        final int restBytes = data.length - Integer.BYTES - Short.BYTES;
        final int nameBytes = restBytes < 0 ? -1 : fields.getInt(0);
        if (nameBytes < 0
                || nameBytes > restBytes
                || restBytes - nameBytes != Short.BYTES * fields.getChar(Integer.BYTES + nameBytes)) {
            reply(option, REP_ERR_INVALID);
            return null;
        }
        final Volume volume = volumes.all().get(new String(data, Integer.BYTES, nameBytes, StandardCharsets.UTF_8));
        if (volume == null) {
            reply(option, REP_ERR_UNKNOWN, Http.text("no such volume"));
            return null;
        }
        final ByteBuffer export = ByteBuffer.allocate(12).putShort(INFO_EXPORT);
        reply(
                option,
                REP_INFO,
                export.putLong(volume.bytes()).putShort(EXPORT_FLAGS).array());
        reply(option, REP_ACK);
        return volume;
    }

    private void reply(final int option, final int type, final byte... data) throws IOException {
        out.writeLong(REPLY_MAGIC);
        out.writeInt(option);
        out.writeInt(type);
        out.writeInt(data.length);
        out.write(data);
        out.flush();
    }
}
